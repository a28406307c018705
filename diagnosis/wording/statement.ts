import { quotesIn } from '#trace/texts/mapValues.ts';
import { defineTexts, paragraph, sentencesOf } from '#trace/texts/templates.ts';
import type { Incident } from '../basics/incident.ts';
import { isAlike } from '../clues/commonSuspects.ts';
import { type Group, membersBy } from '../observations/group.ts';
import { factOf, isSymptom } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import type { Judgement } from '../proofs/judge.ts';
import { meaningOf } from '../signals/seen.ts';
import { groupedBy } from '../signals/time.ts';
import type { Narrative } from './narrative.ts';
import { narrativeOf, platformNarratives } from './groupNarrative.ts';
import { standstillText } from './standstills.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('incident.suspicion', {
  afterObservation: ['{observed}. Most likely: {guess}', '{observed}。最可能的原因：{guess}'],
  unproved: ['No record proves this cause.', '没有记录能证实这一原因。'],
  several: ['The error has several possible causes.', '该错误有多种可能的原因。'],
  ifSo: ['If this is the cause: {remedy}', '如果原因确是如此：{remedy}'],
  unknown: ['The cause is unknown.', '原因未知。'],
  more: [
    '{title} (and {count} similar faults)',
    '{title}（另有 {count} 个类似故障）',
    '{title} (and {count} similar fault)',
  ],
  also: ['Similar faults: {titles}.', '类似故障：{titles}。'],
});

/** A cause has room for this many statements. Further ones become evidence. */
const MAX_STATEMENTS = 3;
const MAX_TITLES = 5;

export interface Statement extends Pick<Incident, 'certainty' | 'title' | 'hasGuessInTitle' | 'cause' | 'remedy'> {
  /** The statements for which the cause has no room. */
  readonly details: readonly Text[];
}

/**
 * What an incident says. Only a proved cause is its title, and only then is the remedy an order. Otherwise the title is the observation,
 * followed by the most likely cause.
 * @param missing says that fewer calls were made than usual
 */
export function statementOf(signals: Signals, group: Group, judgement: Judgement, missing: Text | null): Statement {
  const { proof, checked, lead } = judgement;
  const narrative = narrativeOf(signals, group);
  const guess = proof === null ? lead?.suspicion : undefined;
  const isOpen = proof === null && checked === undefined && guess === undefined;
  const name = guess?.name ?? checked?.name ?? null;
  const alike = membersBy(group, 'error', 'clue', 'restart').filter((one) => !group.rollout && isAlike(group, one));
  const counted = (title: Text) => (alike.length === 0 ? title : TEXTS.more({ title, count: alike.length }));
  const observed = counted(proof === null ? narrative.title : (name ?? narrative.title));
  const titles = alike.slice(0, MAX_TITLES).map((one) => narrativeOf(signals, one).title);
  const events = platformNarratives(signals, group);
  const ofPlatform = events.flatMap(({ statements }) => statements);
  // What the platform saw says more than other nodes' errors, but less than the node's own.
  const hasOwnWords = factOf(group, 'outage')?.state.reports !== undefined;
  const stressed = [
    ...(group.standstills ?? []).map(standstillText),
    // The title of an incident without a channel also reaches accounts that must not see a change of one channel.
    proof !== null && lead?.suspicion!.channel === undefined ? (lead?.suspicion!.reasons[0] ?? null) : null,
    ...(hasOwnWords ? ofPlatform.slice(0, 1) : []),
  ];
  const all = [
    ...(guess?.reasons ?? []),
    ...(hasOwnWords ? [] : ofPlatform),
    ...(checked?.reasons ?? []),
    ...narrative.statements,
    isOpen && narrative.isUnexplained ? TEXTS.unknown() : null,
    ...stressed,
    ...ofPlatform,
    alike.length > 0 ? TEXTS.also({ titles: { list: titles } }) : null,
    missing,
  ];
  const ofReasons = events.filter(({ proves }) => proves === 'reason').map(({ nextStep }) => nextStep);
  return {
    certainty: proof
      ? 'established'
      : isOpen && (isSymptom(group) || narrative.isUnexplained)
        ? 'unknown'
        : 'suspected',
    title: proof !== null || name === null ? observed : TEXTS.afterObservation({ observed, guess: name }),
    ...(proof === null && name !== null && { hasGuessInTitle: true }),
    ...selected(all, stressed),
    remedy: inOne([...ofReasons, ...remedyOf(narrative, judgement)]),
  };
}

const inOne = (texts: readonly Text[]): Text => (texts.length === 1 ? texts[0]! : paragraph(...texts));

/** The errors of several nodes may have one explanation. */
const keyOf = (text: Text | null): string => JSON.stringify(text && meaningOf(text));

const distinct = (texts: readonly (Text | null)[]): Text[] => groupedBy(texts, keyOf).flatMap(([first]) => first ?? []);

/** Two errors that the catalogue explains alike begin with the same sentence. */
function withoutRepetitions(texts: readonly Text[]): Text[] {
  const said = new Set<string>();
  const ifNew = (text: Text): Text[] => {
    const sentences = sentencesOf(text);
    if (sentences === null) {
      const isNew = !said.has(keyOf(text));
      said.add(keyOf(text));
      return isNew ? [text] : [];
    }
    const rest = sentences.flatMap(ifNew);
    return rest.length === 0 ? [] : [paragraph(...rest)];
  };
  return texts.flatMap(ifNew);
}

/** Chooses the first statement, then the stressed ones, then the others. They keep their order. */
function selected(texts: readonly (Text | null)[], stressed: readonly (Text | null)[]) {
  const all = distinct(texts);
  const chosen = new Set(
    distinct([all[0] ?? null, ...stressed, ...all])
      .slice(0, MAX_STATEMENTS)
      .map(keyOf),
  );
  const { stated = [], rest = [] } = Object.groupBy(all, (text) => (chosen.has(keyOf(text)) ? 'stated' : 'rest'));
  // The evidence has each quote already, together with the source that decides who may see it.
  return { cause: inOne(withoutRepetitions(stated)), details: rest.filter((text) => quotesIn(text).length === 0) };
}

/** The step that decides comes first, because a short message has room for little else. What to do about an unproved cause is only a condition. */
function remedyOf(
  { nextStep }: Narrative,
  { proof, checked, lead, oddSetting, assumed, candidates }: Judgement,
): Text[] {
  const { against, test, remedy, name = null } = checked ?? {};
  if (proof !== null) {
    return [oddSetting?.suspicion!.test, remedy ?? test ?? nextStep].filter((text) => text != null);
  }
  // The catalogue's remedy for an error with alternatives sums them up, so it must not read like the remedy of one known cause.
  const isOneOfSeveral =
    checked === undefined && !isSymptom(assumed) && candidates.some(({ isUnranked }) => isUnranked);
  const doubt = name === null ? (isOneOfSeveral ? TEXTS.several() : null) : TEXTS.unproved();
  const own = [
    test ?? (remedy ? null : nextStep),
    against ?? (remedy ? null : doubt),
    remedy && TEXTS.ifSo({ remedy }),
  ];
  const guess = lead?.suspicion;
  // A clue replaces the guess of a check, and the general advice for a symptom.
  const steps = guess === undefined || (name === null && !isSymptom(assumed)) ? own : [];
  return [guess?.test, guess?.remedy && TEXTS.ifSo({ remedy: guess.remedy }), ...steps].filter((text) => text != null);
}
