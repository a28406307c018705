import { stateByCode, type TxState } from '#trace/states.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { formatTime } from '#base/timestamps.ts';
import type { SummaryDocument } from './documents.ts';

/** Returns a clause that selects the document of each trace that is valid at a given time (microseconds). */
export function holdsAt(now: number): { readonly bool: object } {
  return { bool: { must_not: [{ range: { from: { gt: now } } }, { range: { until: { lte: now } } }] } };
}

/**
 * Selects one document of each trace: of two, the one that holds if no more records arrive. It has no time in it, so the cluster keeps the
 * counts of an index until that changes.
 */
export const SETTLED = { bool: { must_not: [{ exists: { field: 'until' } }] } };

/** The fields of a document that `toSummary` needs. */
export const SHOWN = ['summary', 'until', 'settles'] as const;

export function toSummary(
  { summary, until, settles }: Pick<SummaryDocument, (typeof SHOWN)[number]>,
  now: number,
): TraceSummary {
  const time = until ?? settles ?? 0;
  // Version 1 of the documents has no state.
  const { state = stateByCode(summary.code) } = summary as Partial<TraceSummary> & Pick<TraceSummary, 'code'>;
  return { ...summary, state, settlesAt: time > now ? formatTime(time) : null };
}

/**
 * Returns a clause that selects traces in one of the states. Documents of version 1 have no state, so their code determines it
 * (`stateByCode`).
 */
export function inStates(states: readonly TxState[]): { readonly bool: object } {
  const should: object[] = [{ terms: { state: states } }];
  const byCode = (query: object) => should.push({ bool: { filter: [query], ...UNTOLD } });
  if (states.includes('valid')) {
    byCode({ term: { code: 'VALID' } });
  }
  if (states.includes('unknown')) {
    byCode({ term: { code: 'NONE' } });
  }
  if (states.includes('invalid')) {
    byCode({ bool: { must_not: [{ terms: { code: ['VALID', 'NONE'] } }] } });
  }
  return { bool: { should } };
}

const UNTOLD = { must_not: [{ exists: { field: 'state' } }] };
