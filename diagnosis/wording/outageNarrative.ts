import { SECOND_MS } from '#base/timeUnits.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { isOnlyHeardOf, type OutageFact, type OutageState, reasonOf } from '../observations/ofNodes/outageCase.ts';
import { PROBE_TEXTS } from '../observations/ofNodes/probeTexts.ts';
import { lastLifeBefore, lastFailureBefore, onsetOf } from '../outages/onsets.ts';
import type { Outage } from '../outages/outage.ts';
import { isOfLag } from '../outages/outageSignal.ts';
import { BRIEF_MS, IN_FLIGHT_MS, NOTICE_MS, REPORT_HOLDS_MS } from '../signals/durations.ts';
import type { Lag } from '../signals/lags.ts';
import { explained, nodeList } from '../signals/seen.ts';
import { durationValue, firstAfter, timeValue } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Narrative } from './narrative.ts';
import { CAUSES, REMEDIES, TITLES } from './outageTexts.ts';
import { calledInVain, downText, NODE_STEPS, subjectOfOutage, unreachableText } from '../checks/nodeWords.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Report } from '../signals/reports.ts';

type Words = Pick<Narrative, 'title' | 'statements' | 'nextStep' | 'isUnexplained'>;

/** The titles of the faults that have their own kind, while they last and afterwards, and their usual remedy. */
const NAMED = {
  disk_full: [TITLES.diskFull, TITLES.diskWasFull, REMEDIES.disk],
  certificate_expired: [TITLES.expired, TITLES.expired, REMEDIES.readPanic],
  state_database_unavailable: [TITLES.database, TITLES.hadNoDatabase, REMEDIES.database],
} as const;

function faultTitle({ outage }: OutageFact, { kind, isOutdated }: OutageState): Text {
  const [present, past] = NAMED[kind as keyof typeof NAMED];
  return (outage.to === null && !isOutdated ? present : past)({ node: { node: outage.node } });
}

export function outageNarrative(timeline: Timeline, fact: OutageFact): Narrative {
  const { outage, state, earlier, runningSince } = fact;
  const words = state.basis.startsWith('own_') ? reportedWords(fact, state.reports!) : observedWords(timeline, fact);
  const also = earlier.map((one) => CAUSES.also({ what: faultTitle(fact, one), time: timeValue(one.reports![0]!.at) }));
  if (runningSince === undefined || state.basis.startsWith('own_')) {
    return { ...words, statements: [...words.statements, ...also] };
  }
  // The node ran after its restart, so the usual guesses about an unreachable node do not apply.
  const [node, isStuck] = [{ node: outage.node }, state.name !== 'unreachable'];
  const running = CAUSES.running({ node, time: timeValue(runningSince) });
  return {
    ...words,
    statements: [running, ...(isStuck ? words.statements : []), ...also],
    nextStep: paragraph(REMEDIES.compareStarts({ node }), isStuck ? words.nextStep : null),
  };
}

/** Reports the node's last start after a time. A start does not yet prove a recovery. */
function afterwards({ node, starts, to }: Outage, after: number): Text | null {
  const start = starts.findLast((at) => at > after);
  const write = to === null ? CAUSES.noWorkYet : CAUSES.startedAgain;
  return start === undefined ? null : write({ node: { node }, time: timeValue(start) });
}

/** The words for a fault that the node itself reported. */
function reportedWords(fact: OutageFact, reports: readonly Report[]): Words {
  const { outage, state, crashes } = fact;
  const [node, isOpen, first, last] = [{ node: outage.node }, outage.to === null, reports[0]!, reports.at(-1)!];
  if (state.name === 'fault') {
    const [cause, crash] = [reasonOf(first), firstAfter(crashes, first.at - SECOND_MS)];
    const effect = crash ? CAUSES.thenCrashed({ time: timeValue(crash.at) }) : null;
    return {
      title: faultTitle(fact, state),
      statements: [
        explained(cause, first),
        state.kind === 'certificate_expired' ? CAUSES.notStarting({ node }) : effect,
      ],
      nextStep: cause?.remedy ?? NAMED[state.kind as keyof typeof NAMED][2]({ node }),
    };
  }
  const cause = reasonOf(last);
  if (state.name === 'channel_stopped') {
    const { at } = reports.find((one) => one.channel === last.channel)!;
    const values = { node, channel: last.channel ?? CAUSES.unnamed(), time: timeValue(at) };
    const isNotLoaded = last.says.has('ledger_not_loaded');
    const stopped = (isNotLoaded ? CAUSES.notLoaded : CAUSES.channelStopped)(values);
    return {
      title: (isOpen ? TITLES.channelStopped : TITLES.channelHadStopped)(values),
      statements: [explained(cause, last), stopped, afterwards(outage, last.at + BRIEF_MS)],
      nextStep: isNotLoaded
        ? paragraph(cause?.remedy ?? null, REMEDIES.loadAgain())
        : (cause?.remedy ?? REMEDIES.repairChannel({ node })),
    };
  }
  const original = reasonOf(first);
  // A fault with its own kind of incident is mentioned separately.
  const isOther = original !== null && original.id !== cause?.id && (original.incident ?? 'node_').startsWith('node_');
  const reasons = [
    explained(cause, last),
    isOther ? CAUSES.also({ what: original.title, time: timeValue(first.at) }) : null,
  ];
  const nextStep = cause?.remedy ?? REMEDIES.readPanic({ node });
  if (state.name === 'not_starting') {
    const title = (isOpen ? TITLES.notStarting : TITLES.didNotStart)({ node });
    return { title, statements: [...reasons, CAUSES.notStarting({ node })], nextStep };
  }
  const [subject, count] = [subjectOfOutage(fact), reports.length];
  return {
    title: count === 1 ? TITLES.crashed({ node: subject }) : TITLES.crashing({ node: subject, count }),
    statements: [...reasons, afterwards(outage, last.at) ?? (isOpen ? CAUSES.isDown({ node }) : null)],
    nextStep,
  };
}

