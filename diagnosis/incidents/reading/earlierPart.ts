import { isDeepStrictEqual } from 'node:util';
import { compareText } from '#base/compareText.ts';
import { wordingOf } from '#trace/texts/mapValues.ts';
import { keyOfGroup, largestGroups } from '../../harm/errorGroups.ts';
import type { ErrorGroup, Incident, RelatedObservation } from '../../basics/incident.ts';
import { joinLanes } from '../lanes.ts';
import { countEffects, type TiedIncident } from '../stored/storedIncident.ts';
import { MAX_TRANSACTIONS } from './troubledTransactions.ts';
import { runningFigures } from '../../basics/runningFigures.ts';
import { MAX_OBSERVATIONS, withoutRepetitions } from '../incidentOf.ts';

/** Completes an incident that was derived from recent evidence with its earlier part. Returns null if the diagnosis has changed. */
export type EarlierPart = (recent: TiedIncident, recentTxIds: ReadonlySet<string>) => TiedIncident | null;

type Figure = number | string;

/**
 * Replaces the totals in texts, and the times before `border`. A total is identified by its text, and a time by its value. `replace` also
 * gets the ID of the text that contains the figure.
 */
export function mapFigures<T>(
  texts: T,
  border: string,
  replace: (name: string, figure: Figure, text: string) => Figure,
): T {
  const seen = new Map<string, number>();
  function visit(value: unknown, key: string, text: string): unknown {
    if (typeof value === 'number' && runningFigures(text)[key] === 'total') {
      const name = `${text} ${key}`;
      seen.set(name, (seen.get(name) ?? 0) + 1);
      return replace(`${name} ${seen.get(name)}`, value, text);
    }
    if (typeof value !== 'object' || value === null) {
      return key === 'time' && typeof value === 'string' && value < border ? replace(value, value, text) : value;
    }
    const id = 'id' in value ? String(value.id) : text;
    return Array.isArray(value)
      ? value.map((one) => visit(one, '', id))
      : Object.fromEntries(Object.entries(value).map(([name, one]) => [name, visit(one, name, id)]));
  }
  return visit(texts, '', '') as T;
}

export const textsOf = ({ title, cause, remedy }: Incident) => ({ title, cause, remedy });

function figuresOf(incident: Incident, border: string): (readonly [string, Figure])[] {
  const figures: [string, Figure][] = [];
  mapFigures(textsOf(incident), border, (name, figure) => figures.push([name, figure]));
  return figures;
}

function withoutPace(this: { readonly id?: unknown }, key: string, value: unknown): unknown {
  return key === 'values' && typeof this.id === 'string'
    ? Object.fromEntries(
        Object.entries(value as object).filter(([name]) => runningFigures(String(this.id))[name] !== 'pace'),
      )
    : value;
}

/**
 * An incident without its candidates and the parts that cite records, and without the pace of a repetition, which only reflects the recent
 * rounds.
 */
export function statementOf({
  proof: _proof,
  observations: _others,
  candidates: _candidates,
  ...incident
}: Incident): unknown {
  const { evidence: _seen, errors: _errors, clues: _clues, lanes: _lanes, blockTimes: _times, ...stated } = incident;
  return JSON.parse(JSON.stringify(stated, withoutPace));
}

const countIn = ({ errors = [] }: Incident, key: string) => errors.find((one) => keyOfGroup(one) === key)?.count ?? 0;

/** Adds the failures that only the whole derivation had counted to the recent ones. */
function joinErrors(whole: Incident, part: Incident, recent: Incident): Pick<Incident, 'errors'> {
  const groups = Map.groupBy([...(whole.errors ?? []), ...(recent.errors ?? [])], keyOfGroup);
  const errors = Array.from(groups, ([key, [first]]): ErrorGroup => {
    const earlier = Math.max(0, countIn(whole, key) - countIn(part, key));
    return { ...first!, count: earlier + countIn(recent, key) };
  }).filter(({ count }) => count > 0);
  return errors.length === 0 ? {} : { errors: largestGroups(errors) };
}

const keyOfObservation = ({ key }: RelatedObservation) => key;

