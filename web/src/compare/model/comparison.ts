import { countOf, STAGES as PARTS } from '#trace/figures.ts';
import type { Statistics, Trace } from '../../shared/api/types.ts';

export const STAGES = [...PARTS, 'total'] as const;
export type StageName = (typeof STAGES)[number];
export const ROWS = ['channel', 'called', 'creator', 'endorsers', ...STAGES, 'outcome', 'findings', 'block'] as const;
export type RowName = (typeof ROWS)[number];

/** Differences in these rows do not explain why two transactions had different outcomes. */
const INCIDENTAL: ReadonlySet<RowName> = new Set(['block']);
/** In these rows, an empty value means that no record has the value. */
const CAN_BE_UNKNOWN: ReadonlySet<RowName> = new Set(['called', 'creator', 'endorsers']);
/** A stage differs if it took this many times as long in one transaction, and longer by a minimum duration. */
const FACTOR = 2;
const MIN_DIFFERENCE_US = 20_000;
/** A stage that hardly varies does not count as slow just because it took a little longer. */
const MUCH = 1.5;
/** With fewer transactions, percentiles say little. */
export const MIN_TRANSACTIONS = 20;

/** Microseconds of a stage; null if unknown. */
export function durationOf(trace: Pick<Trace, 'stages' | 'durationUs'>, stage: StageName): number | null {
  return stage === 'total' ? trace.durationUs : trace.stages[stage].durationUs;
}

export const calledOf = ({ chaincode, function: name }: Pick<Trace, 'chaincode' | 'function'>): string | null =>
  chaincode === null ? null : name === null ? chaincode : `${chaincode}.${name}`;

/** Returns a row's value as text, so that equal values give equal texts. */
export function valueOf(trace: Trace, row: Exclude<RowName, StageName>): string {
  switch (row) {
    case 'channel':
      return trace.channel;
    case 'called':
      return calledOf(trace) ?? '';
    case 'creator':
      return trace.creator ?? '';
    case 'endorsers':
      return trace.endorsers.toSorted().join(', ');
    case 'outcome':
      return trace.code === null ? trace.state : `${trace.state} (${trace.code})`;
    case 'findings':
      return [...new Set(trace.findings.map(({ code }) => code))].toSorted().join(', ');
    case 'block':
      break;
  }
  return trace.block === null ? '' : String(trace.block.number);
}

export const isStage = (row: RowName): row is StageName => (STAGES as readonly string[]).includes(row);

/** Whether the known values differ. An unknown value is ignored, because it may be equal. */
export function differs(traces: readonly Trace[], row: RowName): boolean {
  if (!isStage(row)) {
    const known = traces.filter((trace) => !CAN_BE_UNKNOWN.has(row) || isKnown(trace, row));
    return new Set(known.map((trace) => valueOf(trace, row))).size > 1;
  }
  const known = traces.map((trace) => durationOf(trace, row)).filter((us) => us !== null);
  const [least, most] = [Math.min(...known), Math.max(...known)];
  return known.length > 1 && most - least >= MIN_DIFFERENCE_US && most >= FACTOR * least;
}

/** The function counts as unknown if only the chaincode is known. */
const isKnown = (trace: Trace, row: Exclude<RowName, StageName>): boolean =>
  valueOf(trace, row) !== '' && (row !== 'called' || trace.function !== null);

/** Whether the transaction was never ordered, so that its later stages did not happen. */
export const endedEarly = ({ state }: Pick<Trace, 'state'>): boolean =>
  state === 'rejected' || state === 'lost' || state === 'query';

/** The first difference in the order of a transaction's steps; null if there is no relevant difference. */
export function firstDifference(traces: readonly Trace[]): RowName | null {
  // The outcome is decided when the first transaction ends, and it explains the difference in total duration.
  const decided = ROWS.indexOf(traces.some(endedEarly) ? 'endorse' : 'total');
  const steps: readonly RowName[] = [...ROWS.slice(0, decided), 'outcome', ...ROWS.slice(decided)];
  return traces.length < 2 ? null : (steps.find((row) => !INCIDENTAL.has(row) && differs(traces, row)) ?? null);
}

type FunctionFigures = NonNullable<NonNullable<Statistics['breakdown']>['function']>[number];

export interface Speed {
  /** Transactions of the same function that were counted. */
  readonly count: number;
  /** Stages that took longer than in 95 % of those transactions; null if there are too few to say. */
  readonly slow: readonly StageName[] | null;
  readonly figures: FunctionFigures | null;
}

/** Whether any record tells how long the transaction or a stage of it took. */
export const isTimed = (trace: Trace): boolean => STAGES.some((stage) => durationOf(trace, stage) !== null);

/** @param figures of all functions in the time around the transaction */
export function speedOf(trace: Trace, figures: readonly FunctionFigures[]): Speed {
  const own = figures.find((one) => one.chaincode === trace.chaincode && one.function === trace.function) ?? null;
  const count = own === null ? 0 : own.count - countOf('query', own.states);
  if (own === null || count < MIN_TRANSACTIONS) {
    return { count, slow: null, figures: own };
  }
  const slow = STAGES.filter((stage) => {
    const us = durationOf(trace, stage);
    const { p50, p95 } = own.latency[stage];
    return us !== null && p50 !== null && p95 !== null && us > p95 && us >= MUCH * p50;
  });
  // If a stage is slow, the total is not listed too, because the stage already explains it.
  return { count, slow: slow.length > 1 ? slow.filter((stage) => stage !== 'total') : slow, figures: own };
}