/** The words for what the node's process, its blocks and other nodes show. */
function observedWords(timeline: Timeline, fact: OutageFact): Words {
  const { outage, state } = fact;
  const [node, isOpen, time] = [{ node: outage.node }, outage.to === null, timeValue(outage.from)];
  const lookup = (isOpen ? NODE_STEPS.reach : REMEDIES.readLog)({ node });
  const lag = outage.lags.find(({ isProved }) => isProved);
  const progress = lag === undefined ? null : lateBlocks(timeline, outage, lag);
  const silence = (outage.signals.every(isOfLag) ? TITLES.noRecords : TITLES.noResponse)({ nodes: node });
  switch (state.name) {
    case 'exited':
      return exitWords(timeline, fact, state);
    case 'refusing':
      return {
        title: (isOpen ? TITLES.refuses : TITLES.refused)({ node }),
        statements: [CAUSES.refuses({ node, time: timeValue(state.at) }), mayBeBack(timeline, outage)],
        nextStep: lookup,
      };
    case 'resumed': {
      const onset = onsetOf(timeline, outage, state.until);
      const until = intervalText(lastFailureBefore(outage, state.until), state.until);
      const statements = [CAUSES.froze({ node, when: intervalText(...onset), until })];
      return { title: silence, statements, nextStep: REMEDIES.lookAtHost({ node }) };
    }
    case 'timing_out': {
      const nextStep = (isOpen ? REMEDIES.unfreeze : REMEDIES.lookAtHost)({ node });
      return { title: silence, statements: [CAUSES.timesOut({ node, time })], nextStep };
    }
    case 'calling_in_vain': {
      const values = { node, others: calledInVain(timeline, outage, state.called) };
      return {
        // The node may have connected again while it still catches up.
        title: TITLES.couldNotReach(values),
        statements: [CAUSES.cutOff(values), progress, explained(null, state.said)],
        nextStep: NODE_STEPS.network(values),
      };
    }
    case 'behind': {
      const { cause, said } = state;
      const lastLife = timeValue(timeline.node(outage.node).life.at(-1)?.at ?? outage.from);
      const why = said ? explained(cause, said) : fact.next === null ? CAUSES.silent({ time: lastLife }) : null;
      return {
        title: !isOpen ? TITLES.fellBehind({ node }) : lag ? behindBy(timeline, outage, lag) : TITLES.stuck({ node }),
        statements: cause === null ? [progress, why] : [why, progress],
        nextStep:
          cause?.remedy ?? (fact.next === null && said === undefined ? NODE_STEPS.reach : REMEDIES.catchUp)({ node }),
        isUnexplained: why === null,
      };
    }
    case 'probed_behind':
      return {
        title: (isOpen ? TITLES.isBehind : TITLES.fellBehind)({ node }),
        statements: [PROBE_TEXTS.behind({ node, channel: outage.probes[0]!.channel ?? '' })],
        nextStep: REMEDIES.catchUp({ node }),
      };
    default: {
      const callers = uniqueIds(outage.failedContacts.map(({ by }) => by));
      const values = {
        node,
        time,
        others: callers.length === 0 && outage.probes.length > 0 ? 'FTL' : nodeList(callers),
      };
      const keptRunning =
        timeline.lastLife(outage.node, outage.from + IN_FLIGHT_MS) > -Infinity && fact.next?.isStart === false;
      return {
        title: unreachableText(subjectOfOutage(fact), isOpen),
        statements: keptRunning
          ? [CAUSES.keptRunning(values)]
          : [CAUSES.unreachable(values), mayBeBack(timeline, outage)],
        nextStep: lookup,
      };
    }
  }
}

