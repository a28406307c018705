import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { explained, nodeList } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { exitAt } from '../../signals/containers.ts';
import type { Report } from '../../signals/reports.ts';
import { between, durationValue, endOf, firstAfter, SECOND, timeValue } from '../../signals/time.ts';
import { HARM } from '../ofHarm/texts.ts';
import { keptUp, type Lag, lagsOf } from '../../signals/lags.ts';
import { CAUSES, REMEDIES, TITLES } from './outageTexts.ts';
import { unansweredSubmissions } from '../../outages/submissions.ts';
import { isOnlyProbed, isRequestTimeout } from '../../outages/symptoms.ts';
import { afterwards, type Case, type Diagnosis, isOnlyHeardOf, mayBeBack, reasonOf } from './outageCase.ts';
import { APART_MS, BRIEF_MS, IN_FLIGHT_MS, NOTICE_MS, SETTLING_MS, STALL_MS } from '../../signals/durations.ts';
import { PROBE_TEXTS } from '../probeTexts.ts';

/** Explanations based on the node's process, its blocks and the reports of other nodes. The last explanation always applies. */
export const observedStates = ({ runningSince }: Case) =>
  runningSince === undefined ? [down, refusing, frozen, stuck, probedBehind, unreachable] : [restartedInVain];

/** A node that runs after its restart is not down, and the stop does not explain why it fails. */
function restartedInVain(known: Case): Diagnosis {
  const { node, own, runningSince } = known;
  const state = stuck({ ...known, own: own.filter(({ kind }) => kind !== 'stopped') });
  const { cause, remedy, ...rest } = state ?? unreachable(known);
  const running = CAUSES.running({ node, time: timeValue(runningSince!) });
  const next = paragraph(REMEDIES.compareStarts({ node }), state && remedy);
  return { ...rest, cause: paragraph(running, state && cause), remedy: next };
}

/** Whether the node wrote records between two signs that it was gone. It was then neither down nor frozen. */
function loggedMeanwhile({ timeline, outage, probes, complaints }: Case): boolean {
  const until = probes.length > 0 ? (outage.to ?? timeline.at) : (complaints.at(-1)?.at ?? 0);
  const life = between(timeline.node(outage.node).life, outage.from + APART_MS, until - APART_MS);
  return life[0] !== undefined && life[0].at - outage.from < SETTLING_MS && life.at(-1)!.at - life[0].at >= STALL_MS;
}

/** Diagnoses a process whose end is proved by its log, its container or its next start. */
function down(known: Case): Diagnosis | null {
  const { timeline, outage, from, own, starts, next, node, subject, isOpen } = known;
  const stop = own.find(({ kind }) => kind === 'stopped');
  const exit = exitAt(timeline, outage.node, from);
  const isStopped = stop !== undefined && stop.at - from < NOTICE_MS;
  const start = starts.at(-1);
  // A node that keeps running after it fell behind, and is restarted later, was not down for the whole time.
  if (!isStopped && exit === undefined && (start === undefined || next?.isStart === false)) {
    return null;
  }
  const time = timeValue((isStopped ? stop : exit)?.at ?? from);
  const cause = (isStopped ? CAUSES.stopped : exit ? CAUSES.containerDown : CAUSES.vanished)({ node, time });
  const isStillDown = isOpen && (start === undefined || own.findLast(({ at }) => at > start)?.kind === 'stopped');
  const wasBrief = outage.isBrief || (stop !== undefined && (start ?? Infinity) - from < IN_FLIGHT_MS);
  const inquiry = (stop ?? exit?.requestedAt) === undefined ? REMEDIES.findWhy : REMEDIES.findSender;
  return {
    kind: 'node_down',
    basis: 'process',
    title: (isStillDown ? TITLES.down : wasBrief ? TITLES.restarted : TITLES.wasDown)({ node: subject }),
    cause: paragraph(cause, isStillDown ? null : afterwards(known, from)),
    remedy: (isStillDown ? REMEDIES.start : inquiry)({ node }),
    relapses: Math.max(0, starts.length - 1),
  };
}

