import type { z } from 'zod';
import type {
  Activity as ActivitySchema,
  UnusualList as UnusualListSchema,
} from '../../../../server/behaviour/schemas.ts';
import { paths } from '../api/client.ts';
import { useApi } from '../api/useApi.ts';
import { isoOf } from '../model/time.ts';
import { chosenWindow, type RangeChoice } from '../range/pageRange.ts';

export type Activity = z.output<typeof ActivitySchema>;
export type UnusualList = z.output<typeof UnusualListSchema>;
export type Observation = UnusualList['items'][number];

/** A client or an organisation. With neither, it stands for all clients. */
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
  return useApi<Activity>(['activity', actor, period], () => paths.activity(queryOf(actor, period)), {
    refetchInterval: REFETCH_MS,
  });
}

export function useUnusual(actor: Actor, period: RangeChoice) {
  return useApi<UnusualList>(
    ['unusual', actor, period],
    () => paths.unusual({ ...queryOf(actor, period), limit: 1000 }),
    {
      refetchInterval: ({ state }) =>
        state.status === 'success' && state.data?.isComplete === false ? WHILE_READING_MS : REFETCH_MS,
    },
  );
}
