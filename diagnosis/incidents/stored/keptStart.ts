import { isDeepStrictEqual } from 'node:util';
import { getOrMake } from '#base/getOrMake.ts';
import { EFFECTS, type Incident } from '../../basics/incident.ts';
import { isoOf } from '../../signals/time.ts';
import { mapFigures, textsOf } from '../reading/earlierPart.ts';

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

/** A sentence that the incident still has keeps its times from the lost period, and its totals do not fall. */
function keptTexts(stored: Incident, derived: Incident, lostBefore: string) {
  const known = new Map<string, (number | string)[]>();
  const alike = (text: string, figure: number | string) => getOrMake(known, `${text} ${typeof figure}`, () => []);
  mapFigures(textsOf(stored), NEVER, (_, figure, text) => alike(text, figure).push(figure));
  return mapFigures(textsOf(derived), NEVER, (_, figure, text) => {
    const before = alike(text, figure).shift() ?? figure;
    if (typeof figure === 'number') {
      return Math.max(figure, Number(before));
    }
    return String(before) < lostBefore && String(before) < figure ? before : figure;
  });
}
