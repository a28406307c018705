/** Changes each string in JSON data. Returns the same object if nothing changes. @param change gets the name of the member too */
export function mapStrings<T>(value: T, change: (text: string, name: string) => string, name = ''): T {
  if (typeof value === 'string') {
    return change(value, name) as T;
  }
  return typeof value === 'object' && value !== null
    ? mapMembers(value, (member, memberName) => mapStrings(member, change, memberName))
    : value;
}

/** Copies an object or an array only if a member changes, and keeps the order of its members. */
export function mapMembers<T extends object>(whole: T, change: (member: unknown, name: string) => unknown): T {
  const members = whole as Record<string, unknown>;
  let copy: Record<string, unknown> | undefined;
  for (const name of Object.keys(members)) {
    const changed = change(members[name], name);
    if (!Object.is(changed, members[name])) {
      copy ??= (Array.isArray(whole) ? [...(whole as unknown[])] : { ...members }) as Record<string, unknown>;
      copy[name] = changed;
    }
  }
  return (copy ?? whole) as T;
}
