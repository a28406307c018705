import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { batchTimeoutsAt } from '../harm/batchTimeouts.ts';
import { LATE_MS } from '../harm/locate.ts';
import { NEARLY_ALL, shareOf } from '../basics/statistics.ts';
import { causeOf } from '../causes/findCause.ts';
import { type Change, CHANGE_REACH_MS, changesOf, isNamedIn } from '../signals/changes.ts';
import { failedPolicy, isEndorsedEnough } from '../signals/endorsements.ts';
import { failingNodes, hasFailed, type ReadTransaction } from '../signals/readTransaction.ts';
import { between, endOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { MIN_COMPARED } from '../harm/place.ts';
import type { Scene } from './scene.ts';
import { refusalOf } from './errorGroups.ts';

/** A call that began this long before a change may still meet it. */
export const CALL_MS = 3 * SECOND_MS;
/** Nodes may need this long to act on a change. */
export const EFFECT_MS = 15 * SECOND_MS;
const MAX_CALLS_BETWEEN = 200;

/** The stages that an element can disturb. The first match applies, and other elements can disturb every stage. */
const STAGES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/\/(Admins|LifecycleEndorsement)$/, []],
  [/\/(Endorsement|definition|approval|ACLs|AnchorPeers)$/, ['endorse', 'commit']],
  [/\/Batch(Size|Timeout)$/, ['order']],
  [/^\/Channel\/Orderer/, ['order', 'deliver']],
];

/** How a call shows by itself that a change harmed it. `untested`: it failed a new policy, and its endorsers are unknown. */
export function signOf({ evidence: { network } }: Timeline, change: Change, call: ReadTransaction) {
  const { summary, errors } = call;
  const { channel = summary.channel, chaincode = summary.chaincode, block = Infinity, element, node } = change;
  if (channel !== summary.channel || chaincode !== summary.chaincode) {
    return null;
  }
  if (!failedPolicy(summary)) {
    const own = errors.filter(({ by, called }) => node === undefined || by === node || called === node);
    const naming = own.filter(({ message }) => isNamedIn(change, message));
    return naming.some(({ message }) => causeOf(message)?.id !== 'chaincode_error') ? 'named' : null;
  }
  // The organisations of a channel count too, because the default policy needs a majority of them.
  if (!/\/Endorsement$|^\/Channel\/Application\/[^/]+$/.test(element) || block > summary.block!.number) {
    return change.failed?.has(summary.txId) === true ? 'keyPolicy' : null;
  }
  const [before, after] = [block, block + 1].map((number) => isEndorsedEnough(network, call, number));
  // Do not suspect this change merely because the policy of a key or of another chaincode is unknown.
  const isUnknown = [block, block + 1].some((number) => isEndorsedEnough(network, { summary }, number) === undefined);
  const isUntested = isUnknown && before !== false && after !== true && element.endsWith('/Endorsement');
  return before === true && after === false ? 'oldPolicy' : isUntested ? 'untested' : null;
}

function touches({ node, chaincode, organization, element }: Change, scene: Scene): boolean {
  const { place, involved, transactions } = scene;
  if (node !== undefined) {
    const failedThere = (call: ReadTransaction) => failingNodes(call).includes(node);
    return place.nodes.length > 0
      ? place.nodes.includes(node) || shareOf(transactions, failedThere) >= 0.5
      : involved.has(node) || (place.organization ?? '') === mspIdOf(node);
  }
  const parties = [...involved, ...transactions.flatMap(({ summary }) => summary.participants)];
  const stages = STAGES.find(([pattern]) => pattern.test(element))?.[1];
  // Without harmed calls, a fault of a channel is one of its deliveries.
  const stage = place.stage ?? (transactions.length > 0 ? 'endorse' : scene.channel && 'deliver');
  // An endorsement policy decides whether calls succeed, not how long they take.
  const isOnlySlow = element.endsWith('/Endorsement') && shareOf(transactions, (one) => !hasFailed(one)) >= NEARLY_ALL;
  return (
    stage !== null &&
    !isOnlySlow &&
    stages?.includes(stage) !== false &&
    ([undefined, place.chaincode].includes(chaincode) ||
      shareOf(transactions, ({ summary }) => summary.chaincode === chaincode) >= NEARLY_ALL) &&
    (organization === undefined || stage === 'endorse' || parties.some((id) => mspIdOf(id) === organization))
  );
}

