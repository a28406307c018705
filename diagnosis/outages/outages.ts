import { SECOND_MS } from '#base/timeUnits.ts';
import { isOfLostProcess } from '../signals/failures.ts';
import { between, endOf, firstAfter, isWithin, lastUntil, type Period } from '../signals/time.ts';
import type { NodeHistory, Timeline } from '../signals/timeline.ts';
import { wasStoppedAlone } from './tearDowns.ts';
import { consentersOf } from '../signals/consenters.ts';
import { cutsOf, isLogged, starvingCut } from '../reach/cuts.ts';
import { type Lag, workOutsideLog } from '../signals/lags.ts';
import { decidingSymptoms, type Recovery, recoveryOf } from './recovery.ts';
import { byOrigin, type Complaint, isOfLag, type Symptom, symptomsOf } from './symptoms.ts';
import { APART_MS, BACKOFF_MS, NOTICE_MS, REPORT_HOLDS_MS, STARTUP_MS, STOPPING_MS } from '../signals/durations.ts';
import { isNewFault } from '../reach/matrix.ts';
import { isCrash } from '../signals/reports.ts';

/** A period in which one node did not work, from the first symptom until the proof that it works again. */
export interface Outage extends Period, Readonly<ReturnType<typeof byOrigin>> {
  readonly node: string;
  readonly symptoms: readonly Symptom[];
  readonly recovery: Recovery | null;
  /** Starts of its process in the period. */
  readonly starts: readonly number[];
  /** The outage was so short that it matters only if it affected a transaction. */
  readonly isBrief: boolean;
  /** The node only lacked blocks, because its connections were cut. */
  readonly isIsolated?: true;
}

/** Whether the node itself logged the start of the outage. Other outages are noticed a few seconds late. */
export const beganWithStop = ({ symptoms: [first] }: Outage): boolean =>
  first?.type === 'own' && first.report.kind === 'stopped';

const MIN_SILENCE_MS = 8 * SECOND_MS;

/** The outages of all nodes, sorted by start. */
export function outagesOf(timeline: Timeline): Outage[] {
  return [...symptomsOf(timeline)]
    .flatMap(([id, symptoms]) => {
      // A node may also fail while it is cut off.
      const { ofCut = [], own = [] } = Object.groupBy(symptoms, (one) => (isOfCut(timeline, one) ? 'ofCut' : 'own'));
      const node = timeline.node(id);
      return outagesOfNode(timeline, node, own).concat(outagesOfNode(timeline, node, ofCut).map(asIsolated));
    })
    .toSorted((a, b) => a.from - b.from || (a.node < b.node ? -1 : 1));
}

const asIsolated = (outage: Outage): Outage => ({ ...outage, isIsolated: true });

/** Only this many complaints are kept. Long outages repeat their symptoms, and later repetitions add nothing. */
const MAX_COMPLAINTS = 200;

function outagesOfNode(timeline: Timeline, node: NodeHistory, symptoms: readonly Symptom[]): Outage[] {
  const outages: Outage[] = [];
  let current: Symptom[] = [];
  let deciding: Symptom[] = [];
  const close = (): void => {
    const outage = current.length === 0 ? null : judge(timeline, current, recoveryOf(timeline, node, current));
    if (outage !== null) {
      outages.push(outage);
    }
    current = [];
    deciding = [];
  };
  for (const symptom of symptoms) {
    const last = current.at(-1);
    if (last !== undefined) {
      const recovery = recoveryOf(timeline, node, deciding, symptom.at);
      const isNew = node.life.length === 0 && 'failure' in last && 'failure' in symptom && isNewFault(last, symptom);
      const isForgotten =
        (isNew || symptom.at - last.at > REPORT_HOLDS_MS) &&
        // A crash proves an outage by itself.
        !deciding.some((one) => one.type === 'own' && isCrash(one.report)) &&
        judge(timeline, current, recovery) === null;
      if (isForgotten || (recovery !== null && recovery.holdsAt < symptom.at)) {
        close();
      }
    }
    if (current.length === 0 && isAftermath(node, outages.at(-1), symptom)) {
      continue;
    }
    if (current.length >= MAX_COMPLAINTS && symptom.type === 'complaint' && last?.type === 'complaint') {
      current.pop();
      deciding.pop();
    }
    current.push(symptom);
    deciding.push(symptom);
    if (symptom.type === 'own' && deciding.length > 2) {
      deciding = decidingSymptoms(deciding);
    }
  }
  close();
  return outages;
}

