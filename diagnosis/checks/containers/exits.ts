import { paragraph } from '#trace/texts/templates.ts';
import { runsNode } from '#trace/record/containerEvent.ts';
import { containersOf, type Exit } from '../../signals/containers.ts';
import { endOf, MINUTE, runsBy, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check } from '../../hypotheses/check.ts';
import { APART_MS, RECREATION_MS, STARTUP_MS } from '../../signals/durations.ts';
import { faultOf, type Hypothesis } from '../../hypotheses/hypothesis.ts';
import { nodeList } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { tearDownsOf } from '../../outages/tearDowns.ts';
import { exitText, REMEDIES, seenOf, TEXTS } from './texts.ts';
import { containerFault } from '../../hypotheses/containerEvidence.ts';

/** Exits this close together count as repetitions of one failure. Kubernetes waits up to 5 minutes before a restart. */
const RELAPSE_MS = 10 * MINUTE;
const KILLED = 137;

/** Finds out-of-memory kills, evictions and exit codes. Repetitions of the same failure form one hypothesis. */
export const containerExit: Check = ({ timeline }) =>
  runsBy(
    containersOf(timeline).exits,
    ['slot', 'event', 'manner', 'exit_code', 'limit_bytes'],
    (a, b) => b.at - a.at > (a.manner === 'orderly' ? STARTUP_MS : RELAPSE_MS),
  ).map((exits) => hypothesisOf(timeline, exits));

function hypothesisOf(timeline: Timeline, exits: readonly Exit[]): Hypothesis {
  const [first, last, count] = [exits[0]!, exits.at(-1)!, exits.length];
  const { node, role, event, manner, message } = last;
  const minutes = Math.max(2, Math.ceil((last.at - first.at) / MINUTE));
  const title = count === 1 ? exitText(last) : TEXTS.repeated({ what: exitText(last), count, minutes });
  // A chaincode's plain exit is not a fault: its container fails whenever its peer stops, and only the next call starts it again.
  const isChaincode = role === 'chaincode';
  const isFault = manner === 'failed' && !(isChaincode && event === 'exited');
  const isNextDue = count > 1 && timeline.at - last.at < Math.min(RELAPSE_MS, 2 * (last.at - exits.at(-2)!.at));
  return containerFault(last, {
    ...(count > 1 && runsNode(last) && { kind: 'node_crashing' }),
    from: first.at,
    to: isChaincode ? last.at : last.to,
    ...(isNextDue && { openUntil: null }),
    relapses: count - 1,
    title,
    cause: paragraph(
      (count === 1 ? TEXTS.at : TEXTS.since)({
        what: title,
        time: timeValue(first.manner === 'orderly' ? (first.requestedAt ?? first.at) : first.at),
      }),
      message === undefined || isChaincode ? null : TEXTS.reason({ quote: { quote: message, by: node } }),
      manner === 'killed' ? TEXTS.killed() : null,
      event === 'exited' && last.requestedAt !== undefined && last.exit_code === KILLED ? TEXTS.overdue() : null,
    ),
    remedy: REMEDIES[event === 'out_of_memory' ? 'memory' : event === 'evicted' ? event : 'log'](),
    evidence: exits.map((exit) => seenOf(exit, exitText(exit))),
    proves: !isFault ? 'nothing' : event === 'exited' ? 'failure' : 'reason',
    // A chaincode's exit counts for a limited time, because an old version never starts again.
    periods: exits.map((exit) => ({
      from: exit.at,
      to: Math.min(endOf(exit) + APART_MS, isChaincode ? exit.at + RELAPSE_MS : Infinity),
    })),
  });
}

/**
 * A network that was stopped on purpose is a warning while it is down. Afterwards it remains an incident only if the stop was long or
 * affected a transaction.
 */
export const tearDown: Check = ({ timeline }) =>
  tearDownsOf(timeline).map(({ from, to, exits }) => {
    const nodes = uniqueIds(exits.map(({ node }) => node));
    return faultOf(timeline, nodes, {
      kind: 'network_stopped',
      severity: 'warning',
      from,
      to,
      title: to === null ? TEXTS.tornDown() : TEXTS.wasTornDown(),
      cause: TEXTS.together({ nodes: nodeList(nodes), time: timeValue(from) }),
      remedy: REMEDIES.start(),
      evidence: exits.map((exit) => seenOf(exit, exitText(exit))),
      ifHarmless: to !== null && to - from < RECREATION_MS ? 'drop' : null,
    });
  });
