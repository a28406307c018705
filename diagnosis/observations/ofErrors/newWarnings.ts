import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import { theOnly } from '../../basics/distinct.ts';
import { causeOf, hasForeignText, isVague } from '../../causes/findCause.ts';
import { type LoggedLine, loggedLines } from '../../signals/loggedLines.ts';
import type { Report } from '../../signals/reports.ts';
import { seenIn } from '../../signals/seen.ts';
import { observedAt, type Observer, statedError } from '../observation.ts';
import { noveltiesOf } from './novelty.ts';

/** All other kinds of events are signals of an outage, have an observer of their own, or are not errors. */
const KINDS: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>(['unrecognised', 'request_refused']);

/** A failed connection belongs to an outage, and the words of a chaincode or a client say nothing about the node. */
function isOfNode({ kind, failure, says, message, release }: Report): boolean {
  if (!KINDS.has(kind) || failure !== null || says.has('no_content') || hasForeignText(message)) {
    return false;
  }
  const cause = causeOf(message, release);
  return cause === null || (!cause.isRoutine && !isVague(cause));
}

/** The error of a call is about the node that was called. */
const nodeOf = ({ report }: LoggedLine) => (report.starter === undefined ? null : report.other) ?? report.node;

/** Finds a warning or an error that a node has begun to repeat, whatever its words. It needs no harmed call. */
export const newWarnings: Observer = (signals) => {
  const { timeline, transactions } = signals;
  // A gateway may hide an endorser's error by asking another one. The errors of failed calls are harm instead.
  const ofCalls = transactions.flatMap(({ summary, errors }) => (summary.state === 'valid' ? errors : []));
  const records = new Set([...timeline.reports, ...ofCalls].map(({ record }) => record));
  const lines = loggedLines(signals).filter(({ report }) => records.has(report.record) && isOfNode(report));
  return [...Map.groupBy(lines, (line) => `${nodeOf(line)} ${line.template}`)].flatMap(([subject, all]) => {
    const node = nodeOf(all[0]!);
    // A gateway repeats the error of its own endorser.
    const own = all.some(({ report }) => report.other !== node)
      ? all.filter(({ report }) => report.other !== node)
      : all;
    const watched = { from: timeline.node(own[0]!.report.node).life[0]?.at ?? Infinity, to: timeline.at };
    return noveltiesOf(own, watched).map(({ from, to, occurrences, hasBecomeUsual }) => {
      const { report, template } = occurrences[0]!;
      return observedAt(timeline, [node], {
        type: 'warnings',
        fact: { lines: occurrences, hasBecomeUsual },
        kind: 'repeated_warning',
        severity: 'warning',
        ifHarmless: 'notice',
        channel: theOnly(occurrences.map((line) => line.report.channel)),
        subject,
        from,
        to,
        error: statedError(causeOf(report.message, report.release), template),
        evidence: occurrences.map((line) => seenIn(line.report)),
      });
    });
  });
};