const doubtOf = ({ symptoms }: Case): Text => (isOnlyProbed(symptoms) ? PROBE_TEXTS.onlyProbed : REMEDIES.mayBeCut)();

/** A firewall also refuses connections. That the node is down is only suspected, and only if its log or a probe agrees. */
function refusing(known: Case): Diagnosis | null {
  const { timeline, outage, from, probes, complaints, starts, node, subject, isOpen } = known;
  const refusal = [...probes, ...complaints].find(({ failure }) => failure === 'refused');
  const isInTime = refusal !== undefined && (probes.length > 0 || refusal.at - from < NOTICE_MS);
  if (!isInTime || starts.length > 0 || loggedMeanwhile(known)) {
    return null;
  }
  const observed = { title: (isOpen ? TITLES.refuses : TITLES.refused)({ node }), nodes: [outage.node] };
  return {
    kind: 'node_down',
    basis: 'process',
    ...(isOnlyHeardOf(timeline, outage)
      ? { title: observed.title, observed: 'title' }
      : { title: (isOpen ? TITLES.down : TITLES.wasDown)({ node: subject }), observed, wouldTell: doubtOf(known) }),
    cause: paragraph(CAUSES.refuses({ node, time: timeValue(refusal.at) }), mayBeBack(known)),
    remedy: (isOpen ? REMEDIES.reach : REMEDIES.readLog)({ node }),
  };
}

function frozen(known: Case): Diagnosis | null {
  const { timeline, outage, own, probes, complaints, next, node, subject, isOpen } = known;
  const common = { kind: 'node_frozen', basis: 'silence' } as const;
  const time = timeValue(outage.from);
  // A peer counts as frozen only with a complaint or a failed probe. Otherwise it may just have received no blocks.
  const isReported = complaints.length > 0 || probes.some(({ kind }) => kind !== 'behind');
  // A BFT orderer that gets no messages logs nothing either. Unlike a resumed orderer, it does not catch up after its next record.
  const isBft = outage.lags.some(({ channel }) => consentersOf(timeline, channel).isBft);
  const isStarved = isBft && endOf(outage) > (next?.at ?? 0) + STALL_MS;
  const isMissed = isReported || (timeline.isOrderer(outage.node) && !isStarved);
  // An orderer that reports losing the others while they report losing it is still running. Its further election attempts are not recorded.
  const view = between(timeline.views, outage.from - APART_MS, outage.from + IN_FLIGHT_MS).findLast(
    ({ orderer }) => orderer === outage.node,
  );
  if (next !== null && !next.isStart && next.at - outage.from >= 7 * SECOND && isMissed && view?.leader !== null) {
    const { work } = timeline.node(outage.node);
    // Blocks that are still late are evidence against a freeze: a resumed node catches up, but behind a slow link the delay stays.
    const isStillLate = between(work, next.at, endOf(outage)).some(
      ({ at, block }) => block.at > next.at + APART_MS && at - block.at >= next.at - outage.from - BRIEF_MS,
    );
    // A node that is cut off logs failed calls and gets no block. Timers do not count, because they also expire after a freeze.
    const workedAt = firstAfter(work, next.at - 1)?.at ?? timeline.at;
    const calls = timeline.reportsBy(outage.node, outage.from, Math.min(workedAt, endOf(outage)) - STALL_MS);
    const hasCalled = calls.some((one) => isFailedCall(one) && one.waitedMs === null);
    if (isStillLate || hasCalled || own.some(({ at }) => at < next.at)) {
      return null;
    }
    return {
      ...common,
      // An idle node logs nothing either, so its silence does not confirm a failed probe.
      ...((isReported ? complaints.length + outage.lags.length === 0 : isBft) && { wouldTell: REMEDIES.mayBeCut() }),
      title: TITLES.froze({ node: subject }),
      // Use the end of the outage if it is earlier: on an idle channel, others hear from the node long before it records anything.
      cause: CAUSES.froze({ node, time, until: timeValue(Math.min(next.at, endOf(outage))) }),
      remedy: REMEDIES.lookAtHost({ node }),
    };
  }
  const title = (isOpen ? TITLES.frozen : TITLES.froze)({ node: subject });
  const remedy = (isOpen ? REMEDIES.unfreeze : REMEDIES.lookAtHost)({ node });
  return probes.some(({ failure }) => failure === 'silent') && !loggedMeanwhile(known)
    ? { ...common, title, cause: CAUSES.timesOut({ node, time }), remedy, wouldTell: doubtOf(known) }
    : null;
}

