import { memoised } from '#base/memoised.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import { mspIdOf, starterOf } from '#trace/organizationOf.ts';
import { consentersOf } from '../signals/consenters.ts';
import type { OrderedBlock } from '../signals/channelBlocks.ts';
import { failingNodes, hasFailed, type ReadTransaction } from '../signals/readTransaction.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Call } from '../signals/traffic.ts';
import { failureOfCall } from './failureModes.ts';
import { orderedBy, wasHeldUp } from './heldBlocks.ts';
import type { Located } from './harm.ts';
import { durationOf, FELT_MS, type Normal, usualDuration } from '../signals/normal.ts';
import { NEARLY_ALL, sum } from '../basics/statistics.ts';

/** A step that normally takes milliseconds counts as late if it takes at least this long. */
export const LATE_MS = SECOND_MS / 2;

const byNumber = memoised((blocks: readonly OrderedBlock[]) => new Map(blocks.map((block) => [block.number, block])));

export const blockOf = (
  timeline: Timeline,
  { summary }: Pick<Call, 'summary'>,
  offset = 0,
): OrderedBlock | undefined =>
  summary.block === null ? undefined : byNumber(timeline.blocks(summary.channel)).get(summary.block.number + offset);

/** The orderers that a gateway tried in turn. With BFT, it calls all at once, so their order points to none of them. */
const triedOrderers = (timeline: Timeline, { summary, orderers, isSampled }: ReadTransaction): readonly string[] =>
  isSampled && !consentersOf(timeline, summary.channel).isBft ? orderers : [];

export function locatedAt(transaction: ReadTransaction, stage: Located['stage'], nodes: string[] = [], ms = 0) {
  return { transaction, stage, nodes, ms };
}

export function locateFailure(timeline: Timeline, transaction: ReadTransaction): Located {
  const { summary, submittedAfter, isSampled } = transaction;
  if (summary.state === 'invalid') {
    return locatedAt(transaction, 'commit');
  }
  if (summary.state === 'lost' || submittedAfter !== null) {
    return locatedAt(transaction, 'order', triedOrderers(timeline, transaction).slice(-1));
  }
  return locatedAt(transaction, 'endorse', isSampled ? failingNodes(transaction) : []);
}

/**
 * The endorsers whose simulation took long, or that may account for the unexplained time. Empty if both our own and other organisations'
 * endorsers were slow.
 */
function slowEndorsers({ at, summary, simulations, errors, gateway }: ReadTransaction, ms: number): string[] {
  const slow = simulations.filter((one) => one.ms >= ms / 4).map(({ node }) => node);
  if (sum(simulations.map((one) => one.ms)) >= 0.7 * ms) {
    return slow;
  }
  // An endorser that failed at once did not make the call wait.
  const failed = errors.flatMap((error) => (error.isOfOrdering || error.at - at < LATE_MS ? [] : (error.called ?? [])));
  const unseen = summary.endorsers.filter((id) => !simulations.some(({ node }) => node === id));
  if (slow.length + failed.length === 0) {
    // A gateway runs the chaincode before it calls the others, so blame it if its own run began late, and otherwise the others.
    const local = simulations.find(({ node }) => node === gateway);
    const remote = summary.endorsers.filter((id) => id !== local?.node);
    return local !== undefined && (local.at - at > ms / 2 || remote.length === 0) ? [local.node] : remote;
  }
  return failed.length > 0 ? failed : unseen.length > 0 ? [] : slow;
}

/** The peer whose commit the client waited for, if its records are collected. */
function awaitedPeer({ names }: Timeline, { gateway, summary }: ReadTransaction, block: OrderedBlock) {
  const starter = starterOf(summary);
  const own = [...block.times].filter(
    ([id]) => names.kindOf(id) === 'peer' && (starter ?? mspIdOf(id)) === mspIdOf(id),
  );
  return gateway ?? own.toSorted((a, b) => a[1] - b[1])[0]?.[0];
}

/** Whether a valid transaction of an organisation without collected peers seems slow only because its block was held up on its way. */
export function wasOnlySeenLate(timeline: Timeline, { summary }: Call): boolean {
  const block = summary.state === 'valid' ? blockOf(timeline, { summary }) : undefined;
  return (
    block !== undefined &&
    wasHeldUp(timeline, block) &&
    block.times.keys().every((id) => mspIdOf(id) !== starterOf(summary))
  );
}

const MAX_QUEUE = 100;

/** How long the peer was still committing earlier blocks after the transaction's block was ordered. */
function queuedFor(timeline: Timeline, transaction: ReadTransaction, peer: string): number {
  const { at } = blockOf(timeline, transaction)!;
  let ms = 0;
  for (let back = 1; back <= MAX_QUEUE; back++) {
    const block = blockOf(timeline, transaction, -back);
    const left = (block?.times.get(peer) ?? 0) - at;
    if (left <= 0) {
      break;
    }
    ms += Math.min(left, (block!.work.steps.find(({ by }) => timeline.names.of(by) === peer)?.durationUs ?? 0) / 1000);
  }
  return ms;
}

