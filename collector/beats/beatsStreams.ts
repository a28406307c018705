import type { Logger } from 'pino';
import { getOrMake } from '#base/getOrMake.ts';
import { type NodeEntry, selfOf } from '../nodesFile.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import type { StreamIntake } from '../pipeline/streamIntake.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';
import { BeatsStream, parseStreamCheckpoint, type StreamCheckpoint, type StreamOrigin } from './beatsStream.ts';
import type { HoldBudget } from './lineOrder.ts';
import { continuesStream } from './renamedSender.ts';
import type { ShippedLine } from './shippedLine.ts';
import { formatAlias, HostsByPath, keyOf, parseAlias, BEATS_KEY_PREFIX } from './streamKeys.ts';

/** Maximum number of streams in memory. Above it, the least recently used ones are closed. */
const MAX_STREAMS = 1024;
/** Maximum number of characters in waiting lines. */
const MAX_HELD = 64 * 1024 * 1024;

export interface BeatsStreamsOptions {
  readonly orderMs: number;
  readonly maxLineBytes: number;
}

export interface BeatsStreamsModules {
  readonly pipeline: RecordPipeline;
  readonly store: Pick<RecordStore, 'checkpoints'>;
  readonly nodes: readonly NodeEntry[];
  readonly logger: Logger;
  readonly onRepeated: () => void;
}

/** The streams of all shipped files, by host and path. A stream is opened at its first line and resumes from its checkpoint. */
export class BeatsStreams {
  readonly #options: BeatsStreamsOptions;
  readonly #modules: BeatsStreamsModules;
  readonly #budget: HoldBudget = { held: 0, max: MAX_HELD };
  /** In order of their last use. */
  readonly #streams = new Map<string, BeatsStream>();
  /** A cache, because consecutive lines usually belong to the same file. */
  #last: (Pick<ShippedLine, 'host' | 'path' | 'rebuilt'> & { readonly stream: BeatsStream }) | null = null;
  /** Maps the key of a renamed host to the key of its stream. */
  readonly #aliases = new Map<string, string>();
  #index: Promise<HostsByPath> | undefined;
  /** Pending lookups, by the line's own key and by the stream's key. */
  readonly #finding = new Map<string, Promise<BeatsStream>>();
  readonly #opening = new Map<string, Promise<BeatsStream>>();
  readonly #nodes: ReadonlyMap<string, NodeEntry>;

  constructor(options: BeatsStreamsOptions, modules: BeatsStreamsModules) {
    this.#options = options;
    this.#modules = modules;
    this.#nodes = new Map(modules.nodes.map((node) => [node.name, node]));
  }

  /** Returns the stream of a line, or a promise if its checkpoint must be read first. */
  of(line: ShippedLine): BeatsStream | Promise<BeatsStream> {
    const last = this.#last;
    if (last !== null && last.path === line.path && last.host === line.host && last.rebuilt === line.rebuilt) {
      return last.stream;
    }
    const ownKey = keyOf(line);
    const key = this.#aliases.get(ownKey) ?? ownKey;
    const stream = this.#streams.get(key);
    if (stream === undefined) {
      return shared(this.#finding, ownKey, () => this.#find(ownKey, line));
    }
    this.#streams.delete(key);
    this.#streams.set(key, stream);
    const { host, path, rebuilt } = line;
    this.#last = { host, path, rebuilt, stream };
    return stream;
  }

  /** Makes the streams resume from their checkpoints, because another process may have continued them. */
  reload(): Promise<void> {
    this.#index = undefined;
    return this.#close([...this.#streams]);
  }

  /** Opens the streams whose checkpoints hold lines back, because a crashed node sends no line that would open them. */
  async resumeHolding(): Promise<void> {
    const { store, logger } = this.#modules;
    try {
      for (const [key, text] of await store.checkpoints(BEATS_KEY_PREFIX)) {
        const origin = parseStreamCheckpoint(text)?.holding;
        if (origin !== undefined && !this.#streams.has(key)) {
          await shared(this.#opening, key, () => this.#open(key, origin));
        }
      }
    } catch (error) {
      logger.warn({ err: error }, 'failed to resume shipped logs, each resumes at its next line');
    }
  }

  /** Drops the lines that wait for earlier ones. Close the connections first. */
  discardHeld(): void {
    for (const stream of this.#streams.values()) {
      stream.discardHeld();
    }
  }

  async #find(ownKey: string, line: ShippedLine): Promise<BeatsStream> {
    const key = this.#aliases.get(ownKey) ?? (await this.#resolve(ownKey, line));
    if (key !== ownKey) {
      this.#aliases.set(ownKey, key);
    }
    return this.#streams.get(key) ?? shared(this.#opening, key, () => this.#open(key, line));
  }

  async #open(key: string, line: StreamOrigin): Promise<BeatsStream> {
    await this.#makeRoom();
    const { pipeline, logger, onRepeated } = this.#modules;
    const checkpoint = await this.#checkpoint(key);
    const node = line.node === undefined ? undefined : this.#nodes.get(line.node);
    // Keep the node name that the checkpoint has saved, because record IDs depend on that name.
    const name = checkpoint?.name ?? line.node ?? line.name;
    const stream = new BeatsStream({
      name,
      checkpoint,
      holdMs: this.#options.orderMs,
      budget: this.#budget,
      maxLineBytes: this.#options.maxLineBytes,
      onRepeated,
    });
    const where = `${line.host}:${line.path}`;
    const self = node === undefined ? (line.node === undefined ? undefined : { name: line.node }) : selfOf(node);
    const holding = { host: line.host, path: line.path, name, node: line.node };
    const intake: StreamIntake = pipeline.openStream({
      key,
      name,
      ...(self === undefined ? {} : { self }),
      ...(checkpoint === null ? {} : { snapshot: checkpoint.decoder }),
      file: () => where,
      position: () => ({ ...stream.position(), ...(intake.isHolding && { holding }) }),
      lineNumber: () => stream.lines,
    });
    stream.connect(intake);
    intake.releaseLater();
    this.#streams.set(key, stream);
    logger.info({ host: line.host, path: line.path, resumed: checkpoint !== null }, 'opened shipped log');
    return stream;
  }

