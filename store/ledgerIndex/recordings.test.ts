import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';
import type { Page } from '#trace/search/traceQuery.ts';
import type { TraceStore } from '../traceStore.ts';
import { LedgerIndexes, type OpenLedger } from './ledgerIndexes.ts';

/** `asset` is null if the chaincode has only one. */
interface Amount {
  readonly asset: string | null;
  readonly amount: string;
}

interface Truth {
  readonly channel: string;
  readonly transfers: readonly (Amount & { txId: string; chaincode: string; from: string | null; to: string | null })[];
  readonly checkpoints: readonly {
    readonly block: number;
    readonly state: Readonly<Record<string, readonly { key: string; value: string }[]>>;
    readonly holders: Readonly<Record<string, readonly (Amount & { account: string })[]>>;
  }[];
}

/** Reads a list two items at a time, which tests its cursors too. */
function whole<T>(read: (paging: { limit: number; cursor: string | undefined }) => Page<T>, cursor?: string): T[] {
  const { items, next } = read({ limit: 2, cursor });
  return [...items, ...(next === null ? [] : whole(read, next))];
}

const sorted = (rows: readonly unknown[]) => rows.map((row) => JSON.stringify(row)).toSorted();

/** FTL names an item of a composite key together with the key's type. */
const assetOf = (chaincode: string, { asset }: Amount) =>
  chaincode === 'iris' ? `RE / ${asset}` : (asset ?? chaincode);

describe.each([
  [
    'samples',
    {
      amber: 'erc-20',
      birch: 'erc-20',
      cedar: 'erc-721',
      dune: 'erc-721',
      elm: 'erc-1155',
      fern: 'utxo',
      grove: 'owner-field',
    },
  ],
  ['others', { harbor: 'balance-key', iris: 'owner-field', juniper: null }],
])('the chaincodes of the recording %s', (name, mappings) => {
  const truth = JSON.parse(gunzipSync(readFileSync(vectorPath(`assets/${name}-truth.json.gz`))).toString()) as Truth;
  const indexes = new LedgerIndexes();
  let store: TraceStore;
  let ledger: OpenLedger;
  beforeAll(async () => {
    store = await importedVectors([vectorPath(`assets/${name}-blocks.gz`)], [], ['*']);
    ledger = await indexes.open(store, truth.channel);
  });
  afterAll(async () => {
    indexes.close();
    await store.close();
  });

  it.each(Object.keys(mappings))("gives the state of %s that is in the peer's snapshots", async (chaincode) => {
    for (const { block, state } of truth.checkpoints) {
      const entries = (await Array.fromAsync(ledger.state(chaincode, block))).flat();
      const found = entries.map(({ key, value: { form, text } }) => ({
        key: unescapedKey(key),
        value: form === 'bytes' ? Buffer.from(text, 'hex').toString() : text,
      }));
      expect(sorted(found)).toEqual(sorted(state[chaincode]!));
      expect(ledger.omissions(chaincode, block)).toEqual([]);
    }
  });

  it('recognises each mapping by its shape', async () => {
    const found = ledger.chaincodes().map(async (one) => [one, (await ledger.assets(one))?.mapping.name ?? null]);
    expect(Object.fromEntries(await Promise.all(found))).toEqual(mappings);
  });

  it.each(Object.keys(truth.checkpoints[0]!.holders))(
    'gives the transfers that clients made in %s, and the holders that it names itself',
    async (chaincode) => {
      const assets = (await ledger.assets(chaincode))!;
      const transfers = whole((paging) => assets.transfers(paging));
      const made = truth.transfers.filter((one) => one.chaincode === chaincode);
      expect(
        sorted(transfers.map(({ txId, from, to, asset, amount }) => [txId, from?.id, to?.id, asset, amount])),
      ).toEqual(sorted(made.map((one) => [one.txId, one.from, one.to, assetOf(chaincode, one), one.amount])));
      expect(whole((paging) => assets.transfers({ ...paging, order: 'asc' }))).toEqual(transfers.toReversed());
      for (const { block, holders } of truth.checkpoints) {
        const found = whole((paging) => assets.holders({ ...paging, block }));
        expect(sorted(found.map(({ account, asset, amount }) => [account.id, asset, amount]))).toEqual(
          sorted(holders[chaincode]!.map((one) => [one.account, assetOf(chaincode, one), one.amount])),
        );
        for (const { account, asset, amount } of found) {
          expect(assets.statement(account.id, { asset, firstBlock: 7, block }).assets).toMatchObject([
            { closing: amount },
          ]);
        }
      }
      const omissions = assets.overview({}).reconciliation === null ? [{ kind: 'not_comparable' }] : [];
      expect(assets.discrepancies({})).toMatchObject({ items: [], omissions });
    },
  );
});
