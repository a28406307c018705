import type { Silence } from './schemas.ts';

/** Returns the details of a silence for the audit trail. A note about a rule may quote contents, so it is left out. */
export function trailDetail({ id, from, to, match, created, ended }: Silence): object {
  return { id, from, to, match, ...(match.rule === undefined && { note: (ended ?? created).note }) };
}
