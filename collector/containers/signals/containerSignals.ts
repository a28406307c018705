import type { Logger } from 'pino';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import {
  SAMPLE_MS,
  sampleOf,
  seriesOf,
  type UsageSample,
  type UsageValues,
  withSamples,
} from '#trace/checkpoints/usageHistory.ts';
import type { WholeReader } from '#trace/reader.ts';
import { runsNode } from '#trace/record/containerEvent.ts';
import type { RecordPipeline } from '../../pipeline/recordPipeline.ts';
import { CONTAINER_KEY_PREFIX } from '../containerContext.ts';
import type { Container, Platform, Usage } from '../platform.ts';
import { asRemoved, environmentRecords, runRecords, type Subject } from './containerRecords.ts';
import { Periods } from './periods.ts';
import { Pressures, runOf } from './pressures.ts';

export interface RecognisedContainer extends Pick<FoundNode, 'id' | 'kind'>, Pick<Subject, 'container' | 'blindSince'> {
  /** For CouchDB and chaincode containers: the ID of the peer that they serve, if known. */
  readonly peer?: string | null | undefined;
}

interface SignalModules {
  readonly pipeline: Pick<RecordPipeline, 'addRecords' | 'room'>;
  readonly store: Pick<WholeReader, 'checkpoints'>;
  readonly checkpoints: ReadonlyMap<string, string>;
  readonly logger: Pick<Logger, 'debug'>;
  readonly clock: () => number;
}

type Sampled = Pick<Platform, 'kind' | 'name' | 'usage'>;

const FIRST_SAMPLE_MS = 2000;
const TIMEOUT_MS = 10_000;
/** The sampling interval is at least this long per container, so that the cost stays the same with many containers. */
const MS_PER_CONTAINER = 500;

