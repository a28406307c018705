// Proofs that rest on a node's absence.
import { leaderIn } from '../arithmetic.ts';
import { during, isExit, isFailure, isStart, type Row, widened } from '../recorded.ts';
import { type Case, NOTICE_MS } from '../statements.ts';
import { areInTime, type Proof } from './proof.ts';

/** Whether another node or a probe misses a node. An orderer that has lost its leader does not always name it. */
export function misses({ given }: Case, row: Row, id: string): boolean {
  const name = given.name(id);
  if (row.writer === undefined) {
    return (isFailure(row) || row.probe?.outcome === 'failed') && given.is(row.sender, id);
  }
  const views = given.log(row.writer).filter((one) => one.channel === row.channel && one.at <= row.at);
  const leader = views.map((one) => leaderIn(given, one)).findLast((one) => one !== undefined);
  const isLeaderless = row.consensus?.leader === 0 || row.event === 'no_leader';
  const seat = /(?:leader:?|timeout \S+ from) (\d+)/.exec(row.error ?? '')?.[1];
  return (
    row.writer !== name &&
    ((isFailure(row) && given.is(row.receiver, id)) ||
      (isLeaderless && (seat === undefined ? leader : given.name(`${row.channel}/${seat}`)) === name))
  );
}

/** Whether a record is of a block that the node had not written or committed before a time. */
const isMissedBlock = ({ given }: Case, { channel, block, at }: Row, id: string, until: number): boolean =>
  block !== undefined &&
  at < until &&
  !given
    .log(id)
    .some((row) => row.at < until && isWrite(row) && row.channel === channel && row.block?.number === block.number);

export const isWrite = ({ point, stage }: Row): boolean =>
  point === 'gossip.commit' || (point === 'order.block' && stage === 'written');

/** Whether the record ends a silence of its writer that lasted into the incident, and is from the same process. */
export function endsSilence({ given, span }: Case, { writer, at }: Row): boolean {
  const since = during(given.log(writer ?? ''), [span[0], at + 1000]);
  const times = [span[0], ...since.map((row) => row.at)];
  return (
    times.some((time, n) => time <= at && time - (times[n - 1] ?? time) >= NOTICE_MS) &&
    !since.some((row) => isExit(row) || isStart(row))
  );
}

/** Others missed each blamed node, which then wrote again without a restart. */
export const resumedProcess: Proof = (one, cited) =>
  one.incident.nodes.length > 0 &&
  one.incident.nodes.every((id) => {
    const next = cited.find((row) => row.writer === one.given.name(id) && endsSilence(one, row));
    const others = cited.filter((row) => row !== next && areInTime(one, [row]));
    return next !== undefined && others.some((row) => misses(one, row, id) || isMissedBlock(one, row, id, next.at));
  });

/** A block is missing from a node's log, which has nothing between the cited records. */
export const gapInLog: Proof = (one, cited) => {
  const { incident, given, span } = one;
  return (
    incident.nodes.length > 0 &&
    incident.nodes.every((id) => {
      const [last, next] = cited.filter(({ writer }) => writer === given.name(id));
      const until = next?.at ?? Infinity;
      return (
        last !== undefined &&
        last.at <= span[0] + NOTICE_MS &&
        during(given.log(id), widened([span[0], Math.min(span[1], until)], -NOTICE_MS)).length === 0 &&
        cited.some((row) => areInTime(one, [row]) && isMissedBlock(one, row, id, until))
      );
    })
  );
};

/** FTL recorded that it got no log of each blamed node from the platform, or no response to a probe. */
export const lostSight: Proof = (one, cited) => {
  const isAbout = (row: Row, id: string) =>
    row.container?.event === 'unobserved'
      ? one.given.name(row.container.node) === one.given.name(id)
      : (row.probe?.outcome === 'failed' || row.event === 'not_answering') && one.given.is(row.sender, id);
  const { nodes } = one.incident;
  return nodes.length > 0 && areInTime(one, cited) && nodes.every((id) => cited.some((row) => isAbout(row, id)));
};