function isOfCut(timeline: Timeline, symptom: Symptom): boolean {
  const starving = starvingCut(timeline, symptom.node, symptom.at);
  if (starving === undefined) {
    return false;
  }
  if (symptom.type === 'lag') {
    const end = symptom.lag.until ?? timeline.at;
    return cutsOf(timeline).some((cut) => cut.ends.includes(symptom.node) && isWithin(end, cut, 0, BACKOFF_MS));
  }
  // A peer's complaint about a silent orderer also counts, because peers report an orderer that lacks blocks.
  return (
    isOfLag(symptom) ||
    (symptom.type === 'complaint' && symptom.failure === 'inactive' && isLogged(starving)) ||
    (symptom.type === 'complaint' && symptom.failure === 'silent' && timeline.isPeer(symptom.by))
  );
}

/** Whether a complaint is left over from the last outage, because its author still uses the old, broken connection. */
function isAftermath(node: NodeHistory, before: Outage | undefined, symptom: Symptom): boolean {
  return (
    symptom.type === 'complaint' &&
    before?.to != null &&
    symptom.at - before.to <= BACKOFF_MS &&
    isOfLostProcess(symptom.failure) &&
    // A refusal is left over only if the earlier outage lost the process. A node that was only silent never refused a connection.
    (symptom.failure !== 'refused' ||
      before.symptoms.some((one) => one.type !== 'complaint' || isOfLostProcess(one.failure))) &&
    firstAfter(node.life, before.from + SECOND_MS) === undefined &&
    !symptom.isStanding &&
    !between(node.contacts, before.from, symptom.at).some(({ by }) => by === symptom.by)
  );
}

/** Null if the symptoms do not prove an outage. */
function judge(timeline: Timeline, symptoms: readonly Symptom[], recovery: Recovery | null): Outage | null {
  const node = timeline.node(symptoms[0]!.node);
  const from = symptoms[0]!.at;
  const to = recovery?.at ?? null;
  const starts = between(node.starts, from, to ?? Infinity).map(({ at }) => at);
  const outage = { node: node.id, from, to, symptoms, ...byOrigin(symptoms), recovery, starts, isBrief: false };
  const length = Math.min(endOf(outage), timeline.at) - from;
  const { own, probes, lags } = outage;
  if (
    probes.length > 0 ||
    lags.some((lag) => lag.isProved && (symptoms.length > lags.length || !isBlindSpot(timeline, node.id, lag))) ||
    own.some(({ kind }) => isOwnProof(timeline, outage, kind, length)) ||
    areComplaintsProof(timeline, node, outage, length)
  ) {
    return outage;
  }
  const isRestart = starts.length > 0 && lastUntil(node.life, from) !== undefined && hasWitness(timeline, outage, 0);
  return isRestart && to !== null ? { ...outage, isBrief: true } : null;
}

/**
 * Whether only the node's log is missing. That is so if the node still works, or if other nodes of its kind are running and would have
 * reported it.
 */
function isBlindSpot(timeline: Timeline, node: string, lag: Lag): boolean {
  const isAlike = (id: string) => timeline.names.kindOf(id) === timeline.names.kindOf(node);
  return lag.isSilent && (lag.last.times.keys().some(isAlike) || workOutsideLog(timeline, node, lag) !== null);
}

function isOwnProof(timeline: Timeline, outage: Outage, kind: string, length: number): boolean {
  switch (kind) {
    case 'stopped':
      return hasWitness(timeline, outage, STOPPING_MS) || wasStoppedAlone(timeline, outage.node, outage.from);
    case 'block_refused':
      // A refused block matters only if the peer stays stuck, because the next orderer or peer usually sends a valid copy.
      return outage.to === null && length >= APART_MS && timeline.isPeer(outage.node);
    case 'behind':
    case 'state_database_unreachable':
      return outage.to === null || length >= APART_MS;
    default:
      return true;
  }
}

/** Whether another node kept running while this node was away. Otherwise the whole network was stopped, or the logs end there. */
const hasWitness = (timeline: Timeline, { node, from, starts }: Outage, forMs: number): boolean =>
  (starts[0] ?? Infinity) >= from + forMs &&
  timeline.nodes.some(({ id }) => id !== node && timeline.ranThrough(id, from + SECOND_MS, from + forMs));

