import { expect, it } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { endorsersIn, importSharedNames, SHARING_PEERS } from '../kit/trace/sharedNames.ts';
import { askCluster } from './askCluster.ts';
import { newPlace } from './freshStore.ts';

interface Found {
  readonly hits: {
    readonly hits: readonly { readonly _id: string; readonly _version: number; readonly _source: object }[];
  };
}

/** Rewrites the store with the format and the node IDs that commit 8ee7e662 wrote. */
async function mergePeers(prefix: string): Promise<void> {
  const index = `${prefix}-traces-000001`;
  const { hits } = await askCluster<Found>('GET', `${index}/_search?size=1000&version=true`);
  const lines = hits.hits.flatMap(({ _id, _version: version, _source: source }) => [
    { index: { _id, version, version_type: 'external_gte' } },
    { ...JSON.parse(JSON.stringify(source).replaceAll(/\/peer\d\.org\d\.example\.com/g, '/peer')), digest: 'older' },
  ]);
  await askCluster('POST', `${index}/_bulk?refresh=true`, lines);
  await askCluster('POST', `${prefix}-state/_update/follower`, { doc: { schemaVersion: 7 } });
}

it('separates the peers with a shared common name in format 7 summaries, and does so only once', async () => {
  const place = newPlace();
  const before = await place.open();
  await importSharedNames(before, 'blocks');
  await importSharedNames(before, 'logs');
  expect(await endorsersIn(before)).toEqual(SHARING_PEERS);
  await mergePeers(place.prefix);
  expect(await endorsersIn(before)).toEqual(['Org1MSP/peer', 'Org2MSP/peer']);
  await before.close();

  const store = await place.open();
  await refreshAll(store);
  expect(await endorsersIn(store)).toEqual(SHARING_PEERS);
  expect((await (await place.open()).refresh()).refreshed).toBe(0);
});
