// Feeds a recording to FTL as if its network were running.
import { currentId } from '#diagnosis/incidents/incidentById.ts';
import { withoutNotices } from '#diagnosis/incidents/notices.ts';
import type { IncidentSource } from '#diagnosis/incidents/readIncidents.ts';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { ExpiryWatch, readExpiriesToSend } from '#server/monitoring/alerts/expiryWatch.ts';
import { AlertStateMachine } from '#server/monitoring/push/alertStateMachine.ts';
import type { Expiries } from '#server/monitoring/push/evaluation.ts';
import { firingOf } from '#server/monitoring/push/firing.ts';
import { Outbox } from '#server/monitoring/push/outbox.ts';
import { openReceiver } from '#server/monitoring/push/receivers/openReceivers.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { chunksIn, type StoredChunk, unpack, withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { readMarkKey, writeReadMark } from '#trace/checkpoints/readMarks.ts';
import { type MetricChunk, STEP_MS } from '#trace/metrics/metricChunk.ts';
import { POINTS } from '#trace/record/points.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { settle } from '../../../truth/incidents/incidentsOf.ts';
import { diagnosesIn, type Imported } from './diagnose.ts';
import type { Step } from './judgeReplay.ts';
import { pageOf } from './page.ts';

/** Only its filters and its pace are used, so nothing is sent to this address. */
const PAGER = openReceiver({ format: 'pagerduty', url: 'http://127.0.0.1' }, '', Date.now);

export interface ReplayTimes {
  /** When the collector started. */
  readonly since: number;
  /** The first step, which gets all earlier records at once. */
  readonly from: number;
  readonly to: number;
  readonly stepMs: number;
}

type Recording = Pick<Imported, 'records' | 'metrics'>;

/** Feeds the records and metrics to a new store as a running collector would. Yields after each step, with the simulated clock. */
export async function* feed(
  { records, metrics }: Recording,
  { since, from, to, stepMs }: ReplayTimes,
): AsyncGenerator<{ readonly store: TraceStore; readonly now: () => number }> {
  const arrivalOf = arrivalTimes(records);
  const batches = Map.groupBy(records, (one) => Math.max(0, Math.ceil((arrivalOf(one) - from) / stepMs)));
  batches.delete(Infinity);
  let at = from;
  const now = () => at;
  const store = await openStore('sqlite::memory:', { clock: now });
  try {
    for (let step = 0, last = Math.max(...batches.keys()); step < last && at <= to; step++, at += stepMs) {
      const scraped = scrapedBetween(metrics, step === 0 ? -Infinity : at - stepMs, at);
      const checkpoints = new Map([
        [HEARTBEAT_PREFIX, JSON.stringify({ since, until: at })],
        [readMarkKey('replay'), writeReadMark({ until: at * 1000, hasLiveBlocks: true })],
        ...(scraped.size === 0 ? [] : (await withMetrics(store, scraped)).checkpoints),
      ]);
      await store.append(batches.get(step) ?? [], checkpoints);
      await settle(store);
      yield { store, now };
    }
  } finally {
    await store.close();
  }
}

/**
 * Yields the diagnoses and notifications of each step of `feed`.
 * @param inspect is called at each step with the store, which shows that step's incidents
 */
export async function* replay(
  recording: Recording,
  times: ReplayTimes,
  inspect?: (store: IncidentSource) => Promise<void>,
): AsyncGenerator<Step> {
  let reader: IncidentReader | undefined;
  let watch: ExpiryWatch<Expiries> | undefined;
  const alerts = new AlertStateMachine();
  const rules = { alerts: [], isKnown: () => true };
  const outbox = new Outbox({ entries: [] }, PAGER, () => false);
  for await (const { store, now } of feed(recording, times)) {
    const at = now();
    reader ??= new IncidentReader(store, now);
    watch ??= new ExpiryWatch((time) => readExpiriesToSend(store, time));
    const report = await reader.read();
    await inspect?.(Object.assign(store, { incidents: () => Promise.resolve(report) }));
    await watch.refresh(at);
    const { firing, ended } = alerts.update(
      { report: withoutNotices(report), rules, expiries: watch.current(at), storeFailure: null },
      at,
    );
    outbox.update(
      firing.map((alert) => firingOf(alert, { network: null, pageUrl: '' })),
      ended,
      at,
    );
    const due = outbox.waiting(at);
    outbox.noteDelivered(due, at);
    const pages = due
      .map(({ alert }) => alert)
      .filter(({ endsAt }) => endsAt === null)
      .map(pageOf)
      .map((page) => Object.assign(page, { incident: page.incident && currentId(report, page.incident) }));
    yield { at, diagnoses: diagnosesIn(report), pages };
  }
}

/** The chunks that got samples in a period, without their later samples. A step of metrics arrives when it is over. */
function scrapedBetween(metrics: readonly StoredChunk[], from: number, to: number): Map<number, MetricChunk> {
  const [first, end] = [Math.floor(from / STEP_MS) * STEP_MS, Math.floor(to / STEP_MS) * STEP_MS];
  const until = ({ from: start, packed }: StoredChunk): MetricChunk => {
    const chunk = unpack(packed);
    Object.values(chunk)
      .flatMap((columns) => Object.values(columns))
      .forEach((column) => column.splice((end - start) / STEP_MS));
    return chunk;
  };
  return new Map(first === end ? [] : chunksIn(metrics, first, end - 1).map((one) => [one.from, until(one)]));
}

/** The content of a block has its clients' times, but exists only once a peer has committed the block. */
function arrivalTimes(records: readonly StoredRecord[]): (one: StoredRecord) => number {
  const commits = records
    .filter(({ record }) => record.ftl.point === 'gossip.commit')
    .toSorted((a, b) => timeOf(a) - timeOf(b));
  return (one) => {
    const { point, block, channel } = one.record.ftl;
    if (POINTS[point].writtenBy !== 'block source') {
      return timeOf(one);
    }
    const commit = commits.find(
      ({ record }) => record.ftl.channel === channel && (record.ftl.block?.number ?? 0) >= (block?.number ?? 0),
    );
    return commit === undefined ? Infinity : timeOf(commit);
  };
}

function timeOf({ record }: StoredRecord): number {
  return Date.parse(record['@timestamp']);
}
