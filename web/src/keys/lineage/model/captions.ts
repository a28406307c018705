import type { Direction, Lineage, LineageRecord, Quantity, RecordHolder } from '#ledger/lineage/answers.ts';
import { guessedDescent, initialText, otherNumbers, usedText } from '#ledger/lineage/guesses.ts';
import { idAtEnd, recordId } from '#ledger/lineage/recordIds.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { namedKeyLabel, NO_CERTIFICATES, withNames } from '#ledger/names/withNames.ts';
import { formatDecimal, sum } from '#ledger/tables/decimal.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { partsOfValue } from '#trace/keys/keysInValues.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { boxLine } from '../../../shared/graph/textBox.ts';
import { formatCount } from '../../../shared/model/countWords.ts';
import { lineageTexts } from '../texts.ts';
import type { Bundle, Group } from './foldFans.ts';
import { bareName } from './records.ts';

const MAX_NAME = 32;
const MAX_LABEL = 24;
const MAX_NAME_LINES = 3;
const MAX_OTHER_NUMBERS = 2;
/** This leaves room for a name with its checksum. */
const MAX_LETTERS = 56;

const { text } = lineageTexts;

export const recordsText = (count: number): string => text('records', { count, number: formatCount(count) });

/** The heading of one side of a lineage. It says "probably" while a link of that side is FTL's guess. */
export function sideText(lineage: Lineage, side: Direction, heading = side): string {
  const ids = new Set(lineage[side].map((item) => recordId(item)));
  const links = lineage.links.filter((link) => ids.has(idAtEnd(link, side === 'madeFrom' ? 'from' : 'to')));
  return text(guessedDescent(links, lineage.linkingFields).length > 0 ? `guessed_${heading}` : heading);
}

/** Any part of a composite key can be the one that tells it from others, so a long key continues on further lines. */
function nameLines(label: string): string[] {
  const lines: string[] = [];
  for (const part of label.split(' / ')) {
    const last = lines.at(-1);
    if (last !== undefined && (lines.length === MAX_NAME_LINES || `${last} / ${part}`.length <= MAX_NAME)) {
      lines[lines.length - 1] = `${last} / ${part}`;
    } else {
      lines.push(last === undefined ? part : `/ ${part}`);
    }
  }
  return lines.map((line) => shortName(line, MAX_NAME));
}

function holderLines(holder: RecordHolder): string[] {
  const { account, field, source } = holder;
  const isKey = account.name === null && partsOfValue(account.id) !== null;
  const [first, ...rest] = isKey
    ? nameLines(withNames(account.id, NO_CERTIFICATES))
    : [bareName(holder) ?? accountLabel(withShortNames(account, MAX_NAME))];
  return [source === 'guessed' ? `${boxLine(field, MAX_LABEL)}: ${first}` : first!, ...rest];
}

/** The sum of quantities from one field. Null if one is unknown, or if their fields, and so perhaps their units, differ. */
function totalOf(quantities: readonly (Quantity | null)[]): string | null {
  const known = quantities.filter((one) => one !== null);
  const fields = new Set(known.map(({ field }) => field.replaceAll(/\[\d+\]/g, '')));
  return known.length === quantities.length && fields.size === 1 ? sum(known.map(({ amount }) => amount)) : null;
}

/** The name of a box, and what is known of its records. */
export function boxLines({ records, continues }: Group): string[] {
  const lines = records.length === 1 ? recordLines(records[0]!) : fanLines(records);
  return [...lines, continues && text('continues')]
    .filter((line) => typeof line === 'string')
    .map((line) => boxLine(line, MAX_LETTERS));
}

function recordLines(record: LineageRecord) {
  const { key, exists, quantity, initialAmount, holder } = record;
  const name = nameLines(namedKeyLabel(key));
  const created = initialAmount !== undefined && text('createdWith', { amount: initialText(record) });
  if (!exists) {
    return [...name, created, text(record.life?.isOverwritten === true ? 'overwritten' : 'deleted')];
  }
  const numbers = otherNumbers(record).map(([field, amount]) => `${boxLine(field, MAX_LABEL)} ${amount}`);
  return [
    ...name,
    created,
    quantity && `${boxLine(quantity.field, MAX_LABEL)} ${formatDecimal(quantity.amount)}`,
    ...numbers.slice(0, MAX_OTHER_NUMBERS),
    numbers.length > MAX_OTHER_NUMBERS && '…',
    ...(holder ? holderLines(holder) : []),
  ];
}

function fanLines(records: readonly LineageRecord[]) {
  const [kind = '', ...otherKinds] = new Set(records.map((record) => record.kind));
  const deleted = records.filter(({ exists }) => !exists).length;
  return [
    kind === '' || otherKinds.length > 0
      ? recordsText(records.length)
      : text('fan', { number: formatCount(records.length), kind: shortName(kind, MAX_NAME) }),
    deleted > 0 && text('someDeleted', { number: formatCount(deleted) }),
  ];
}

/** The quantity that an arrow carries, and the activity through which it goes. A guess that has neither shows its field. */
export function arrowLines({ links }: Bundle): { readonly amount: string; readonly step: string } {
  const [step = null, ...otherSteps] = new Set(links.flatMap((link) => link.step ?? []));
  // Only a stated quantity belongs to one link alone. A reduction, or the input of an activity, is repeated for each product.
  const uses = new Map(
    links.map((link) => {
      const isOwn = link.step === null && link.quantity?.source === 'stated';
      return [JSON.stringify([link.from, link.txId, link.step, isOwn && link.to]), link.quantity];
    }),
  );
  const total = totalOf([...uses.values()]);
  const named = links.find(({ quantity }) => quantity?.isGuessed) ?? links[0]!;
  const field = total === null && named.rule !== 'chosen' ? named.place.replaceAll(/\[\d+\]/g, '') : '';
  return {
    amount: total === null ? '' : boxLine(usedText(total, named), MAX_LETTERS),
    step:
      otherSteps.length > 0
        ? text('steps', { count: otherSteps.length + 1 })
        : boxLine(shortName(step === null ? field : namedKeyLabel(step), MAX_NAME), MAX_LETTERS),
  };
}
