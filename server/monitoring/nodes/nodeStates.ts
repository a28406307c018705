import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { MonitoringError, StarvedError, type Trouble, troubleOf } from '../monitoringError.ts';
import type { FailedCheck, NodeClient } from './nodeClient.ts';
import type { NodeTarget } from './nodeTarget.ts';

const TEXTS = defineTexts('nodeStates', {
  failed: ['The health check failed.', '健康检查失败。'],
});

/** The health and version of a node. `problem` says why the health check failed. */
export interface NodeState extends Trouble {
  readonly target: NodeTarget;
  /** `failing`: the node reports failed checks. `unreachable`: it does not respond. */
  readonly health: 'ok' | 'failing' | 'unreachable';
  readonly failedChecks: readonly FailedCheck[];
  /** Null if the request failed. */
  readonly version: string | null;
  /** Milliseconds since 1970. */
  readonly checkedAt: number;
}

/** Cache duration in milliseconds, because many users may open the same page. */
const CACHE_MS = 3000;
/** Concurrent health checks. A high number limits how long unreachable nodes delay the page. */
const CONCURRENCY = 32;

/** Health and version of the nodes, requested on demand. */
export class NodeStates {
  readonly #client: NodeClient;
  readonly #targets: () => readonly NodeTarget[];
  readonly #now: () => number;
  readonly #stop = new AbortController();
  readonly #known = new Map<string, { readonly until: number; readonly state: Promise<NodeState> }>();
  /** The last state of each node. */
  readonly #last = new Map<string, NodeState>();

  constructor(client: NodeClient, targets: () => readonly NodeTarget[], now: () => number = Date.now) {
    this.#client = client;
    this.#targets = targets;
    this.#now = now;
  }

  /** The state of every target. */
  all(): Promise<readonly NodeState[]> {
    const targets = this.#targets();
    const ids = new Set(targets.map(({ id }) => id));
    for (const id of this.#known.keys()) {
      if (!ids.has(id)) {
        this.#known.delete(id);
      }
    }
    for (const id of this.#last.keys()) {
      if (!ids.has(id)) {
        this.#last.delete(id);
      }
    }
    return this.ofEach(targets);
  }

  async ofEach(targets: readonly NodeTarget[]): Promise<readonly NodeState[]> {
    const states: NodeState[] = [];
    const queue = [...targets.entries()];
    const work = async (): Promise<void> => {
      for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
        states[next[0]] = await this.of(next[1]);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    return states;
  }

  /** The last known states, without a new request. */
  last(targets: readonly NodeTarget[]): readonly NodeState[] {
    return targets.flatMap(({ id }) => this.#last.get(id) ?? []);
  }

  of(target: NodeTarget): Promise<NodeState> {
    const known = this.#known.get(target.id);
    if (known !== undefined && known.until > this.#now()) {
      return known.state;
    }
    const state = this.#look(target).then((found) => {
      this.#last.set(target.id, found);
      return found;
    });
    this.#known.set(target.id, { until: this.#now() + CACHE_MS, state });
    return state;
  }

  /** Cancels running requests. */
  close(): void {
    this.#stop.abort();
  }

  async #look(target: NodeTarget): Promise<NodeState> {
    const [health, version] = await Promise.allSettled([
      this.#client.health(target, this.#stop.signal),
      this.#client.version(target, this.#stop.signal),
    ]);
    const at = { target, version: version.status === 'fulfilled' ? version.value : null, checkedAt: this.#now() };
    if (health.status === 'rejected') {
      const last = this.#last.get(target.id);
      // A starved check says nothing new, so the last state stays, with its time.
      if (health.reason instanceof StarvedError && last !== undefined) {
        return { ...last, target, ...troubleOf(health.reason) };
      }
      const error = health.reason instanceof MonitoringError ? health.reason : messageOf(TEXTS.failed());
      return { ...at, health: 'unreachable', failedChecks: [], ...troubleOf(error) };
    }
    const failed = health.value;
    return { ...at, health: failed.length === 0 ? 'ok' : 'failing', failedChecks: failed, problem: null };
  }
}