  /** Finds the key of the stream that a line belongs to. That is the line's own key, unless its host was renamed. */
  async #resolve(key: string, line: ShippedLine): Promise<string> {
    const { store, pipeline, logger } = this.#modules;
    const text = await this.#stored(key);
    if (text !== undefined) {
      return parseAlias(text) ?? key;
    }
    const index = await (this.#index ??= HostsByPath.load(store).catch((error: unknown) => {
      this.#index = undefined;
      throw error;
    }));
    const matches: string[] = [];
    for (const host of index.of(line.path)) {
      const other = keyOf({ ...line, host });
      const position = this.#streams.get(other)?.position() ?? (await this.#checkpoint(other));
      if (position !== null && continuesStream(line, host, position)) {
        matches.push(host);
      }
    }
    const [earlier] = matches;
    if (earlier === undefined || matches.length > 1) {
      index.add(line.path, line.host);
      return key;
    }
    const continued = keyOf({ ...line, host: earlier });
    pipeline.addRecords([], [key, formatAlias(continued)]);
    logger.info({ host: line.host, earlier, path: line.path }, 'shipped log continues under a new host name');
    return continued;
  }

  async #checkpoint(key: string): Promise<StreamCheckpoint | null> {
    const text = await this.#stored(key);
    const checkpoint = text === undefined ? null : parseStreamCheckpoint(text);
    if (text !== undefined && checkpoint === null) {
      this.#modules.logger.warn({ key }, 'invalid checkpoint, starting without it');
    }
    return checkpoint;
  }

  async #stored(key: string): Promise<string | undefined> {
    const { store, logger } = this.#modules;
    try {
      return (await store.checkpoints(key)).get(key);
    } catch (error) {
      // Fail if the store is unavailable, because starting without the checkpoint would lose the decoder's state.
      logger.warn({ err: error, key }, 'failed to read checkpoint');
      throw error;
    }
  }

  async #makeRoom(): Promise<void> {
    if (this.#streams.size >= MAX_STREAMS) {
      await this.#close([...this.#streams].slice(0, Math.ceil(MAX_STREAMS / 8)));
    }
  }

  /** Removes streams from memory after their records and checkpoints are stored, unless they are in use. */
  async #close(resting: readonly (readonly [key: string, stream: BeatsStream])[]): Promise<void> {
    const lines = resting.map(([, stream]) => stream.lines);
    if (!(await this.#modules.pipeline.written())) {
      return;
    }
    for (const [index, [key, stream]] of resting.entries()) {
      if (stream.lines === lines[index] && !stream.holds) {
        this.#streams.delete(key);
      }
    }
    // The aliases were stored with the streams' checkpoints, so they can be dropped.
    this.#aliases.clear();
    this.#last = null;
  }
}

/** Runs `start`, unless it is running for this key already. */
function shared<T>(running: Map<string, Promise<T>>, key: string, start: () => Promise<T>): Promise<T> {
  return getOrMake(running, key, () => start().finally(() => running.delete(key)));
}
