import { dayOf } from '#base/timestamps.ts';
import { SETTLING_MS } from '../signals/durations.ts';
import { isInconclusive } from '../incidents/blindness.ts';
import type { Incident } from '../basics/incident.ts';
import { AREAS, type Area } from '../basics/kinds.ts';
import { stageOf, stopsChannel } from '../configuration/expiry/expiry.ts';
import { expiryFact, expiryImpact, expiryRemedy } from '../configuration/expiry/expiryWords.ts';
import { currentCertificates } from '#trace/topology/certificates.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { faultText } from '#trace/verification/faultText.ts';
import { standingFaults } from '#trace/verification/standingFaults.ts';
import type { Call, VerdictEvidence } from './evidence.ts';
import { AREA_TEXTS as TEXTS } from './texts.ts';
import { AFTERMATH_MS, CURRENT_MS, isInIncident } from './unrecognizedErrors.ts';
import type { AreaVerdict, UnrecognizedError } from './verdict.ts';
import { judgeProbed } from './probedAreas.ts';

/** What the records show about an area, apart from incidents. */
interface Judged extends Pick<AreaVerdict, 'state' | 'summary' | 'hint'> {
  /** The state is unknown because something looks wrong, not because records are missing. */
  readonly isSuspect?: true;
  /** The area works, but certificates that a channel needs expire within a day, or have just expired. */
  readonly isImminent?: true;
  /** Only blocks show the area's state, because no log of its nodes is collected. */
  readonly isFromBlocks?: true;
  /** The records show nothing about the area. */
  readonly lacksEvidence?: true;
}
export type JudgedArea = AreaVerdict & Judged;

/** A peer that has lacked a block for less time may just be slower than the others. */
const LAG_MS = 30_000;
const MAX_NAMED = 5;
/** Judging a chaincode needs this many calls. Fewer show neither that it works nor that it fails. */
const MIN_CALLS = 3;
/** This share of failed calls is tolerated, because applications expect some errors, such as for a key that does not exist. */
const USUAL_FAILURES = 0.25;

const ok = (summary: Text, hint: Text | null = null): Judged => ({ state: 'ok', summary, hint });
const unknown = (summary: Text, hint: Text): Judged => ({ state: 'unknown', summary, hint });
const unseen = (summary: Text, hint: Text): Judged => ({ ...unknown(summary, hint), lacksEvidence: true });
const suspect = (summary: Text, hint: Text): Judged => ({ ...unknown(summary, hint), isSuspect: true });

const JUDGES: Readonly<Record<Area, (evidence: VerdictEvidence) => Judged>> = {
  ordering: judgeOrdering,
  peers: judgePeers,
  ledgers: judgeLedgers,
  chaincode: (evidence) => judgeHarmless(evidence) ?? judgeChaincode(evidence),
  certificates: judgeCertificates,
};

const NODE_KINDS: Partial<Record<Area, NodeSummary['kind']>> = { ordering: 'orderer', peers: 'peer' };

export function judgeAreas(
  evidence: VerdictEvidence,
  open: readonly Incident[],
  errors: readonly UnrecognizedError[],
): JudgedArea[] {
  return AREAS.map((area): JudgedArea => {
    const isMember = (id: string) => evidence.nodes.some((node) => node.id === id && node.kind === NODE_KINDS[area]);
    // An incident also affects the area of its node, unless it is about chaincode: a peer that cannot reach a chaincode still commits.
    const all = open.filter((one) => one.area === area || (one.area !== 'chaincode' && one.nodes.some(isMember)));
    const own = all.filter((one) => !isInconclusive(one));
    if (own[0] !== undefined) {
      return { area, state: 'incident', summary: own[0].title, hint: null, incidents: own.map(({ id }) => id) };
    }
    if (all[0] !== undefined) {
      return { area, state: 'unknown', summary: all[0].title, hint: all[0].remedy, incidents: [] };
    }
    if (area === 'chaincode' && open.some(({ kind }) => kind === 'network_stopped')) {
      return { area, state: 'unknown', summary: TEXTS.noPeerRuns(), hint: TEXTS.callOne(), incidents: [] };
    }
    const error = errors.find(({ node, isCurrent }) => isCurrent && isMember(node));
    const doubt = error && unknown(TEXTS.unrecognized({ node: { node: error.node } }), TEXTS.readItsLog());
    return Object.assign({ area, incidents: [] }, doubt ?? judgeArea(area, evidence));
  });
}

