import type { MisbehaviourKind } from '#trace/record/misbehaviour.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Hypothesis } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenAt } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { between, durationValue, groupedBy, isWithin, MINUTE, runsBy, runsOf } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Accusation } from '../../basics/incident.ts';
import type { Outage } from '../../outages/outages.ts';
import { consentersOf, toleratedFaults } from '../../signals/consenters.ts';
import { fitOfStandstill } from '../../hypotheses/ofOrdering/orderingFit.ts';
import { type Claim, claimsOf } from './claims.ts';
import { couldHaveOrdered, waitedMs } from './leftOut.ts';
import { ProofChecker, type Proved } from './proofs.ts';
import { CAUSES, OBSERVATIONS, REMEDIES, TITLES } from './texts.ts';
import type { Check, Signals } from '../../hypotheses/check.ts';

/**
 * Reports this close together belong to one incident. The incident stays open for the same time, because a view change may be over before
 * an alert fires.
 */
const QUIET_MS = 2 * MINUTE;

/** The incident's kind, title, cause and remedy for each kind of report. The first kind that occurs among its reports describes it. */
const WORDS = {
  conflicting_commits: ['equivocation', TITLES.signatures, CAUSES.signatures, REMEDIES.signatures],
  second_proposal: ['equivocation', TITLES.proposals, CAUSES.second, REMEDIES.proposal],
  invalid_proposal: ['invalid_proposal', TITLES.invalid, CAUSES.invalid, REMEDIES.proposal],
  differing_digest: ['equivocation', TITLES.proposals, CAUSES.differing, REMEDIES.proposal],
  request_not_ordered: ['transaction_censored', TITLES.censored, CAUSES.censored, REMEDIES.censored],
} as const;
const BY_WEIGHT = Object.keys(WORDS) as MisbehaviourKind[];

/** Turns the reports of BFT orderers about each other into incidents. A node is blamed only if there is a proof. */
export const misbehavingOrderer: Check = (signals) =>
  [...Map.groupBy(claimsOf(signals.timeline), ({ channel }) => channel)].flatMap(([channel, claims]) =>
    incidentsOfChannel(signals, channel, claims),
  );

function incidentsOfChannel({ timeline, outages }: Signals, channel: string, all: readonly Claim[]): Hypothesis[] {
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
    return provedIncident(timeline, culprit, own, claims, checker.replacedAt(own.at(-1)!));
  });
  return [
    ...proved,
    ...runs.map((run) => reportedIncident(timeline, run)),
    ...runsBy(refuted, ['reporter'], isApart).map((run) => refutedIncident(timeline, run)),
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

function valuesOf(timeline: Timeline, claim: Claim) {
  const { channel, reporter, suspect, error, misbehaviour } = claim;
  const { view, number, voter } = misbehaviour;
  return {
    channel,
    view,
    number,
    reporter: { node: reporter },
    suspect: { node: suspect },
    voter: voter === undefined ? OBSERVATIONS.someOrderer() : { node: timeline.names.ofSeat(channel, voter) },
    quote: { quote: error, by: reporter },
    time: durationValue(waitedMs(claim)),
  };
}

/** The fields that all incidents of misbehaviour have in common. */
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
    area: 'ordering',
    channel,
    nodes: [],
    affectedNodes: uniqueIds([suspect, ...claims.map(({ reporter }) => reporter)]),
    // The subject leaves out the incident's kind, so that its ID stays the same when later reports change the kind.
    subject: `misbehaviour ${channel} ${suspect} ${suspect === null ? claims[0]!.reporter : ''}`,
    from: Math.round(periods[0]!.from),
    to: periods.at(-1)!.to,
    ...(timeline.at < claims.at(-1)!.at + QUIET_MS && { openUntil: null }),
    evidence: claims.map((claim) =>
      seenAt(claim.at, claim.reporter, OBSERVATIONS[claim.misbehaviour.kind](valuesOf(timeline, claim)), claim.record),
    ),
    fit: (call) =>
      fits.every((fit) => fit(call) === null) ? null : named.has(call.summary.txId) ? 'by_cause' : 'by_time',
  } satisfies Partial<Hypothesis>;
}

function faultsAt(timeline: Timeline, { channel, at }: Claim): number | null {
  const consenters = consentersOf(timeline, channel);
  return consenters.isComplete ? toleratedFaults(consenters.at(at).length) : null;
}

