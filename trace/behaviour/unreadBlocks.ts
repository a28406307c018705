import type { Completeness } from '../history/completeness.ts';
import type { Observation } from './observation.ts';

/** Whether an observation claims that something did not happen in a period whose blocks have not all been read. */
export function restsOnUnread(
  { kind, history }: Pick<Observation, 'kind' | 'history'>,
  completeness: Completeness | null,
): boolean {
  if (completeness === null) {
    return false;
  }
  return kind === 'return'
    ? Date.parse(history.to) < Date.parse(completeness.from)
    : kind === 'first_call' && completeness.reading !== null;
}
