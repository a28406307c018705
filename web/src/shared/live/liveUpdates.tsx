import { type Query, useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useSyncExternalStore } from 'react';
import type { LiveNotice } from '../api/types.ts';
import type { TimeWindow } from '../model/range.ts';
import { liveStream, NOTICES } from './liveStream.ts';
import { refetchFailed } from './refetchFailed.ts';

/** First elements of the query keys that a notice invalidates. */
const CONCERNED: Readonly<Record<LiveNotice, readonly string[]>> = {
  nodes: ['nodes', 'monitoring', 'health', 'watched'],
  // The inbox follows `alerts`, because each open incident has an alert, and `incidents` comes with almost every block.
  alerts: ['alerts', 'inbox'],
  incidents: ['incidents'],
  // Heights and health are read together with the metrics, so their age and the time of the last check change too.
  metrics: ['metrics', 'monitoring', 'health', 'logspec'],
  statistics: [
    'statistics',
    'newest',
    'leaders',
    'channels',
    'blocks',
    'certificates',
    'ledgers',
    'networkFindings',
    'register',
  ],
  health: ['healthz'],
};
/** Milliseconds between two refetches of everything while there is no stream. */
const WITHOUT_STREAM_MS = 10_000;

/** Refetches the page's data whenever the server reports a possible change. */
export function LiveUpdates() {
  const queries = useQueryClient();
  const isOpen = useSyncExternalStore(liveStream.watch, () => liveStream.connection === 'open');
  const load = useEffectEvent((notice: LiveNotice) => {
    if (notice === 'health') {
      refetchFailed(queries);
    }
    for (const key of CONCERNED[notice]) {
      const refetchType = key === 'statistics' ? 'none' : 'active';
      // Requests in flight are not restarted, because a slow response would otherwise never arrive.
      void queries.invalidateQueries({ queryKey: [key], refetchType, predicate: mayChange }, { cancelRefetch: false });
    }
  });
  useEffect(() => {
    const look = () => liveStream.setVisible(document.visibilityState === 'visible');
    document.addEventListener('visibilitychange', look);
    look();
    const stop = liveStream.listen((notice) => {
      for (const one of notice === 'all' ? NOTICES : [notice]) {
        load(one);
      }
    });
    return () => {
      stop();
      document.removeEventListener('visibilitychange', look);
    };
  }, []);
  useEffect(() => {
    if (isOpen) {
      refetchFailed(queries);
      return undefined;
    }
    const timer = window.setInterval(() => {
      if (document.visibilityState === 'visible') {
        for (const notice of NOTICES) {
          load(notice);
        }
      }
    }, WITHOUT_STREAM_MS);
    return () => window.clearInterval(timer);
  }, [isOpen, queries]);
  return null;
}

/** Milliseconds in which late data for a time range may still arrive. */
const LATE_MS = 60_000;

/** `meta` of a query that need not be refetched for each notice. */
export interface LiveMeta extends Record<string, unknown> {
  /** @param loadedAt milliseconds since 1970 */
  readonly mayChange: (loadedAt: number) => boolean;
}

/** Data of a time range that ended long ago does not change any more. */
export function metaOf(makeWindow: () => TimeWindow): LiveMeta {
  return { mayChange: () => makeWindow().to >= Date.now() - LATE_MS };
}

function mayChange({ meta, state }: Query): boolean {
  const { mayChange: ask = () => true } = (meta ?? {}) as Partial<LiveMeta>;
  return ask(state.dataUpdatedAt);
}
