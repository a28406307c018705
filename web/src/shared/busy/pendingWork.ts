import type { Query, QueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';

/** The requests that the user may be waiting for. */
const loading = new Set<Query>();
/** Other work: changes, code that is loading, drawings and delayed input. */
const tasks = new Set<object>();
/** The queries that have been fetched since the user's last action. Null once its answer is drawn. */
let fetched: Set<Query> | null = new Set();
let onChange = (): void => {};

export const hasPendingWork = (): boolean => loading.size + tasks.size > 0;

export function watchPendingWork(listener: () => void): void {
  onChange = listener;
}

/** Says whether the page is answering an action of the user. At other times, a refresh is background work. */
export function setAnswering(isAnswering: boolean): void {
  fetched = isAnswering ? new Set() : null;
}

function beginTask(): () => void {
  const task = {};
  tasks.add(task);
  onChange();
  return () => {
    tasks.delete(task);
    onChange();
  };
}

/** Keeps the page busy until the promise settles. Queries and `useAction` do not need it. */
export const busyUntil = <T>(promise: Promise<T>): Promise<T> => promise.finally(beginTask());

/** Keeps the page busy while a component waits for something other than a query. */
export function useBusyWhile(isWaiting: boolean): void {
  useEffect(() => (isWaiting ? beginTask() : undefined), [isWaiting]);
}

/** Keeps the page busy while queries of this client load what the user has asked for. */
export function trackQueries(client: QueryClient): QueryClient {
  client.getQueryCache().subscribe((event) => {
    const query = event.query as Query;
    const isAbandoned = event.type === 'observerRemoved' && query.getObserversCount() === 0;
    if (event.type === 'updated' && event.action.type === 'fetch' && isAwaited(query)) {
      fetched?.add(query);
      loading.add(query);
      onChange();
    } else if ((query.state.fetchStatus !== 'fetching' || isAbandoned) && loading.delete(query)) {
      onChange();
    }
  });
  return client;
}

/**
 * A refresh does not tell who started it. So it counts once after an action, and while a change is being saved. Polling and the live stream
 * therefore never make the page busy, and cannot keep it busy.
 */
function isAwaited(query: Query): boolean {
  const isNew = !query.isFetched() || query.state.fetchMeta?.fetchMore !== undefined;
  return isNew || (fetched !== null && (!fetched.has(query) || tasks.size > 0));
}
