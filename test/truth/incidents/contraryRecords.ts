// Looks for records that contradict an incident or a warning as a whole, whatever its words.
import { leaderIn } from './arithmetic.ts';
import { isWrite } from './proofs/silences.ts';
import { during, isExit, isFailure, isStart, type Recorded, type Row, widened } from './recorded.ts';
import { type Case, NOTICE_MS, TOLERANCE_MS } from './statements.ts';

/** A leader that stays this long has really been elected. */
const TERM_MS = 10_000;

const isUnanswered = ({ writer, event, probe, stage }: Row): boolean =>
  writer === undefined && stage !== 'ended' && (event === 'not_answering' || probe?.reason === 'timeout');

/** Only FTL missed the node, and its process wrote blocks while FTL's requests failed. */
function workedUnreached({ given, span }: Case, id: string): boolean {
  const wide = widened(span, TOLERANCE_MS);
  const asked = given.rows.filter((row) => row.writer === undefined && given.is(row.sender, id));
  const failed = during(asked, wide).find(isUnanswered);
  const mendedAt = asked.find(({ at, stage }) => stage === 'ended' && at > (failed?.at ?? 0))?.at ?? Infinity;
  return (
    failed !== undefined &&
    !given.complaintsAbout(id, wide).some(({ writer }) => writer !== undefined) &&
    !during(given.log(id), wide).some((row) => isExit(row) || isStart(row)) &&
    during(given.log(id), [failed.at + 2000, Math.min(failed.at + NOTICE_MS, mendedAt - NOTICE_MS)]).some(isWrite)
  );
}

/** The orderers elected a leader during the incident, kept it, and only then lost it again. */
function hadLeaderBetween({ whole, incident, span }: Case): boolean {
  const views = during(whole.at('leader.consensus'), widened(span, 1000)).filter(
    ({ channel }) => channel === incident.channel,
  );
  return views.some((view) => {
    const lost = views.find(({ at, consensus }) => at > view.at && consensus?.leader === 0);
    return leaderIn(whole, view) !== undefined && lost !== undefined && lost.at - view.at >= TERM_MS;
  });
}

/** The ends of the certificates that a node's running process had logged by a time. */
export function loadedEnds(records: Recorded, id: string, use: string, at: number): number[] {
  const log = during(records.log(id), [-Infinity, at]);
  const lines = log.filter(({ trait }) => trait?.name === 'expiry' && (trait.of === 'enrollment') === (use !== 'tls'));
  const since = (log.findLast(isStart)?.at ?? -Infinity) - NOTICE_MS;
  return during(lines, [since, at]).map(({ trait }) => Date.parse(`${trait!.value}Z`));
}

/** Callers rejected the TLS certificate of a node after the time that the node had logged as its end. */
const isRejectedAfterEnd = (records: Recorded, row: Row): boolean =>
  isFailure(row) &&
  row.writer !== undefined &&
  /remote error: tls: (?:bad|unknown) certificate/.test(row.error ?? '') &&
  loadedEnds(records, row.writer, 'tls', row.at).some((end) => end <= row.at);

export function contraryRecords(one: Case): string[] {
  const { incident, given, txIds } = one;
  const { kind, nodes, evidence } = incident;
  const saysAway = /^(?:node_(?:down|frozen|unreachable)|quorum_lost)$/.test(kind);
  const first = given.cited(evidence.flatMap(({ records }) => records)).at(0);
  const problems = [
    kind === 'no_leader' && txIds.length === 0 && hadLeaderBetween(one) && 'the channel had a leader in between',
    kind !== 'certificate_expired' &&
      first !== undefined &&
      isRejectedAfterEnd(given, first) &&
      `the certificate of ${first.writer} was known to have expired`,
    ...(saysAway ? nodes : []).map((id) => workedUnreached(one, id) && `${id} wrote blocks while only FTL missed it`),
  ];
  return problems.filter((problem) => problem !== false);
}

/** A certificate of which FTL warns. */
interface Warned {
  readonly holder: string;
  readonly use: string;
  readonly at: number;
}

/** Returns the warnings for which the holder's running process has logged other times. */
export const falseWarnings = (warned: readonly Warned[], records: Recorded): string[] =>
  warned.flatMap(({ holder, use, at }) => {
    const ends = loadedEnds(records, holder, use, Infinity);
    return ends.length === 0 || ends.includes(at)
      ? []
      : `${holder} has no ${use} certificate that expires at ${new Date(at).toISOString()}`;
  });
