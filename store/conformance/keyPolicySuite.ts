import { describe, expect, it } from 'vitest';
import type { Position } from '#trace/keys/keyHistory.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { View } from '#trace/search/view.ts';
import type { TraceStore } from '../traceStore.ts';
import { record } from './exampleRecords.ts';
import { block, CHANNEL as channel, type GivenTx, MVCC, reads, writes } from './keyBlocks.ts';
import { appendAndRefresh, filledStore } from './readEverything.ts';
import type { NewStore } from './storeUnderTest.ts';

const FAILED = 'ENDORSEMENT_POLICY_FAILURE';
const policyOf = (key: string, msp: string | null) =>
  msp === null ? { key, expression: null } : { key, expression: msp, rule: { principal: `${msp}.peer` } };

/** Sets the policy of a key, or removes it, and also writes its value unless `isAlone`. */
const setter = (
  id: string,
  key: string,
  msp: string | null,
  { isAlone = false, ...more }: Partial<GivenTx> & { isAlone?: boolean } = {},
): GivenTx => ({
  id,
  chaincode: 'basic',
  sets: [{ ...(isAlone ? {} : writes(key)), metadata_writes: [{ key }] }],
  details: [{ namespace: 'basic', policies: [policyOf(key, msp)] }],
  ...more,
});
const write = (id: string, key: string): GivenTx => ({ id, sets: [writes(key)] });
const remove = (id: string, key: string): GivenTx => ({ id, sets: [{ writes: [{ key, is_delete: true }] }] });

/** Writes keys of the collection `short`, and sets their policy if an organisation is given. */
const secret = (id: string, keys: string[], msp?: string): GivenTx => ({
  id,
  sets: [{ collections: [{ name: 'short', reads: [], writes: keys.map((key) => ({ key_hash: key })) }] }],
  details: msp ? [{ namespace: 'basic', collection: 'short', policies: keys.map((key) => policyOf(key, msp)) }] : [],
});
const inShort = (key: string) => ({ namespace: 'basic', collection: 'short', key });

const definition = record({
  point: 'chaincode.definition',
  channel,
  source: 'block',
  ms: 0,
  block: { number: 0 },
  definition: {
    name: 'basic',
    sequence: 1,
    expression: 'Org1MSP',
    collections: [{ name: 'short', members: [], required_peer_count: 0, block_to_live: 1 }],
  },
});

/** For each key: its policy, the transaction that set it, an earlier change in the block, and what FTL lacks. */
async function told(
  store: TraceStore,
  keys: readonly (string | KeyInChannel)[],
  at?: Position,
  view?: View,
): Promise<string[]> {
  const names = keys.map((key) => (typeof key === 'string' ? { namespace: 'basic', key } : key));
  return (await store.keyPolicies(channel, names, at, view)).map(({ expression, setBy, changedBy, gap }) =>
    [expression ?? 'none', setBy?.txId, changedBy && `${changedBy.isCertain ? '!' : '?'}${changedBy.txId}`, gap?.kind]
      .filter((word) => word !== undefined)
      .join(' '),
  );
}

const start = (number: number): Position => ({ block: number, index: 0 });

