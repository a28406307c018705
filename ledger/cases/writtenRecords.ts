import { flatten, isDecimal } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { AMOUNT_FIELD, STATUS_FIELD } from '../related/fieldWords.ts';
import type { KeyLookup, LedgerReader } from '../tables/ledgerReader.ts';
import type { CaseStep, Figure, Spot } from './answers.ts';
import { type Searchable, textsOf, valueTexts } from './spots.ts';
import { termsOf } from './terms.ts';

// What a step did to the records that contain the value of a file.

const MAX_FIGURES = 6;
const MAX_FIGURE_LENGTH = 40;

type Ledger = KeyLookup & Pick<LedgerReader, 'versions'>;
type Placed = Pick<CaseStep, 'block' | 'txIndex' | 'code'>;

/** `bids[2]` for `bids[2].price`. Empty outside of lists. */
const entryOf = (place = ''): string => place.slice(0, place.indexOf(']') + 1);

/** The entries of lists that contain the value, without their positions. Null if it is also elsewhere, or if a part is unknown. */
function entriesWith(value: ContentValue, terms: readonly string[]): string | null {
  let isKnown = true;
  const texts = [...valueTexts({ part: 'write', name: '' }, value, () => (isKnown = false))];
  const found = texts.filter((one) => termsOf(one).some((term) => terms.includes(term)));
  const wanted = new Set(found.map(({ spot }) => entryOf(spot.field)));
  if (!isKnown || wanted.has('')) {
    return null;
  }
  const entries = Map.groupBy(texts, ({ spot }) => entryOf(spot.field));
  const contents = Array.from(wanted, (entry) =>
    entries.get(entry)!.map(({ spot, text }) => JSON.stringify([spot.field!.replace(/\[\d+\]/, '[]'), text])),
  );
  return JSON.stringify(contents.map((fields) => fields.toSorted()));
}

/** Whether a valid step has the value only in entries of lists that it wrote back unchanged, and the figures of its other records. */
export function effectsOf(
  step: Placed,
  transaction: Searchable,
  terms: readonly string[],
  ledger: Ledger,
): Pick<CaseStep, 'isUnchanged' | 'figures'> {
  const spots = Array.from(
    textsOf(transaction).filter((one) => termsOf(one).some((term) => terms.includes(term))),
    ({ spot }) => spot,
  );
  const byKey = Map.groupBy(spots, ({ part, chaincode, name }) => (part === 'write' ? `${chaincode} ${name}` : ''));
  const isSigner = spots.some(({ part }) => part === 'signer');
  const figures: Figure[] = [];
  let unchanged = 0;
  for (const { namespace: chaincode, key, value } of transaction.contents?.writes ?? []) {
    const own = byKey.get(`${chaincode} ${key}`) ?? [];
    if (value === null || (own.length === 0 && !isSigner)) {
      continue;
    }
    const isListed = own.length > 0 && own.every(({ field }) => entryOf(field) !== '');
    const entries = isListed && step.code === 'VALID' ? entriesWith(value, terms) : null;
    const before = entries === null ? undefined : replacedValue(ledger, chaincode, key, step);
    if (before !== undefined && entriesWith(before, terms) === entries) {
      unchanged += own.length;
    } else if (figures.length < MAX_FIGURES) {
      figures.push(...figuresOf(key, value, isListed ? own : []));
    }
  }
  return unchanged === spots.length
    ? { isUnchanged: true }
    : { ...(figures.length > 0 && { figures: figures.slice(0, MAX_FIGURES) }) };
}

/** Undefined unless it is certain which value the step replaced. */
function replacedValue(ledger: Ledger, chaincode: string, key: string, { block, txIndex }: Placed) {
  const { txIds, hasUnknown } = ledger.versions.writesBefore({ chaincode, key }, { block, index: txIndex }, 1);
  if (hasUnknown || txIds.length === 0) {
    return undefined;
  }
  const entry = ledger.entry(chaincode, key, block - 1);
  return entry?.txId === txIds[0] ? entry?.value : undefined;
}

/** @param listed where lists have the value, if nothing else has it. The rest of such a record is about other cases */
function figuresOf(key: string, value: ContentValue, listed: readonly Spot[]): Figure[] {
  const entries = new Set(listed.length === 0 ? [''] : listed.map(({ field }) => entryOf(field)));
  return flatten(value)
    .filter(({ place, text, masked, cut, isUnread }) => {
      const isShown = !masked && !cut && !isUnread && text !== '' && text.length <= MAX_FIGURE_LENGTH;
      const isFigure = STATUS_FIELD.test(place) || (AMOUNT_FIELD.test(place) && isDecimal(text));
      return isShown && isFigure && entries.has(entryOf(place));
    })
    .map(({ place, text }) => ({ key, field: place, text }));
}
