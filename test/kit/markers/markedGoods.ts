import { stored } from '#store/conformance/exampleRecords.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { field, join, numberField } from '../longLedger/wire.ts';
import { contentValue } from '../server/ledgerWithContents.ts';
import { hex } from '../trace/exampleNetwork.ts';
import { OF_ORG1, OF_ORG2, Transactions } from './markedTransactions.ts';

/** Ends the names of the supply chain's channels and chaincodes. */
export const GOODS = '-goods';
/** These keys and fields have no marker, so that a request can name them, and its response can still be searched for all markers. */
export const [FIRST_LOT, SECOND_LOT, LAST_LOT, STATUS, INPUT] = ['lot-1', 'lot-2', 'lot-9', 'status', 'input'];

const lot = (owner: string, quantity: number, status: string, more: object = {}) => ({
  owner,
  quantity,
  [STATUS]: status,
  ...more,
});

/** A value in protobuf. */
const seal = (word: string): Buffer => join(field(1, `${word} seal`), numberField(2, 500));

/**
 * A supply chain in which Org2 continues the work of Org1, and Org1 that of Org2. Org2's words are in keys, kinds of records, holders,
 * names of fields, a protobuf value, and a status that Org1 later replaces.
 * @param word the marker of Org2's values
 */
export function markedGoods(word: string): StoredRecord[] {
  const all = new Transactions();
  const versions = new Map<string, string>();
  const commit = (by: typeof OF_ORG1 | typeof OF_ORG2, values: Record<string, object>) => {
    const keys = Object.keys(values);
    const reads = keys.map((key) => ({ key, version: versions.get(key) ?? null }));
    all.next(by).commit({ tx: { rw_sets: [{ namespace: 'basic', reads, writes: keys.map((key) => ({ key })) }] } });
    const writes = Object.entries(values).map(([key, value]) => ({
      namespace: 'basic',
      key,
      value: contentValue(value),
    }));
    const block = { number: all.block, hash: hex(`block ${all.block}`) };
    all.step(0, null, { point: 'block.contents', block, tx_index: 0, contents: { writes } });
    keys.forEach((key) => versions.set(key, `${all.block}:0`));
  };
  const own = OF_ORG1.value;
  const [second, third] = [SECOND_LOT, `${OF_ORG2.key}-3`];
  const [ofFirst, ofSecond] = [{ [INPUT]: FIRST_LOT }, { [INPUT]: 'lot-2', [`${word}Source`]: 'lot-2' }];

  commit(OF_ORG1, { [FIRST_LOT]: lot(own, 100, 'new'), 'seal-1': seal(own) });
  commit(OF_ORG1, { [FIRST_LOT]: lot(own, 40, own), [second]: lot(own, 60, 'new', ofFirst) });
  commit(OF_ORG2, {
    [second]: lot(word, 20, word, ofFirst),
    [third]: lot(word, 40, 'new', ofSecond),
    'seal-2': seal(word),
  });
  commit(OF_ORG2, { [third]: lot(word, 10, word, ofSecond), [LAST_LOT]: lot(word, 30, 'new', { [INPUT]: third }) });
  commit(OF_ORG1, { [second]: lot(own, 20, 'checked', ofFirst), [LAST_LOT]: lot(own, 30, 'checked') });
  return all.records.map(({ record }) =>
    stored(JSON.parse(JSON.stringify(record).replaceAll('"basic"', `"basic${GOODS}"`)) as TraceRecord),
  );
}
