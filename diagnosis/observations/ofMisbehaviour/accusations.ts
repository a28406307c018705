import { toleratedFaults } from '#base/quorums.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import type { MisbehaviourKind } from '#trace/record/misbehaviour.ts';
import { seenAt } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { between, groupedBy, isWithin, runsBy, runsOf } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Accusation } from '../../basics/incident.ts';
import type { Outage } from '../../outages/outage.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { type Claim, claimsOf } from './claims.ts';
import { couldHaveOrdered, waitedMs } from './leftOut.ts';
import { ProofChecker, type Proved } from './proofs.ts';
import type { Observation, Observer } from '../observation.ts';
import { fitOfStandstill } from '../ofOrdering/orderingFit.ts';
import type { Signals } from '../signals.ts';
import { claimText } from './claimTexts.ts';

/**
 * Reports this close together belong to one incident. The incident stays open for the same time, because a view change may be over before
 * an alert fires.
 */
const QUIET_MS = 2 * MINUTE_MS;

/** The kind of incident for each kind of report. The first kind that occurs among its reports describes it. */
export const KIND_OF_REPORT = {
  conflicting_commits: 'equivocation',
  second_proposal: 'equivocation',
  invalid_proposal: 'invalid_proposal',
  differing_digest: 'equivocation',
  request_not_ordered: 'transaction_censored',
} as const;
const BY_WEIGHT = Object.keys(KIND_OF_REPORT) as MisbehaviourKind[];

/** Groups the reports of BFT orderers about each other. A node is blamed only if there is a proof. */
export const misbehavingOrderer: Observer = (signals) =>
  [...Map.groupBy(claimsOf(signals.timeline), ({ channel }) => channel)].flatMap(([channel, claims]) =>
    ofChannel(signals, channel, claims),
  );

function ofChannel({ timeline, outages }: Signals, channel: string, all: readonly Claim[]): Observation[] {
  const checker = new ProofChecker(timeline.evidence, channel);
  const proofs = checker.proofsIn(all);
  const used = new Set(proofs.flatMap(({ claims }) => claims));
  const { refuted = [], standing = [] } = Object.groupBy(
    all.filter((claim) => !used.has(claim) && isRelevant(timeline, outages, claim)),
    (claim) =>
      claim.misbehaviour.kind === 'conflicting_commits' && !checker.lacksBlocksFor(claim) ? 'refuted' : 'standing',
  );
  let runs = runsBy(standing, ['suspect'], isApart);
  const proved = groupedBy(proofs, ({ signer }) => `${signer.node} ${signer.certificate}`).map((own) => {
    const culprit = idOf(timeline, channel, own[0]!);
    const signed = own.flatMap(({ claims }) => claims);
    // The complaints that follow an equivocation are its consequence.
    const isPart = (run: readonly Claim[]) =>
      run[0]!.suspect === culprit && signed.some(({ at }) => isWithin(at, spanOf(run), QUIET_MS, QUIET_MS));
    const claims = [...new Set([...signed, ...runs.filter(isPart).flat()])].toSorted((a, b) => a.at - b.at);
    runs = runs.filter((run) => !isPart(run));
    return ofProof(timeline, culprit, own, claims, checker.replacedAt(own.at(-1)!));
  });
  return [
    ...proved,
    ...runs.map((run) => ofReports(timeline, run)),
    ...runsBy(refuted, ['reporter'], isApart).map((run) => ofRefuted(timeline, run)),
  ];
}

/** Only the reports of consenters count. A proof counts from any node. */
function isRelevant(timeline: Timeline, outages: readonly Outage[], claim: Claim): boolean {
  const { at, channel, reporter, suspect, misbehaviour } = claim;
  return (
    reporter !== suspect &&
    consentersOf(timeline, channel).at(at).includes(reporter) &&
    (misbehaviour.kind !== 'request_not_ordered' || couldHaveOrdered(timeline, outages, claim))
  );
}

const isApart = (a: Claim, b: Claim): boolean => b.at - a.at > QUIET_MS;

const spanOf = (run: readonly Claim[]) => ({ from: run[0]!.at, to: run.at(-1)!.at });

/** Identifies the consenter by the name in its certificate, because a malicious node's records can claim any address and consenter ID. */
function idOf({ names }: Timeline, channel: string, { signer: { node, name, msp } }: Proved): string {
  return name === undefined || msp === undefined
    ? names.ofSeat(channel, node)
    : names.of({ kind: 'orderer', name, msp });
}

