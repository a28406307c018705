import type { V1Pod, V1PodList } from '@kubernetes/client-node';
import { sleep } from '#base/clock.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { type ApiClient, hasStatus } from './apiClient.ts';
import { streamLines } from './streamLines.ts';
import { KUBERNETES_TEXTS } from './texts.ts';

/** Each watch is short, because an open watch notices neither an expired token nor a lost route. */
const WATCH_SECONDS = 10;
const SILENCE_MS = (WATCH_SECONDS + 5) * 1000;
const PAUSE_MS = 250;
/** Interval between lists if FTL has no permission to watch. */
const POLL_MS = 10_000;
const PODS = { resource: 'pods', path: '/pods' };

interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: V1Pod;
}

/** Yields the list of all pods, at first and after each change. */
export async function* watchPods(api: ApiClient, signal: AbortSignal): AsyncGenerator<readonly V1Pod[]> {
  const list = await api.read<V1PodList>({ ...PODS, verb: 'list', signal });
  if (list.items.length === 0) {
    await checkNamespace(api, signal);
  }
  yield list.items;
  try {
    yield* changesAfter(list, api, signal);
  } catch (error) {
    if (!hasStatus(error, 403)) {
      throw error;
    }
    await sleep(POLL_MS, signal);
  }
}

/** A watch that ends is resumed at its version, until the server no longer has that version. */
async function* changesAfter(list: V1PodList, api: ApiClient, signal: AbortSignal): AsyncGenerator<readonly V1Pod[]> {
  const pods = new Map(list.items.map((pod) => [pod.metadata?.uid, pod]));
  let resourceVersion = list.metadata?.resourceVersion ?? '';
  while (!signal.aborted) {
    const query = {
      watch: 'true',
      allowWatchBookmarks: 'true',
      timeoutSeconds: String(WATCH_SECONDS),
      resourceVersion,
    };
    for await (const lines of streamLines(
      api.stream({ ...PODS, verb: 'watch', isOptional: true, query, signal }, () => SILENCE_MS),
    )) {
      for (const { type, object } of lines.map((line) => JSON.parse(line) as WatchEvent)) {
        if (type === 'ERROR') {
          return;
        }
        resourceVersion = object.metadata?.resourceVersion ?? resourceVersion;
        // Also yield the last state of a deleted pod, because it may be the only state that shows the pod's exit.
        if (type !== 'BOOKMARK') {
          yield [...pods.set(object.metadata?.uid, object).values()];
        }
        if (type === 'DELETED') {
          pods.delete(object.metadata?.uid);
          yield [...pods.values()];
        }
      }
    }
    await sleep(PAUSE_MS, signal);
  }
}

/** Throws if the namespace does not exist, which an empty list of pods does not reveal. Not every account may ask, so 403 is ignored. */
async function checkNamespace(api: ApiClient, signal: AbortSignal): Promise<void> {
  await api.read({ verb: 'get', resource: 'namespaces', path: '', signal }).catch((error: unknown) => {
    if (hasStatus(error, 404)) {
      throw new SourceProblem(KUBERNETES_TEXTS.unknownNamespace({ namespace: api.namespace }));
    }
  });
}
