import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Inbox } from '#server/inbox/schemas.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';

test('`ftl inbox` lists a new row of a rule on a question as needed, with its alert', async () => {
  const folder = temporaryFolder();
  const storeFile = join(folder.path, 'ftl.db');
  const ledger = [1, 60].map((tons, n) => ({ writes: { [`shipment-${n}`]: { tons } }, ms: n }));
  const server = await testServer({ storeFile }, ledgerWithContents(ledger.slice(0, 1)));
  onTestFinished(() => server.stop().finally(folder.remove));
  const question = { from: { chaincode: 'basic', of: 'records', name: 'shipment' } };
  const body = JSON.stringify({ name: 'Shipped', question, severity: 'error', by: 'Ann' });
  const headers = { 'content-type': 'application/json' };
  expect((await fetch(`${server.url}/api/v1/rules`, { method: 'POST', headers, body })).status).toBe(200);
  await server.add(ledgerWithContents(ledger));

  const { stdout } = await runFtl(['inbox', '--store', `sqlite:${storeFile}`, '--view', 'needed', '--json']);
  const alerts = Inbox.parse(JSON.parse(stdout)).items.flatMap(({ alert }) => alert?.summary ?? []);
  expect(alerts).toEqual(['Rule “Shipped” has new findings']);
});
