import type { Silence } from './schemas.ts';

/** What the audit trail says of a silence. A note about a rule may repeat contents, so only the journal has it. */
export function trailDetail({ id, from, to, match, created, ended }: Silence): object {
  return { id, from, to, match, ...(match.rule === undefined && { note: (ended ?? created).note }) };
}
