// Looks in the whole recording for records that refute a statement. A test passes if the recording cannot tell.
import { leaderIn, offsetsOf, pausesOf } from './arithmetic.ts';
import { around, during, isExit, isFailure, isStart, type Recorded, type Row, type Span, widened } from './recorded.ts';
import {
  type Case,
  msIn,
  nodeIn,
  nodesIn,
  NOTICE_MS,
  type Statement,
  type Tests,
  textsIn,
  timeIn,
  TOLERANCE_MS,
} from './statements.ts';

const endsProcess = (row: Row): boolean => isExit(row) || isStart(row);

/** One process of the node wrote records before and after the span. */
function ranThrough(whole: Recorded, id: string, [from, to]: Span): boolean {
  const log = whole.log(id);
  const [before, after] = [log.findLast(({ at }) => at < from), log.find(({ at }) => at > to)];
  return (
    before !== undefined &&
    after !== undefined &&
    !isExit(before) &&
    !during(log, [from, after.at]).some((row) => isStart(row) || (isExit(row) && row.at <= to))
  );
}

const isSuspicious = (row: Row) =>
  isFailure(row) || row.point === 'endorse.mismatch' || (row.duration_us ?? 0) > 500_000;

/** The node ran, logged no failure, had its blocks in time, was not slow, and no other node complained about it. */
function isCleared(whole: Recorded, id: string, span: Span): boolean {
  const wide = widened(span, TOLERANCE_MS);
  const log = during(whole.log(id), wide);
  const isLate = ({ channel, block }: Row) =>
    offsetsOf(whole, id, channel!, [block!.number, block!.number]).some((ms) => Math.abs(ms) > 500);
  return (
    ranThrough(whole, id, wide) &&
    !log.some(isSuspicious) &&
    whole.complaintsAbout(id, wide).length === 0 &&
    !during(whole.at('endorse.mismatch'), wide).some(({ endorsers }) => endorsers?.some((one) => whole.is(one, id))) &&
    !log.filter(({ channel, block }) => channel && block).some(isLate)
  );
}

/** The ends of “between A and B”. “Before B” names one moment. */
function intervalIn(value: unknown): Span {
  const { after, time } = textsIn(value)[0]!.values;
  return [timeIn(after ?? time), timeIn(time)];
}

const subjectsOf = ({ values }: Statement): string[] => nodesIn(values['node'] ?? values['nodes']);

/** The channel had a leader if two orderers wrote its next block without any change of their leader. */
function lackedLeader({ whole, values, at }: Statement): boolean {
  const ofChannel = (point: Row['point']) => whole.at(point).filter(({ channel }) => channel === values['channel']);
  const written = ofChannel('order.block').filter((row) => row.stage === 'written' && row.at > at + NOTICE_MS);
  const next = written.filter((row) => row.at <= written[0]!.at + 1000);
  const led = next.filter(({ writer, at: until }) => {
    const views = ofChannel('leader.consensus').filter((row) => row.writer === writer);
    return views.length > 0 && during(views, [at - TOLERANCE_MS, until + 1000]).length === 0;
  });
  return new Set(led.map(({ writer }) => writer)).size < 2;
}

/** An orderer that writes a block together with the others takes part in consensus. */
function wroteInTime(whole: Recorded, id: string, span: Span): boolean {
  return during(whole.log(id), span).some(
    ({ point, stage, channel, block }) =>
      point === 'order.block' &&
      stage === 'written' &&
      offsetsOf(whole, id, channel!, [block!.number, block!.number]).some((ms) => Math.abs(ms) < 500),
  );
}

/** The whole recording has a period without blocks, and does not clear the orderers that are said to be away. */
function lackedQuorum({ whole, incident, span }: Statement): boolean {
  const [longest = Infinity] = pausesOf(whole, incident.channel ?? '', span);
  return longest >= Math.min(NOTICE_MS, span[1] - span[0]) && !incident.nodes.some((id) => isCleared(whole, id, span));
}

/** A node that a list has under two names counts as two. */
function namesEachOnce({ whole, values }: Statement): boolean {
  const names = nodesIn([values['node'], values['ones'], values['others']]).map(whole.name);
  return new Set(names).size === names.length;
}

