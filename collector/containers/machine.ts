import { SLOW_PING_MS } from '#trace/checkpoints/savedInventories.ts';
import type { Text } from '#trace/texts/text.ts';
import { SourceProblem } from '../sourceProblem.ts';
import type { ContainerContext } from './containerContext.ts';
import { Failure } from './failure.ts';
import type { Container } from './platform.ts';
import { TEXTS } from './texts.ts';

/** The interval between pings, as a multiple of `pollMs`. */
const PING_POLLS = 8;
/** Even a busy machine answers within this time. It is well below the time after which a collector counts as stopped. */
const GIVE_UP_MS = 12_000;

/** The engine or kubelet that serves some containers. It is pinged, because if it hangs, their logs stay open and silent. */
export class Machine {
  /** The container that the ping asks about. */
  container: Container;
  readonly #context: ContainerContext;
  readonly #failure: Failure;
  readonly #onPing: () => void;
  readonly #stop = new AbortController();
  #answeredAt: number;
  #timer: NodeJS.Timeout | undefined;

  constructor(container: Container, context: ContainerContext, onPing: () => void) {
    this.container = container;
    this.#context = context;
    this.#failure = new Failure(context);
    this.#onPing = onPing;
    this.#answeredAt = context.clock();
    this.#schedule();
  }

  /** Why the last ping failed, or that it is slow. */
  get problem(): Text | undefined {
    return this.#failure.text;
  }

  /** True after a single slow or failed ping, which may only mean that the machine was busy. */
  get isInDoubt(): boolean {
    return this.#failure.count === 1;
  }

  /** The time of the machine's last response, if it has stopped responding; otherwise null. */
  get awaySince(): number | null {
    return this.#failure.count > 1 ? this.#answeredAt : null;
  }

  stop(): void {
    this.#stop.abort();
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    this.#timer = setTimeout(() => void this.#ping(), PING_POLLS * this.#context.options.pollMs).unref();
  }

  async #ping(): Promise<void> {
    const { platform, clock } = this.#context;
    const { machine } = this.container;
    const silence = new SourceProblem(
      machine === undefined ? TEXTS.engineHangs({ name: platform.name }) : TEXTS.kubeletHangs({ machine }),
    );
    const late = AbortSignal.timeout(GIVE_UP_MS);
    const slow = setTimeout(() => this.#failure.note(silence), SLOW_PING_MS).unref();
    try {
      await platform.ping(this.container, AbortSignal.any([late, this.#stop.signal]));
      this.#failure.clear();
      this.#answeredAt = clock();
    } catch (error) {
      if (!this.#stop.signal.aborted) {
        this.#failure.note(late.aborted ? silence : error);
      }
    }
    clearTimeout(slow);
    if (!this.#stop.signal.aborted) {
      this.#onPing();
      this.#schedule();
    }
  }
}
