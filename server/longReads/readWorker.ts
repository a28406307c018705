import type { Response } from 'express';
import { LRUCache } from 'lru-cache';
import { workerData } from 'piscina';
import { getOrMake } from '#base/getOrMake.ts';
import { withLowPriority } from '#base/priority.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { endEngineProcesses } from '#store/questions/engineClient.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore, UserStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { withoutChaincodeText } from '#store/visible/withoutChaincodeText.ts';
import { nameOptions, type OptionNames } from '#trace/texts/optionNames.ts';
import { isBound, type Visibility } from '#trace/visibility.ts';
import { ContentsAccess } from '../contents/contentsAccess.ts';
import { type Answer, answerOf } from '../http/answer.ts';
import { inputWithoutRequest } from '../http/operation.ts';
import { MAX_VISIBILITIES, visibilityKey } from '../visibility/visibilityKey.ts';
import { visibleDecisions } from '../visibility/visibleDecisions.ts';
import { loadHandler, type LongHandler } from './loadHandler.ts';
import { copyProblem, type ReadMessage, type ReadSource, type ReadTask } from './messages.ts';
import { RelayedResponse } from './relayedResponse.ts';

// Notices name options as the main thread does, which in a Helm release means the chart's values.
nameOptions(workerData as OptionNames | undefined);

interface OpenNetwork {
  readonly store: TraceStore;
  readonly ledgers: LedgerIndexes;
  /** They are kept, because caches belong to a store. */
  readonly visible: LRUCache<string, VisibleStore>;
}

const operations = new Map<string, Promise<LongHandler>>();
/** By the path of the store. */
const networks = new Map<string, Promise<OpenNetwork>>();

/** Answers one request in a worker thread. The result and any error go through the task's port. */
export async function read(task: ReadTask): Promise<void> {
  const { port } = task;
  const gone = new AbortController();
  const response = new RelayedResponse(port, task.method);
  const abandon = (): void => {
    gone.abort();
    response.destroy();
  };
  port.once('close', abandon);
  // A port without a listener for messages would not report that it was closed.
  port.on('message', () => {});
  const last = await withLowPriority(() => handle(task, response), gone.signal).then(
    (answer): ReadMessage => ({ type: 'end', answer }),
    (error: unknown): ReadMessage => ({ type: 'failure', problem: copyProblem(error) }),
  );
  // An index of the ledger may still be built after the answer.
  port.off('close', abandon);
  port.postMessage(last, []);
}

/** Called before the thread is stopped. Afterwards, nothing would end a slow question's process, or collect a process that has ended. */
export const close = endEngineProcesses;

async function handle(task: ReadTask, response: RelayedResponse): Promise<Answer | null> {
  const { port } = task;
  const { principal } = task.input;
  const operation = await getOrMake(operations, task.operationId, () => loadHandler(task));
  const network = await open(task.source);
  const send = (message: ReadMessage): void => port.postMessage(message, []);
  const contents = new ContentsAccess(
    principal,
    {
      record: (use) => send({ type: 'trail', method: 'record', use }),
      note: (use) => send({ type: 'trail', method: 'note', use }),
    },
    () => network.ledgers,
  );
  const store = seenBy(network, principal.visibility);
  const context = { store: contents.isAllowed ? store : withoutChaincodeText(store), contents };
  const input = inputWithoutRequest(operation, task.input);
  return answerOf(operation, input, context, response as unknown as Response);
}

function open({ file, ledgers }: ReadSource): Promise<OpenNetwork> {
  return getOrMake(networks, file, async (): Promise<OpenNetwork> => {
    try {
      const store = await openSqliteStore(file, { readOnly: true });
      return { store, ledgers: new LedgerIndexes(ledgers), visible: new LRUCache({ max: MAX_VISIBILITIES }) };
    } catch (error) {
      networks.delete(file);
      throw error;
    }
  });
}

function seenBy({ store, visible }: OpenNetwork, visibility: Visibility | undefined): UserStore {
  if (!isBound(visibility)) {
    return store;
  }
  const key = visibilityKey(visibility);
  const seen = visible.get(key) ?? new VisibleStore(store, visibility, visibleDecisions(visibility));
  visible.set(key, seen);
  return seen;
}
