/** No real data is nested deeper, and a hostile record must not overflow the stack. */
const MAX_DEPTH = 200;

/**
 * Changes each string in JSON data, and replaces data that is nested too deeply with null. Returns the same object if nothing changes.
 * @param change gets the name of the member too
 */
export function mapStrings<T>(value: T, change: (text: string, name: string) => string, name = '', depth = 0): T {
  if (typeof value === 'string') {
    return change(value, name) as T;
  }
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  return depth < MAX_DEPTH
    ? mapMembers(value, (member, memberName) => mapStrings(member, change, memberName, depth + 1))
    : (null as T);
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
