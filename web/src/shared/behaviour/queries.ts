import type { Answer } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';
import { isoOf } from '../model/time.ts';
import { chosenWindow, type RangeChoice } from '../range/pageRange.ts';

export type Activity = Answer<'getActivity'>;
export type UnusualList = Answer<'listUnusual'>;
export type Observation = UnusualList['items'][number];

/** A client or an organisation. */
export interface Actor {
  readonly identity?: string;
  readonly organization?: string;
}

const REFETCH_MS = 60_000;
/** The polling interval while the server reads the history, because each request advances the reading. */
const WHILE_READING_MS = 100;

function queryOf(actor: Actor, period: RangeChoice) {
  const window = chosenWindow(period, Date.now());
  return { ...actor, ...(window && { from: isoOf(window.from) }), ...(period.own && { to: isoOf(period.own.to) }) };
}

export function useActivity(actor: Actor, period: RangeChoice) {
  return useApi(['activity', actor, period], 'getActivity', () => queryOf(actor, period), {
    refetchInterval: REFETCH_MS,
  });
}

export function useUnusual(actor: Actor, period: RangeChoice) {
  return useApi(['unusual', actor, period], 'listUnusual', () => ({ ...queryOf(actor, period), limit: 1000 }), {
    refetchInterval: ({ state }) =>
      state.status === 'success' && state.data?.isComplete === false ? WHILE_READING_MS : REFETCH_MS,
  });
}
