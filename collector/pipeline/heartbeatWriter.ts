import { type Heartbeat, HEARTBEAT_MS, HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import type { CheckpointSource } from './batcher.ts';
import type { ReadMarkerOptions } from './readMark.ts';

type HeartbeatOptions = Pick<ReadMarkerOptions, 'id' | 'readUntil' | 'clock' | 'write'> & { readonly since: number };

/** Saves a heartbeat in the store, which shows that the collector is running. */
export class HeartbeatWriter implements CheckpointSource {
  readonly #options: HeartbeatOptions;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: HeartbeatOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = setInterval(() => this.#options.write(this), HEARTBEAT_MS);
    this.#timer.unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  checkpoint(): readonly [key: string, value: string] | null {
    const until = this.#options.readUntil();
    if (until === null) {
      return null;
    }
    const beat: Heartbeat = { since: this.#options.since, until, at: this.#options.clock() };
    return [HEARTBEAT_PREFIX + this.#options.id, JSON.stringify(beat)];
  }
}
