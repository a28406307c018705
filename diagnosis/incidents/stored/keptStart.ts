import { isDeepStrictEqual } from 'node:util';
import { isText, valuesIn, wordingOf } from '#trace/texts/mapValues.ts';
import { EFFECTS, type Incident } from '../../basics/incident.ts';
import { isoOf } from '../../signals/time.ts';
import { figuresOf, mapFigures, textsOf } from '../reading/earlierPart.ts';

/** Sorts after every time. */
const NEVER = '~';

/**
 * A derivation that lacks the first records of an incident would date it later and count less. So the incident keeps what it has stated.
 *
 * @param lostBefore milliseconds; retention has deleted earlier records, or they are beyond the limits of what is read
 */
export function withKeptStart(stored: Incident, derived: Incident, lostBefore: number): Incident {
  if (Date.parse(stored.from) >= lostBefore) {
    return derived;
  }
  const transactions = { ...derived.transactions };
  for (const effect of EFFECTS) {
    transactions[effect] = Math.max(transactions[effect], stored.transactions[effect]);
  }
  const hasLostCalls = !isDeepStrictEqual(transactions, derived.transactions);
  return {
    ...derived,
    ...keptTexts(stored, derived, isoOf(lostBefore)),
    from: stored.from < derived.from ? stored.from : derived.from,
    relapses: Math.max(stored.relapses, derived.relapses),
    transactions,
    ...((hasLostCalls || stored.isCountPartial) && { isCountPartial: true }),
  };
}

const wordingsOf = (incident: Incident): unknown[] =>
  Object.values(textsOf(incident)).flatMap((text) => [text, ...valuesIn(text).filter(isText)].map(wordingOf));

/** While the wording stays the same, the texts keep their times from the lost period, and their totals do not fall. */
function keptTexts(stored: Incident, derived: Incident, lostBefore: string) {
  const figures = figuresOf(stored, NEVER).map(([, figure]) => figure);
  const isAlike =
    isDeepStrictEqual(wordingsOf(stored), wordingsOf(derived)) && figures.length === figuresOf(derived, NEVER).length;
  return mapFigures(textsOf(derived), NEVER, (_, figure) => {
    const before = isAlike ? figures.shift()! : figure;
    if (typeof figure === 'number') {
      return Math.max(figure, Number(before));
    }
    return typeof before === 'string' && before < lostBefore ? before : figure;
  });
}