/** Probes decide an area only where logs show nothing, because real transactions prove more than answers. */
function judgeArea(area: Area, evidence: VerdictEvidence): Judged {
  const judged = JUDGES[area](evidence);
  const isOpen = judged.isFromBlocks === true || judged.lacksEvidence === true;
  return (isOpen ? judgeProbed(area, evidence.probed ?? []) : null) ?? judged;
}

/** The nodes of a kind, and a hint if the logs of some are not read. */
function coverage({ nodes }: VerdictEvidence, kind: NodeSummary['kind']) {
  // Leave out hidden peers, because a limited account sees the incidents of all orderers but not of other organisations' peers.
  const all = nodes.filter((node) => node.kind === kind && (kind === 'orderer' || node.hidden === undefined));
  const unread = all.filter(({ observed }) => !observed);
  return { count: all.length - unread.length, total: all.length, hint: unread.length === 0 ? null : addLogsOf(unread) };
}

const addLogsOf = (nodes: readonly { readonly id: string }[]): Text =>
  TEXTS.addLogsOf({ nodes: { list: nodes.slice(0, MAX_NAMED).map(({ id }) => ({ node: id })) } });

function judgeOrdering(evidence: VerdictEvidence): Judged {
  const { leaders, ledgers } = evidence;
  const { count, hint } = coverage(evidence, 'orderer');
  const terms = leaders.filter(({ kind, to }) => kind === 'consensus' && to === null);
  const led = new Set(terms.map(({ channel }) => channel));
  // Leave out channels with only a genesis block, which does not prove that ordering works.
  const ordered = ledgers.filter(({ height }) => height > 1);
  if (count > 0 && terms[0] !== undefined) {
    const node = { node: terms[0].node };
    return ok(led.size === 1 ? TEXTS.leader({ node }) : TEXTS.leaders({ count: led.size }), hint);
  }
  if (ordered[0] === undefined) {
    return count === 0
      ? unseen(TEXTS.noOrdererLogs(), TEXTS.addOrdererLogs())
      : unseen(TEXTS.noOrderingYet(), TEXTS.submitOne());
  }
  const summary =
    ordered.length === 1
      ? TEXTS.orderedUpTo({ block: ordered[0].height - 1 })
      : TEXTS.orderedChannels({ count: ordered.length });
  // Every block contains certificates, so without any, the heights must come from the peers' commits.
  const isFromCommits = evidence.certificates.length === 0 && coverage(evidence, 'peer').count > 0;
  const proof = isFromCommits ? TEXTS.commitsProve() : TEXTS.blocksProve();
  return count === 0 ? { ...ok(summary, proof), isFromBlocks: true } : ok(summary, hint);
}

function judgePeers(evidence: VerdictEvidence): Judged {
  const { ledgers, report } = evidence;
  const { count, total, hint } = coverage(evidence, 'peer');
  const hasHidden = evidence.nodes.some(({ kind, hidden }) => kind === 'peer' && hidden !== undefined);
  if (total === 0 && hasHidden) {
    return unknown(TEXTS.peersHidden(), TEXTS.askOthers());
  }
  if (count === 0) {
    return unseen(TEXTS.noPeerLogs(), TEXTS.addPeerLogs());
  }
  if (!ledgers.some(({ peers }) => peers.some(({ lastBlock }) => lastBlock !== null))) {
    return unseen(TEXTS.noCommits(), TEXTS.awaitCommit());
  }
  const lagging = ledgers
    .flatMap(({ peers }) => peers)
    .filter(({ lacksSince }) => Date.parse(report.at ?? '') - Date.parse(lacksSince ?? '') > LAG_MS);
  const behind = lagging.find(({ progress }) => progress === 'behind');
  if (behind !== undefined) {
    return suspect(TEXTS.behind({ node: { node: behind.id }, count: behind.blocksBehind }), TEXTS.behindHint());
  }
  if (lagging[0]?.lastBlock != null) {
    const node = { node: lagging[0].id };
    // Suspect the peer only while logs are followed, because an imported log may simply have been copied earlier than the others.
    const judge = report.isLive ? suspect : unknown;
    return judge(TEXTS.recordsEnd({ node, block: lagging[0].lastBlock }), TEXTS.recordsEndHint({ node }));
  }
  const offline = reportedOffline(evidence);
  if (offline !== undefined) {
    return suspect(TEXTS.reportedOffline(offline), TEXTS.reportedOfflineHint());
  }
  return ok((hasHidden ? TEXTS.ownPeers : hint === null ? TEXTS.peers : TEXTS.peersRead)({ count, total }), hint);
}

