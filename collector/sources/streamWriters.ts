import { resolve } from 'node:path';
import { getOrMake } from '#base/getOrMake.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { LogFacts } from '../report/logFacts.ts';
import { hashHead, readFileInfo } from './fileIdentity.ts';
import type { FoundFile } from './findFiles.ts';
import { findOverlaps, type Overlap } from './overlappingLogs.ts';
import { streamNameOf, streamPathOf } from './rotation.ts';
import { streamNames } from './streamNames.ts';

/** The node that writes a stream, as far as it is known without reading the log. */
export interface StreamWriter {
  /** Default name if the log does not contain the node's name. */
  readonly name: string;
  /** The configured identity. */
  readonly self: PartialIdentity | undefined;
}

type Stream = readonly FoundFile[];

/** Maximum number of logs to compare with each other. Above it, only logs with the same start are compared. */
const MAX_COMPARED = 64;

/** Determines the node that writes each imported stream, from the configuration, an overlapping log, or the file name. */
export class StreamWriters {
  /** Indexes of the streams in reading order. A log must be read after the log that it overlaps, because that log determines its node. */
  readonly order: readonly number[];
  readonly #names: readonly string[];
  readonly #overlaps: ReadonlyMap<number, Overlap>;
  /** Streams with overlapping logs. */
  readonly #asked: ReadonlySet<number>;
  readonly #selfOf: (index: number) => PartialIdentity | undefined;
  /** Results of the streams that have been read. */
  readonly #known = new Map<number, StreamWriter & { readonly atEnd?: string; readonly only?: string }>();

  private constructor(
    names: readonly string[],
    overlaps: ReadonlyMap<number, Overlap>,
    selfOf: (index: number) => PartialIdentity | undefined,
  ) {
    this.#names = names;
    this.#overlaps = overlaps;
    this.#asked = new Set([...overlaps.values()].map((overlap) => overlap.in));
    this.#selfOf = selfOf;
    this.order = [...[...names.keys()].filter((index) => !overlaps.has(index)), ...overlaps.keys()];
  }

  /** @param selfOf returns the node of a file, if configured */
  static async of(
    streams: readonly Stream[],
    selfOf: (path: string) => PartialIdentity | undefined,
  ): Promise<StreamWriters> {
    const heads: string[] = [];
    for (const [first] of streams) {
      const look = await readFileInfo(first!.path).catch(() => null);
      heads.push(look === null ? first!.path : hashHead(look.head));
    }
    const overlaps = new Map<number, Overlap>();
    for (const group of comparable(streams, heads)) {
      for (const [index, overlap] of await findOverlaps(group)) {
        overlaps.set(index, overlap);
      }
    }
    return new StreamWriters(namesOf(streams, heads), overlaps, (index) => {
      const { path } = streams[index]![0]!;
      return selfOf(streamPathOf(path)) ?? selfOf(path);
    });
  }

  writerOf(index: number): StreamWriter {
    const overlap = this.#overlaps.get(index);
    const other = overlap === undefined ? undefined : this.#known.get(overlap.in);
    const self = this.#selfOf(index) ?? other?.self;
    if (overlap === undefined || other === undefined) {
      return { name: this.#names[index]!, self };
    }
    // Logs with the same start get the same name.
    const name = overlap.isFromStart ? other.name : overlap.isToEnd ? other.atEnd : other.only;
    return { name: name ?? this.#names[index]!, self };
  }

  /** Saves the result of a stream. */
  learn(index: number, writer: StreamWriter, facts: LogFacts): void {
    if (!this.#asked.has(index)) {
      return;
    }
    const { lastWriter: last, writers } = facts;
    // Exclude generated names, such as `unknown node 2 in all`.
    const isNode = last !== undefined && !last.endsWith(` in ${writer.name}`);
    this.#known.set(index, {
      ...writer,
      ...(isNode ? { atEnd: last } : {}),
      ...(isNode && writers === 1 ? { only: last } : {}),
    });
  }
}

/** Returns groups of logs that may overlap, by index. Only logs without rotated files are compared. */
function comparable(streams: readonly Stream[], heads: readonly string[]): ReadonlyMap<number, string>[] {
  const logs = [...streams.entries()].filter(([, files]) => files.length === 1 && files[0]!.kind.kind === 'log');
  const groups = logs.length <= MAX_COMPARED ? [logs] : [...Map.groupBy(logs, ([index]) => heads[index]).values()];
  return groups
    .filter(({ length }) => length > 1 && length <= MAX_COMPARED)
    .map((group) => new Map(group.map(([index, [first]]) => [index, first!.path])));
}

function namesOf(streams: readonly Stream[], heads: readonly string[]): string[] {
  const pathOfContent = new Map<string, string>();
  const paths = streams.map(([first], index) => {
    // Use the path within an archive, not the temporary folder.
    const path = streamPathOf(resolve(first!.name));
    // Copies in other folders have the same content and belong to the same node.
    const content = `${streamNameOf(path)} ${heads[index]}`;
    return getOrMake(pathOfContent, content, () => path);
  });
  const names = streamNames(paths);
  return paths.map((path) => names.get(path)!);
}