export const REFUTATIONS: Tests = {
  'node.title.couldNotReach node.title.cutOff node.title.wasCutOff links.had links.oneWay': namesEachOnce,
  'node.title.down node.title.wasDown node.cause.isDown node.title.restarted node.title.crashed common.wentDown': (
    one,
  ) => !subjectsOf(one).some((id) => ranThrough(one.whole, id, widened([one.at, one.span[1]], NOTICE_MS))),
  'node.cause.vanished': ({ whole, values }) => {
    const [log, [after, time]] = [whole.log(nodeIn(values['node'])), intervalIn(values['when'])];
    const next = log.find(({ at }) => at > time + NOTICE_MS);
    const isRestarted = during(log, [time - NOTICE_MS, (next?.at ?? 0) + 1000]).some(isStart);
    const hadEnded = during(log, [after + 1, time - NOTICE_MS]).some(endsProcess);
    return !during(log, around(time, NOTICE_MS)).some(isExit) && !hadEnded && (next === undefined || isRestarted);
  },
  'node.cause.froze': ({ whole, values }) => {
    const log = whole.log(nodeIn(values['node']));
    const span = [intervalIn(values['when'])[1], intervalIn(values['until'])[1]] as const;
    return !during(log, span).some(endsProcess) && during(log, [span[0] + NOTICE_MS, span[1] - 1000]).length === 0;
  },
  'node.title.noResponse node.title.unreachable node.title.wasUnreachable common.failed node.title.fellBehind': (one) =>
    !subjectsOf(one).some((id) => isCleared(one.whole, id, [one.at, one.span[1]])),
  'probe.keptWorking': ({ whole, values, span }) =>
    nodesIn(values['nodes']).every((id) => whole.log(id).length === 0 || during(whole.log(id), span).length > 0),
  'node.cause.since': ({ whole, values, at, span }) =>
    !textsIn(values)
      .filter(({ id }) => /\.(?:down|unreachable|refuses)$/.test(id))
      .some((text) => wroteInTime(whole, nodeIn(text.values['node']), [at + TOLERANCE_MS, span[0]])),
  'node.title.leader': ({ whole, values, at }) => {
    const views = Map.groupBy(
      whole.at('leader.consensus').filter((row) => leaderIn(whole, row)),
      ({ channel }) => channel,
    );
    const leaders = [...views.values()].flatMap((rows) =>
      rows
        .filter((row) => row.at <= at)
        .slice(-1)
        .concat(during(rows, around(at, TOLERANCE_MS))),
    );
    return (
      leaders.length === 0 ||
      leaders.some((row) => row.consensus?.rotation ?? leaderIn(whole, row) === whole.name(nodeIn(values['node'])))
    );
  },
  'noLeader.title noLeader.ended consequence.noLeader': lackedLeader,
  'quorum.title quorum.ended quorum.responded quorum.respond quorum.oneResponds quorum.atMost': lackedQuorum,
  // The duration is a sum if a leader was back for a moment.
  'consequence.hadNoLeader stall.stood': ({ whole, incident, values, span }) => {
    const pauses = pausesOf(whole, values['channel'] as string, span);
    const counted =
      incident.kind === 'leader_flapping' ? pauses : pauses.filter((ms, index) => index === 0 || ms >= NOTICE_MS);
    return counted.reduce((sum, ms) => sum + ms, 0) >= msIn(values['time']) - 1000;
  },
};

/** What the whole recording refutes of an incident's kind and place. */
export function refutedFields({ incident, whole, span }: Case): string[] {
  const { kind, certainty, nodes, place } = incident;
  const saysItRan = certainty === 'established' && /^node_(?:cut_off|frozen|slow)$/.test(kind);
  const exited = (saysItRan ? nodes : []).filter((id) =>
    during(whole.log(id), around(span[0], NOTICE_MS)).some(isExit),
  );
  const members = whole
    .at('node.identity')
    .flatMap(({ sender, writer }) => (sender?.msp === place.organization ? (writer ?? sender.name ?? []) : []));
  // A gap in a log is not a fault of the node.
  const isInnocent =
    kind !== 'blind_spot' && members.length > 0 && [...new Set(members)].every((id) => isCleared(whole, id, span));
  return [
    ...exited.map((id) => `${id} had exited`),
    ...(isInnocent ? [`the recording clears all nodes of ${place.organization}`] : []),
  ];
}
