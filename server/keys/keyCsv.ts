import type { z } from 'zod';
import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import { changeLine, storedLine } from '#trace/contents/difference.ts';
import type { KeyHistory, KeyName } from '#trace/keys/keyHistory.ts';
import { withKeyLabels } from '#trace/keys/keysInValues.ts';
import { withGaps } from '#trace/keys/withGaps.ts';
import type { KeyChangeEntry, KeyHistoryPage } from './schemas.ts';

type Cell = string | number | null;

const COLUMNS: readonly (readonly [heading: string, value: (entry: KeyChangeEntry) => Cell])[] = [
  ['Action', ({ action }) => action],
  ['Block', ({ block }) => block],
  ['Position', ({ index }) => index],
  ['Started (UTC)', ({ time }) => time],
  ['Transaction ID', ({ txId }) => txId],
  ['Validation code', ({ code }) => code],
  ['Function', (entry) => entry.function],
  ['Creator', ({ creator }) => creator],
  ['Endorsers', ({ endorsers }) => endorsers.join('; ')],
  ['Lost to', ({ lostTo }) => lostTo?.txId ?? null],
  ['Change', ({ valueBefore, value }) => withKeyLabels(changeLine(valueBefore, value))],
  ['Value', ({ value }) => (value ? storedLine(value) : null)],
];

/** These come after the column of gaps, so that no earlier column moves. */
const LAST_COLUMNS: typeof COLUMNS = [
  ['Policy change', ({ policy }) => policy?.change ?? null],
  ['New policy', ({ policy }) => policy?.expression ?? null],
  ['Purge', ({ isPurge }) => (isPurge === true ? 'yes' : null)],
  ['Value hash', ({ valueHash }) => valueHash ?? null],
  ['Expires with block', ({ expiryBlock }) => expiryBlock ?? null],
  ['Members', ({ members }) => members?.join('; ') ?? null],
];

const headingsOf = (columns: typeof COLUMNS) => columns.map(([heading]) => heading);

export const KEY_CSV_HEADING =
  BYTE_ORDER_MARK +
  csvLine([
    'Channel',
    'Chaincode',
    'Collection',
    'Key',
    'Outcome',
    ...headingsOf(COLUMNS),
    'Gap',
    ...headingsOf(LAST_COLUMNS),
  ]);

/** A gap has a row of its own, so that a file never looks complete when it is not. */
export function keyCsvRows(
  { channel, namespace, collection, key }: KeyName,
  page: Pick<z.output<typeof KeyHistoryPage>, Exclude<keyof KeyHistory, 'next'>>,
): string {
  const cellsOf = (row: (typeof page.items)[number] | (typeof page.gaps)[number]): Cell[] =>
    'outcome' in row
      ? [row.outcome, ...COLUMNS.map(([, value]) => value(row)), null, ...LAST_COLUMNS.map(([, value]) => value(row))]
      : ['gap', ...COLUMNS.map(() => null), row.message, ...LAST_COLUMNS.map(() => null)];
  return withGaps(page)
    .map((row) => csvLine([channel, namespace, collection ?? null, key, ...cellsOf(row)]))
    .join('');
}
