import type { ContainerEvent } from '#trace/record/containerEvent.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { type ExampleNode, ORDERERS, PEERS, stored, T0 } from './exampleNetwork.ts';

/** Builds the events that a platform reports for one container of the example network. Times are those of a `Scenario`. */
export class ContainerEvents {
  readonly records: StoredRecord[] = [];
  readonly #common: Pick<ContainerEvent, 'node' | 'role' | 'workload'>;
  #startedAt = 0;

  constructor(node: ExampleNode, role: ContainerEvent['role'] = node.kind, workload = node.name) {
    this.#common = { node: node.id, role, workload };
    this.start(-61);
  }

  add(second: number, event: ContainerEvent['event'], details: object = {}, fields: object = {}): this {
    const container = { ...this.#common, event, ...details };
    this.records.push(
      stored(T0 + Math.round(second * 1e6), null, { point: 'container.event', source: 'record', container, ...fields }),
    );
    return this;
  }

  start(second: number, image = 'fabric:3.1.4'): this {
    this.#startedAt = second;
    return this.add(second, 'started', { image });
  }

  exit(second: number, code: number, event: ContainerEvent['event'] = 'exited', error?: string): this {
    const duration_us = Math.round((second - this.#startedAt) * 1e6);
    return this.add(second, event, { exit_code: code, limit_bytes: 2 ** 29 }, { duration_us, error });
  }

  stopping(second: number): this {
    return this.add(second, 'stopping', {}, { duration_us: Math.round((second - this.#startedAt) * 1e6) });
  }

  unobserved(second: number, stage = 'began'): this {
    return this.add(second, 'unobserved', {}, { stage });
  }

  outOfMemory(second: number): this {
    return this.exit(second, 137, 'out_of_memory');
  }

  pause(second: number, stage = 'began'): this {
    return this.add(second, 'paused', {}, { stage });
  }

  pressure(second: number, event: ContainerEvent['event'], stage = 'began'): this {
    return this.add(second, event, { share: 0.96, limit_bytes: 2 ** 30 }, { stage });
  }
}

export const allExited = (second: number, code = 0): ContainerEvents[] =>
  [...PEERS, ...ORDERERS].map((node) => new ContainerEvents(node).exit(second, code));
