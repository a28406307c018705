import { formatMillis } from '#base/duration.ts';
import type { NodeProblems } from './nodeProblems.ts';
import type { NodeProblem, Tracer } from './tracer.ts';

export interface ConsenterAddress {
  readonly id: number;
  /** `host:port`. */
  readonly endpoint: string;
}

export interface OtherConsenter<Suspicion> {
  readonly id: number;
  readonly key: string;
  readonly problem: () => NodeProblem;
  /** Time of its last message. */
  heardAt: number;
  /** Evidence that it has failed since its last message. Its next message clears it. */
  suspicion: Suspicion | null;
}

/** The other consenters of a channel, and the records `consenter_unreachable` and `consenter_removed` about them. */
export class OtherConsenters<Suspicion> {
  readonly #tracer: Pick<Tracer, 'nodeEvent'>;
  readonly #problems: NodeProblems;
  readonly #channelId: string;
  readonly #node: number;
  readonly #others = new Map<number, OtherConsenter<Suspicion>>();

  /** @param node this orderer's consenter ID */
  constructor(tracer: Pick<Tracer, 'nodeEvent'>, problems: NodeProblems, channelId: string, node: number) {
    this.#tracer = tracer;
    this.#problems = problems;
    this.#channelId = channelId;
    this.#node = node;
  }

  get byId(): ReadonlyMap<number, OtherConsenter<Suspicion>> {
    return this.#others;
  }

  /** @param consenters all consenters, including this orderer */
  configure(consenters: readonly ConsenterAddress[]): void {
    for (const [id, { key, problem }] of this.#others) {
      if (!consenters.some((one) => one.id === id)) {
        this.#others.delete(id);
        this.#problems.forget(key);
        const error = `a configuration update removed consenter ${id}`;
        this.#tracer.nodeEvent({ ...problem(), event: 'consenter_removed' }, 'began', error);
      }
    }
    for (const { id, endpoint } of consenters.filter((one) => one.id !== this.#node)) {
      const other = { kind: 'orderer', address: endpoint, seat: `${this.#channelId}/${id}` } as const;
      this.#others.set(id, {
        id,
        key: `consenter ${id}`,
        heardAt: performance.now(),
        suspicion: null,
        ...this.#others.get(id),
        problem: () => ({ event: 'consenter_unreachable', channelId: this.#channelId, other }),
      });
    }
  }

  /** Cheap enough for each message. */
  heard(id: number): void {
    const other = this.#others.get(id);
    if (other !== undefined) {
      other.heardAt = performance.now();
      other.suspicion = null;
      this.#problems.works(other.key, other.problem);
    }
  }

  failed({ key, problem }: OtherConsenter<Suspicion>, error: string): void {
    this.#problems.failed(key, problem(), error);
  }

  silent({ id, key, problem }: OtherConsenter<Suspicion>, silenceMs: number): void {
    this.#problems.failed(
      key,
      { ...problem(), silenceMs },
      `consenter ${id} has not responded for ${formatMillis(silenceMs)}`,
    );
  }

  /** Ends the open problems, because this orderer no longer expects messages. */
  forget(): void {
    this.#others.forEach(({ key }) => this.#problems.forget(key));
  }
}