/** Finds a peer that has shown no sign of life since another peer failed to reach it. */
function reportedOffline({ nodes, report }: VerdictEvidence) {
  const now = Date.parse(report.at ?? '');
  const complaints = nodes.flatMap(({ events, starts }) =>
    events
      .filter(({ kind, ended }) => kind === 'peer_unreachable' && !ended)
      // Ignore reports from before or just after a start: the first calls of a new process may fail, and older calls are out of date.
      .filter(({ to }) => starts.every((start) => Date.parse(to) - Date.parse(start) > SETTLING_MS)),
  );
  const complaint = complaints.find(({ other, from, to }) => {
    const seenAt = Date.parse(nodes.find(({ id, observed }) => id === other && observed)?.lastSeenAt ?? '');
    const last = Date.parse(to);
    // The silence must last, because peers also lose each other while a network is being shut down.
    const lasts = now - Math.max(seenAt, Date.parse(from)) > AFTERMATH_MS;
    return lasts && last > seenAt && now - last < CURRENT_MS && !isInIncident(last, report.incidents);
  });
  return complaint && { by: { node: complaint.node }, node: { node: complaint.other! } };
}

export function failedVerification({ verification = [] }: VerdictEvidence): Judged | null {
  for (const found of verification) {
    const [span] = standingFaults(found);
    if (span !== undefined) {
      const summary = TEXTS.failedCheck({ channel: found.channel, block: span.first });
      const hint = paragraph(faultText(span.first, span.fault), TEXTS.failedCheckHint());
      return { state: 'incident', summary, hint };
    }
  }
  return null;
}

function judgeLedgers(evidence: VerdictEvidence): Judged {
  const { ledgers } = evidence;
  const failed = failedVerification(evidence);
  if (failed !== null) {
    return failed;
  }
  const different = ledgers.filter(({ conflict }) => conflict !== null);
  const forked = different.find(({ conflict }) => conflict?.severalNetworks === false);
  if (forked?.conflict != null) {
    const summary = TEXTS.differ({ channel: forked.channel, block: forked.conflict.block });
    return { state: 'incident', summary, hint: null };
  }
  if (different[0] !== undefined) {
    return suspect(TEXTS.severalNetworks({ channel: different[0].channel }), TEXTS.separateStores());
  }
  // Leave out channels without commits, such as a system channel, which no peer joins.
  const joined = ledgers.filter(({ peers }) => peers.some(({ lastBlock }) => lastBlock !== null));
  if (joined[0] === undefined) {
    return unseen(TEXTS.noCommits(), TEXTS.needTwoPeers());
  }
  const unsure = joined.find(({ state }) => state !== 'same');
  if (unsure === undefined) {
    const upTo = joined.length === 1 ? joined[0].upTo : null;
    return ok(upTo === null ? TEXTS.agreeOnChannels({ count: joined.length }) : TEXTS.agree({ block: upTo.number }));
  }
  const { channel, peers, state } = unsure;
  const unread = peers.filter(({ reason }) => reason === 'commits_not_collected');
  const count = peers.filter(({ ledger }) => ledger === 'same').length;
  return unknown(
    state === 'unknown' ? TEXTS.notCompared({ channel }) : TEXTS.partlyKnown({ count, channel }),
    unread.length === 0 ? TEXTS.needTwoPeers() : (coverage(evidence, 'peer').hint ?? addLogsOf(unread)),
  );
}

/** These faults fail no call that FTL can see, so they are no incidents, and notify nobody. */
function judgeHarmless({ missingChaincodes = [], silences = [] }: VerdictEvidence): Judged | null {
  const [first, ...others] = [
    ...missingChaincodes.map(({ peer, chaincode, at, remedy }) => ({
      summary: TEXTS.notInstalled({ node: { node: peer }, chaincode }),
      hint: paragraph(TEXTS.notInstalledHint({ time: { time: at } }), remedy),
    })),
    ...silences.map(({ organization, channel, since }) => ({
      summary: TEXTS.silent({ organization, channel, time: { time: since } }),
      hint: TEXTS.silentHint(),
    })),
  ];
  const doubts = { list: others.slice(0, MAX_NAMED).map(({ summary }) => summary) };
  return first ? suspect(first.summary, paragraph(first.hint, others[0] ? TEXTS.also({ doubts }) : null)) : null;
}

