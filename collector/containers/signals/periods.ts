import type { ContainerEvent } from '#trace/record/containerEvent.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { containerRecord, type Subject } from './containerRecords.ts';
import { runOf } from './pressures.ts';

type Open = readonly [key: string, event: ContainerEvent, since: number];

const eventOf = (event: ContainerEvent['event'], { node, role, container }: Subject): ContainerEvent => ({
  event,
  node,
  role,
  workload: container.workload,
});

/** Records when pauses and log outages begin and end, as FTL notices them. No platform remembers their times. */
export class Periods {
  #open: ReadonlyMap<string, ContainerEvent>;
  #endedAt = -Infinity;

  constructor(checkpoint = '[]') {
    this.#open = new Map(JSON.parse(checkpoint) as [string, ContainerEvent][]);
  }

  get checkpoint(): string {
    return JSON.stringify([...this.#open]);
  }

  observe(running: readonly Subject[], at: number): StoredRecord[] {
    const before = this.#open;
    const open = [
      ...running
        .filter(({ container }) => container.isPaused)
        .map((one): Open => [runOf(one), eventOf('paused', one), at]),
      // A node is unobserved only if all its containers are, because the pod of a lost machine stays listed beside its replacement.
      ...Map.groupBy(running, ({ node, role }) => `${node} ${role}`)
        .entries()
        .filter(([, same]) => same.every(({ blindSince }) => blindSince != null))
        .map(([slot, [one]]): Open => [slot, eventOf('unobserved', one!), one!.blindSince!]),
    ];
    this.#open = new Map(open.map(([key, event]) => [key, event]));
    const ended = [...before].filter(([key]) => !this.#open.has(key));
    this.#endedAt = ended.length > 0 ? at : this.#endedAt;
    return [
      ...ended.map(([, event]) => containerRecord(at, event, { stage: 'ended' })),
      ...open
        .filter(([key]) => !before.has(key))
        // A period must begin after the previous period has ended.
        .map(([, event, since]) => containerRecord(Math.max(since, this.#endedAt + 1), event, { stage: 'began' })),
    ];
  }
}
