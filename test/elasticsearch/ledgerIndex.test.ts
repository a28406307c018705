import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedVectors } from '../kit/collector/importedRecording.ts';
import { alwaysInThread, followStore, STORE_HISTORY } from '../kit/ledger/followStore.ts';
import { testServer } from '../kit/server/runningServer.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { newPlace } from './freshStore.ts';

async function answersOf(store: TraceStore) {
  const indexes = new LedgerIndexes({});
  onTestFinished(() => indexes.close());
  const ledger = await indexes.open(store, 'mychannel');
  const answers: Record<string, object> = {};
  for (const chaincode of ledger.chaincodes()) {
    const assets = await ledger.assets(chaincode);
    for (const block of [100, ledger.lastBlock]) {
      answers[`${chaincode} ${block}`] = {
        state: (await Array.fromAsync(ledger.state(chaincode, block))).flat(),
        omissions: ledger.omissions(chaincode, block),
        transfers: assets?.transfers({ block, limit: 1000 }),
        holders: assets?.holders({ block }),
      };
    }
  }
  const server = await testServer({}, [], () => store);
  onTestFinished(() => server.stop());
  answers['sums'] = (await (
    await server.get('/api/v1/sums?q=event.to:oscar&groupBy=event.from&sum=event.value')
  ).json()) as object;
  answers['events'] = (await (await server.get('/api/v1/events?limit=1000')).json()) as object;
  return answers;
}

test('gives the same state, sums, events, transfers and holders of the recorded applications as SQLite', async () => {
  const embedded = await importedVectors([vectorPath('fabric-applications', 'blocks.gz')], [], ['*']);
  onTestFinished(() => embedded.close());
  const cluster = await newPlace().open();
  for (let after: string | null = null, isDone = false; !isDone; ) {
    const { records, next } = await embedded.exportRecords(after, { limit: 5000 });
    await cluster.append(records);
    [after, isDone] = [next, next === null];
  }
  await refreshAll(cluster);
  const answers = await answersOf(cluster);
  expect(answers).toMatchObject({
    sums: { counted: 25 },
    events: { counts: { counted: 280 } },
    'token_erc20 100': { state: { length: 19 }, omissions: [], holders: { items: { length: 12 } } },
    'token_erc20 158': { transfers: { items: { length: 257 } } },
  });
  expect(answers).toEqual(await answersOf(embedded));
});

test.for(fc.sample(STORE_HISTORY, 4))('equals a new index at each step of history %#', async (history) => {
  await followStore(await newPlace().open(), history, (kept, fresh) =>
    expect({ history, ...kept }).toEqual({ history, ...fresh }),
  );
});

test('equals a new index at each step of a history if a thread does all jobs', async () => {
  const [place, history] = [newPlace(), fc.sample(STORE_HISTORY, 1)[0]!];
  const check = (kept: object, fresh: object) => expect({ history, ...kept }).toEqual({ history, ...fresh });
  await followStore(await place.open(), history, check, alwaysInThread(place.url));
});
