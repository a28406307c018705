import { hash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { isKnownLine } from '../decoders/registry.ts';
import { type NodeEntry, selfOf } from '../nodesFile.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';
import type { StreamIntake } from '../pipeline/streamIntake.ts';
import type { LogOrigin } from './logOrigin.ts';
import { OtlpError } from './otlpError.ts';
import { type LogPart, markOf } from './requestLines.ts';

const KEY_PREFIX = 'otlp-log:';
const MAX_STREAMS = 1024;
/** Remembering a few parts is enough to detect repeats, because a sender retries only requests that got no response. */
const MAX_REMEMBERED_PARTS = 64;
/** Lines at each end of a part that decide whether an unknown log is a node's. */
const PROBED_LINES = 50;
const LINES_AT_ONCE = 500;

const Checkpoint = z.object({
  name: z.string(),
  node: z.string().optional(),
  /** The latest parts, with the number of their lines that were decoded. OTLP has no offsets. */
  parts: z.array(z.object({ mark: z.string(), lines: z.int() })),
  isHolding: z.boolean(),
  decoder: z.unknown(),
});
type Checkpoint = z.infer<typeof Checkpoint>;
const parseCheckpoint = (text = ''): Checkpoint | undefined => Checkpoint.safeParse(tryParseJson(text)).data;

interface Stream {
  readonly intake: StreamIntake;
  readonly parts: Checkpoint['parts'];
}

export interface LogStreamsModules {
  readonly pipeline: RecordPipeline;
  readonly store: Pick<RecordStore, 'checkpoints'>;
  readonly nodes: readonly NodeEntry[];
}

/** Passes the lines of each node's log to its decoder once, as if the file were local. */
export class LogStreams {
  readonly #modules: LogStreamsModules;
  /** In order of their last use. */
  readonly #open = new Map<string, Stream>();
  /** The keys of all logs of nodes. */
  readonly #known = new Set<string>();

  constructor(modules: LogStreamsModules) {
    this.#modules = modules;
  }

  get hasAny(): boolean {
    return this.#known.size > 0;
  }

  async resume(): Promise<void> {
    for (const [key, text] of await this.#modules.store.checkpoints(KEY_PREFIX)) {
      const checkpoint = parseCheckpoint(text);
      this.#known.add(key);
      // Reopen a stream with held lines, because a crashed node sends no line that would release them.
      if (checkpoint?.isHolding === true) {
        this.#open.set(key, this.#create(key, { name: checkpoint.name, node: checkpoint.node }, checkpoint));
      }
    }
  }

  /**
   * Calls must not overlap.
   * @returns false for the log of another program, which is discarded
   * @throws OtlpError `busy`
   */
  async add(part: LogPart): Promise<boolean> {
    const { origin, lines } = part;
    const key = KEY_PREFIX + hash('sha256', origin.id).slice(0, 16);
    const probed = lines.toSpliced(PROBED_LINES, lines.length - 2 * PROBED_LINES);
    if (!this.#known.has(key) && origin.node === undefined && !probed.some(isKnownLine)) {
      return false;
    }
    const stream = this.#open.get(key) ?? (await this.#load(key, origin));
    this.#known.add(key);
    this.#open.delete(key);
    this.#open.set(key, stream);
    const { intake, parts } = stream;
    const mark = markOf(part);
    let done = parts.find((one) => one.mark === mark);
    if (done === undefined) {
      done = { mark, lines: 0 };
      parts.push(done);
      parts.splice(0, parts.length - MAX_REMEMBERED_PARTS);
    }
    // Count each line before decoding it, because a batch can end after any line and its checkpoint must include that line.
    while (done.lines < lines.length) {
      intake.text(lines[done.lines++]!, undefined);
      if (done.lines % LINES_AT_ONCE === 0) {
        await setImmediate();
      }
    }
    intake.endChunk();
    return true;
  }

  async #load(key: string, origin: LogOrigin): Promise<Stream> {
    const { pipeline, store } = this.#modules;
    if (this.#open.size >= MAX_STREAMS && (await pipeline.written())) {
      [...this.#open.keys()].slice(0, MAX_STREAMS / 8).forEach((oldest) => this.#open.delete(oldest));
    }
    const stored = await store.checkpoints(key).catch((cause: unknown) => {
      throw new OtlpError('busy', 'The store cannot be read', { cause });
    });
    return this.#create(key, origin, parseCheckpoint(stored.get(key)));
  }

  #create(key: string, { name, node }: Omit<LogOrigin, 'id'>, checkpoint: Checkpoint | undefined): Stream {
    const { pipeline, nodes } = this.#modules;
    const configured = nodes.find((one) => one.name === node);
    const parts = checkpoint?.parts ?? [];
    const intake: StreamIntake = pipeline.openStream({
      key,
      name,
      ...(node !== undefined && { self: configured === undefined ? { name: node } : selfOf(configured) }),
      snapshot: checkpoint?.decoder,
      file: () => `otlp:${name}`,
      position: () => ({ name, node, parts, isHolding: intake.isHolding }),
      lineNumber: () => 0,
    });
    intake.releaseLater();
    return { intake, parts };
  }
}
