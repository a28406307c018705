import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { hasValue } from '#trace/texts/mapValues.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Citation, Clue, Incident, ListedCandidate, RelatedObservation } from '../basics/incident.ts';
import type { Candidate } from '../checks/candidate.ts';
import type { Answer } from '../clues/clue.ts';
import type { Examined } from '../clues/commonSuspects.ts';
import { rankClues } from '../clues/rankClues.ts';
import { isRestart } from '../clues/rollingChanges.ts';
import { errorGroupsOf } from '../harm/errorGroups.ts';
import { allMembers, type Group, groupOf, membersBy } from '../observations/group.ts';
import type { Observation } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import type { Judgement } from '../proofs/judge.ts';
import { placeOfGroup } from '../relations/placeOfGroup.ts';
import { affectedOf } from '../relations/tieTransactions.ts';
import { mayHaveUnseenCalls } from '../relations/unseenCalls.ts';
import { adviceOf } from '../responsibility/advice.ts';
import { faultOf } from '../responsibility/fault.ts';
import { placeOnSide, responsibilityOf } from '../responsibility/responsibilityOf.ts';
import { STALL_MS } from '../signals/durations.ts';
import { type Seen, seenAt } from '../signals/seen.ts';
import { byTime, groupedBy, isoOf, laterEnd } from '../signals/time.ts';
import { narrativeOf } from '../wording/groupNarrative.ts';
import { missingTraffic } from '../wording/missingTraffic.ts';
import { statementOf } from '../wording/statement.ts';
import { lanesOf } from './lanes.ts';
import { countEffects, type TiedIncident } from './stored/storedIncident.ts';
import { blamedBlocksOf, standstillsOf, subjectOf } from './subjectOf.ts';

const TEXTS = defineTexts('incident.remedy', {
  resubmit: ['Submit the lost transactions again.', '请重新提交丢失的交易。'],
});

const MAX_CANDIDATES = 6;
export const MAX_OBSERVATIONS = 8;

const clueOf = ({ score: _score, suspicion: _suspicion, ...clue }: Answer): Clue => ({ ...clue, at: isoOf(clue.at) });

/** Puts an incident together. Its time and its cost come from the group alone, and a cause changes its place only with a proof. */
export function incidentOf(signals: Signals, { group, ties, clues }: Examined, judgement: Judgement): TiedIncident {
  const { timeline, outages } = signals;
  const { harmed, related } = ties;
  const { severity, accusation, from, relapses = 0 } = group;
  const { kind, proof, checked, lead, assumed } = judgement;
  const to = group.openUntil === undefined ? group.to : laterEnd(group.to, group.openUntil);
  const missing = missingTraffic(timeline, group);
  const { details, ...statement } = statementOf(signals, group, judgement, missing);
  const guess = proof === null ? lead?.suspicion : undefined;
  const place = placeOfGroup(timeline, proof === null ? group : assumed);
  const fault = faultOf(signals, judgement, place, harmed);
  const responsibility = responsibilityOf(fault, proof !== null);
  const advice = adviceOf(fault, responsibility, statement);
  const isNotice = group.ifHarmless === 'notice' && harmed.length === 0;
  const isPlanned = isNotice || (group.ifHarmless === 'warn' && harmed.length === 0);
  const isOpenError = to === null && !isPlanned && severity === 'error';
  const isOfOneChannel = harmed.every(({ summary: { channel } }) => channel === '' || channel === group.channel);
  const affected = affectedOf(ties);
  const transactions = countEffects(affected);
  const [errors, observations] = [errorGroupsOf(harmed), observationsOf(signals, group)];
  const candidates = judgement.candidates.flatMap(listedCandidate).slice(0, MAX_CANDIDATES);
  // Later evidence may change the state of a node's outage. The ID must stay the same, so it depends only on the node.
  const [node] = group.nodes;
  const origin = group.subject ?? (group.type === 'outage' ? node : `${group.kind} ${group.channel} ${node}`);
  // A clue has its own limits of visibility, so its words must not become evidence.
  const ownDetails = details.filter(
    (text) =>
      !clues.some(
        (clue) => isDeepStrictEqual(clue.text, text) || hasValue(clue.text, (part) => isDeepStrictEqual(part, text)),
      ),
  );
  const [subject, standstills] = [subjectOf(group, judgement), standstillsOf(group)];
  const channel = guess?.channel ?? (isOfOneChannel ? group.channel : null);
  const blamedBlocks = blamedBlocksOf(timeline, group, judgement, channel);
  const incident: Incident = {
    id: hash('sha256', `${origin}\0${from}`).slice(0, 12),
    kind,
    ...(subject && { subject }),
    area: proof !== null && kind === 'chaincode_slow' ? 'chaincode' : group.area,
    severity: isPlanned ? 'warning' : severity,
    ...(isNotice && { isNotice }),
    channel,
    nodes: guess?.suspects ?? assumed.nodes,
    ...(accusation !== undefined && { accusation }),
    from: isoOf(startOf(group, harmed)),
    to: to === null ? null : isoOf(Math.max(from, to)),
    relapses,
    ...(isRestart(group) && { restart: { rolloutAt: group.rollout ? isoOf(group.rollout.from) : null } }),
    ...(standstills.length > 0 && { standstills }),
    ...statement,
    ...(blamedBlocks.length > 0 && { blamedBlocks }),
    ...(proof !== null && { proof }),
    place: placeOnSide(place, responsibility),
    responsibility,
    remedy: transactions.lost > 0 ? paragraph(advice, TEXTS.resubmit()) : advice,
    transactions,
    ...(isOpenError &&
      (missing !== null || group.harm !== undefined || hasRefusedCalls(group)) && { hasUncountedHarm: true }),
    ...((missing !== null || mayHaveUnseenCalls(signals, group)) && { isCountPartial: true }),
    ...(errors.length > 0 && { errors }),
    ...(observations.length > 0 && { observations }),
    ...(candidates.length > 0 && { candidates }),
    evidence: selectEvidence(group, [
      ...(checked?.evidence ?? []),
      ...ownDetails.map((text) => seenAt(from, null, text)),
    ]),
    clues: rankClues(clues).map(clueOf),
    ...lanesOf(timeline, assumed, outages),
  };
  return { incident, affected, related };
}