export function keyPolicySuite(newStore: NewStore): void {
  const storeWith = (...blocks: readonly StoredRecord[][]) => filledStore(newStore, [definition, ...blocks.flat()]);

  describe('the endorsement policy of a key', () => {
    it('lasts through writes, and ends with its removal, a deletion or the expiry of a private key', async () => {
      const store = await storeWith(
        block(1, [
          ...['kept', 'removed', 'deleted'].map((key) => setter(`set-${key}`, key, 'A')),
          setter('on-nothing', 'absent', 'A', { isAlone: true }),
          write('create', 'later'),
          secret('hide', ['renewed', 'expired'], 'B'),
        ]),
        block(2, [
          write('keep', 'kept'),
          setter('remove', 'removed', null),
          remove('delete', 'deleted'),
          setter('alone', 'later', 'B', { isAlone: true }),
        ]),
        block(3, [
          write('again', 'deleted'),
          write('first', 'absent'),
          setter('refused', 'kept', 'B', { code: FAILED }),
          secret('renew', ['renewed']),
        ]),
        block(4, [secret('anew', ['expired'])]),
      );
      const keys = ['kept', 'removed', 'deleted', 'absent', 'later', inShort('renewed'), inShort('expired')];
      expect(await told(store, keys)).toEqual(['A set-kept', 'none', 'none', 'none', 'B alone', 'B hide', 'none']);
      expect(await told(store, keys.slice(0, 3), start(2))).toEqual(['A set-kept', 'A set-removed', 'A set-deleted']);
      // Peers remove the key when they commit block 3, which is after they have validated it.
      expect([
        await told(store, [inShort('expired')], start(3)),
        await told(store, [inShort('expired')], start(4)),
      ]).toEqual([['B hide'], ['none']]);
      expect((await store.keys({})).items.map(({ key }) => key)).toEqual([
        'absent',
        'deleted',
        'expired',
        'kept',
        'later',
        'removed',
        'renewed',
      ]);
    });

    it('names an earlier change in the same block, unless that transaction failed the policies of the chaincode', async () => {
      const twoChaincodes = {
        code: FAILED,
        sets: [{ metadata_writes: [{ key: 'd' }] }, { namespace: 'else', ...writes('x') }],
      };
      const store = await storeWith(
        block(1, [
          setter('valid', 'a', 'A'),
          setter('stale', 'b', 'A', { code: MVCC }),
          setter('unendorsed', 'c', 'A', { code: FAILED }),
          setter('elsewhere', 'd', 'A', twoChaincodes),
          write('last', 'e'),
        ]),
      );
      const keys = ['a', 'b', 'c', 'd'];
      expect(await told(store, keys, { block: 1, index: 4 })).toEqual([
        'none !valid',
        'none !stale',
        'none',
        'none ?elsewhere',
      ]);
      expect(await told(store, keys, { block: 1, index: 1 })).toEqual(['none !valid', 'none', 'none', 'none']);
    });

    it('is uncertain across missing or hidden writes, unless a read rules them out', async () => {
      const store = await storeWith(
        block(1, [setter('set-a', 'a', 'A'), setter('set-b', 'b', 'B')]),
        block(3, [
          { id: 'read-b', sets: [{ ...reads('b', '1:1'), ...writes('b') }] },
          { id: 'create', sets: [{ ...reads('c', null), ...writes('c') }] },
          write('blind', 'd'),
        ]),
      );
      const keys = ['a', 'b', 'c', 'd'];
      expect(await told(store, keys)).toEqual(['A set-a blocks', 'B set-b', 'none', 'none blocks']);
      await appendAndRefresh(store, block(2, [setter('theirs', 'a', 'C', { msp: 'Org2MSP' })]));
      expect(await told(store, keys)).toEqual(['C theirs', 'B set-b', 'none', 'none']);
      const view = { organizations: ['Org1MSP'], channels: null, orderers: [] };
      expect(await told(store, ['a'], undefined, view)).toEqual(['A set-a hidden']);
    });

    it('is not certain for a key that is cut, or whose value may be among the unlisted writes of its setter', async () => {
      const [long, listed] = [`${'k'.repeat(512)}…`, Array.from({ length: 100 }, (_, n) => `a${100 + n}`)];
      const wide = {
        ...setter('wide', 'z', 'A'),
        sets: [{ ...writes(...listed), metadata_writes: [{ key: 'z' }], truncated: true }],
      };
      const store = await storeWith(block(1, [setter('long', long, 'A'), wide]));
      expect(await told(store, [long, 'z'])).toEqual(['none limit', 'A wide limit']);
    });

    it('has no effect on a private key that has expired', async () => {
      const alone = { ...secret('late', ['k'], 'B'), sets: secret('', []).sets! };
      const store = await storeWith(
        block(1, [secret('hide', ['k'])]),
        block(2, [write('a', 'a')]),
        block(3, [write('b', 'b')]),
        block(4, [alone]),
      );
      expect(await told(store, [inShort('k')])).toEqual(['none']);
      const [entry] = (await store.keyHistory({ channel, ...inShort('k') })).items;
      expect(entry).toMatchObject({ action: 'policy', followsPrevious: true, previous: { hasExpired: true } });
    });

    it('is unknown if an earlier release collected the block, until the block is imported again', async () => {
      const txs = [setter('public', 'a', 'A'), secret('private', ['b'])];
      const store = await storeWith(
        block(
          1,
          txs.map(({ details: _details, ...tx }) => tx),
        ),
      );
      const keys = ['a', inShort('b'), 'other'];
      expect(await told(store, keys)).toEqual(['none public earlier_release', 'none earlier_release', 'none']);
      await appendAndRefresh(store, block(1, txs));
      expect(await told(store, keys)).toEqual(['A public', 'none', 'none']);
    });
  });
}