function judgeChaincode({ calls, proposals, nodes, report }: VerdictEvidence): Judged {
  // Without a peer's log the state is unknown, because blocks show only the calls that succeeded.
  if (!nodes.some(({ kind, observed }) => kind === 'peer' && observed)) {
    return unseen(TEXTS.noPeerLogs(), TEXTS.addPeerLogs());
  }
  // Leave out calls that failed during an incident. They say nothing about the time after it, or about the chaincode.
  const counted = calls.filter(
    ({ at, result }) => result === 'succeeded' || !isInIncident(Date.parse(at ?? ''), report.incidents),
  );
  const chaincodes = [...Map.groupBy(counted, (call) => call.chaincode)].map(([chaincode, own]) => ({
    chaincode,
    own,
    metrics: countOf(own, 'unknown') > 0 ? proposals?.byChaincode.get(chaincode) : undefined,
  }));
  for (const { chaincode, own, metrics } of chaincodes) {
    const count = countOf(own, 'failed');
    if (areTooMany(count, own.length)) {
      return unknown(TEXTS.callsFail({ count, total: own.length, chaincode }), TEXTS.callsFailHint());
    }
    if (metrics !== undefined && areTooMany(metrics.failed, metrics.total)) {
      const summary = TEXTS.proposalsFail({ count: metrics.failed, total: metrics.total, chaincode });
      return unknown(summary, TEXTS.proposalsFailHint());
    }
  }
  // An incident can end without a call, for example when a container starts. Calls before it do not show that the chaincode is back.
  const isUntried = ({ kind, from }: Incident) =>
    kind === 'chaincode_unavailable' &&
    counted.every(({ at, result }) => result === 'failed' || Date.parse(at ?? '') < Date.parse(from));
  if (report.incidents.some(isUntried)) {
    return unseen(TEXTS.noCalls(), TEXTS.callOne());
  }
  const [count, open] = [countOf(calls, 'succeeded'), countOf(calls, 'unknown')];
  const note = counted.length < calls.length ? TEXTS.failedInIncident() : null;
  // Assume the worst here: count each call without a known result as failed.
  const doubted = chaincodes.filter(({ own }) => areTooMany(own.length - countOf(own, 'succeeded'), own.length));
  if (doubted.length === 0 && count >= MIN_CALLS) {
    return ok((open === 0 ? TEXTS.responded : TEXTS.knownSuccesses)({ count, total: calls.length }), note);
  }
  // Each call is at least one proposal, so metrics that count fewer proposals have missed some.
  const isCovered = ({ own, metrics }: (typeof chaincodes)[number]) =>
    (metrics?.total ?? 0) >=
    Math.max(MIN_CALLS, own.filter(({ at }) => Date.parse(at ?? '') >= proposals!.since).length);
  const unproved = doubted.length > 0 ? doubted : chaincodes.filter(({ own }) => countOf(own, 'unknown') > 0);
  if (proposals?.isOfAllPeers === true && unproved.length > 0 && unproved.every(isCovered)) {
    const sum = (name: 'failed' | 'total') => chaincodes.reduce((all, { metrics }) => all + (metrics?.[name] ?? 0), 0);
    return ok(TEXTS.proposalsEndorsed({ count: sum('total') - sum('failed'), total: sum('total') }), note);
  }
  if (countOf(counted, 'unknown') > 0) {
    return unknown(TEXTS.resultsUnknown({ count: open, total: calls.length }), TEXTS.resultsUnknownHint());
  }
  return count === 0 ? unseen(TEXTS.noCalls(), TEXTS.callOne()) : unknown(TEXTS.fewCalls(), TEXTS.callOne());
}

const countOf = (calls: readonly Call[], result: Call['result']): number =>
  calls.filter((call) => call.result === result).length;

const areTooMany = (failed: number, total: number): boolean => failed >= MIN_CALLS && failed > USUAL_FAILURES * total;

function judgeCertificates({ certificates, expiries = [], report }: VerdictEvidence): Judged {
  const now = Date.parse(report.at ?? '');
  const imminent = expiries.find((batch) => stopsChannel(batch) && stageOf(batch, now) === 1);
  if (imminent !== undefined) {
    const hint = paragraph(expiryImpact(imminent), expiryRemedy(imminent));
    return { ...unknown(expiryFact(imminent, now), hint), isImminent: true };
  }
  // Leave out users' certificates, which may expire after a user has left. If an expired one is still used, that is an incident.
  const ofNetwork = certificates.filter(({ role }) => role !== 'client' && role !== 'admin');
  const needed = currentCertificates(ofNetwork, now);
  const [first] = needed.toSorted((a, b) => Date.parse(a.notAfter) - Date.parse(b.notAfter));
  if (first === undefined) {
    return unseen(TEXTS.noCertificates(), TEXTS.addBlocks());
  }
  const day = dayOf(first.notAfter);
  return Date.parse(first.notAfter) < now
    ? unknown(TEXTS.expired({ owner: first.name ?? first.subject, day }), TEXTS.expiredHint())
    : ok(TEXTS.validUntil({ day }));
}
