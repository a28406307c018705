import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import { payloadText } from './emittedEvent.ts';
import { clientColumns, valueLabel } from './fieldValue.ts';
import type { Omission } from './omission.ts';
import type { EmittedEvent, Sums } from './sumAnswers.ts';

/** Each row says why the file may be incomplete, because a spreadsheet has no other place for a note. */
const INCOMPLETE = 'May be incomplete';
const kindsOf = (omissions: readonly Omission[]): string => omissions.map(({ kind }) => kind).join('; ');

/** The lines of a file with one row for each group. */
export function* sumsCsv({ groupBy, tables, isValidOnly, omissions }: Sums): Generator<string> {
  yield BYTE_ORDER_MARK +
    csvLine([
      'Channel',
      'Chaincode',
      'Function',
      'Event',
      'Summed field',
      ...groupBy,
      'Transactions',
      'Sum',
      'Only valid',
      INCOMPLETE,
    ]);
  const notes = [isValidOnly ? 'yes' : 'no', kindsOf(omissions)];
  for (const table of tables) {
    const scope = [table.channel, table.chaincode, table.function, table.event, table.field];
    const hasClients = clientColumns(table);
    for (const { values, count, sum } of table.groups) {
      const labels = values.map((value, n) => value && valueLabel(value, hasClients[n]));
      yield csvLine([...scope, ...labels, count, sum, ...notes]);
    }
  }
}

export const EVENT_CSV_HEADING =
  BYTE_ORDER_MARK +
  csvLine([
    'Started (UTC)',
    'Transaction ID',
    'Channel',
    'Block',
    'Chaincode',
    'Event',
    'Creator',
    'Fields',
    'Payload',
    INCOMPLETE,
  ]);

export function eventCsvRow(event: EmittedEvent, omissions: readonly Omission[]): string {
  const { time, txId, channel, block, chaincode, name, creator, payload } = event;
  return csvLine([
    time,
    txId,
    channel,
    block,
    chaincode,
    name,
    creator,
    payloadText(event),
    payload.text,
    kindsOf(omissions),
  ]);
}