/** Whether the endorsement was over when the pause before the submission began. */
function wasEndorsed({ summary, simulations, gateway, hasResponses }: ReadTransaction, areCallsQuick: boolean) {
  const ran = (id: string | null) => simulations.some(({ node }) => node === id);
  return hasResponses || (ran(gateway) && (areCallsQuick || (summary.block !== null && summary.endorsers.every(ran))));
}

export function locateDelays(timeline: Timeline, run: readonly ReadTransaction[]): Located[] {
  const { traffic } = timeline.evidence;
  // Find the gateways with a slow Endorse call. Overlapping slow calls hide each other's duration, so only the first is measured.
  const waiting = new Set(run.filter((one) => one.endorseCallMs >= 2 * LATE_MS).map(({ gateway }) => gateway));
  return run.map((transaction) => {
    const { at, summary, gateway, pauseMs } = transaction;
    const normal = traffic.normalAt(summary, at)!;
    const located = locateDelay(timeline, transaction, normal);
    // The ordering service failed this call, wherever else it had waited.
    if (located.stage === 'endorse' && failureOfCall(transaction) === 'unordered') {
      return locateFailure(timeline, transaction);
    }
    if (located.stage !== 'endorse' || pauseMs < NEARLY_ALL * located.ms || waiting.has(gateway)) {
      return located;
    }
    // Known queries prove that Go's access log is collected. That log would show a slow call, unless a quick call ran alongside.
    const { query, endorse = LATE_MS } = normal.ms;
    const concurrent = traffic.count({ channel: summary.channel, chaincode: null }, at, at + endorse);
    return wasEndorsed(transaction, query !== undefined && concurrent < 0.5)
      ? locatedAt(transaction, 'client', [], pauseMs)
      : located;
  });
}

/** Locates any troubled call. Null if it succeeded without a delay, such as after its gateway had turned to another node. */
export function locateCall(timeline: Timeline, call: ReadTransaction): Located | null {
  const { at, summary, gateway } = call;
  const { traffic } = timeline.evidence;
  if (failureOfCall(call) !== null && failureOfCall(call) !== 'chaincode_error') {
    return locateFailure(timeline, call);
  }
  const normal = traffic.normalAt(summary, at) ?? { ms: {} };
  const isDelayed = !traffic.isUnharmed(call) || durationOf(summary) >= (usualDuration(summary, normal) ?? 0) + FELT_MS;
  if (isDelayed || hasFailed(call)) {
    return locateDelay(timeline, call, normal);
  }
  // A trace's duration leaves out a commit that is missing or came much later, but the client waited for it.
  const block = blockOf(timeline, call);
  const lag = gateway === null || block === undefined ? 0 : (block.times.get(gateway) ?? timeline.at) - block.at;
  return lag >= FELT_MS ? locatedAt(call, 'deliver', [gateway!], lag) : null;
}

function locateDelay(timeline: Timeline, transaction: ReadTransaction, { ms: usual }: Pick<Normal, 'ms'>): Located {
  const { at, summary, submission, gateway, isSampled } = transaction;
  const found = locatedAt.bind(null, transaction);
  const whole = durationOf(summary);
  if (!isSampled) {
    return found(null, [], whole);
  }
  const block = blockOf(timeline, transaction);
  const peer = block && awaitedPeer(timeline, transaction, block);
  const lag =
    block === undefined || peer === undefined ? 0 : (block.times.get(peer) ?? block.at) - orderedBy(timeline, block);
  const commit = peer === undefined ? 0 : (summary.stages.commit ?? 0) / 1000;
  const measured = summary.block === null && submission === null ? whole : (summary.stages.endorse ?? 0) / 1000;
  const endorse = gateway !== null && submission !== null ? submission.at - at : measured;
  const after = Math.max(lag, commit);
  const rest = whole - endorse - after;
  // The wait for a block varies by up to the whole batch timeout, so a late step is blamed before that wait.
  const least = Math.max(LATE_MS, (rest - (usual.order ?? 0)) / 4);
  const [inEndorsement, afterOrdering] = [endorse - (usual.endorse ?? 0), after - (usual.commit ?? 0)];
  if (inEndorsement >= Math.max(least, afterOrdering)) {
    return found('endorse', slowEndorsers(transaction, endorse), endorse);
  }
  if (peer !== undefined && wasHeldUp(timeline, block!) && commit < LATE_MS) {
    return found('deliver', [peer], lag);
  }
  if (afterOrdering < least) {
    const orderers = triedOrderers(timeline, transaction);
    return submission === null ? found(null, [], whole) : found('order', orderers.slice(0, 1), rest);
  }
  const isCommitSlow = commit >= Math.min(after / 2, (usual.commit ?? 0) + LATE_MS);
  if (isCommitSlow || queuedFor(timeline, transaction, peer!) >= after / 2) {
    return found('commit', [peer!], after);
  }
  const source = [...block!.times].find(
    ([id, time]) => timeline.isOrderer(id) && time - block!.at > lag / 2 && Math.abs(time - block!.at - lag) < LATE_MS,
  );
  return source === undefined ? found('deliver', [peer!], lag) : found('order', [source[0]], rest + lag);
}
