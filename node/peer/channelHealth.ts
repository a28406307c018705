import type { NodeProblems } from '#node/tracing/nodeProblems.ts';
import { recordedText } from '#base/errorText.ts';

/** A channel that has stopped committing blocks, as health checks report it. */
export interface FailedChannel {
  readonly component: string;
  readonly reason: string;
}

const stopOf = (channelId: string) => [`channel ${channelId}`, { event: 'channel_stopped', channelId }] as const;

/**
 * Failed channels of a peer: those that could not be opened at the start, and those that failed since. Each is recorded as
 * `channel_stopped` until it is open again, so that it becomes an incident.
 */
export class ChannelHealth {
  readonly #open = new Map<string, { readonly failure: string | null }>();
  readonly #notOpened = new Map<string, string>();
  readonly #problems: NodeProblems;
  #starting = true;

  constructor(problems: NodeProblems) {
    this.#problems = problems;
    problems.watch(async () => this.#failures().forEach((reason, id) => problems.failed(...stopOf(id), reason)));
  }

  /** @returns whether the channel had failed before */
  opened(channel: { readonly channelId: string; readonly failure: string | null }): boolean {
    const { channelId } = channel;
    const hadFailed = this.#notOpened.delete(channelId) || this.#open.has(channelId);
    this.#open.set(channelId, channel);
    if (hadFailed) {
      const [key, problem] = stopOf(channelId);
      this.#problems.works(key, () => problem);
    }
    return hadFailed;
  }

  /**
   * Records a channel that could not be opened. An open channel reports its own failures, and a channel
   * that the peer failed to join does not count.
   */
  failed(channelId: string, error: unknown): void {
    if (this.#starting || this.#notOpened.has(channelId)) {
      this.#notOpened.set(channelId, recordedText(error));
    }
    const reason = this.#failures().get(channelId);
    if (reason !== undefined) {
      this.#problems.began(...stopOf(channelId), reason);
    }
  }

  /** Call this when the peer's startup has tried to open all channels. */
  allOpen(): void {
    this.#starting = false;
  }

  check(): readonly FailedChannel[] {
    return Array.from(this.#failures(), ([channelId, reason]) => ({ component: `channel ${channelId}`, reason }));
  }

  /** The reasons by channel. */
  #failures(): Map<string, string> {
    const open = [...this.#open].flatMap(([id, { failure }]) => (failure === null ? [] : [[id, failure] as const]));
    return new Map([...open, ...this.#notOpened]);
  }
}
