import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import type { TraceConditions } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { Incident } from '../basics/incident.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { isBlindSpot } from '../incidents/blindness.ts';
import type { IncidentSource } from '../incidents/readIncidents.ts';
import { lengthOf, outside } from '../report/period.ts';
import { isoOf } from '../signals/time.ts';
import type { Silence, VerdictEvidence } from './evidence.ts';
import { AFTERMATH_MS } from './unrecognizedErrors.ts';

/** A silence must last this long, and `UNUSUAL` times as long as any pause in the hour before it. */
const MIN_SILENCE_MS = 30 * SECOND_MS;
const UNUSUAL = 3;
/** Traffic is steady if it has this many transactions, over this time at least, and no longer pause. */
const STEADY = { transactions: 50, forMs: 3 * MINUTE_MS, maxPauseMs: MINUTE_MS };
/** This many recent transactions of others must prove that the channel works, and that its blocks arrive. */
const MIN_WITNESSES = 5;
const WITNESS_MS = 5 * MINUTE_MS;
/** Dense traffic is sampled in steps of this length, so that an hour takes a bounded number of searches. */
const STEP_MS = 10 * SECOND_MS;
const PAGE = 50;

/** The transactions of one organisation's applications on one channel. */
interface Stream {
  readonly store: IncidentSource;
  readonly channel: string;
  readonly organization: string;
  readonly incidents: readonly Incident[];
}

const startOf = ({ startedAt }: TraceSummary): number => Date.parse(startedAt ?? '');

const between = ({ channel }: Stream, from: number, to: number): TraceConditions => ({
  channel,
  from: isoOf(from),
  to: isoOf(to),
});

const ownBetween = async (stream: Stream, from: number, to: number, limit: number) =>
  (await stream.store.traces({ ...between(stream, from, to), startedBy: stream.organization, limit })).items;

/** The part of a period that no incident explains. */
function unexplainedMs({ incidents }: Stream, from: number, to: number): number {
  const explained = incidents.map((one) => ({
    from: Date.parse(one.from),
    to: one.to === null ? Infinity : Date.parse(one.to) + AFTERMATH_MS,
  }));
  return lengthOf(outside(explained, { from, to }));
}

/**
 * Finds the organisations whose applications have stopped sending transactions to a channel, while others go on. It looks only at the
 * organisations whose peers' logs are read. Transactions that fail count as activity.
 */
export async function readSilences(
  store: IncidentSource,
  { nodes, report, lag }: Pick<VerdictEvidence, 'nodes' | 'report' | 'lag'>,
): Promise<Silence[]> {
  if (report.at === null || lag !== null) {
    return [];
  }
  const peers = nodes.filter(({ kind, observed, hidden }) => kind === 'peer' && observed && hidden === undefined);
  const streams = uniqueIds(peers.map(({ msp }) => msp)).flatMap((organization) =>
    uniqueIds(
      peers.flatMap(({ msp, channels }) => (msp === organization ? channels.map((one) => one.channel) : [])),
    ).map((channel): Stream => {
      const incidents = report.incidents.filter((one) => !isBlindSpot(one) && (one.channel ?? channel) === channel);
      return { store, channel, organization, incidents };
    }),
  );
  return (await Promise.all(streams.map((stream) => silenceOf(stream, Date.parse(report.at!))))).flat();
}

async function silenceOf(stream: Stream, now: number): Promise<Silence | []> {
  const { store, channel, organization } = stream;
  // After a day, a silence is the usual traffic. The range ends late, because a client's clock may be ahead.
  const [last] = await ownBetween(stream, now - DAY_MS, now + HOUR_MS, 1);
  // The end comes from a peer's clock, even if only the client has dated the start.
  const since = Date.parse(last?.endedAt ?? last?.startedAt ?? '');
  if (last === undefined || unexplainedMs(stream, since, now) < MIN_SILENCE_MS) {
    return [];
  }
  const usualMs = await cachedUsualPause(stream, startOf(last));
  if (usualMs === null) {
    return [];
  }
  const recent = between(stream, Math.max(since, now - WITNESS_MS), now);
  const { items } = await store.traces({ ...recent, state: ['valid', 'invalid'], limit: PAGE });
  const witnesses = items.filter(({ creator, hidden }) => creator !== null || hidden?.includes('creator') === true);
  // The silence is proved only up to the latest transaction of others, because newer blocks may not have arrived yet.
  const isUnusual =
    witnesses.length >= MIN_WITNESSES &&
    unexplainedMs(stream, since, startOf(witnesses[0]!)) >= Math.max(MIN_SILENCE_MS, UNUSUAL * usualMs);
  return isUnusual && (await hasAllBlocks(stream, last, witnesses[0]!))
    ? { organization, channel, since: isoOf(since) }
    : [];
}

