import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import type { LineageHead, LineageItem, LineageRecord } from '#ledger/lineage/answers.ts';
import { confirmed, fieldsWithGuesses } from '#ledger/lineage/guesses.ts';
import { CHOICES } from '#ledger/lineage/lineageFields.ts';
import type { ListQuestion } from '#ledger/lineage/lineageOf.ts';
import { lifeText, undecidedText, unknownGroupText } from '#ledger/lineage/lineageText.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import { connectedList, type ConnectedRow } from './connectedLists.ts';
import type { OpenLineage } from './openLineage.ts';
import type { LineagePlace } from './schemas.ts';

/** The fields of this many first records get columns of their own. */
const SAMPLE = 1000;
const MAX_FIELD_COLUMNS = 100;
const ROWS_AT_ONCE = 200;

type Cell = string | number | null;

/** A relative, or a connected record, which has no link of descent. */
type Row = LineageRecord & Partial<LineageItem & ConnectedRow> & { readonly direction: string };

type Columns = Readonly<Record<string, (row: Row) => Cell | undefined>>;

/** A guessed holder or quantity is only in the column of its own field, which `holder field` or `quantity field` names. */
const COLUMNS: Columns = {
  direction: ({ direction }) => direction,
  key: ({ key }) => key,
  kind: ({ kind }) => kind,
  depth: ({ depth }) => depth,
  exists: ({ exists }) => String(exists),
  holder: (row) => confirmed(row, 'holder')?.account.id,
  'holder (name)': (row) => (confirmed(row, 'holder')?.account.name ? accountLabel(row.holder!.account) : null),
  'holder field': ({ holder }) => holder?.field,
  'holder source': ({ holder }) => holder?.source,
  quantity: (row) => confirmed(row, 'quantity')?.amount,
  'quantity field': ({ quantity }) => quantity?.field,
  'quantity at creation': (row) => confirmed(row, 'quantity') && row.initialAmount,
  'last signer': ({ last }) => last.signer,
  'last txId': ({ last }) => last.txId,
  'link from': ({ link }) => link?.from,
  'link to': ({ link }) => link?.to,
  'link step': ({ link }) => link?.step,
  'link quantity': ({ link }) => link?.quantity?.amount,
  'link quantity field': ({ link }) => link?.quantity?.field,
  'link field': ({ link }) => link?.field,
  'link read': ({ link }) => link?.isRead?.toString(),
  'link block': ({ link, block }) => link?.block ?? block,
  txId: ({ txId }) => txId,
  'link guessed': ({ link }) => link && String(link.rule !== 'chosen'),
};

const CONNECTED_COLUMNS: Columns = {
  group: ({ group }) => group,
  'group step': ({ step }) => step,
  'connected with': ({ via }) => via,
};

/** What a reader must know before trusting a list, in English. */
export const lineageWarnings = ({ key }: LineagePlace, head: LineageHead): string[] => [
  ...(head.record === null ? [`FTL knows no value of the key ${keyLabel(key)}.`] : []),
  ...(head.record?.life ? [lifeText(head.record.life).en] : []),
  ...head.unknownFields.map((name) => `No field that names records is called ${name}.`),
  ...head.unknownGroups.map((id) => unknownGroupText(id).en),
  ...head.undecided.map((one) => `May be incomplete: ${undecidedText(one).en}`),
  ...head.omissions.map((one) => `May be incomplete: ${omissionText(one).en}`),
];

/** Names the choice of fields that an answer used. Null if it used none. */
export function choiceLine({ saved }: LineagePlace, { choice }: LineageHead): string | null {
  const parts = CHOICES.flatMap((name) => (choice[name]?.length ? `${name} ${choice[name].join(', ')}` : []));
  const by = saved === undefined ? '' : `, saved by ${saved.by}${saved.verified ? '' : ' (unverified)'} at ${saved.at}`;
  return parts.length === 0 ? null : `Chosen fields${by}: ${parts.join('; ')}`;
}

/**
 * The chosen fields and the warnings are the last rows, so that they stay with the file.
 * @param onEnd gets the head of each list, and the notes about connected records
 */
export async function* lineageCsv(
  { place, lineage }: OpenLineage,
  questions: readonly ListQuestion[],
  onEnd?: (head: LineageHead, notes: readonly string[]) => void,
): AsyncGenerator<string> {
  const lists = questions.map((question) => lineage.list(question));
  const recall = questions.find(({ isRecall }) => isRecall);
  const connected = recall && (await connectedList(lineage, recall));
  const columns = { ...COLUMNS, ...(connected?.hasRows && CONNECTED_COLUMNS) };
  const rows = (async function* (): AsyncGenerator<Row> {
    for (const [n, { items }] of lists.entries()) {
      for await (const item of items) {
        yield { ...item, fields: fieldsWithGuesses(item), direction: questions[n]!.direction };
      }
    }
    for await (const row of connected?.rows ?? []) {
      yield { ...row, fields: fieldsWithGuesses(row), direction: row.settled ?? 'connected' };
    }
  })();
  let some = await take(rows, SAMPLE);
  const names = [...new Set(some.flatMap(({ fields }) => fields.map(([name]) => name)))].slice(0, MAX_FIELD_COLUMNS);
  const headings = [...Object.keys(columns), ...names.map((name) => `value.${name}`), 'other fields'];
  const line = (item: Row) => {
    const fields = new Map(item.fields);
    const others = item.fields.filter(([name]) => !names.includes(name)).map((pair) => pair.join('='));
    const own = Object.values(columns).map((cell) => cell(item) ?? null);
    return csvLine([...own, ...names.map((name) => fields.get(name) ?? null), others.join('; ')]);
  };
  yield BYTE_ORDER_MARK + csvLine(headings);
  for (; some.length > 0; some = await take(rows, ROWS_AT_ONCE)) {
    yield some.map(line).join('');
  }
  const heads = await Array.fromAsync(lists, (list) => list.head());
  heads.forEach((head) => onEnd?.(head, connected?.notes ?? []));
  const notes = heads.flatMap((head) => [choiceLine(place, head) ?? [], lineageWarnings(place, head)].flat());
  yield* [...new Set([...notes, ...(connected?.notes ?? [])])].map((note) =>
    csvLine(headings.map((_, n) => (n === 0 ? note : null))),
  );
}

/** Leaves the iterator open, which a loop over it would not. */
async function take<T>(iterator: AsyncIterator<T>, count: number): Promise<T[]> {
  const taken: T[] = [];
  for (let next; taken.length < count && !(next = await iterator.next()).done; ) {
    taken.push(next.value);
  }
  return taken;
}
