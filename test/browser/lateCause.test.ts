import { expect, test } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import { blockRecords, client, orderer, P1, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const CHANNEL = 'mychannel';
const STUCK = txIdOf('5a');
const ENDORSED_AT = 60_000;

function endorsedOnly(): StoredRecord[] {
  const call = { channel: CHANNEL, tx_id: STUCK, chaincode: 'basic', sender: client, receiver: peer(P1), node: P1 };
  return [
    ...blockRecords({ number: 1, txs: { [txIdOf('11')]: 'VALID' } }),
    record({ ...call, ms: ENDORSED_AT, point: 'endorse.request' }),
    record({ ...call, ms: ENDORSED_AT + 10, point: 'endorse.response', status: 200 }),
  ];
}

const ordererSilence = (stage: 'began' | 'ended', ms: number) =>
  record({ ms, point: 'node.event', event: 'not_answering', stage, sender: orderer });

test('the open page of a settled transaction shows a cause that is found later, and its end', async () => {
  await using stack = new AsyncDisposableStack();
  const ftl = stack.adopt(await startFtl({ imports: [] }), (started) => started.stop());
  const browser = stack.adopt(await openChromium(), (launched) => launched.close());
  const store = stack.adopt(await openSqliteStore(ftl.store.slice('sqlite:'.length)), (opened) => opened.close());
  const { page, complaints } = stack.use(await openPage(browser, ftl.url));
  const finding = (words: RegExp) => page.locator('.findings li').filter({ hasText: words });
  const path = `traces/${STUCK}`;

  await store.append(endorsedOnly());
  await expect.poll(async () => (await fetch(`${ftl.url}/api/v1/${path}`)).status).toBe(200);
  const streamOpened = page.waitForResponse(/\/api\/v1\/live\?.*txId=/);
  await page.goto(`${ftl.url}/trace/${CHANNEL}/${STUCK}`);
  await streamOpened;
  await finding(/endorsed it/).waitFor();
  expect(await finding(/did not respond/).count()).toBe(0);

  await store.append([ordererSilence('began', ENDORSED_AT + 1000)]);
  await finding(/orderer1\.example\.com did not respond at/).waitFor();
  await store.append([ordererSilence('ended', ENDORSED_AT + 20_000)]);
  await finding(/orderer1\.example\.com did not respond from \S+ to/).waitFor();
  expect(complaints).toEqual([]);
});