function areComplaintsProof(timeline: Timeline, node: NodeHistory, outage: Outage, length: number): boolean {
  const all = outage.complaints;
  if (all.length === 0 || length < APART_MS) {
    return false;
  }
  const hasMissed = outage.lags.length > 0;
  const complaints = all.filter(
    ({ isEarly, isStanding, source }) =>
      !isEarly && (source !== 'node' || isStanding === true || hasMissed || outage.starts.length > 0),
  );
  if (complaints.length === 0) {
    // The node has never been reached. That is an outage only if it has lasted longer than a start can take.
    const { at } = all.at(-1)!;
    const isLasting = at - outage.from >= STARTUP_MS - SECOND_MS;
    return all[0]!.source !== 'node' && isLasting && between(node.life, outage.from, at).length === 0;
  }
  const isWatched = hasWitness(timeline, outage, APART_MS) || timeline.isFollowedAt(outage.from);
  if (!isWatched || isNetworkStop(timeline, outage.from, complaints)) {
    return false;
  }
  const next = timeline.nextLife(node.id, complaints[0]!.at + 0.5 * SECOND_MS);
  if (next?.isStart === true || hasMissed) {
    return true;
  }
  const certain = complaints.filter(({ isOfLostLeader }) => !isOfLostLeader);
  // A leader that cannot reach agreement on a block writes no records, so its silence does not confirm the complaint of a single follower.
  if (certain.length === 0 && complaints.length === 1 && node.life.length > 0) {
    return false;
  }
  const hasLostIt = complaints.some(({ failure }) => failure === 'inactive');
  if (next !== null) {
    // The same process continued, so at worst it was frozen.
    const silence = next.at - (lastUntil(node.life, complaints[0]!.at)?.at ?? outage.from);
    // If there is only one orderer, no other consenter can report it, but the peers' connection attempts keep timing out.
    const late = certain.filter(
      (one) => one.failure === 'silent' && one.at >= outage.from + NOTICE_MS && one.at < next.at,
    );
    return (hasLostIt || new Set(late.map(({ by }) => by)).size > 1) && silence >= MIN_SILENCE_MS;
  }
  if (areOnlyStreams(timeline, node, complaints)) {
    return false;
  }
  // A lost leadership alone is not an outage if a new leader follows at once, because the node may just have lost an election.
  if (certain.length === 0) {
    return !timeline.views.some(({ at, leader }) => leader !== null && at > outage.from && at < outage.from + APART_MS);
  }
  // One complaint about a peer is enough if no return follows, because gossip reports a loss once, and a return at once.
  const staysAway = ({ at, by, failure }: Complaint) =>
    (failure === 'closed' || failure === 'silent') &&
    node.life.length > 0 &&
    timeline.isPeer(node.id) &&
    length >= NOTICE_MS &&
    (timeline.isFollowedAt(at) || timeline.ranThrough(by, at, at + NOTICE_MS));
  return (
    hasLostIt ||
    certain.some(staysAway) ||
    certain.some(({ failure, isStanding }) => (isOfLostProcess(failure) && failure !== 'closed') || isStanding) ||
    new Set(certain.map(({ by }) => by)).size > 1 ||
    certain.at(-1)!.at - certain[0]!.at >= APART_MS
  );
}

/**
 * Whether all complaints are only about broken BFT streams, as after a quick restart. In a real outage, a Go BFT orderer also reports a
 * refused reconnection or missed heartbeats.
 */
function areOnlyStreams(timeline: Timeline, { channels }: NodeHistory, complaints: readonly Complaint[]): boolean {
  const joined = channels.size > 0 ? [...channels] : timeline.channels;
  return (
    joined.length > 0 &&
    joined.every((channel) => consentersOf(timeline, channel).isBft) &&
    complaints.every(({ isOfStream }) => isOfStream === true)
  );
}

/** Whether all nodes that complain were stopped themselves right afterwards. */
const isNetworkStop = (timeline: Timeline, from: number, complaints: readonly Complaint[]): boolean =>
  complaints.every(({ by }) =>
    timeline.reportsBy(by, from - STOPPING_MS, from + STOPPING_MS).some((one) => one.kind === 'stopped' && !one.isEnd),
  );
