// The proofs that a node's log was silent while the network expected more of it.
import type { Claim } from '../refutations/claim.ts';
import { containersOf } from '../signals/containers.ts';
import { APART_MS, BRIEF_MS, IN_FLIGHT_MS } from '../signals/durations.ts';
import { silencesOf } from '../signals/silences.ts';
import { between, byTime, endOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { CitedRecords } from './citedRecords.ts';
import { type OwnRecord, recordAfter, recordUntil } from './ownRecords.ts';
import { allOf, prover } from './prover.ts';

/** The record with which a node ended its first silence during a claim, unless a new process wrote it. */
export function resumption(timeline: Timeline, id: string, claim: Claim): OwnRecord | undefined {
  const signs = [claim.from, ...between(timeline.node(id).life, claim.from, endOf(claim)).map(({ at }) => at)];
  const since = signs.find((at) => (timeline.nextLife(id, at)?.at ?? 0) - at >= APART_MS);
  const next = since === undefined ? undefined : recordAfter(timeline, id, since);
  return next === undefined || timeline.nextLife(id, since!)!.isStart || timeline.hasStarted(id, since!, next.at)
    ? undefined
    : next;
}

/** The records in which other nodes or probes miss a node. A Raft follower only says that it has lost its leader. */
export function complaintsAbout(timeline: Timeline, cited: CitedRecords, id: string): OwnRecord[] {
  const reports = cited.reports().filter(({ node, other, source, channel, leaderSeat }) => {
    const leader = leaderSeat === null || channel === null ? null : timeline.names.ofSeat(channel, leaderSeat);
    return source === 'probe' ? node === id : node !== id && (other === id || leader === id);
  });
  const losses = timeline.views.filter(
    ({ record, leader, channel, orderer, at }) =>
      leader === null &&
      cited.has(record) &&
      timeline.viewsOf(channel, orderer).findLast((one) => one.at <= at && one.leader !== null)?.leader === id,
  );
  return [...reports, ...losses].toSorted(byTime);
}

/** The record of a block that was made in this period, and that the node did not have by the end of the period. */
function missedBlock(timeline: Timeline, id: string, from: number, to: number): string | undefined {
  const works = [...timeline.node(id).channels].toSorted().flatMap((one) => timeline.evidence.blocks.get(one) ?? []);
  const missed = works.flatMap(({ steps, requestedAt, record }) => {
    const first = steps.toSorted(byTime)[0] ?? { at: requestedAt ?? -Infinity, record };
    const isMissed = () => !steps.some(({ by, at }) => at < to && timeline.names.of(by) === id);
    return first.at >= from && first.at < to && isMissed() ? first : [];
  });
  return missed.toSorted(byTime)[0]?.record;
}

/** Others missed a silent node or made a block without it, and the same process then wrote a record again. */
export const resumedProcess = prover('both_ends', (claim, cited, timeline) =>
  allOf(
    claim.nodes.flatMap((id) => {
      const next = resumption(timeline, id, claim);
      const [complaint] = complaintsAbout(timeline, cited, id);
      const missed = next && (complaint?.record ?? missedBlock(timeline, id, claim.from - IN_FLIGHT_MS, next.at));
      return [missed, next?.record];
    }),
  ),
);

/** After its last record, a node's log lacks a block that was made. If the log continues, its next record is cited too. */
export const gapInLog = prover('recomputed', (claim, _cited, timeline) =>
  allOf(
    claim.nodes.flatMap((id) => {
      const last = recordUntil(timeline, id, claim.from + BRIEF_MS);
      const next = recordAfter(timeline, id, claim.from + BRIEF_MS);
      const missed = missedBlock(timeline, id, claim.from - IN_FLIGHT_MS, next?.at ?? Infinity);
      return [last?.record, missed, ...(next === undefined ? [] : [next.record])];
    }),
  ),
);

/** FTL recorded for each node that the platform did not deliver its log, or that its probes did not get through. */
export const lostSight = prover('recomputed', ({ nodes }, cited, timeline) => {
  const gaps = containersOf(timeline).unobserved;
  const probes = silencesOf(timeline).map(({ report }) => report);
  const losses = [...gaps, ...probes].filter(({ record }) => cited.has(record));
  return allOf(nodes.map((id) => losses.find(({ node }) => node === id)?.record));
});