/** Whether the fault explains why gateways refuse calls. Such a call has no transaction ID, so it is in no count. */
const hasRefusedCalls = (group: Group): boolean =>
  allMembers(group).some(({ group: { main } }) => main.type === 'errors' && main.kind === 'transactions_failing');

/** A timer or another node may notice a fault long after its first calls were harmed. The incident then begins with those calls. */
function startOf(group: Group, harmed: Examined['ties']['harmed']): number {
  const { from, waitingSince } = group;
  const earlier = membersBy(group, 'needs', 'may_need').filter(
    (one) => one.type === 'harm' && one.from < from - STALL_MS,
  );
  const waits = waitingSince === undefined ? [] : [waitingSince, harmed[0]?.at ?? from];
  return Math.min(from, ...waits, ...earlier.map((one) => one.from));
}

/** A candidate that only doubts the observation names no cause. */
function listedCandidate({ name, reasons, against, test, remedy, isUnranked }: Candidate): ListedCandidate | [] {
  const text = name ?? reasons[0];
  const parts = { against: against ?? null, test: test ?? null, remedy: remedy ?? null };
  return text === undefined ? [] : { text, ...parts, ...(isUnranked && { isUnranked }) };
}

const keyOf = ({ main: { kind, channel, nodes, error } }: Group) => [kind, channel, nodes, error?.id].join();

/** The other observations of a group. Of several that have the same kind and place, the first stands for all. */
function observationsOf(signals: Signals, group: Group): RelatedObservation[] {
  const repeats = (one: Group) =>
    one.error === undefined ? keyOf(one) === keyOf(group) : one.error.key === group.error?.key;
  const members = allMembers(group)
    .filter((one) => one.relation === 'relapse' || !repeats(one.group))
    .toSorted((a, b) => a.group.main.from - b.group.main.from);
  return groupedBy(members, (one) => keyOf(one.group))
    .slice(0, MAX_OBSERVATIONS)
    .map(([first]) => {
      const { relation, group: member } = first!;
      const { type, from, nodes, channel, evidence } = member.main;
      const records = evidence.flatMap((one) => one.records).slice(0, 1);
      const text = narrativeOf(signals, groupOf(member.main)).title;
      return {
        type,
        relation,
        key: keyOf(member),
        at: isoOf(from),
        node: nodes[0] ?? null,
        text,
        records,
        about: { channel },
      };
    });
}

const MAX_EVIDENCE = 20;
/** How many citations of one node with the same wording are kept as evidence. */
const MAX_REPEATS = 2;

/** Drops repeated citations, and keeps only the beginning and the end of a long list. @param evidence sorted by time */
export function withoutRepetitions<T extends Pick<Seen, 'node' | 'text'>>(evidence: readonly T[]): T[] {
  const counts = new Map<string, number>();
  const distinct = evidence.filter(({ node, text }) => {
    const key = `${node} ${JSON.stringify(text).replace(/\d+/g, '').slice(0, 300)}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return counts.get(key)! <= MAX_REPEATS;
  });
  return distinct.length <= MAX_EVIDENCE ? distinct : [...distinct.slice(0, MAX_EVIDENCE - 6), ...distinct.slice(-6)];
}

/** @param kept is never dropped, because the cause rests on it */
function selectEvidence({ evidence }: Observation, kept: readonly Seen[]): Citation[] {
  // Remove duplicates, which occur when one record is evidence of both an incident and its consequence.
  const distinct = new Map(evidence.map((one) => [JSON.stringify([one.at, one.node, one.records, one.text]), one]));
  return withoutRepetitions([...distinct.values()].toSorted(byTime))
    .concat(kept)
    .toSorted(byTime)
    .map(({ at, node, text, records, about }) =>
      Object.assign({ at: isoOf(at), node, text, records }, about && { about }),
    );
}
