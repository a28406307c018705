import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, it } from 'vitest';
import { declaredLongReads } from '../http/longRead.ts';
import { OPERATIONS } from '../operations.ts';

const LOAD_EACH = `
  import { parentPort, workerData } from 'node:worker_threads';
  const { loadHandler } = await import(workerData.loader);
  const found = [];
  for (const task of workerData.tasks) {
    found.push(await loadHandler(task).then(({ id }) => id, String));
  }
  parentPort.postMessage(found);`;

it('finds every long read of the server in a thread that has loaded nothing else', async () => {
  // In the order of loading, a read that names another module than its own is asked for before anything has loaded its own.
  const tasks = Array.from(declaredLongReads().values(), ({ id, long }) => ({ operationId: id, module: long!.module }));
  const workerData = { loader: new URL('./loadHandler.ts', import.meta.url).href, tasks };
  await using worker = new Worker(new URL(`data:text/javascript,${encodeURIComponent(LOAD_EACH)}`), { workerData });
  const [found] = await once(worker, 'message');
  expect(found).toEqual(tasks.map(({ operationId }) => operationId));
  const ofOperations = OPERATIONS.flatMap(({ id, long }) => (long === undefined ? [] : id));
  expect(found).toEqual(expect.arrayContaining([...ofOperations, 'figuresOfTile', 'caseOfEvidence']));
});