/** Whether an orderer is FTL's own. A new leader can mislead Go's orderers into signing, as they do not verify all its view data. */
const isOwnOrderer = ({ evidence, names }: Timeline, id: string): boolean =>
  evidence.network
    .factsAt('node.start')
    .filter(({ record }) => (record.ftl.source ?? 'record') === 'record')
    .some(({ record }) => names.ofWriter(record, record.ftl.sender) === id);

function provedIncident(
  timeline: Timeline,
  culprit: string,
  proofs: readonly Proved[],
  claims: readonly Claim[],
  replacedAt: number | null,
): Hypothesis {
  const { proof } = proofs[0]!;
  const [reporters, faulty] = [uniqueIds(claims.map(({ reporter }) => reporter)), faultsAt(timeline, claims[0]!)];
  const { consenter, view, number } = proof;
  const values = { suspect: { node: culprit }, channel: claims[0]!.channel, consenter, view, number };
  return {
    ...draftOf(timeline, claims, culprit),
    kind: 'equivocation',
    severity: 'error',
    nodes: [culprit],
    openUntil: replacedAt,
    title: TITLES.proved(values),
    cause: paragraph(
      CAUSES.proved(values),
      isOwnOrderer(timeline, culprit) ? null : CAUSES.misled(),
      proofs.length > 1 ? CAUSES.again({ count: proofs.length }) : null,
    ),
    remedy: REMEDIES.proved(values),
    accusation: { basis: 'proved', suspect: culprit, reporters, toleratedFaults: faulty, proof },
  };
}

function refutedIncident(timeline: Timeline, run: readonly Claim[]): Hypothesis {
  const { channel, reporter } = run[0]!;
  const values = { channel, reporters: nodeList([reporter]) };
  return {
    ...draftOf(timeline, run, null),
    ...spanOf(run),
    kind: 'invalid_proof',
    severity: 'warning',
    title: TITLES.refuted(values),
    cause: CAUSES.refuted(values),
    remedy: REMEDIES.refuted(values),
    fit: () => null,
  };
}

function reportedIncident(timeline: Timeline, run: readonly Claim[]): Hypothesis {
  const byKind = Map.groupBy(run, ({ misbehaviour }) => misbehaviour.kind);
  // Prefer a kind that enough orderers report, so that one malicious orderer cannot hide it by making a more serious report.
  const reportersOf = (kind: MisbehaviourKind) => uniqueIds(byKind.get(kind)?.map(({ reporter }) => reporter) ?? []);
  const faulty = faultsAt(timeline, run[0]!);
  const isEnough = (kind: MisbehaviourKind) => faulty !== null && reportersOf(kind).length > faulty;
  const kind = BY_WEIGHT.find(isEnough) ?? BY_WEIGHT.find((one) => byKind.has(one))!;
  const [claim, reporters] = [byKind.get(kind)![0]!, reportersOf(kind)];
  // Differing votes never count as corroborated, because honest orderers also report them if only the voter lies.
  const basis: Accusation['basis'] = isEnough(kind) && kind !== 'differing_digest' ? 'corroborated' : 'reported';
  const counts = { count: reporters.length, consenters: consentersOf(timeline, claim.channel).at(claim.at).length };
  const weight =
    faulty === null ? CAUSES.unknownCount() : (isEnough(kind) ? CAUSES.enough : CAUSES.tooFew)({ ...counts, faulty });
  const { number, overtaken } = claim.misbehaviour;
  const values = { ...valuesOf(timeline, claim), reporters: nodeList(reporters), previous: number - 1 };
  const [incidentKind, title, cause, remedy] = WORDS[kind];
  const progress = kind === 'request_not_ordered' ? (overtaken === true ? CAUSES.overtaken : CAUSES.stalled)() : null;
  const unsigned = kind === 'conflicting_commits' || kind === 'differing_digest' ? null : CAUSES.unsigned();
  return {
    ...draftOf(timeline, run, claim.suspect),
    kind: incidentKind,
    severity: isEnough(kind) ? 'error' : 'warning',
    title: title(values),
    observed: 'title',
    cause: paragraph(cause(values), progress, unsigned, weight),
    remedy: remedy(values),
    accusation: { basis, suspect: claim.suspect, reporters, toleratedFaults: faulty, proof: null },
  };
}
