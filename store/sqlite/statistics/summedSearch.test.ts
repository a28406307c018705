import { expect, onTestFinished, test } from 'vitest';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { ASKED_IN } from '#trace/search/attributes.ts';
import type { TraceConditions } from '#trace/search/traceQuery.ts';
import { exampleRecords } from '../../conformance/exampleRecords.ts';
import { refreshAll } from '../../conformance/readEverything.ts';
import { openStore } from '../../openStore.ts';
import { summedSearch } from './summedSearch.ts';

const MSPS = ['Org1MSP', 'Org2MSP', 'Org3MSP'];
const viewOf = (msp: string) => ({ view: { organizations: [msp], channels: null, orderers: [] } });
const NEVER_ASKED = { finding: ASKED_IN };

test('counts the same endorsements for others from sums as a search does, in any view', async () => {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  await store.append(ledgerWithContents(Array.from({ length: 60 }, (_, n) => ({ msp: MSPS[n % 3]!, writes: {} }))));
  await store.append(exampleRecords());
  await refreshAll(store);
  const queries: TraceConditions[] = [];
  for (const view of [{}, ...MSPS.map(viewOf)]) {
    for (const endorsedBy of MSPS) {
      queries.push({ ...view, endorsedBy, not: { ...NEVER_ASKED, startedBy: endorsedBy } });
      MSPS.forEach((startedBy) => queries.push({ ...view, endorsedBy, startedBy, not: NEVER_ASKED }));
    }
  }
  // Only a high limit lets the store use its sums.
  const countsUpTo = (limit: number) => Promise.all(queries.map((query) => store.countTraces(query, limit)));
  const searched = await countsUpTo(1000);
  expect(Math.max(...searched)).toBeGreaterThan(20);
  expect(await countsUpTo(1e9)).toEqual(searched);
});

test('uses sums for an endorser only if its view selects exactly those transactions', () => {
  const query = { endorsedBy: 'Org2MSP', startedBy: 'Org1MSP', not: NEVER_ASKED };
  expect(summedSearch(query)?.selection).toEqual(viewOf('Org2MSP'));
  expect(summedSearch({ ...query, not: {} })).toBeNull();
  expect(summedSearch({ ...query, startedBy: 'Org2MSP' })).toBeNull();
  expect(summedSearch({ ...query, ...viewOf('Org3MSP') })).toBeNull();
});