/** Whether one moment follows directly on another. Where calls are rare, it does unless a call like the harmed one went well between. */
export function follows(timeline: Timeline, from: number, to: number, harmed?: ReadTransaction): boolean {
  const { traffic } = timeline.evidence;
  if (harmed === undefined || to - from <= EFFECT_MS) {
    return to - from <= 2 * EFFECT_MS;
  }
  const like = harmed.summary;
  // A gap says nothing if the calls began only after it.
  if (traffic.count(like, from, to) > MAX_CALLS_BETWEEN || traffic.count(like, from - CHANGE_REACH_MS, from) === 0) {
    return false;
  }
  return traffic
    .calls(like, from + CALL_MS, to - 1)
    .filter(({ summary }) => like.function === null || summary.function === like.function)
    .every((call) => !traffic.isUnharmed(call));
}

/** Whether the calls waited for their blocks no longer than a raised batch timeout allows. */
export function waitedForBatch(
  { evidence }: Timeline,
  { channel, at }: Change,
  transactions: readonly ReadTransaction[],
): boolean {
  const { current, usual } = batchTimeoutsAt(evidence.network, channel!, at + CALL_MS);
  const isInTime = ({ summary: { stages, durationUs, block } }: ReadTransaction) =>
    block !== null && (stages.order ?? durationUs ?? Infinity) / 1000 <= current + LATE_MS;
  return current > usual && shareOf(transactions, isInTime) >= NEARLY_ALL;
}

/** Whether other nodes than the changed one gave the reason why most calls failed. */
function isRefusedElsewhere({ node }: Change, calls: readonly ReadTransaction[]): boolean {
  const refusals = node === undefined ? [] : calls.flatMap((call) => refusalOf(call) ?? []);
  return (
    refusals.length >= Math.max(MIN_COMPARED, calls.length / 2) &&
    shareOf(refusals, ({ by, called }) => by === node || called === node) < 0.25
  );
}

/** The changes that were in force when the harm of a scene began, and how each of them relates to that harm. */
export function effectsOn(timeline: Timeline, scene: Scene) {
  const { transactions, involved } = scene;
  // Skip the outermost calls, because an ordinary failure just before or after a fault becomes part of its harm.
  const strays = Math.floor(transactions.length / 10);
  const [first, last] = [transactions[strays], transactions.at(-1 - strays)];
  const [onset, end] = [first?.at ?? scene.from, scene.to === null ? Infinity : (last?.at ?? scene.to)];
  // A harm of rare calls seems to end early, by about the usual pause between them.
  const pauseMs = transactions.length < MIN_COMPARED ? 0 : (end - onset) / transactions.length;
  const sample = transactions.filter((_, index) => index % (strays + 1) === 0);
  // A node shows its new release or settings only when it starts, which is after its outage has begun.
  const latest = Math.max(onset + CALL_MS, Math.min(endOf(scene), scene.from + MINUTE_MS));
  return between(changesOf(timeline), onset - CHANGE_REACH_MS, latest).flatMap((change) => {
    const { at, requestedAt = at, channel = scene.channel, next, node, element } = change;
    const isLate =
      node === undefined
        ? Math.min(at, requestedAt) > onset + CALL_MS
        : (element === 'start' || change.isUndoing) && at > scene.from;
    if (
      isLate ||
      isRefusedElsewhere(change, sample) ||
      (scene.channel ?? channel) !== channel ||
      (next?.at ?? Infinity) < scene.from - CALL_MS
    ) {
      return [];
    }
    const isAtPlace = touches(change, scene);
    const isNamed =
      shareOf(sample, (one) => signOf(timeline, change, one) !== null) >= 0.5 ||
      between(timeline.reports, scene.from - 1, latest).some(
        (one) => involved.has(one.node) && isNamedIn(change, one.message),
      );
    const isBatching = isAtPlace && element.endsWith('/BatchTimeout') && waitedForBatch(timeline, change, transactions);
    const isJustBefore = follows(timeline, at, transactions[0]?.at ?? onset, first) || scene.from - at <= EFFECT_MS;
    const endedWithNext =
      next !== undefined &&
      next.at > scene.from + CALL_MS &&
      end <= next.at + 2 * EFFECT_MS &&
      (next.at - end <= 2 * pauseMs || follows(timeline, scene.to!, next.at, last));
    // Other nodes may need minutes to notice that a node has changed.
    const isTied = isNamed || (node !== undefined && change.isUndone && endedWithNext);
    return isJustBefore || isBatching || (isTied && change.isUndoing !== true && onset - at < 5 * MINUTE_MS)
      ? { change, isAtPlace, isNamed, isBatching, endedWithNext }
      : [];
  });
}
