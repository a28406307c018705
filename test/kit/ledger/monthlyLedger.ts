import { mapStrings } from '#base/mapStrings.ts';
import { sha256Hex } from '#base/sha256.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { MadeLedger, type MadeTx } from './madeLedger.ts';

/** Two accounts of 3,000 characters, which differ only in the middle. */
export const LONG_NAMES = ['1', '2'].map((middle) => `${'W'.repeat(1500)}${middle}${'M'.repeat(1499)}`) as [
  string,
  string,
];

const noonOf = (day: string) => `2026-${day}T12:00:00.000000Z`;
const moved = <T>(records: T, from: string, to: string): T =>
  mapStrings(records, (text) => (text === from ? to : text));

/**
 * Returns a store with a token's payments from January to 21 March 2026, in blocks 1 to 7. The first long name pays the second
 * 45 times, as `cat` pays `dan`.
 * @param isExpired whether retention has deleted January and February, which are blocks 1 to 3. If not, the payment of 7 in block
 * 5 is dated 31 January
 */
export async function monthlyLedger(file: string, isExpired = false): Promise<TraceStore> {
  const ledger = new MadeLedger();
  let number = 0;
  const on = (day: string, ...txs: MadeTx[]) => moved(ledger.next(...txs), at(++number * 1000), noonOf(day));
  const often = (from: string, to: string) => Array.from({ length: 45 }, () => ledger.pay(from, to, 1n));
  const records = [
    ...on('01-05', ledger.pay('0x0', 'ann', 10_000n)),
    ...on('01-10', ledger.pay('ann', 'ben', 2900n)),
    ...on('02-10', ledger.pay('ann', 'ben', 2800n)),
    ...on('03-10', ledger.pay('ben', 'ann', 100n)),
    ...on('03-12', ...[7n, 20n, 30n].map((amount) => ledger.pay('ann', 'ben', amount))),
    ...on('03-20', ledger.pay('ann', LONG_NAMES[0], 500n), ledger.pay('ann', 'cat', 500n)),
    ...on('03-21', ...often(...LONG_NAMES), ...often('cat', 'dan')),
  ];
  const dated = ({ id, record }: StoredRecord): StoredRecord => {
    const isLate = !isExpired && record.ftl.tx_id === sha256Hex('5:0');
    return { id, record: isLate ? moved(record, noonOf('03-12'), noonOf('01-31')) : record };
  };
  const store = await openSqliteStore(file);
  await store.append(records.map(dated));
  await refreshAll(store);
  if (isExpired) {
    await applyRetention(store, noonOf('03-01'));
    await refreshAll(store);
  }
  return store;
}
