import type { Logger } from 'pino';
import type { Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { requireSeen, type Seen } from '../../http/seenVersion.ts';
import type { NewSavedLogSpec, SavedLogSpec, SavedLogSpecs } from './savedLogSpecs.ts';
import { acceptedSpec, sameSpec } from './logSpecText.ts';
import { MonitoringError, NO_TROUBLE, type Trouble, troubleOf } from '../monitoringError.ts';
import type { NodeClient } from '../nodes/nodeClient.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';

const TEXTS = defineTexts('logSpecs', {
  stopping: ['FTL is stopping and does not accept changes', 'FTL 正在停止，不接受更改'],
  notSaved: [
    'FTL cannot save the node’s current log specification in its data folder or store ({code}), so it did not change anything',
    'FTL 无法在其数据文件夹或存储中保存该节点当前的日志规范（{code}），因此未作任何更改',
  ],
  changedBy: ['{by} has set {spec}.', '{by} 已设置 {spec}。'],
  notMonitored: ['it is not in the list of monitored nodes any more', '它已不在受监控节点的列表中'],
});

/** A temporary log specification. `problem` says why the last attempt to restore the previous specification failed. */
export interface LogSpecChange extends Trouble {
  readonly spec: string;
  /** The specification to restore. */
  readonly restores: string;
  /** Milliseconds since 1970. */
  readonly until: number;
  readonly by: string;
}

export interface LogSpecState {
  /** The node's current specification. */
  readonly spec: string;
  readonly change: LogSpecChange | null;
}

export interface LogSpecOptions {
  /** Milliseconds between attempts to restore a specification. */
  readonly retryMs: number;
  /** Milliseconds after which FTL gives up. A node that is unreachable for so long has stopped, and starts with its configured specification. */
  readonly giveUpMs: number;
  /** Milliseconds after which this process takes over a restore that another process has missed. */
  readonly othersMs: number;
}

export interface LogSpecModules {
  readonly client: NodeClient;
  readonly logger: Logger;
  /** Specifications to restore. */
  readonly held: SavedLogSpecs;
  /** The node's current target; null if it is not monitored any more. */
  readonly target: (id: string) => NodeTarget | null;
}

const LOG_SPECS: LogSpecOptions = { retryMs: 10_000, giveUpMs: 3_600_000, othersMs: 60_000 };
const MAX_OURS = 8;
/** Tolerance for the difference between timers and the clock. */
const SLACK_MS = 1000;
/** The maximum duration of a change, even if the clock was wrong. */
const MAX_HOLD_MS = 4 * 3_600_000;

/**
 * Changes log specifications of nodes temporarily. Restores them when the time is over, when the server stops, or, if the server was
 * killed, after its next start: the previous specification is saved before anything is changed. A specification that someone else has set
 * in the meantime is kept.
 */
export class LogSpecs {
  readonly #options: LogSpecOptions;
  readonly #modules: LogSpecModules;
  /** Logs at level info regardless of the server's log level, because changes to nodes must be traceable. */
  readonly #changeLog: Logger;
  readonly #startedAt = Date.now();
  readonly #timers = new Map<string, NodeJS.Timeout>();
  /** Targets of the changed nodes, which may be removed from the list of targets before the specification is restored. */
  readonly #targets = new Map<string, NodeTarget>();
  readonly #problems = new Map<string, Trouble>();
  /** Serialises the operations on each node, because a change consists of several requests. */
  readonly #turns = new Map<string, Promise<unknown>>();
  #watch: Timer | undefined;
  #closed = false;

  constructor(options: Partial<LogSpecOptions>, modules: LogSpecModules) {
    this.#options = { ...LOG_SPECS, ...options };
    this.#modules = modules;
    this.#changeLog = modules.logger.child({}, { level: 'info' });
  }

  /** Resumes the changes of earlier processes, and keeps looking for those of other processes, which may die before they restore them. */
  async resume(): Promise<void> {
    this.#watch ??= onTicks(this.#options.othersMs, () => void this.resume());
    for (const { id } of await this.#modules.held.all()) {
      await this.#inTurn(id, async () => this.#timers.has(id) || this.#takeOver(id));
    }
  }

  /** @throws MonitoringError */
  async read(target: NodeTarget): Promise<LogSpecState> {
    return this.#stateOf(target, await this.#modules.client.logSpec(target));
  }

  /** All temporary changes by node ID. Not verified with the nodes. */
  async changes(): Promise<ReadonlyMap<string, LogSpecChange>> {
    const all = await this.#modules.held.all();
    return new Map(all.map((held) => [held.id, this.#changeOf(held, held.ours.at(-1) as string)]));
  }

  /**
   * Changes the specification temporarily. After a second change, FTL still restores the specification from before the first.
   * @throws MonitoringError `refused` if the node rejects the specification, `not_kept` if the previous one cannot be saved
   */
  change(target: NodeTarget, spec: string, forMs: number, by: string, seen?: Seen): Promise<LogSpecState> {
    const { client, held } = this.#modules;
    const { id } = target;
    return this.#inTurn(id, async () => {
      const before = await this.#readSeen(target, seen);
      if (this.#closed) {
        throw new MonitoringError('stopping', TEXTS.stopping());
      }
      const earlier = before.change === null ? null : await held.get(id);
      const restores = before.change?.restores ?? before.spec;
      const until = Date.now() + forMs;
      const ours = [...(earlier?.ours ?? []), spec].slice(-MAX_OURS);
      await this.#writeDown({ id, restores, ours, until, by });
      this.#problems.delete(id);
      this.#targets.set(id, target);
      try {
        await client.putLogSpec(target, spec);
      } catch (error) {
        if (mayHaveArrived(error)) {
          this.#arm(id, forMs);
        } else {
          await this.#tidy(id, () => (earlier === null ? held.remove(id) : held.save(earlier)));
        }
        throw error;
      }
      this.#changeLog.info(
        { node: id, spec, restores, until: new Date(until).toISOString(), by },
        'log specification changed temporarily',
      );
      if (sameSpec(spec, restores)) {
        await this.#forget(id);
      } else {
        if (ours.length > 1) {
          await this.#tidy(id, () => held.save({ id, restores, ours: [spec], until, by }));
        }
        this.#arm(id, forMs);
      }
      // The node has accepted the change, so a failed read is not an error.
      return this.#stateOf(target, await client.logSpec(target).catch(() => spec));
    });
  }

  /** Restores the previous specification immediately. @throws MonitoringError */
  restore(target: NodeTarget, by: string, seen?: Seen): Promise<LogSpecState> {
    const { client } = this.#modules;
    return this.#inTurn(target.id, async () => {
      const { change } = await this.#readSeen(target, seen);
      if (change !== null) {
        await client.putLogSpec(target, acceptedSpec(change.restores));
        this.#changeLog.info({ node: target.id, spec: change.restores, by }, 'log specification restored');
      }
      await this.#forget(target.id);
      return this.read(target);
    });
  }

  /** Restores all specifications. A failure is logged, and is retried at the next start if the entry was saved to a folder. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#watch?.cancel();
    await Promise.allSettled(this.#turns.values());
    // Restore the changes of this process and of earlier processes, but not those of other running processes.
    const all = (await this.#modules.held.all()).filter((held) => !this.#modules.held.isOfAnother(held));
    await Promise.all(all.map(({ id }) => this.#restore(id)));
    for (const timer of this.#timers.values()) {
      clearTimeout(timer);
    }
    this.#timers.clear();
  }

  /** @throws ApiProblem `decided_meanwhile` if a temporary change is active that the person has not seen */
  async #readSeen(target: NodeTarget, seen: Seen): Promise<LogSpecState> {
    const state = await this.read(target);
    if (state.change !== null) {
      const { until, by, spec } = state.change;
      requireSeen(seen, new Date(until).toISOString(), TEXTS.changedBy({ by, spec }));
    }
    return state;
  }

  async #stateOf({ id }: NodeTarget, spec: string): Promise<LogSpecState> {
    const held = await this.#modules.held.get(id);
    const isOurs = held?.ours.some((one) => sameSpec(one, spec)) === true;
    return { spec, change: isOurs ? this.#changeOf(held, spec) : null };
  }

  #changeOf({ id, restores, until, by }: SavedLogSpec, spec: string): LogSpecChange {
    return { spec, restores, until, by, ...(this.#problems.get(id) ?? NO_TROUBLE) };
  }

  /** @throws MonitoringError */
  async #writeDown(held: NewSavedLogSpec): Promise<void> {
    try {
      await this.#modules.held.save(held);
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      this.#modules.logger.warn(
        { node: held.id, reason: message },
        'log specification not changed, failed to save the previous one',
      );
      throw new MonitoringError('not_kept', TEXTS.notSaved({ code }), { cause: error });
    }
  }

  async #takeOver(id: string): Promise<void> {
    const { held: kept, logger } = this.#modules;
    const held = await kept.get(id);
    if (held === null || this.#closed) {
      return;
    }
    const { restores, ours, by } = held;
    const until = Math.min(held.until, Date.now() + MAX_HOLD_MS);
    this.#arm(id, Math.max(0, until - Date.now()) + this.#graceMs(held));
    if (kept.isOfAnother(held)) {
      return;
    }
    await this.#tidy(id, () => kept.save({ id, restores, ours, until, by }));
    logger.info(
      { node: id, restores, until: new Date(until).toISOString(), by },
      'resumed temporary log specification',
    );
  }

  /** Milliseconds to wait after a change expires, so that the process that made it can restore the specification first. */
  #graceMs(held: SavedLogSpec): number {
    return this.#modules.held.isOfAnother(held) ? this.#options.othersMs : 0;
  }

  #restore(id: string): Promise<void> {
    return this.#inTurn(id, async () => {
      const { client, held: kept, logger, target: targetOf } = this.#modules;
      const held = await kept.get(id);
      if (held === null) {
        this.#disarm(id);
        return;
      }
      const left = held.until - Date.now();
      if (left > SLACK_MS && (!this.#closed || kept.isOfAnother(held))) {
        // The change was extended, by this process or by another one.
        if (!this.#closed) {
          this.#arm(id, Math.min(left, MAX_HOLD_MS) + this.#graceMs(held));
        }
        return;
      }
      const { restores } = held;
      try {
        const target = targetOf(id) ?? this.#targets.get(id) ?? null;
        if (target === null) {
          throw new MonitoringError('unreachable', TEXTS.notMonitored());
        }
        const { spec, change } = await this.read(target);
        if (change !== null) {
          await client.putLogSpec(target, acceptedSpec(restores));
        }
        await this.#forget(id);
        if (change !== null) {
          this.#changeLog.info({ node: id, spec: restores }, 'log specification restored');
        } else if (!sameSpec(spec, restores)) {
          logger.info({ node: id, spec }, 'log specification was changed by someone else, not restored');
        }
      } catch (error) {
        await this.#notRestored(held, error);
      }
    });
  }

  async #notRestored({ id, restores, until }: SavedLogSpec, error: unknown): Promise<void> {
    const { held, logger } = this.#modules;
    const { retryMs, giveUpMs } = this.#options;
    const reason = error instanceof MonitoringError ? error.message : String(error);
    if (this.#closed && hasStopped(error)) {
      logger.info({ node: id, reason }, 'log specification not restored, node has stopped');
      await this.#forget(id);
      return;
    }
    const refused = error instanceof MonitoringError && error.code === 'refused';
    const tooLong = Date.now() - Math.max(until, this.#startedAt) > giveUpMs;
    if (refused || tooLong || (this.#closed && !held.lasting)) {
      logger.warn({ node: id, restores, reason }, 'failed to restore log specification, giving up');
      await this.#forget(id);
    } else if (this.#closed) {
      logger.warn({ node: id, restores, reason }, 'failed to restore log specification, retrying at the next start');
    } else {
      logger.warn({ node: id, restores, reason }, 'failed to restore log specification, retrying');
      this.#problems.set(id, error instanceof MonitoringError ? troubleOf(error) : { problem: reason });
      this.#arm(id, retryMs);
    }
  }

  #arm(id: string, afterMs: number): void {
    clearTimeout(this.#timers.get(id));
    // `close` restores the rest.
    this.#timers.set(id, setTimeout(() => void this.#restore(id), afterMs).unref());
  }

  #disarm(id: string): void {
    clearTimeout(this.#timers.get(id));
    this.#timers.delete(id);
    this.#targets.delete(id);
    this.#problems.delete(id);
  }

  async #forget(id: string): Promise<void> {
    this.#disarm(id);
    await this.#tidy(id, () => this.#modules.held.remove(id));
  }

  /** Only logs a failure. A stale entry does no harm, because FTL restores only specifications that the node still has. */
  async #tidy(id: string, work: () => Promise<void>): Promise<void> {
    await work().catch((error: unknown) =>
      this.#modules.logger.warn({ node: id, reason: String(error) }, 'failed to update saved log specification'),
    );
  }

  async #inTurn<T>(id: string, work: () => Promise<T>): Promise<T> {
    const before = this.#turns.get(id) ?? Promise.resolve();
    const turn = before.then(work, work);
    this.#turns.set(id, turn);
    try {
      return await turn;
    } finally {
      if (this.#turns.get(id) === turn) {
        this.#turns.delete(id);
      }
    }
  }
}

/** The node has stopped. It starts with its configured specification. */
function hasStopped(error: unknown): boolean {
  const { cause } = error as { readonly cause?: { readonly code?: string } };
  return cause?.code === 'ECONNREFUSED';
}

/** Whether the node may have processed the request although the response was lost. */
function mayHaveArrived(error: unknown): boolean {
  return error instanceof MonitoringError && (error.code === 'timeout' || error.code === 'unreachable');
}
