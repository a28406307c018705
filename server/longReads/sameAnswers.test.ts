import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { sweptServers } from '#test/kit/server/contentsSweep.ts';
import { REACH_WORKERS, readsInWorkers } from '#test/kit/server/workerReads.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { AccountsFile } from '../access/accountsFile.ts';
import { AuditTrail } from '../access/auditTrail.ts';
import { declaredLongReads } from '../http/longRead.ts';

/** These changes read a ledger too, and a tile needs a saved question. */
const IDS = new Set([...REACH_WORKERS, 'saveQuestion', 'saveTables']);

/** Makes every call of the long operations, as a user with the right to see contents, one without it, and one of another organisation. */
async function sweep(storeUrl: () => string) {
  await using servers = await sweptServers(() => openStore(storeUrl()));
  const answered = [];
  for (const user of ['holder', 'reader', 'otherOrganisation'] as const) {
    answered.push(...(await servers.sweep(user, ({ operation }) => IDS.has(operation))));
  }
  const file = new AccountsFile(servers.planted.accountsFile);
  const trail = await new AuditTrail(file).list({ limit: 1000 });
  file.close();
  return {
    answers: answered.map(({ call, answers: [answer = ''] }) => ({ call, answer })),
    trail: trail.map(({ by, action, subject, detail }) => ({ by, action, subject, detail })),
    readsInWorkers: readsInWorkers(servers.planted.log),
  };
}

it('gives the same answers in a worker as in the main thread, and writes the same audit trail', async () => {
  using folder = temporaryFolder();
  let stores = 0;
  const inMain = await sweep(() => 'sqlite::memory:');
  const inWorker = await sweep(() => `sqlite:${join(folder.path, `${stores++}.db`)}`);

  expect([inMain.readsInWorkers, inWorker.readsInWorkers]).toEqual([new Set(), new Set(declaredLongReads().keys())]);
  const succeeded = inWorker.answers.filter(({ answer }) => answer.startsWith('200'));
  expect(new Set(succeeded.map(({ call }) => call.operation))).toEqual(IDS);
  expect(inWorker.answers).toEqual(inMain.answers);
  expect(inWorker.trail.map(({ action }) => action)).toEqual(
    expect.arrayContaining(['export', 'contents_viewed', 'contents_searched', 'contents_exported']),
  );
  expect(inWorker.trail).toEqual(inMain.trail);
});
