/** No real data is nested deeper, and a hostile record must not overflow the stack. */
const MAX_DEPTH = 200;

/** Returns the new text. It gets the name of the text's member too. */
type Change = (text: string, name: string) => string;

/**
 * Changes each string in JSON data. Returns the same object if nothing changes. Data that is nested too deeply to be copied is replaced with
 * null if one of its strings would change.
 */
export function mapStrings<T>(value: T, change: Change, name = '', depth = 0): T {
  if (typeof value === 'string') {
    return change(value, name) as T;
  }
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  if (depth >= MAX_DEPTH) {
    return wouldChange(value, change) ? (null as T) : value;
  }
  return mapMembers(value, (member, memberName) => mapStrings(member, change, memberName, depth + 1));
}

/** Searches without recursion. */
function wouldChange(whole: object, change: Change): boolean {
  const left = [whole];
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    for (const [name, member] of Object.entries(next as Record<string, unknown>)) {
      if (typeof member === 'string' && change(member, name) !== member) {
        return true;
      }
      if (typeof member === 'object' && member !== null) {
        left.push(member);
      }
    }
  }
  return false;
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