/** Records the starts, exits, pauses and pressures of Fabric's containers, and keeps the history of their resources. */
export class ContainerSignals {
  readonly #platform: Sampled;
  readonly #modules: SignalModules;
  readonly #periodsKey: string;
  readonly #periods: Periods;
  #running: readonly Subject[] = [];
  #recorded = new Set<string>();
  /** The last usage of each run. */
  #counters = new Map<string, Usage | null>();
  #pressures: Pressures | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(platform: Sampled, modules: SignalModules) {
    this.#platform = platform;
    this.#modules = modules;
    this.#periodsKey = `${CONTAINER_KEY_PREFIX}pauses:${platform.name}`;
    this.#periods = new Periods(modules.checkpoints.get(this.#periodsKey));
  }

  /** Receives all recognised containers after each change. The first call starts the sampling. */
  update(containers: readonly RecognisedContainer[]): void {
    if (this.#isStopped) {
      return;
    }
    const subjects = containers.flatMap(({ container, id, kind: role, peer, blindSince }): Subject[] => {
      const node = runsNode({ role }) ? id : peer;
      return role === 'ca' || node == null ? [] : [{ container, node, role, blindSince }];
    });
    const listed = new Set(containers.map(({ container }) => container.id));
    // Only node containers count as removed, because a service is also missing from the list while its peer is unknown.
    const removed = this.#running
      .filter((one) => runsNode(one) && !listed.has(one.container.id))
      .map((one) => asRemoved(one, this.#modules.clock()));
    const records = [...[...subjects, ...removed].flatMap(runRecords), ...subjects.flatMap(environmentRecords)];
    const added = records.filter(({ id }) => !this.#recorded.has(id));
    if (added.length > 0) {
      this.#modules.pipeline.addRecords(added);
    }
    this.#recorded = new Set(records.map(({ id }) => id));
    this.#running = subjects.filter(({ container }) => container.run?.exit === null);
    const periods = this.#periods.observe(this.#running, this.#modules.clock());
    if (periods.length > 0) {
      this.#modules.pipeline.addRecords(periods, [this.#periodsKey, this.#periods.checkpoint]);
    }
    if (this.#timer === undefined) {
      this.#sampleIn(FIRST_SAMPLE_MS);
    }
  }

  /** Stops sampling. No records are added afterwards. */
  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #sampleIn(ms: number): void {
    this.#timer = setTimeout(() => void this.#round(), ms).unref();
  }

  async #round(): Promise<void> {
    await this.#sample().catch((err: unknown) => this.#modules.logger.debug({ err }, 'failed to sample containers'));
    if (!this.#isStopped) {
      this.#sampleIn(Math.max(SAMPLE_MS, this.#running.length * MS_PER_CONTAINER));
    }
  }

  async #sample(): Promise<void> {
    const { pipeline, store, clock } = this.#modules;
    await pipeline.room();
    const key = `pressures:${this.#platform.kind}:${this.#platform.name}`;
    const pressures = (this.#pressures ??= new Pressures((await store.checkpoints(key)).get(key)));
    const [subjects, before, startedAt] = [this.#running, this.#counters, clock()];
    // Microfab runs several nodes in one container.
    const containers = new Set(subjects.map(({ container }) => container));
    const usages = new Map(
      await Promise.all([...containers].map(async (one) => [one, await this.#usage(one)] as const)),
    );
    this.#counters = new Map(subjects.map((one) => [runOf(one), usages.get(one.container) ?? null]));
    const measured = subjects.flatMap((subject) => {
      const usage = usages.get(subject.container);
      return usage ? { subject, values: valuesOf(subject.container, usage, before.get(runOf(subject))) } : [];
    });
    const at = clock();
    const samples = measured
      .filter(({ subject }) => subject.role !== 'chaincode')
      .map(({ subject, values }): [string, UsageSample] => [
        seriesOf(subject.node, subject.role),
        sampleOf(at, values),
      ]);
    const checkpoints = await withSamples(store, new Map(samples));
    if (this.#isStopped) {
      return;
    }
    for (const checkpoint of checkpoints) {
      pipeline.addRecords([], checkpoint);
    }
    const records = [
      // End the previous run's pressures before a pressure of the next run can begin.
      ...pressures.keepOnly(new Set(this.#counters.keys()), startedAt - 1),
      ...measured.flatMap(({ subject, values }) => pressures.observe(subject, at, values)),
    ];
    if (records.length > 0) {
      pipeline.addRecords(records, [key, pressures.checkpoint]);
    }
  }

  /** Samples one container with a timeout, so that a failing or hanging container does not block the other samples. */
  async #usage(container: Container): Promise<Usage | null> {
    try {
      return await orTimeout(this.#platform.usage(container), TIMEOUT_MS, () => null, BACKGROUND_CLOCK);
    } catch (err) {
      this.#modules.logger.debug({ err, container: container.name }, 'failed to read the usage of a container');
      return null;
    }
  }
}

/** The kernel's default period of the CPU quota. */
const CPU_PERIOD_MS = 100;

function valuesOf({ memoryLimitBytes }: Container, usage: Usage, before: Usage | null | undefined): UsageValues {
  const ms = usage.at - (before?.at ?? usage.at);
  const increase = (counter: keyof Usage) => {
    const difference = (usage[counter] ?? NaN) - (before?.[counter] ?? NaN);
    return ms > 0 && difference >= 0 ? difference : undefined;
  };
  const [seconds, throttled] = [increase('cpuSeconds'), increase('throttledPeriods')];
  // Count at least the elapsed periods. The kernel omits idle periods, so one short burst would look like constant throttling.
  const periods = Math.max(increase('cpuPeriods') ?? 0, ms / CPU_PERIOD_MS);
  return {
    ...usage,
    cpuCores: seconds === undefined ? usage.cpuCores : (seconds * 1000) / ms,
    throttledPercent: throttled === undefined ? undefined : (100 * throttled) / periods,
    memoryLimitBytes: memoryLimitBytes ?? undefined,
  };
}
