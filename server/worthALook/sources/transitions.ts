import { equals } from '#ledger/changes/filterTerms.ts';
import type { StatusTransition } from '#ledger/habits/answers.ts';
import { functionWords, keyWords } from '#ledger/habits/habitWords.ts';
import { objectTypeOf, prefixOf } from '#ledger/tables/recordTraits.ts';
import { keyParts } from '#trace/keys/keyParts.ts';
import { statePath } from '#trace/pagePaths.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { type Found, listed } from '../found.ts';
import { SELECTIONS } from '../ruleDrafts.ts';
import type { TimeOfLatest } from './ledgers.ts';

const TEXTS = defineTexts('worthALookTransitions', {
  rare: [
    'Up to the end of the period, {count} of {total} changes of {field}{kind} went from “{from}” to “{to}”, and {usual} from “{usualFrom}” to “{usualTo}”.',
    '截至时间段结束，{kind}{field} 的 {total} 次变化中，有 {count} 次从“{from}”变为“{to}”，有 {usual} 次从“{usualFrom}”变为“{usualTo}”。',
  ],
  kind: [' in {kind} records', '{kind} 记录中 '],
  made: [
    'Here, {signer} made this change{record} with {called}.',
    '这一次，{signer} 通过 {called} {record}作出了这一变更。',
  ],
  latest: [
    'Most recently, {signer} made this change{record} with {called}.',
    '最近一次是 {signer} 通过 {called} {record}作出了这一变更。',
  ],
  record: [' to {key}', '对 {key} '],
  unknownSigner: ['a client of unknown name', '未知签名者'],
});

/** The most common transition of the field must be this many times as common as a rare one, and all transitions as common as the rare ones together. */
const MIN_RATIO = 3;

const sumOf = (transitions: readonly StatusTransition[]): number =>
  transitions.reduce((all, { ledger }) => all + ledger, 0);

/** The rare transitions of status fields, the rarest first. They come from the counts of habits, so no write is read. */
export function rareTransitions(transitions: readonly StatusTransition[], timeOf: TimeOfLatest): Found[] {
  const fields = Map.groupBy(transitions, ({ channel, records, field }) => JSON.stringify([channel, records, field]));
  return [...fields.values()]
    .flatMap((own) => {
      const all = own.toSorted((a, b) => b.ledger - a.ledger);
      const rare = all.filter(({ latest, ledger }) => latest.length > 0 && ledger * MIN_RATIO <= all[0]!.ledger);
      // A field with many rare transitions, such as an owner, has no strict life cycle.
      if (sumOf(rare) * MIN_RATIO > sumOf(all)) {
        return [];
      }
      return rare.map((one) => ({ found: foundOf(one, all, timeOf), weight: sumOf(all) / sumOf(rare) / one.ledger }));
    })
    .toSorted((a, b) => b.weight - a.weight)
    .map(({ found }) => found);
}

const whoMade = (words: 'made' | 'latest', { signer, key, function: name }: StatusTransition['latest'][number]): Text =>
  TEXTS[words]({
    signer: signer === null ? TEXTS.unknownSigner() : { client: signer },
    record: key === null ? '' : TEXTS.record({ key: keyWords(key) }),
    called: functionWords(name),
  });

/** @param all the transitions of its field, the most common first */
function foundOf(rare: StatusTransition, all: readonly StatusTransition[], timeOf: TimeOfLatest): Found {
  const { channel, records, field, from, to, count, ledger, latest } = rare;
  const usual = all.find((one) => (one.from === from || one.to === to) && one.ledger > ledger) ?? all[0]!;
  const place = { channel, chaincode: records.chaincode };
  const ofKind = kindFilter(latest[0]!.key);
  const q = [equals('field', field), equals('before', from), equals('after', to), ...ofKind].join(' ');
  const { transactions, transactionCount } = listed(latest.map(({ txId }) => ({ channel, txId })));
  const noteOf = (txId: string) =>
    paragraph(...latest.filter((one) => one.txId === txId).map((one) => whoMade('made', one)));
  return {
    identity: { key: [channel, records, field, from, to], usesContents: true },
    text: paragraph(
      TEXTS.rare({
        count: ledger,
        total: sumOf(all),
        field: shortName(field),
        kind: records.kind === '' ? '' : TEXTS.kind({ kind: shortName(records.kind) }),
        from,
        to,
        usual: usual.ledger,
        usualFrom: usual.from,
        usualTo: usual.to,
      }),
      whoMade(ledger === 1 ? 'made' : 'latest', latest[0]!),
    ),
    at: timeOf(channel, latest[0]!),
    ...place,
    // The sentence already names a single change.
    transactions:
      latest.length === 1 ? transactions : transactions.map(({ txId }) => ({ channel, txId, note: noteOf(txId) })),
    transactionCount: latest.length < count ? null : transactionCount,
    path: statePath(place, { view: 'changes', q }),
    rule: { search: q, changes: place },
    selects: ofKind.length === 0 ? SELECTIONS.anyKind() : 'exact',
  };
}

/** Selects the records of this key's kind, because other kinds may make the same change all the time. */
function kindFilter(key: string | null): string[] {
  const [type, prefix] = [keyParts(key ?? '')?.objectType, prefixOf(key ?? '')];
  if (type !== undefined) {
    // A type that ends with a number is only one shard of its kind.
    return type === objectTypeOf(key!) ? [equals('key.type', type)] : [];
  }
  // A prefix without a separator, such as `lot` of `lot7`, would also select `lottery1`.
  return /^\w[\w-]*[_-]$/.test(prefix) ? [`key:${prefix}*`] : [];
}