/** As in a whole derivation, the first of several similar observations stands for all. */
function joinObservations(
  whole: Incident,
  part: Incident,
  recent: Incident,
  border: string,
): Pick<Incident, 'observations'> {
  const derivedAgain = new Set(part.observations?.map(keyOfObservation));
  const earlier = (whole.observations ?? []).filter(
    (one) => one.at < border || !derivedAgain.has(keyOfObservation(one)),
  );
  const known = new Set(earlier.map(keyOfObservation));
  const observations = earlier
    .concat(recent.observations?.filter((one) => !known.has(keyOfObservation(one))) ?? [])
    .toSorted((a, b) => compareText(a.at, b.at))
    .slice(0, MAX_OBSERVATIONS);
  return observations.length === 0 ? {} : { observations };
}

const causesOf = ({ certainty, candidates = [] }: Incident) =>
  [certainty, ...candidates.map(({ text }) => wordingOf(text))].join();

/** Candidates may rest on earlier evidence, so those of the whole derivation stay until the recent evidence suggests other causes. */
function joinCandidates(whole: Incident, part: Incident, recent: Incident): Pick<Incident, 'candidates'> {
  const needsEarlier = causesOf(recent) === causesOf(part) && !isDeepStrictEqual(whole.candidates, part.candidates);
  const { candidates } = needsEarlier ? whole : recent;
  return candidates === undefined ? {} : { candidates };
}

/**
 * The part of an incident that a derivation from recent evidence at the same moment lacks. Null unless both parts together equal the whole
 * incident.
 *
 * @param border the time from which the recent derivation counts
 * @param txIds the troubled transactions since then
 */
export function earlierPart(
  whole: TiedIncident,
  part: TiedIncident,
  border: string,
  txIds: ReadonlySet<string>,
): EarlierPart | null {
  const [full, partial] = [figuresOf(whole.incident, border), figuresOf(part.incident, border)];
  if (full.length !== partial.length || whole.incident.to !== part.incident.to) {
    return null;
  }
  const figures = new Map(partial.map(([name, figure], n) => [name, { partial: figure, full: full[n]![1] }]));
  const affectedBefore = whole.affected.filter(({ txId }) => !txIds.has(txId));
  const relatedBefore = whole.related.filter(({ txId }) => !txIds.has(txId));
  const add: EarlierPart = ({ incident, ...ties }, recentTxIds) => {
    if (incident.kind !== part.incident.kind || figuresOf(incident, border).some(([name]) => !figures.has(name))) {
      return null;
    }
    const join = <T extends { readonly txId: string }>(before: readonly T[], recent: readonly T[]) =>
      before.concat(recent.filter(({ txId }) => recentTxIds.has(txId))).slice(-MAX_TRANSACTIONS);
    const affected = join(affectedBefore, ties.affected);
    const { candidates: _recent, ...stated } = incident;
    return {
      affected,
      related: join(relatedBefore, ties.related),
      incident: {
        ...stated,
        ...mapFigures(textsOf(incident), border, (name, figure) => {
          const then = figures.get(name)!;
          return typeof figure === 'number' ? figure + Number(then.full) - Number(then.partial) : then.full;
        }),
        ...joinLanes(whole.incident, incident, border),
        ...joinErrors(whole.incident, part.incident, incident),
        ...joinObservations(whole.incident, part.incident, incident, border),
        ...joinCandidates(whole.incident, part.incident, incident),
        // A proof cites the first records of the fault.
        ...(incident.proof && whole.incident.proof && { proof: whole.incident.proof }),
        id: whole.incident.id,
        from: whole.incident.from,
        relapses: incident.relapses + whole.incident.relapses - part.incident.relapses,
        transactions: countEffects(affected),
        ...(whole.incident.isCountPartial && { isCountPartial: true }),
        // Clues compare the start of an incident with the time before it, which the recent evidence lacks.
        clues: whole.incident.clues ?? [],
        evidence: withoutRepetitions([
          ...whole.incident.evidence.filter(({ at }) => at < border),
          ...incident.evidence.filter(({ at }) => at >= border),
        ]),
      },
    };
  };
  return isDeepStrictEqual(statementOf(add(part, txIds)!.incident), statementOf(whole.incident)) ? add : null;
}