/** Whether FTL has the transactions of the latest blocks between two transactions, and has passed over none of the earlier ones. */
async function hasAllBlocks({ store, channel }: Stream, last: TraceSummary, witness: TraceSummary): Promise<boolean> {
  const newest = witness.block?.number ?? 0;
  const [{ items }, completeness] = await Promise.all([store.blocks({ channel, limit: PAGE }), completenessOf(store)]);
  const blocks = items.filter(({ number }) => number <= newest && number >= (last.block?.number ?? 0));
  return (
    blocks.length > 0 &&
    blocks.every(({ number, txs, hidden }, n) => number === newest - n && (txs.length > 0 || hidden !== undefined)) &&
    completeness?.unread.some((one) => one.channel === channel && one.before > last.startedAt!) !== true
  );
}

const USUAL_PAUSES = new WeakMap<IncidentSource, Map<string, { basis: string; ms: number | null }>>();

/** The past is searched once for each silence, and again when an incident may explain one of its pauses. */
async function cachedUsualPause(stream: Stream, last: number): Promise<number | null> {
  const cache = getOrMake(USUAL_PAUSES, stream.store, () => new Map());
  const [key, basis] = [`${stream.channel} ${stream.organization}`, `${last} ${stream.incidents.length}`];
  if (cache.get(key)?.basis !== basis) {
    const ms = await longestPause(stream, last);
    cache.set(key, { basis, ms: ms !== null && (await isUsuallyActive(stream, last)) ? ms : null });
  }
  return cache.get(key)!.ms;
}

/** The longest pause in the hour before the last transaction. Null unless the traffic was steady. */
async function longestPause(stream: Stream, last: number): Promise<number | null> {
  const from = last - HOUR_MS;
  let [longest, count, until] = [0, 0, last];
  /** Pauses of all clients do not count, because the verdict reports no silence then either. */
  async function isTolerable(start: number, end: number): Promise<boolean> {
    const ms = unexplainedMs(stream, start, end);
    const inner = between(stream, start + SECOND_MS, end - SECOND_MS);
    const isOwn = ms <= STEP_MS || (await stream.store.countTraces(inner, MIN_WITNESSES)) >= MIN_WITNESSES;
    longest = isOwn ? Math.max(longest, ms) : longest;
    return longest <= STEADY.maxPauseMs;
  }
  while (until > from) {
    const starts = (await ownBetween(stream, from, until, PAGE)).map(startOf);
    for (const [n, start] of starts.entries()) {
      if (!(await isTolerable(start, starts[n - 1] ?? until))) {
        return null;
      }
    }
    count += starts.length;
    const oldest = starts.at(-1) ?? until;
    if (starts.length < PAGE) {
      const isEnough = count >= STEADY.transactions && last - oldest >= STEADY.forMs;
      return isEnough && (await isTolerable(from, oldest)) ? longest : null;
    }
    until = Math.min(oldest, until - STEP_MS);
  }
  return longest;
}

/**
 * Rules out office hours and long batches. The applications must have worked on at this time of day a week ago, or else a day ago. With
 * younger records, they must have worked at all the earlier times that are sampled.
 */
async function isUsuallyActive(stream: Stream, last: number): Promise<boolean> {
  const { store, channel } = stream;
  const isRecorded = async (at: number) => (await store.countTraces({ channel, to: isoOf(at) }, 1)) > 0;
  let moments = [2, 4, 8, 16].map((hours) => last - hours * HOUR_MS);
  for (const periodMs of [DAY_MS, 7 * DAY_MS]) {
    moments = (await isRecorded(last - periodMs))
      ? [10 * MINUTE_MS, HOUR_MS].map((ms) => last + ms - periodMs)
      : moments;
  }
  const wereActive = moments.map(async (at) => {
    const from = at - 2 * STEADY.maxPauseMs;
    const isComparable = unexplainedMs(stream, from, at) > STEADY.maxPauseMs && (await isRecorded(from));
    return !isComparable || (await ownBetween(stream, from, at, 1)).length > 0;
  });
  return !(await Promise.all(wereActive)).includes(false);
}
