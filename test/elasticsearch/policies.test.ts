import { describe, expect, onTestFinished, test } from 'vitest';
import { keyValue } from '#server/keys/keyPages.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedVectors } from '../kit/collector/importedRecording.ts';
import { comparePolicies } from '../kit/policies/policyComparison.ts';
import { readRun } from '../kit/policies/recordedRun.ts';
import { needs } from '../kit/setup/needs.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { newPlace } from './freshStore.ts';

/** The blocks of a vector in both stores. */
async function storesWith(vector: string): Promise<[embedded: TraceStore, cluster: TraceStore]> {
  const embedded = await importedVectors([vectorPath(vector, 'blocks.gz')]);
  onTestFinished(() => embedded.close());
  const cluster = await newPlace().open();
  await cluster.append((await embedded.exportRecords(null, { limit: 5000 })).records);
  await refreshAll(cluster);
  return [embedded, cluster];
}

const answersOf = async (store: TraceStore) => {
  const keys = (await store.keys({ limit: 1000 })).items.filter(({ namespace }) =>
    /^(private|secured)$/.test(namespace),
  );
  const { items } = await store.traces({ chaincode: ['private', 'secured'], limit: 100 });
  return {
    states: await Promise.all(keys.map((name) => keyValue(store, null, name, undefined))),
    policies: await Promise.all(items.map(async (key) => (await store.trace(key))!.policy)),
    purges: (await store.traces({ isPurge: true })).items.map(({ txId }) => txId.slice(0, 8)),
  };
};

describe('policies and private data in whole recordings', needs('TEST_RUNS'), () => {
  test('concludes as a Go peer did under random policies', async () => {
    const [, cluster] = await storesWith('policies');
    expect(await comparePolicies(cluster, readRun())).toMatchObject({ faults: [], unknown: [] });
  });

  test('answers the questions about the recorded applications as SQLite does', async () => {
    const [embedded, cluster] = await Promise.all((await storesWith('fabric-applications')).map(answersOf));
    expect(embedded!.purges).toEqual(['717dfb80', 'b1c81a76']);
    expect(embedded!.states.map(({ privateData }) => privateData?.state)).toEqual(
      expect.arrayContaining(['written', 'deleted', 'purged', 'expired']),
    );
    expect(cluster).toEqual(embedded);
  });
});