/** Whether a node that has exited was not started again, or was stopped once more. */
export function isStillDown({ to, starts, own }: Outage): boolean {
  const start = starts.at(-1);
  return to === null && (start === undefined || own.findLast(({ at }) => at > start)?.kind === 'stopped');
}

/** Says when something happened that no record dates. */
const intervalText = (after: number, until: number): Text =>
  after === -Infinity
    ? CAUSES.before({ time: timeValue(until) })
    : CAUSES.between({ after: timeValue(after), time: timeValue(until) });

function exitWords(
  timeline: Timeline,
  fact: OutageFact,
  { stop, exit }: OutageState & { readonly name: 'exited' },
): Words {
  const { outage } = fact;
  const { from, starts } = outage;
  const [node, subject, start] = [{ node: outage.node }, subjectOfOutage(fact), starts.at(-1)];
  const isStopped = stop !== undefined && stop.at - from < NOTICE_MS;
  const time = timeValue((isStopped ? stop : exit)?.at ?? from);
  const isDown = isStillDown(outage);
  const ended =
    isStopped || exit
      ? (isStopped ? CAUSES.stopped : CAUSES.containerDown)({ node, time })
      : CAUSES.vanished({ node, when: intervalText(...onsetOf(timeline, outage, starts[0] ?? from)) });
  const wasBrief = outage.isBrief || (stop !== undefined && (start ?? Infinity) - from < IN_FLIGHT_MS);
  const inquiry = (stop ?? exit?.requestedAt) === undefined ? REMEDIES.findWhy : REMEDIES.findSender;
  return {
    title: wasBrief && !isDown ? TITLES.restarted({ node: subject }) : downText(subject, isDown),
    statements: [ended, isDown ? null : afterwards(outage, from)],
    nextStep: (isDown ? REMEDIES.start : inquiry)({ node }),
  };
}

/** Says that the node may be back if the reports about it have stopped. Nodes repeat their reports every minute. */
function mayBeBack(timeline: Timeline, outage: Outage): Text | null {
  const last = outage.failedContacts.at(-1)?.seen.at ?? Infinity;
  const hasLapsed =
    timeline.at - last > REPORT_HOLDS_MS && !outage.failedContacts.some(({ holdsUntilSuccess }) => holdsUntilSuccess);
  return outage.to === null && hasLapsed && isOnlyHeardOf(timeline, outage)
    ? CAUSES.mayBeBack({ time: timeValue(last) })
    : null;
}

function behindBy(timeline: Timeline, { node }: Outage, { channel }: Lag): Text {
  const blocks = timeline.blocks(channel);
  const count = blocks.at(-1)!.number - blocks.findLast(({ times }) => times.has(node))!.number;
  return TITLES.behind({ node: { node }, blocks: count === 1 ? TITLES.oneBlock() : TITLES.blocks({ count }) });
}

/** Says which blocks the node lacked. */
function lateBlocks(timeline: Timeline, { node }: Outage, { channel, first, last, until }: Lag): Text {
  const blocks = timeline.blocks(channel).filter(({ number }) => number >= first.number && number <= last.number);
  const lacking = blocks.find(({ times }) => !times.has(node));
  if (until === null && lacking !== undefined) {
    return CAUSES.lacks({ node: { node }, channel, block: lacking.number, time: timeValue(lacking.at) });
  }
  const delay = Math.max(0, ...[first, ...blocks].map(({ at, times }) => (times.get(node) ?? at) - at));
  const values = { node: { node }, channel, first: first.number, delay: durationValue(delay) };
  return first.number === last.number ? CAUSES.oneLate(values) : CAUSES.late({ ...values, last: last.number });
}

/** Lists outages with their times. */
export function whatFailed(timeline: Timeline, faults: readonly OutageFact[]): Text | null {
  const parts = faults.map((one) => {
    const { outage, state } = one;
    // Only a node's own record or its platform dates a fault. Other nodes may notice it much later.
    const isUndated =
      state.name === 'unreachable' || (state.name === 'exited' && (state.stop ?? state.exit) === undefined);
    const after = isUndated ? lastLifeBefore(timeline, outage) : -Infinity;
    const last = after === -Infinity || after >= outage.from ? '' : CAUSES.last({ time: timeValue(after) });
    // An outage may begin with a stop, and only the next process calls in vain.
    const hasRestarted = state.name === 'calling_in_vain' && outage.starts.some((at) => at <= state.at);
    const time = timeValue(hasRestarted ? state.at : outage.from);
    return CAUSES.since({ what: outageNarrative(timeline, one).title, last, time });
  });
  return parts.length === 0 ? null : CAUSES.failed({ faults: { parts, separator: CAUSES.separator() } });
}
