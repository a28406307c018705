import type { UsageValues } from '#trace/checkpoints/usageHistory.ts';
import { type ContainerEvent, type Pressure, PRESSURES } from '#trace/record/containerEvent.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { containerRecord, type Subject } from './containerRecords.ts';

/** The shares of a resource limit at which a pressure begins, and below which it ends. */
const LEVELS: Readonly<Record<Pressure, readonly [begins: number, ends: number]>> = {
  cpu_throttled: [0.5, 0.25],
  memory_pressure: [0.95, 0.9],
  disk_pressure: [0.95, 0.9],
};
/** A pressure ends only after usage has stayed low for this long, which limits the number of records. */
const RELIEF_MS = 120_000;
/** A lasting pressure is recorded again, because retention deletes the record of its beginning. */
const REPEAT_MS = 6 * 3_600_000;

interface Open {
  readonly event: ContainerEvent;
  readonly run: string;
  readonly recordedAt: number;
  relievedAt: number | null;
}

export const runOf = ({ container, node }: Subject): string => `${node} ${container.id} ${container.run?.startedAt}`;

/** Turns samples into the beginnings and ends of pressures. */
export class Pressures {
  readonly #open: Map<string, Open>;

  constructor(checkpoint = '[]') {
    this.#open = new Map(JSON.parse(checkpoint) as [string, Open][]);
  }

  get checkpoint(): string {
    return JSON.stringify([...this.#open]);
  }

  observe(subject: Subject, at: number, values: UsageValues): StoredRecord[] {
    const { node, role, container } = subject;
    const run = runOf(subject);
    const measured = {
      cpu_throttled: [values.throttledPercent, 100],
      memory_pressure: [values.memoryBytes, values.memoryLimitBytes],
      disk_pressure: [values.diskUsedBytes, values.diskCapacityBytes],
    };
    return PRESSURES.flatMap((pressure) => {
      const [used, limit = 0] = measured[pressure];
      if (used === undefined || limit === 0) {
        return [];
      }
      const key = `${pressure} ${run}`;
      const open = this.#open.get(key);
      const share = used / limit;
      const [begins, ends] = LEVELS[pressure];
      if (open !== undefined) {
        open.relievedAt = share < ends ? (open.relievedAt ?? at) : null;
        if (open.relievedAt !== null) {
          return at - open.relievedAt < RELIEF_MS ? [] : this.#end(key, open.relievedAt);
        }
      }
      if (open === undefined ? share < begins : at - open.recordedAt < REPEAT_MS) {
        return [];
      }
      const size = pressure !== 'cpu_throttled' && { limit_bytes: limit };
      const event = { event: pressure, node, role, workload: container.workload, share, ...size };
      this.#open.set(key, { event, run, recordedAt: at, relievedAt: null });
      return containerRecord(at, event, { stage: open === undefined ? 'began' : 'lasts' });
    });
  }

  /** Ends the pressures of the runs that are over. */
  keepOnly(runs: ReadonlySet<string>, at: number): StoredRecord[] {
    return [...this.#open].flatMap(([key, { run }]) => (runs.has(run) ? [] : this.#end(key, at)));
  }

  #end(key: string, at: number): StoredRecord {
    const { event } = this.#open.get(key)!;
    this.#open.delete(key);
    return containerRecord(at, event, { stage: 'ended' });
  }
}
