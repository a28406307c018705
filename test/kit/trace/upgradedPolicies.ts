import { expect } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedVectors } from '../collector/importedRecording.ts';
import { vectorPath } from '../setup/vectorPath.ts';

/** It writes a key with its own policy, and the implicit collections of two organisations. */
const SALE = { channel: 'mychannel', txId: 'fe2e50204ab7c143a8c08b9799de5834f2f9ec9d70d43758f33f05ae8374689f' };

/**
 * Checks a converted store into which release 0e3809c3 imported the first blocks of `fabric-applications`, and imports them again. Returns
 * the policy of one transaction in that store and in a new store.
 */
export async function policiesAfterSecondImport(store: TraceStore) {
  await refreshAll(store);
  const before = (await store.trace(SALE))!.policy;
  expect(before).toMatchObject({ satisfied: true, evaluated: null });
  expect(before.parts?.some(({ spare }) => spare)).toBe(false);
  expect(before.applied?.[0]).toMatchObject({
    kind: 'key',
    expression: null,
    setBy: { block: 28 },
    reason: expect.stringContaining('Run ftl import on the channel’s blocks again.'),
  });

  const fresh = await importedVectors([vectorPath('fabric-applications/blocks.gz')]);
  try {
    const { records } = await fresh.exportRecords(null, { limit: 5000 });
    const isOfFirstBlocks = ({ record: { ftl } }: (typeof records)[number]) =>
      ftl.source === 'block' && (ftl.block?.number ?? 0) <= 35;
    await store.append(records.filter(isOfFirstBlocks));
    await refreshAll(store);
    // The second records of the same transactions, definitions and configurations add nothing to the lists.
    expect(await store.countTraces({}, 100)).toBe(47);
    const history = await store.channelHistory('mychannel');
    expect([history?.configs.length, history?.definitions.length]).toEqual([1, 7]);
    return { upgraded: (await store.trace(SALE))!.policy, fresh: (await fresh.trace(SALE))!.policy };
  } finally {
    await fresh.close();
  }
}
