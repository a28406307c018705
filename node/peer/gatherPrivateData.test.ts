import { hash } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ExpectedPrivateData } from '#node/ledger/privateData/expectedPrivateData.ts';
import type { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { endorsedData, rwsetOf } from '#test/unit/privateDataBlocks.ts';
import { type GatherOptions, type IncompleteBlock, type PulledData, PrivateDataGatherer } from './gatherPrivateData.ts';

const BLOCK = { number: 10 } as BlockView;

const wanted = (key: string, more: Partial<ExpectedPrivateData> = {}): ExpectedPrivateData => ({
  tx: 0,
  txId: key,
  namespace: 'basic',
  collection: 'few',
  hash: hash('sha256', rwsetOf(key), 'buffer'),
  isValid: true,
  ...more,
});

/** Other peers answer with these results in turn, the last one again and again. */
function gathering(answers: readonly PulledData[], options: Partial<GatherOptions> = {}) {
  const pulls: string[][] = [];
  const incomplete: IncompleteBlock[] = [];
  const stored = new Map<string, Uint8Array>();
  const store = {
    async *ofTransaction(txId: string) {
      const data = stored.get(txId);
      if (data !== undefined) {
        yield { receivedAt: 1, data };
      }
    },
  };
  const gatherer = new PrivateDataGatherer(
    { pullRetryMs: 60_000, skipInvalidTransactions: false, ...options },
    {
      transientStore: store as TransientStore,
      onIncomplete: (one) => incomplete.push(one),
      source: {
        measure: () => () => {},
        pull: async (_, all) => {
          pulls.push(all.map(({ txId }) => txId));
          return all.map(() => answers[pulls.length - 1] ?? answers.at(-1) ?? 'not yet');
        },
      },
    },
  );
  return { gatherer, pulls, stored, incomplete };
}

/** How long it took, in seconds, and the keys that were found. */
async function gather(gatherer: PrivateDataGatherer, ...expected: readonly ExpectedPrivateData[]) {
  const state = { isDone: false };
  const done = gatherer.gather(BLOCK, expected, []).finally(() => {
    state.isDone = true;
  });
  await vi.advanceTimersByTimeAsync(0);
  let seconds = 0;
  for (; !state.isDone; seconds++) {
    await vi.advanceTimersByTimeAsync(1000);
  }
  const found = (await done).flatMap(({ collections }) => collections.map(({ collection }) => collection));
  return { seconds, found };
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('private data of a block that other peers have', () => {
  it('reports private data as missing only for valid transactions, and names the sources of the data that was found', async () => {
    const { gatherer, stored, incomplete } = gathering(['unavailable']);
    stored.set('a', endorsedData({ few: 'a' }));
    await gather(gatherer, wanted('a'), wanted('c', { tx: 2, isValid: false }));
    expect(incomplete).toEqual([]);
    await gather(gatherer, wanted('a'), wanted('b', { tx: 1 }));
    const found = { withBlock: 0, transient: 1, pulled: 0 };
    expect(incomplete).toEqual([{ block: 10, missing: [wanted('b', { tx: 1 })], found }]);
  });

  it('requests private data every second until it arrives or the timeout expires', async () => {
    const soon = gathering(['not yet', 'not yet', { rwset: rwsetOf('a') }]);
    expect(await gather(soon.gatherer, wanted('a'))).toEqual({ seconds: 2, found: ['few'] });
    const never = gathering(['not yet']);
    expect(await gather(never.gatherer, wanted('a'))).toEqual({ seconds: 60, found: [] });
    const off = gathering(['not yet'], { pullRetryMs: 0 });
    expect(await gather(off.gatherer, wanted('a'))).toEqual({ seconds: 0, found: [] });
    expect(off.pulls).toEqual([]);
  });

  it('accepts private data that an endorser sends while the block waits', async () => {
    const { gatherer, stored } = gathering(['not yet']);
    setTimeout(() => stored.set('a', endorsedData({ few: 'a' })), 4500);
    expect(await gather(gatherer, wanted('a'))).toEqual({ seconds: 5, found: ['few'] });
  });

  it('does not delay the block if no peer will have the private data, or if its transaction is invalid', async () => {
    const gone = gathering(['unavailable']);
    expect(await gather(gone.gatherer, wanted('a'))).toEqual({ seconds: 0, found: [] });
    const invalid = wanted('b', { tx: 1, isValid: false });
    const asked = gathering(['not yet']);
    expect(await gather(asked.gatherer, invalid)).toEqual({ seconds: 0, found: [] });
    expect(asked.pulls).toEqual([['b']]);
    const skipped = gathering([{ rwset: rwsetOf('a') }], { skipInvalidTransactions: true });
    expect(await gather(skipped.gatherer, wanted('a'), invalid)).toEqual({ seconds: 0, found: ['few'] });
    expect(skipped.pulls).toEqual([['a']]);
  });

  it('delays only one block while no other member is known', async () => {
    const alone = gathering([...Array<PulledData>(62).fill('no peers'), 'not yet', 'no peers']);
    expect(await gather(alone.gatherer, wanted('a'))).toEqual({ seconds: 60, found: [] });
    expect(await gather(alone.gatherer, wanted('b'))).toEqual({ seconds: 0, found: [] });
    // Another member appears, and leaves again.
    alone.pulls.length = 62;
    expect(await gather(alone.gatherer, wanted('c'))).toEqual({ seconds: 60, found: [] });
  });

  it('stops waiting for private data when the peer stops', async () => {
    const { gatherer } = gathering(['not yet']);
    const gathered = gatherer.gather(BLOCK, [wanted('a')], []).catch((error: unknown) => error);
    await vi.advanceTimersByTimeAsync(3000);
    gatherer.stop();
    expect(await gathered).toMatchObject({ code: 'closed' });
  });
});
