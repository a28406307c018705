import { MINUTE_MS } from '#base/timeUnits.ts';
import { mspIdOf, starterOf } from '#trace/organizationOf.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { Place } from '../basics/incident.ts';
import { isInvalidRequest } from '../signals/readTransaction.ts';
import { groupsOf, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { failureOfCall, isStated } from './failureModes.ts';
import type { Harm, Located } from './harm.ts';
import { blockOf, LATE_MS } from './locate.ts';
import { exceedsChance, functionsIn, type Normal, outcomeOf } from '../signals/normal.ts';
import { commonValues, NEARLY_ALL, shareOf, sum } from '../basics/statistics.ts';
import { type Call, SLOT_MS } from '../signals/traffic.ts';
import type { Report } from '../signals/reports.ts';

/** A comparison needs this many transactions, because fewer may have something in common by chance. */
export const MIN_COMPARED = 3;
/** This many transactions of others show that the ordering service worked, however many of ours failed. */
const ENOUGH_COMPARED = 10;

export const spanOf = (all: readonly Located[]): { from: number; to: number } => ({
  from: all.reduce((least, { transaction }) => Math.min(least, transaction.at), Infinity),
  to: all.reduce((most, { transaction }) => Math.max(most, transaction.at, transaction.endedAt), -Infinity),
});

/** A property of a call, and how probable it may be that the harmed calls share its value by chance. */
interface Trait {
  readonly valueOf: (summary: TraceSummary) => string | null;
  readonly maxChance: number;
}

const FUNCTION: Trait = { valueOf: (summary) => summary.function, maxChance: 0.01 };
/** To name an organisation accuses it, and each derivation tests every organisation again, which gives chance many attempts. */
const STARTER: Trait = { valueOf: starterOf, maxChance: 0.001 };

/** The value that nearly all harmed calls share, if that is unlikely to be chance given all calls of the period. */
function setsApart(
  harmed: readonly Located[],
  unharmed: readonly Call[],
  { valueOf, maxChance }: Trait,
): string | null {
  const own = harmed.map(({ transaction }) => valueOf(transaction.summary)).filter((one) => one !== null);
  const others = unharmed.flatMap(({ summary }) => valueOf(summary) ?? []);
  const [value] = commonValues(own, (one) => [one]);
  const share = (others.filter((one) => one === value).length + 1) / (others.length + 2);
  const isKnown = own.length >= Math.max(MIN_COMPARED, harmed.length / 2) && others.length >= MIN_COMPARED;
  // Each harmed call with another value cancels one that has this value.
  const support = sum(own.map((one) => (one === value ? 1 : -1)));
  return isKnown && share < 0.6 && share ** support < maxChance ? (value ?? null) : null;
}

/** Go logs do not name functions. If the calls of one function fail, only that function loses its usual share of the blocks. */
export function missingFunction({ functions: usual }: Normal, calls: readonly Call[]): string | null {
  const seen = functionsIn(calls.map(({ summary }) => summary));
  const [before, during] = [sum([...usual.values()]), sum([...seen.values()])];
  const missing = [...usual].filter(([name, count]) => {
    const [share, left] = [count / before, seen.get(name) ?? 0];
    return left < (share * during) / 2 && exceedsChance(during - left, during, 1 - share);
  });
  return missing.length === 1 ? missing[0]![0] : null;
}

/** The other peers for which gateways waited long and more than once, if they are all of one organisation. */
export function awaitedEndorsers(located: readonly Located[]): string[] {
  const waits = located.filter(
    ({ stage, nodes, transaction }) => stage === 'endorse' && nodes.length <= 1 && transaction.gateway !== null,
  );
  const ends = waits.map(({ transaction, ms }) => transaction.at + ms).toSorted((a, b) => a - b);
  const peers = commonValues(waits, ({ nodes }) => nodes, 0).toSorted();
  const isLong = sum(waits.map(({ ms }) => ms)) >= SLOT_MS && ends.at(-1)! - ends[0]! > LATE_MS;
  const isRemote = waits.every(({ nodes, transaction }) => nodes.length > 0 && !nodes.includes(transaction.gateway!));
  const isOfOne = new Set(peers.map((id) => mspIdOf(id) ?? id)).size === 1;
  return isLong && isRemote && isOfOne && waits.length >= located.length / 2 ? peers : [];
}

/** The gateways whose own simulation was slow, while the other organisations that they asked next responded quickly. */
function outpacedGateways(located: readonly Located[]): string[] {
  const compared = located.flatMap(({ transaction: { gateway, simulations, submission, summary } }) => {
    const local = simulations.find(({ node, ms }) => node === gateway && ms >= LATE_MS);
    const isCompared = summary.endorsers.some((id) => !simulations.some(({ node }) => node === id));
    return local && submission && isCompared ? { local, othersMs: submission.at - local.at } : [];
  });
  const isOutpaced = shareOf(compared, ({ local, othersMs }) => othersMs < local.ms / 2) >= NEARLY_ALL;
  return isOutpaced && compared.length >= MIN_COMPARED
    ? commonValues(compared, ({ local }) => [local.node], 0).toSorted()
    : [];
}

const isShownAtEach = ({ transaction, nodes }: Located): boolean =>
  isStated(failureOfCall(transaction)) ||
  nodes.every((id) => transaction.simulations.some(({ node, ms }) => node === id && ms >= LATE_MS));

/** Whether peers endorse nearly all healthy calls of the chaincode too, and no other peer is known to have run the failed calls. */
function mayBeAskedFirst(
  failed: readonly Located[],
  healthy: readonly Call[],
  isOne: (id: string) => boolean,
): boolean {
  const alike = healthy.filter(({ summary }) => summary.chaincode === failed[0]!.transaction.summary.chaincode);
  const ranElsewhere = ({ transaction, nodes }: Located) =>
    transaction.simulations.some(({ node }) => !isOne(node) && !nodes.includes(node));
  return (
    alike.length >= MIN_COMPARED &&
    shareOf(alike, ({ summary }) => summary.endorsers.some(isOne)) >= NEARLY_ALL &&
    !failed.some(ranElsewhere)
  );
}

/** The node, or the nodes of one organisation, to which nearly all of these transactions point. */
function commonNodes(located: readonly Located[], unharmed: readonly Call[]): string[] {
  const named = located.filter(({ nodes }) => nodes.length > 0);
  if (named.length < Math.max(MIN_COMPARED, located.filter(({ transaction }) => transaction.isSampled).length * 0.7)) {
    return located.length < MIN_COMPARED ? awaitedEndorsers(located) : [];
  }
  if (named[0]!.stage === 'order') {
    return named.length > MIN_COMPARED + 1 ? commonValues(named, ({ nodes }) => nodes, 0.9) : [];
  }
  const others = unharmed.filter(({ summary }) => summary.state !== 'query');
  // A comparison can tell suspects apart. It cannot clear a node that itself refused the calls or measured their delay.
  const areSuspects = shareOf(named, isShownAtEach) < 0.5;
  // A chaincode's error comes from whichever peer is asked first, so one other peer that returns it too clears the rest.
  const isOfChaincode = named.every(({ transaction }) => failureOfCall(transaction) === 'chaincode_error');
  const share = isOfChaincode ? 1 : 0.85;
  for (const unitOf of [(id: string) => id, (id: string) => mspIdOf(id) ?? id]) {
    // A node that takes part in every call also takes part in the harmed calls, which is not evidence against it.
    const cleared = (unit: string) => shareOf(others, ({ summary }) => summary.endorsers.map(unitOf).includes(unit));
    const [first, second] = commonValues(named, ({ nodes }) => nodes.map(unitOf), share).toSorted(
      (a, b) => cleared(a) - cleared(b),
    );
    const own = ({ nodes }: Located) => nodes.filter((id) => unitOf(id) === first);
    const alone = named.filter((one) => own(one).length === one.nodes.length);
    const isAlone = alone.length >= named.length / 2;
    const bar = second === undefined ? NEARLY_ALL : cleared(second);
    if (
      first !== undefined &&
      !(isOfChaincode && mayBeAskedFirst(named, others, (id) => unitOf(id) === first)) &&
      (isAlone || (areSuspects && others.length >= MIN_COMPARED && cleared(first) < 0.6 * bar))
    ) {
      // A call that also went wrong elsewhere may have another fault, so it adds no node.
      return commonValues(isAlone ? alone : named, own, 0.1).toSorted();
    }
  }
  return [];
}

/** The gateways whose transactions reached the ordering service late, while it ordered later transactions from other gateways. */
function overtakenGateways(timeline: Timeline, located: readonly Located[], unharmed: readonly Call[]): string[] {
  const all = located.map(({ transaction }) => transaction);
  const overtaken = shareOf(
    all,
    (one) => (blockOf(timeline, one, -1)?.work.requestedAt ?? 0) > (one.submission?.at ?? Infinity) + LATE_MS / 2,
  );
  const gateways = commonValues(all, ({ gateway }) => [gateway], 0.15);
  const isOfOne = new Set(gateways.map(mspIdOf)).size === 1;
  // Without blocks, the submissions of other gateways are the only comparison.
  const elsewhere = unharmed
    .filter(({ summary }) => summary.state === 'unknown' && summary.participants.some((id) => timeline.isOrderer(id)))
    .filter(({ summary }) => !gateways.some((id) => summary.participants.includes(id)));
  const isAlone =
    all.every(({ summary }) => summary.block === null) && elsewhere.length >= Math.max(MIN_COMPARED, all.length / 2);
  return isOfOne && (overtaken >= 0.3 || isAlone) && acceptedAtOnce(located) < 1 - NEARLY_ALL
    ? gateways.toSorted()
    : [];
}

/** The gateway whose calls of other nodes failed or timed out, while the calls of other gateways worked. */
function refusedGateways(located: readonly Located[], unharmed: readonly Call[]): string[] {
  const all = located.map(({ transaction }) => transaction).filter(({ isSampled }) => isSampled);
  const isOfOrderers = located[0]!.stage === 'order';
  // The gateways of one organisation share their route to the orderers.
  const isOfOne = isOfOrderers && new Set(all.map(({ gateway }) => mspIdOf(gateway ?? ''))).size === 1;
  const gateways = commonValues(all, ({ gateway }) => [gateway], isOfOne ? 0.1 : 0.9).toSorted();
  const others = unharmed.filter(
    ({ summary }) => summary.state === 'valid' && (isOfOrderers || !summary.endorsers.includes(gateways[0]!)),
  );
  const isUnreached = shareOf(all, ({ errors }) => errors.some(({ failure }) => failure !== null)) >= NEARLY_ALL;
  const isCompared = others.length >= Math.min(located.length / 2, isOfOrderers ? ENOUGH_COMPARED : Infinity);
  return isCompared && isUnreached && (isOfOrderers || all.length > MIN_COMPARED) ? gateways : [];
}

/** The share of the transactions that an orderer accepted without delay, which rules out the link to it. */
export const acceptedAtOnce = (located: readonly Located[]): number =>
  shareOf(located, ({ transaction }) => (transaction.submission?.ms ?? Infinity) < LATE_MS);

const collectedNodes = ({ nodes }: Timeline): string[] =>
  nodes.filter(({ life }) => life.length > 0).map(({ id }) => id);

/** The peers at which errors arose, if they are of one organisation, and an observed sibling worked meanwhile or called them. */
export function onlyFailing(
  timeline: Timeline,
  peers: readonly string[],
  errors: readonly { report: Report }[],
): readonly string[] {
  const { at, channel: named } = errors[0]!.report;
  const siblings = new Set(collectedNodes(timeline).filter((id) => !peers.includes(id)));
  const worksOn = (channel: string) =>
    timeline.evidence.traffic
      .calls({ channel, chaincode: null }, at, Math.min(errors.at(-1)!.report.at, at + MINUTE_MS))
      .some(({ summary }) => outcomeOf(summary, null) === null && summary.endorsers.some((id) => siblings.has(id)));
  const isOfOne = new Set(peers.map(mspIdOf)).size === 1 && peers.every((id) => timeline.isPeer(id));
  // A gateway asks another organisation only after its own.
  const isRemote = errors.some(({ report }) => mspIdOf(report.node) !== mspIdOf(peers[0]!));
  return isOfOne && (isRemote || (named === null ? timeline.channels : [named]).some(worksOn)) ? peers : [];
}

const isOnlyReported = ({ ms, nodes, transaction: { errors } }: Located) =>
  ms === 0 && nodes.every((id) => errors.some(({ by }) => by === id));

/** Whether all observed peers behaved alike and no other peer ran these calls. The calls may then behave the same everywhere. */
const lacksComparison = (located: readonly Located[], shared: readonly string[], peers: readonly string[]): boolean =>
  peers.length > 0 &&
  peers.every(
    (id) => shared.includes(id) || shareOf(located, ({ ms, nodes }) => ms === 0 && nodes.includes(id)) > 0.25,
  ) &&
  shareOf(
    located,
    ({ stage, transaction: { summary } }) => stage === 'endorse' && summary.endorsers.every((id) => peers.includes(id)),
  ) > 0.5;

/** Whether one function was slow on all observed peers, and no gateway's log shows how long the other endorsers took. */
const mayBeSlowEverywhere = (
  located: readonly Located[],
  shared: readonly string[],
  peers: readonly string[],
  unharmed: readonly Call[],
): boolean =>
  peers.every((id) => shared.includes(id)) &&
  located.every(({ stage, ms, transaction }) => stage === 'endorse' && ms > 0 && transaction.gateway === null) &&
  setsApart(located, unharmed, FUNCTION) !== null;

/** Whether most slow calls of our gateways, which alone show the wait for other organisations, were also slow at their endorsers. */
function wereOthersSlow(located: readonly Located[]): boolean {
  const own = located.filter(
    ({ stage, ms, transaction: { gateway, simulations } }) =>
      stage === 'endorse' && gateway !== null && simulations.some((one) => one.ms >= Math.max(LATE_MS, ms / 4)),
  );
  return shareOf(own, ({ ms, transaction }) => sum(transaction.simulations.map((one) => one.ms)) < 0.7 * ms) > 0.5;
}

/** The peer that is at one end of nearly all failed calls between peers, both as the caller and as the endorser. */
function commonEnd(located: readonly Located[]): string[] {
  const links = located.map(({ transaction }) =>
    transaction.errors.filter(({ by, called }) => called && called !== by),
  );
  const ends = commonValues(links, (all) => all.flatMap(({ by, called }) => [by, called]));
  const isAt = (end: 'by' | 'called') => links.flat().some((one) => one[end] === ends[0]);
  return ends.length === 1 && isAt('by') && isAt('called') ? ends : [];
}

/** The organisation whose calls both its own and other peers refused, while only other clients' transactions succeeded. */
function refusedOrganization(located: readonly Located[], unharmed: readonly Call[]): string | null {
  const [organization = null] = commonValues(located, ({ transaction }) => [mspIdOf(transaction.gateway ?? '')]);
  const isWidelyRefused = located.some(({ transaction: { errors, gateway } }) => {
    const peers = errors.flatMap(({ failure, called }) => (failure === null ? (called ?? []) : []));
    return peers.includes(gateway!) && peers.some((id) => mspIdOf(id) !== organization);
  });
  const starters = unharmed.flatMap(({ summary }) => (summary.block && starterOf(summary)) ?? []);
  return isWidelyRefused && shareOf(starters, (one) => one !== organization) > NEARLY_ALL ? organization : null;
}

/** A call that timed out is located like a slow one. */
const hasFailedThere = ({ ms, transaction }: Located): boolean => ms === 0 || failureOfCall(transaction) !== null;

function gatewaysAtFault(timeline: Timeline, located: readonly Located[], unharmed: readonly Call[]): string[] {
  const { stage } = located[0] ?? {};
  if (stage === 'order') {
    const haveFailed = shareOf(located, hasFailedThere) >= NEARLY_ALL;
    return haveFailed ? refusedGateways(located, unharmed) : overtakenGateways(timeline, located, unharmed);
  }
  return stage === 'endorse'
    ? [...new Set([...outpacedGateways(located), ...commonEnd(located), ...refusedGateways(located, unharmed)])]
    : [];
}

type Location = Pick<Harm, 'place' | 'step' | 'function' | 'key'>;

/** Locates a harm by what distinguishes the harmed transactions from the other transactions of the same period. */
export function placeOf(timeline: Timeline, located: readonly Located[], unharmed: readonly Call[]): Location {
  const [most = null] = commonValues(located, (one) => [one.stage], 0);
  const own = located.filter((one) => one.stage === most);
  if (most === 'client') {
    const [starter = null] = commonValues(own, ({ transaction }) => [starterOf(transaction.summary)]);
    return { place: placeAt(timeline, null, [], starter), step: most, function: null, key: null };
  }
  const shared = commonNodes(own, unharmed);
  // A refused caller can claim any organisation, so an organisation is named only if its nodes are collected. If only another organisation
  // refuses the caller, that organisation may be at fault itself.
  const [caller] = commonValues(own, ({ transaction }) => transaction.errors.flatMap(({ refused }) => refused ?? []));
  const ofCaller = placeAt(timeline, null, [], mspIdOf(caller ?? '') ?? refusedOrganization(own, unharmed));
  if (ofCaller.party === 'own' && shared.every((id) => mspIdOf(id) === ofCaller.organization)) {
    return { place: { ...ofCaller, stage: most }, step: most, function: null, key: null };
  }
  // If only one organisation's logs are collected, its gateways report every failure, which is no evidence against them.
  const peers = collectedNodes(timeline).filter((id) => timeline.isPeer(id));
  const isOneSided = new Set(peers.map(mspIdOf)).size < 2;
  // An orderer that rejects an invalid request is not at fault.
  const isOfRequest = shareOf(own, ({ transaction }) => isInvalidRequest(transaction)) >= NEARLY_ALL;
  const isUntold =
    isOneSided &&
    (shareOf(own, isOnlyReported) > 0.5 ||
      lacksComparison(own, shared, peers) ||
      wereOthersSlow(own) ||
      mayBeSlowEverywhere(own, shared, peers, unharmed));
  const common = isOfRequest || isUntold ? [] : shared;
  const nodes = common.length > 0 ? common : gatewaysAtFault(timeline, own, unharmed);
  const isOfLink = most === 'order' && nodes.length > common.length;
  const stage = isOfLink && !hasFailedThere(own[0]!) ? 'deliver' : most;
  const isInvalid = own[0]?.transaction.summary.state === 'invalid';
  const isSeenOfAll = !isOneSided || isInvalid || own.every(({ transaction }) => transaction.gateway === null);
  const clients = isSeenOfAll ? setsApart(own, unharmed, STARTER) : null;
  const [key] = commonValues(own, ({ transaction: { summary, conflictKeys } }) =>
    summary.state === 'invalid' ? conflictKeys.map((one) => JSON.stringify(one)) : [],
  );
  const place = isOfRequest
    ? placeAt(timeline, null, [], clients)
    : placeAt(timeline, stage, nodes, stage === 'order' ? null : clients);
  const [chaincode = null] = commonValues(own, ({ transaction }) => [transaction.summary.chaincode]);
  // An endorser refuses a caller before it runs any chaincode.
  const isDenied = shareOf(own, ({ transaction }) => failureOfCall(transaction) === 'denied') >= NEARLY_ALL;
  const isOfCode = isOfRequest || (stage === 'endorse' && !isDenied) || isInvalid;
  return {
    place: { ...place, stage, chaincode: isOfCode ? chaincode : null },
    step: isOfLink && stage === 'order' ? 'submit' : stage,
    function: isOfCode ? setsApart(own, unharmed, FUNCTION) : null,
    key: key === undefined ? null : (JSON.parse(key) as Harm['key']),
  };
}

/** @param clients the organisation whose clients alone were harmed */
export function placeAt(
  timeline: Timeline,
  stage: Place['stage'],
  nodes: readonly string[],
  clients: string | null = null,
): Place {
  const mspOf = (id: string) => mspIdOf(id) ?? timeline.evidence.network.resolve({ id }).msp;
  const [organization = null] = nodes.length === 0 ? [clients] : commonValues(nodes, (id) => [mspOf(id)], 1);
  const isOrdering = nodes.length === 0 ? stage === 'order' : nodes.every((id) => timeline.isOrderer(id));
  const collected = collectedNodes(timeline);
  const isOwn = collected.some((id) => nodes.includes(id) || (organization !== null && mspOf(id) === organization));
  const other = organization === null || collected.length === 0 ? null : 'other';
  return { stage, nodes, organization, chaincode: null, party: isOrdering ? 'ordering' : isOwn ? 'own' : other };
}

/** Whether the commits may have waited for simulations. That wait is a part of the step that commits the state. */
const mayAwaitLock = (timeline: Timeline, commits: readonly Located[]): boolean =>
  shareOf(commits, ({ transaction, nodes }) => {
    const step = blockOf(timeline, transaction)?.work.steps.find(({ by }) => timeline.names.of(by) === nodes[0]);
    return (step?.durationsUs?.['blockStore'] ?? 0) > (step?.durationsUs?.['state'] ?? Infinity);
  }) < 0.5;

const keyOf = ({ stage, nodes }: Located) =>
  stage === 'deliver' || stage === 'commit' ? `${stage} ${nodes[0]}` : stage;

/** Splits transactions that had the same outcome at the same time into one group for each fault. */
export function splitByPlace(timeline: Timeline, located: readonly Located[], unharmed: readonly Call[]): Located[][] {
  const parts = [...Map.groupBy(located, keyOf).values()]
    .map((all) => Object.assign(spanOf(all), placeOf(timeline, all, unharmed).place, { all }))
    .toSorted(
      (a, b) =>
        Number(a.stage === null) - Number(b.stage === null) ||
        Number(b.stage === 'endorse') - Number(a.stage === 'endorse') ||
        b.all.length - a.all.length,
    );
  type Part = (typeof parts)[number];
  const isMajor = ({ all }: Part) => all[0]!.stage !== null && all.length >= MIN_COMPARED;
  const passes = (part: Part, { nodes }: Part) =>
    shareOf(part.all, (one) => [...one.nodes, one.transaction.gateway].some((id) => nodes.includes(id!))) >= NEARLY_ALL;
  const isOneFault = (a: Part, b: Part) =>
    overlaps({ from: a.from - SLOT_MS, to: a.to + SLOT_MS }, b) &&
    (passes(a, b) ||
      passes(b, a) ||
      (a.stage === b.stage && (a.organization === b.organization || Math.abs(a.from - b.from) < SLOT_MS)) ||
      // Slow endorsements and slow commits can be one fault, because a simulation holds the lock that a commit needs.
      (a.stage === 'endorse' && b.stage === 'commit' && a.nodes.length === 0 && mayAwaitLock(timeline, b.all)));
  const groups = groupsOf(parts.filter(isMajor), isOneFault);
  for (const part of parts.filter((one) => !isMajor(one))) {
    const isBystander = (other: Part) =>
      overlaps(other, part) &&
      (part.stage !== null ||
        part.all.some(({ transaction }) => !transaction.isSampled) ||
        part.organization === null ||
        part.organization === other.organization);
    // A slow endorsement holds up no block.
    const able = groups.filter((all) => part.stage !== 'deliver' || all.some(({ stage }) => stage !== 'endorse'));
    const group =
      able.find((all) => all.some((other) => isOneFault(other, part))) ?? able.find((all) => all.some(isBystander));
    if (group === undefined) {
      groups.push([part]);
    } else {
      // Leave out sampled calls of other organisations, because their clients do not wait for our peers to commit.
      const isUnfelt = part.stage === null && group.every(({ stage }) => stage === 'deliver' || stage === 'commit');
      group.push(isUnfelt ? { ...part, all: part.all.filter(({ transaction }) => !transaction.isSampled) } : part);
    }
  }
  return groups.map((group) => group.flatMap(({ all }) => all).toSorted((a, b) => a.transaction.at - b.transaction.at));
}

const waitedBeyond = (calls: readonly Located[], peers: readonly (string | undefined)[]): Located[] =>
  calls.filter(({ nodes }) => nodes.length === 0 || nodes.some((id) => !peers.includes(id)));

/** Separates a function that is slow on every peer from the calls of other functions that waited for certain peers at the same time. */
export function splitByFunction(timeline: Timeline, located: Located[], unharmed: readonly Call[]): Located[][] {
  const waits = located.filter(({ stage, ms }) => stage === 'endorse' && ms > 0);
  const [peer] = commonValues(waits, ({ nodes }) => nodes, 0);
  // Either fault may have more calls.
  const names = [waits, waitedBeyond(waits, [peer])].flatMap((all) =>
    commonValues(all, ({ transaction }) => [transaction.summary.function], 0.5),
  );
  for (const name of new Set(names)) {
    const { own = [], others = [] } = Object.groupBy(located, ({ transaction }) =>
      transaction.summary.function === name ? 'own' : 'others',
    );
    const peers = others.length < MIN_COMPARED ? [] : placeOf(timeline, others, unharmed).place.nodes;
    const found =
      peers.length > 0 && waitedBeyond(own, peers).length >= MIN_COMPARED && placeOf(timeline, own, unharmed);
    if (found && found.function === name && found.place.nodes.length === 0) {
      return [own, others];
    }
  }
  return [located];
}
