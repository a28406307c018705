import { memoised } from '#base/memoised.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import type { ProbeAnswer } from '#trace/record/probe.ts';
import { APART_MS, IN_FLIGHT_MS, NOTICE_MS, REPORT_HOLDS_MS } from './durations.ts';
import { consentersOf, wasRemoved } from './consenters.ts';
import { readMessage } from './readMessage.ts';
import type { Report } from './reports.ts';
import { type Period, runsBy } from './time.ts';
import type { Timeline } from './timeline.ts';

/** A period in which a node failed one question of `--probe`, with the first report of it. */
export interface ProbeFailure extends Period, Report {
  /** `silence`: the node does not respond. `own_link`: it does not respond to FTL, but nothing shows that the fault is the node's. */
  readonly topic: ReturnType<typeof topicOf>;
  /** The latest failed answer. */
  readonly answer: ProbeAnswer;
  readonly failedAt: number;
  /** False if the period ended only because FTL stopped asking. */
  readonly isMended: boolean;
}

type Answered = Pick<ProbeFailure, 'at' | 'answer'>;

function topicOf({ question, reason, all_silent }: ProbeAnswer) {
  if (reason === 'expired' || reason === 'not_yet_valid' || reason === 'untrusted' || reason === 'wrong_name') {
    return reason;
  }
  const isSilence = question === 'resolve' || question === 'connect' || question === 'tls' || question === 'respond';
  return isSilence ? (all_silent ? 'own_link' : 'silence') : question;
}

/** A failure that has not been repeated by this time is no longer probed. It is repeated hourly if the node was never reached. */
const lapseOf = ({ at, answer }: Answered): number =>
  at + 2 * REPORT_HOLDS_MS + (answer.never_reached ? 60 * MINUTE_MS : 0);

/** Leaves out retired orderers, and nodes to which FTL's machine may never have had a route. Sorted by start. */
export const probeFailuresOf = memoised((timeline: Timeline): ProbeFailure[] => {
  const events = timeline.evidence.network.factsAt('probe.event').flatMap(({ id, record }) => {
    const { sender, probe: answer, stage, channel = null, chaincode } = record.ftl;
    const [at, key] = [Date.parse(record['@timestamp']), [answer?.question, channel, chaincode].join()];
    return sender && answer ? { id, at, key, stage, channel, answer, node: timeline.names.of(sender) } : [];
  });
  const runs = runsBy(events, ['node', 'key'], (a, b) => a.stage === 'ended' || b.at > lapseOf(a));
  const failures = runs.flatMap((run) => {
    const end = run.at(-1)!.stage === 'ended' ? run.pop() : undefined;
    const lapsed = run.length > 0 && timeline.at > lapseOf(run.at(-1)!) ? run.at(-1)!.at : null;
    // A period is split where its topic changes. A node that failed before FTL lost all nodes stays failed.
    const starts = run
      .filter((one, n) => n === 0 || topicOf(one.answer) !== 'own_link')
      .filter((one, n, all) => n === 0 || topicOf(one.answer) !== topicOf(all[n - 1]!.answer));
    return starts.map(({ id: record, at, node, channel, answer: first }, n): ProbeFailure => {
      const last = run.findLast((one) => one.at < (starts[n + 1]?.at ?? Infinity)) ?? run[0]!;
      const isRunning = topicOf(first) === 'silence' && ranMeanwhile(timeline, node, at, run);
      const topic = isRunning ? 'own_link' : topicOf(first);
      const kind = topic === 'height' ? 'behind' : 'not_answering';
      const failure = first.reason === 'timeout' ? 'silent' : first.reason === 'refused' ? 'refused' : null;
      const report = { at, node, kind, channel, failure, record, other: null, isEnd: false, source: 'probe' } as const;
      const period = { from: at, to: (starts[n + 1] ?? end)?.at ?? lapsed, isMended: end?.answer.outcome === 'ok' };
      const read = readMessage(first.error ?? first.reason ?? first.question);
      return Object.assign({ topic, answer: last.answer, failedAt: last.at } as const, { ...read, ...report }, period);
    });
  });
  // An orderer that lacks a leader confirms that the silent orderers are missed by others too.
  const leaderless = failures.filter((one) => one.topic === 'deliver' && one.answer.reason === 'unavailable');
  const isMissed = ({ node, from }: ProbeFailure) =>
    timeline.names.kindOf(node) === 'orderer' &&
    leaderless.some((one) => Math.abs(one.from - from) < NOTICE_MS && (one.to ?? Infinity) - one.from > NOTICE_MS);
  return failures
    .filter((one) => !one.answer.never_reached || !['silence', 'own_link'].includes(one.topic) || isMissed(one))
    .filter((one) => !isRetired(timeline, one))
    .toSorted((a, b) => a.from - b.from);
});

/** Whether the node logged, endorsed or was seen by peers while it was silent. Late signs do not count, because it may have come back. */
function ranMeanwhile(timeline: Timeline, node: string, from: number, run: readonly Answered[]): boolean {
  const [after, until] = [from + IN_FLIGHT_MS, from + (run.at(-1)!.at - from >= MINUTE_MS ? NOTICE_MS : APART_MS)];
  const next = timeline.nextLife(node, after);
  // Gossip lists a dead peer until it expires, and FTL asks for these lists only now and then.
  const listed = run.slice(0, run.findIndex(({ at }) => at - from > 3 * NOTICE_MS) + 1);
  return (
    (next?.isStart === false && next.at < until) ||
    (timeline.evidence.firstSuccess({ after, participant: node, hasResponded: true }) ?? Infinity) < until ||
    (listed.length > 0 && listed.every(({ answer }) => answer.sees?.[0] !== undefined))
  );
}

const isRetired = (timeline: Timeline, { node, channel, from }: ProbeFailure): boolean =>
  wasRemoved(timeline, node, from) &&
  !(channel ? [channel] : timeline.channels).some((one) => consentersOf(timeline, one).at(from).includes(node));
