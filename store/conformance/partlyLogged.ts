import type { StoredRecord } from '#trace/record/record.ts';
import { blockRecords, txIdOf } from './exampleRecords.ts';

const DAY_MS = 86_400_000;

/** A block of five transactions for each of 100 days. Only the given days have logs. */
export const partlyLogged = (...days: readonly number[]): StoredRecord[] =>
  Array.from({ length: 100 }, (_, number) => {
    const txs = Object.fromEntries([0, 1, 2, 3, 4].map((n) => [txIdOf(`${number}a${n}b`), 'VALID']));
    const records = blockRecords({ number, ms: (number - 100) * DAY_MS, txs });
    return records.filter(({ record }) => days.includes(number) || record.ftl.source === 'block');
  }).flat();
