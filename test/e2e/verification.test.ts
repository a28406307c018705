import { resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { ALWAYS, writeLedger } from '#test/kit/verification/ledgers.ts';
import { OwnLedger } from '#test/kit/verification/ownLedger.ts';
import { org1 } from '#test/unit/commitNetwork.ts';
import type { Reliance } from '#server/dashboard/schemas.ts';

it('verifies the blocks of a running service, and reports a fault in the answer, the metrics and the status', async () => {
  const ledger = new OwnLedger().calls(3);
  const folders = ['peer0', 'peer1'].map((name) => resolve(name));
  const write = () => folders.forEach((folder) => writeLedger(folder, ledger.blocks));
  write();
  const store = ['--store', `sqlite:${resolve('ftl.db')}`];
  const ftl = spawnServing(['start', ...store, ...folders.flatMap((folder) => ['--blocks', folder])]);
  onTestFinished(async () => void (await ftl.end()));
  const get = async (path: string) => (await fetch((await ftl.url) + path)).text();
  const verdict = async () =>
    (JSON.parse(await get(`/api/v1/dashboard/reliance?from=${ALWAYS.from}&to=${ALWAYS.to}`)) as Reliance).verdict
      .answer;
  await expect.poll(verdict).toBe('yes');

  ledger.call({ writes: [{ key: 'k', value: 'v' }] }, { endorsers: [org1.node] });
  write();
  await expect.poll(verdict).toBe('no');
  await expect.poll(() => get('/metrics')).toMatch(/^ftl_verification_faults\{channel="own"\} 2$/m);
  expect(await runFtl(['status', ...store])).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^✖ Block 5 of own has failed verification[^]*lacks approvals/),
  });
  expect(JSON.parse(await get('/api/v1/blocks/own/5'))).toMatchObject({ faults: [{ kind: 'code' }, { kind: 'code' }] });
});