const CONNECTION_PROBLEMS = new Set(['orderer_unreachable', 'consenter_unreachable', 'no_leader']);
const isFailedCall = (one: Report) => !one.isEnd && CONNECTION_PROBLEMS.has(one.kind) && !one.says.has('active_nodes');

/** Diagnoses a node that is running, but does not receive or does not commit blocks. */
function stuck(known: Case): Diagnosis | null {
  const { timeline, outage, own, complaints, probes, lags, node, subject, isOpen } = known;
  const lag = lags.find(({ isProved }) => isProved);
  const isAlive = known.next !== null;
  if (own.length === 0 && (lag === undefined || (!isAlive && complaints.length + probes.length > 0))) {
    return null;
  }
  // Do not take a later stop as the reason, because it does not explain the missing blocks.
  const stated = own.find((one) => reasonOf(one) !== null) ?? own.find(({ kind }) => kind !== 'stopped');
  const reports = timeline.reportsBy(outage.node, known.runningSince ?? outage.from - APART_MS, endOf(outage));
  // A retry after a refusal of blocks is not a failed call, because the orderer was reached. The retry's line names no orderer.
  const refusals = reports.filter(({ says }) => says.has('blocks_denied') || says.has('service_unavailable'));
  const isEarlier = ({ first, until }: Lag) => first.at < outage.from - APART_MS && outage.from < (until ?? Infinity);
  const calls = reports.filter(
    (one) =>
      isFailedCall(one) &&
      // A slow leader also lets requests time out, and an orderer that fell behind earlier had no blocks to give.
      !isRequestTimeout(one) &&
      !(one.other !== null && lagsOf(timeline, timeline.node(one.other)).some(isEarlier)) &&
      (one.failure !== null || !refusals.some(({ other }) => (one.other ?? other) === other)),
  );
  const denial = refusals.find(({ says }) => says.has('blocks_denied'));
  const reason = stated ?? denial ?? refusals[0];
  // Unanswered submissions reveal a link that drops packets. Several orderers must be silent, because a single one may have failed.
  const resumedAt = lag?.first.times.get(outage.node) ?? endOf(outage);
  const unanswered = between(unansweredSubmissions(timeline), outage.from, resumedAt).filter(
    (one) => one.node === outage.node && one.startedAt > outage.from,
  );
  const silent = uniqueIds(unanswered.flatMap(({ orderers }) => orderers));
  const progress = lag === undefined ? null : lateBlocks(known, lag);
  if ((calls.length > 0 || silent.length > 1) && (stated === undefined || stated.kind === 'behind')) {
    const called = uniqueIds([...calls.map(({ other }) => other), ...silent]).filter((id) => id !== outage.node);
    const isOrderer = timeline.isOrderer(outage.node);
    const unnamed = timeline.channels.some((one) => keptUp(timeline, outage, one)) ? TITLES.another : TITLES.orderers;
    const others = called.length > 0 ? nodeList(called) : isOrderer ? unnamed() : TITLES.ordering();
    const title = (isOpen ? TITLES.cutOff : TITLES.wasCutOff)({ node: subject, others });
    const how = explained(null, calls[0] ?? unanswered[0]!);
    const cause = paragraph(CAUSES.cutOff({ node, others }), progress, how);
    const seen = (isOpen ? TITLES.cannotReach : TITLES.couldNotReach)({ node, others });
    const [observed, remedy] = [{ title: seen, nodes: [outage.node] }, REMEDIES.network({ node, others })];
    return { kind: 'node_cut_off', basis: 'blocks', title, observed, cause, remedy };
  }
  const cause = reason === undefined ? null : reasonOf(reason);
  const lastLife = timeline.node(outage.node).life.at(-1)?.at ?? outage.from;
  const said = reason ?? unanswered[0];
  const why =
    said !== undefined ? explained(cause, said) : isAlive ? null : CAUSES.silent({ time: timeValue(lastLife) });
  return {
    kind: 'peer_behind',
    basis: 'blocks',
    ...(denial && { reports: [denial] }),
    title: !isOpen ? TITLES.fellBehind({ node }) : lag ? behindBy(known, lag) : TITLES.stuck({ node }),
    cause: cause === null ? paragraph(progress, why ?? HARM.unknown()) : paragraph(why, progress),
    remedy: cause?.remedy ?? (isAlive || reason !== undefined ? REMEDIES.catchUp : REMEDIES.reach)({ node }),
  };
}

