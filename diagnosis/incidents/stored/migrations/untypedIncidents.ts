// Releases before 0.5.0 kept some facts about an incident only in its texts. No other code may read facts from texts. The IDs
// here are those that these releases stored, so they never change.
import { hash } from 'node:crypto';
import { isText, valuesIn } from '#trace/texts/mapValues.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import type { Clue, Incident } from '../../../basics/incident.ts';
import { GENERAL_KINDS } from '../../../basics/kinds.ts';
import type { Standstill } from '../../../basics/standstill.ts';
import type { IncidentSubject } from '../../../basics/subject.ts';

const STATES = new Map<string, Standstill['state']>([
  ['incident.consequence.noLeader', 'leaderless'],
  ['incident.consequence.never', 'never_led'],
  ['incident.noLeader.never', 'never_led'],
  ['incident.consequence.only', 'alone'],
  ['incident.quorum.only', 'alone'],
  ['incident.consequence.none', 'all_away'],
  ['incident.quorum.none', 'all_away'],
  ['incident.consequence.hadNoLeader', 'was_leaderless'],
  ['incident.stall.stood', 'ordered_nothing'],
  ['incident.stall.unseen', 'saw_no_block'],
]);

/** A release that had changed a template may have stored the text again, with a suffix from `adoptTemplate`. */
const idOf = ({ id }: Text): string => id.replace(/(?:\.earlier)+$/, '');

const withParts = (text: Text): Text[] => [text, ...valuesIn(text).filter(isText)];

const nameIn = (value: TextValue | undefined) => (typeof value === 'string' ? value : undefined);

function standstillIn(text: Text, { channel: own }: Incident): Standstill<string | null> | [] {
  const [state, { time }] = [STATES.get(idOf(text)), text.values];
  const channel = nameIn(text.values['channel']) ?? own;
  if (state === 'was_leaderless' || state === 'ordered_nothing' || state === 'saw_no_block') {
    return typeof time === 'object' && 'durationUs' in time ? { channel, state, ms: time.durationUs / 1000 } : [];
  }
  return state === undefined ? [] : { channel, state };
}

/** A statement for which the cause had no room became evidence. */
function standstillsOf(incident: Incident): Standstill<string | null>[] {
  const statedIn = (texts: readonly Text[]) => texts.flatMap(withParts).flatMap((text) => standstillIn(text, incident));
  const ofCause = statedIn([incident.cause]);
  return ofCause.length > 0 ? ofCause : statedIn(incident.evidence.map(({ text }) => text));
}

/** A title may count similar faults, or begin with “Suspected”. */
function innerTitle(title: Text): Text {
  const inner = title.values['title'];
  return idOf(title).startsWith('incident.suspicion.') && inner !== undefined && isText(inner)
    ? innerTitle(inner)
    : title;
}

function subjectOf({ kind, title: whole }: Incident): IncidentSubject | undefined {
  const title = innerTitle(whole);
  const [id, { chaincode, key }] = [idOf(title), title.values];
  const cause = /^cause\.(\w+)\.(?:alternative\d+\.)?title$/.exec(id)?.[1];
  if (cause !== undefined) {
    return { type: 'error', cause };
  }
  if (id === 'incident.storm.title' || id === 'incident.storm.titleWithoutKey') {
    const named = typeof key === 'object' && 'key' in key && { key: key.key };
    return { type: 'conflict', details: { chaincode: nameIn(chaincode) ?? '', ...named } };
  }
  // Incidents with equal titles remain one fault, as they were for the release that stored them.
  const details = { title: hash('sha256', JSON.stringify([id, title.values])) };
  const topic = /^incident\.probe\.(\w+)$/.exec(id)?.[1];
  if (topic !== undefined) {
    return { type: 'probe', topic: topic === 'collection' ? 'endorsers' : topic, details };
  }
  return GENERAL_KINDS.has(kind) ? { type: 'unknown', details } : undefined;
}

const blocksIn = (text: Text): number[] =>
  withParts(text).flatMap((one) => (idOf(one).startsWith('networkChanges.by') ? Number(one.values['block']) : []));

function withBlock(clue: Clue): Clue {
  const [block] = blocksIn(clue.text);
  return block === undefined ? clue : { ...clue, block };
}

const GUESSES = /^incident\.suspicion\.(?:afterObservation|title|alone)$/;

/** Adds the facts that an earlier release had put only into words. */
export function withTypedFacts(incident: Incident): Incident {
  const [subject, standstills] = [subjectOf(incident), standstillsOf(incident)];
  const { channel, title, cause, clues } = incident;
  const blamedBlocks = channel === null ? [] : blocksIn(cause);
  return {
    ...incident,
    ...(subject && { subject }),
    ...(standstills.length > 0 && { standstills }),
    ...(blamedBlocks.length > 0 && { blamedBlocks }),
    ...(withParts(title).some((one) => GUESSES.test(idOf(one))) && { hasGuessInTitle: true }),
    ...(clues && { clues: clues.map(withBlock) }),
  };
}
