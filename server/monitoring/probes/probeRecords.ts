import { hash } from 'node:crypto';
import type { Logger } from 'pino';
import { isStopped } from '#diagnosis/verdict/isStopped.ts';
import { type FtlFields, RECORD_VERSION, type StoredRecord } from '#trace/record/record.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { NodeRef } from '../metricsSource.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';

/** The interval between records about an ongoing problem. */
const REPEAT_MS = 60_000;
/** Failed probes needed for a record. A busy machine can cause one, and the record of a graceful stop needs a moment to arrive. */
const MIN_MISSES = 2;
/** The time that a node gets for its first response, after FTL discovered it or another node came up. */
const STARTING_MS = 15_000;
const NODES_CACHE_MS = 1000;

export type ProbedEvent = 'not_answering' | 'state_database_unreachable';

type ProbedFields = Pick<FtlFields, 'point' | 'event' | 'stage' | 'error' | 'trait' | 'node_version'>;

/** The result of a probe. */
export interface Probe {
  readonly node: NodeRef & Pick<NodeTarget, 'route'>;
  readonly event: ProbedEvent;
  /** When the probe was sent, in milliseconds since 1970. */
  readonly at: number;
  /** Null if the probe succeeded. */
  readonly error: string | null;
}

interface Subject {
  readonly node: NodeRef;
  readonly firstProbedAt: number;
  hasWorked: boolean;
  misses: { readonly since: number; readonly count: number } | null;
  /** The last record of the open problem. */
  reported: { readonly at: number; readonly error: string } | null;
}

interface ProbeRecordsModules {
  readonly store: Pick<TraceStore, 'append' | 'nodes'>;
  readonly logger: Logger;
  /** The nodes that are probed now. */
  readonly nodes: () => readonly NodeRef[];
  /** False while FTL itself starts or stops the network. */
  readonly isRunning?: (() => boolean) | undefined;
  readonly now?: () => number;
}

/** Writes the results of probes as `node.event` records. A node that hangs or was killed cannot log this itself. */
export class ProbeRecords {
  readonly #modules: ProbeRecordsModules;
  readonly #now: () => number;
  readonly #subjects = new Map<string, Subject>();
  #stored: { readonly at: number; readonly nodes: Promise<readonly NodeSummary[]> } | null = null;
  /** The last time at which the network was starting. */
  #startingAt = -Infinity;
  #hasComplained = false;

  constructor(modules: ProbeRecordsModules) {
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
  }

  hasAnswered({ id }: NodeRef): boolean {
    return this.#subjects.get(`not_answering ${id}`)?.hasWorked === true;
  }

  /** Never rejects. A record that cannot be written is written after the next probe. */
  async add(probe: Probe): Promise<void> {
    const key = `${probe.event} ${probe.node.id}`;
    const subject = this.#subjects.get(key) ?? {
      node: probe.node,
      firstProbedAt: probe.at,
      hasWorked: false,
      misses: null,
      reported: null,
    };
    this.#subjects.set(key, subject);
    try {
      await (probe.error === null ? this.#works(probe, subject) : this.#fails(probe, probe.error, subject));
    } catch (error) {
      // Warn only once, because the store may be read-only here. The nodes' health is shown anyway.
      if (!this.#hasComplained) {
        this.#modules.logger.warn({ err: error }, 'failed to write records about unreachable nodes');
      }
      this.#hasComplained = true;
    }
  }

  async #works(probe: Probe, subject: Subject): Promise<void> {
    const isFirst = !subject.hasWorked;
    subject.misses = null;
    if (isFirst && probe.event === 'not_answering') {
      this.#startingAt = this.#now();
    }
    // An earlier FTL process may have recorded the start of the problem but not its end.
    if (
      subject.reported !== null ||
      (isFirst && isOpen(summaryOf(await this.#storedNodes(), probe.node), probe.event))
    ) {
      await this.#write(probe, 'ended', this.#now());
    }
    subject.reported = null;
    subject.hasWorked = true;
  }

  async #fails(probe: Probe, error: string, subject: Subject): Promise<void> {
    const now = this.#now();
    const { reported } = subject;
    // A failed probe counts against the node only if the collector confirms that FTL's own route worked at that time.
    const { brokenAt = -Infinity, intactUntil = Infinity } =
      (probe.event === 'not_answering' && probe.node.route) || {};
    if (probe.at <= brokenAt) {
      return;
    }
    if (reported !== null) {
      if (now - reported.at >= REPEAT_MS || (probe.event === 'not_answering' && error !== reported.error)) {
        await this.#write(probe, 'lasts', now);
        subject.reported = { at: now, error };
      }
      return;
    }
    const earlier = (subject.misses?.since ?? Infinity) > brokenAt ? subject.misses : null;
    const misses = { since: earlier?.since ?? probe.at, count: (earlier?.count ?? 0) + 1 };
    subject.misses = misses;
    if (misses.count < MIN_MISSES || misses.since > intactUntil) {
      return;
    }
    if (probe.event === 'not_answering' && (await this.#isExpectedSilence(subject))) {
      return;
    }
    await this.#write(probe, 'began', misses.since);
    subject.reported = { at: now, error };
  }

  async #isExpectedSilence(subject: Subject): Promise<boolean> {
    const { isRunning, nodes } = this.#modules;
    const stored = await this.#storedNodes();
    if (isRunning?.() === false || nodes().every((node) => isStopped(summaryOf(stored, node)))) {
      this.#startingAt = this.#now();
      subject.hasWorked = false;
      subject.misses = null;
      return true;
    }
    return !subject.hasWorked && this.#now() - Math.max(subject.firstProbedAt, this.#startingAt) < STARTING_MS;
  }

  #storedNodes(): Promise<readonly NodeSummary[]> {
    if (this.#stored === null || this.#now() - this.#stored.at >= NODES_CACHE_MS) {
      this.#stored = { at: this.#now(), nodes: this.#modules.store.nodes() };
    }
    return this.#stored.nodes;
  }

  async #write({ node, event, error }: Probe, stage: 'began' | 'lasts' | 'ended', atMs: number): Promise<void> {
    const fields = { point: 'node.event', event, stage, ...(error !== null && { error }) } as const;
    await this.#modules.store.append([probeRecord(node, atMs, fields)]);
    this.#hasComplained = false;
  }
}

/** Finds a node by its ID, or else by its name, because some logs do not contain the node's MSP. */
function summaryOf(stored: readonly NodeSummary[], { id, node }: NodeRef): NodeSummary | undefined {
  return stored.find((one) => one.id === id) ?? stored.find((one) => one.id === node);
}

function isOpen(node: NodeSummary | undefined, event: ProbedEvent): boolean {
  return node?.events.findLast(({ kind }) => kind === event)?.ended === false;
}

export function probeRecord({ id, kind }: NodeRef, atMs: number, fields: ProbedFields): StoredRecord {
  const { point, event = point, node_version: release = '', stage = release } = fields;
  const time = new Date(atMs).toISOString().replace('Z', '000Z');
  return {
    id: hash('sha256', `${event}\0${id}\0${stage}\0${time}`).slice(0, 16),
    record: {
      '@timestamp': time,
      'log.logger': 'ftl.monitoring',
      'service.type': kind === 'peer' ? 'fabric-peer' : 'fabric-orderer',
      ftl: { version: RECORD_VERSION, ...fields, sender: { id, kind } },
    },
  };
}