/** Without the node's log, only its answers show that it lacks blocks. */
function probedBehind({ probes, node, isOpen }: Case): Diagnosis | null {
  const title = (isOpen ? TITLES.isBehind : TITLES.fellBehind)({ node });
  const cause = PROBE_TEXTS.behind({ node, channel: probes[0]?.channel ?? '' });
  return probes[0]?.kind === 'behind'
    ? { kind: 'peer_behind', basis: 'blocks', title, cause, remedy: REMEDIES.catchUp({ node }) }
    : null;
}

function behindBy({ timeline, outage, node }: Case, { channel }: Lag): Text {
  const blocks = timeline.blocks(channel);
  const count = blocks.at(-1)!.number - blocks.findLast(({ times }) => times.has(outage.node))!.number;
  return TITLES.behind({ node, blocks: count === 1 ? TITLES.oneBlock() : TITLES.blocks({ count }) });
}

/** Says which blocks the node lacked. */
function lateBlocks({ timeline, outage, node }: Case, { channel, first, last, until }: Lag): Text {
  const blocks = timeline.blocks(channel).filter(({ number }) => number >= first.number && number <= last.number);
  const lacking = blocks.find(({ times }) => !times.has(outage.node));
  if (until === null && lacking !== undefined) {
    return CAUSES.lacks({ node, channel, block: lacking.number, time: timeValue(lacking.at) });
  }
  const delay = Math.max(0, ...[first, ...blocks].map(({ at, times }) => (times.get(outage.node) ?? at) - at));
  const values = { node, channel, first: first.number, delay: durationValue(delay) };
  return first.number === last.number ? CAUSES.oneLate(values) : CAUSES.late({ ...values, last: last.number });
}

function unreachable(known: Case): Diagnosis {
  const { timeline, outage, complaints, probes, node, subject, isOpen } = known;
  const callers = uniqueIds(complaints.map(({ by }) => by));
  const others = callers.length === 0 && probes.length > 0 ? 'FTL' : nodeList(callers);
  const values = { node, others, time: timeValue(outage.from) };
  const keptRunning =
    timeline.lastLife(outage.node, outage.from + IN_FLIGHT_MS) > -Infinity && known.next?.isStart === false;
  return {
    kind: 'node_unreachable',
    basis: 'complaints',
    title: (isOpen ? TITLES.unreachable : TITLES.wasUnreachable)({ node: subject }),
    cause: keptRunning ? CAUSES.keptRunning(values) : paragraph(CAUSES.unreachable(values), mayBeBack(known)),
    remedy: (isOpen ? REMEDIES.reach : REMEDIES.readLog)({ node }),
  };
}
