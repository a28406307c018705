import type { Statistics, TxState } from '../api/types.ts';
import { codeLook, type Outcome, stateLook } from './outcome.ts';

export interface OutcomeCount {
  readonly look: Outcome;
  readonly count: number;
  /** The filter that finds these transactions. */
  readonly token: readonly [key: 'state' | 'code', value: string];
}

/** Number of transactions by outcome, largest first; invalid ones by validation code. */
export function outcomeCounts({ states, outcomes }: Pick<Statistics, 'states' | 'outcomes'>): OutcomeCount[] {
  const byState = Object.entries(states).flatMap(([name, count]): OutcomeCount[] => {
    const state = name as TxState;
    return state === 'invalid' || count === 0 ? [] : [{ look: stateLook(state), count, token: ['state', state] }];
  });
  const byCode = Object.entries(outcomes).flatMap(([code, count]): OutcomeCount[] =>
    code === 'VALID' || code === 'NONE' ? [] : [{ look: codeLook(code), count, token: ['code', code] }],
  );
  return [...byState, ...byCode].toSorted((a, b) => b.count - a.count);
}
