import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Inbox } from '#server/inbox/schemas.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';

const folder = temporaryFolder();
const storeFile = join(folder.path, 'ftl.db');
const inbox = (...args: string[]) => runFtl(['inbox', '--store', `sqlite:${storeFile}`, ...args]);
const rulesIn = ({ items }: Inbox) => items.flatMap(({ rule }) => rule ?? []);
let server: TestServer;

beforeAll(async () => {
  const ledger = [1, 60].map((tons, n) => ({ writes: { [`shipment-${n}`]: { tons } }, ms: n }));
  server = await testServer({ storeFile }, ledgerWithContents(ledger));
});
afterAll(async () => {
  await server.stop();
  folder.remove();
});

test('`ftl inbox` lists the rules on questions and on contents that the page lists', async () => {
  const from = { chaincode: 'basic', of: 'records', name: 'shipment' };
  for (const rule of [
    { name: 'Heavy', question: { from, where: [{ column: 'tons', is: 'above', value: 50 }] } },
    { name: 'Light', search: 'tons<10' },
    { name: 'Valid', search: 'state:valid' },
  ]) {
    const body = JSON.stringify({ ...rule, severity: 'error', includesPast: true, by: 'Ann' });
    const headers = { 'content-type': 'application/json' };
    expect((await fetch(`${server.url}/api/v1/rules`, { method: 'POST', headers, body })).status).toBe(200);
  }
  const onPage = rulesIn(await expectAnswer(await server.get('/api/v1/inbox'), Inbox));
  expect(onPage.map(({ name, outcome }) => `${name} ${outcome?.open}`)).toEqual(['Heavy 1', 'Light 1', 'Valid 2']);
  expect(rulesIn(Inbox.parse(JSON.parse((await inbox('--json')).stdout)))).toEqual(onPage);
});

test('`ftl inbox` names the cause and the remedy for a file of rules in Windows-1251', async () => {
  const path = join(folder.path, 'rules.yaml');
  writeFileSync(path, Buffer.from('- search: state:valid\n  name: \xc2\xf1\xe5\n  severity: info\n', 'latin1'));
  expect((await inbox('--rules', path)).stderr).toContain('line 2 is not valid UTF-8. Save the file as UTF-8');
});