/** The fields that all observations of misbehaviour have in common. */
function draftOf(timeline: Timeline, claims: readonly Claim[], suspect: string | null) {
  const { channel } = claims[0]!;
  const periods = runsOf(claims, isApart).map((run) => {
    const last = run.at(-1)!.at;
    const from = run.reduce((least, one) => Math.min(least, one.at - Math.min(waitedMs(one), QUIET_MS)), Infinity);
    return { from, to: between(timeline.blocks(channel), last, last + QUIET_MS)[0]?.at ?? last };
  });
  const fits = periods.map((period) => fitOfStandstill(channel, period));
  const named = new Set(claims.map(({ misbehaviour }) => misbehaviour.tx_id));
  return {
    type: 'claims',
    area: 'ordering',
    channel,
    nodes: [],
    affectedNodes: uniqueIds([suspect, ...claims.map(({ reporter }) => reporter)]),
    // The subject leaves out the incident's kind, so that its ID stays the same when later reports change the kind.
    subject: `misbehaviour ${channel} ${suspect} ${suspect === null ? claims[0]!.reporter : ''}`,
    from: Math.round(periods[0]!.from),
    to: periods.at(-1)!.to,
    ...(timeline.at < claims.at(-1)!.at + QUIET_MS && { openUntil: null }),
    evidence: claims.map((claim) => seenAt(claim.at, claim.reporter, claimText(timeline, claim), claim.record)),
    fit: (call) =>
      fits.every((fit) => fit(call) === null) ? null : named.has(call.summary.txId) ? 'by_cause' : 'by_time',
  } satisfies Partial<Observation>;
}

function faultsAt(timeline: Timeline, { channel, at }: Claim): number | null {
  const consenters = consentersOf(timeline, channel);
  return consenters.isComplete ? toleratedFaults(consenters.at(at).length) : null;
}

function ofProof(
  timeline: Timeline,
  culprit: string,
  proofs: readonly Proved[],
  claims: readonly Claim[],
  replacedAt: number | null,
): Observation {
  const { proof } = proofs[0]!;
  const [reporters, faulty] = [uniqueIds(claims.map(({ reporter }) => reporter)), faultsAt(timeline, claims[0]!)];
  return {
    ...draftOf(timeline, claims, culprit),
    kind: 'equivocation',
    severity: 'error',
    nodes: [culprit],
    openUntil: replacedAt,
    fact: { claim: claims[0]!, proofs: proofs.length, isEnough: true },
    accusation: { basis: 'proved', suspect: culprit, reporters, toleratedFaults: faulty, proof },
  };
}

function ofRefuted(timeline: Timeline, run: readonly Claim[]): Observation {
  return {
    ...draftOf(timeline, run, null),
    ...spanOf(run),
    kind: 'invalid_proof',
    severity: 'warning',
    fact: { claim: run[0]!, proofs: 0, isEnough: false },
    fit: () => null,
  };
}

function ofReports(timeline: Timeline, run: readonly Claim[]): Observation {
  const byKind = Map.groupBy(run, ({ misbehaviour }) => misbehaviour.kind);
  // Prefer a kind that enough orderers report, so that one malicious orderer cannot hide it by making a more serious report.
  const reportersOf = (kind: MisbehaviourKind) => uniqueIds(byKind.get(kind)?.map(({ reporter }) => reporter) ?? []);
  const faulty = faultsAt(timeline, run[0]!);
  const isEnough = (kind: MisbehaviourKind) => faulty !== null && reportersOf(kind).length > faulty;
  const kind = BY_WEIGHT.find(isEnough) ?? BY_WEIGHT.find((one) => byKind.has(one))!;
  const [claim, reporters] = [byKind.get(kind)![0]!, reportersOf(kind)];
  // Differing votes never count as corroborated, because honest orderers also report them if only the voter lies.
  const basis: Accusation['basis'] = isEnough(kind) && kind !== 'differing_digest' ? 'corroborated' : 'reported';
  return {
    ...draftOf(timeline, run, claim.suspect),
    kind: KIND_OF_REPORT[kind],
    severity: isEnough(kind) ? 'error' : 'warning',
    fact: { claim, proofs: 0, isEnough: isEnough(kind) },
    accusation: { basis, suspect: claim.suspect, reporters, toleratedFaults: faulty, proof: null },
  };
}
