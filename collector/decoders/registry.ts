import { z } from 'zod';
import {
  type DeadLetter,
  type Decoded,
  type DecoderFactory,
  type LineOrigin,
  type LineTap,
  type StrayLines,
  type StreamDecoder,
  type StreamOptions,
  NOTHING,
} from './decoder.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import { redactQuote } from '#trace/record/redactQuote.ts';
import { lineTime } from '../lines/lineTime.ts';
import { withoutColour } from './fabricLog/consoleLine.ts';
import { fabricLog } from './fabricLog/fabricLog.ts';
import { fabricLogs } from './fabricLog/concatenatedLogs.ts';
import { type Line, LineCounter } from './fabricLog/lineCounter.ts';
import { isHttpServerLine } from './fabricLog/rules/httpServer.ts';
import { isCrash } from './fabricLog/rules/panic.ts';
import { ftlRecord } from './ftlRecord.ts';
import { isOwnEntry } from './ownEntry.ts';
import { plainKind } from './plainLine.ts';
import { entryLine, parseObject } from './wrappers/entryFields.ts';
import { LineUnwrapper, type UnwrappedLine } from './wrappers/lineUnwrapper.ts';
import { isMarked, unmarked } from './wrappers/terminal.ts';

/** The configurable formats of a source. `auto` detects the format of each line. */
export const STREAM_FORMATS = ['auto', 'ftl', 'fabric'] as const;
export type StreamFormat = (typeof STREAM_FORMATS)[number];

/** FTL's records are checked first, because their `ftl` field is unambiguous. */
const DECODERS: readonly DecoderFactory[] = [ftlRecord, fabricLog];

/** Returns the decoder for a line; null for unknown lines (continuation lines, other output). */
export function chooseDecoder(line: string): DecoderFactory | null {
  return DECODERS.find((factory) => factory.accepts(line)) ?? null;
}

/** Returns whether a decoder knows the line, with or without a wrapper. */
export function isKnownLine(line: string): boolean {
  return isEntry(line) || holdsPieces([line]);
}

/** Returns whether the lines contain an entry that a container runtime has split. */
export function holdsPieces(lines: readonly string[]): boolean {
  const unwrapper = new LineUnwrapper(isEntry);
  return lines.some((line) => isEntry(unwrapper.open(line)?.text ?? ''));
}

/** Returns why a log entry cannot be decoded; undefined for other lines. */
export function unreadableEntry(line: string): DeadLetter | undefined {
  return new LineUnwrapper(isEntry).open(line)?.dead;
}

const isEntry = (line: string): boolean => chooseDecoder(line) !== null;

const isEvidence = (line: string): boolean => isEntry(line) || isCrash(line) || isHttpServerLine(line);

const Inner = z.object({
  ftl: z.unknown().optional(),
  fabric: z.unknown().optional(),
  counter: z.unknown().optional(),
  tap: z.unknown().optional(),
});
const Snapshot = z.object({
  container: z.unknown().optional(),
  nodes: z.array(z.tuple([z.string(), Inner])).optional(),
  section: z.string().optional(),
  early: z.array(z.string()).optional(),
});

/**
 * Creates a decoder for a stream (a file or a pipe). It removes the wrappers of the lines first. A stream may contain the logs of several
 * nodes (`docker compose logs`, the journal of a host). Each node has its own decoder.
 */
export function createStreamDecoder(format: StreamFormat, options: StreamOptions, snapshot?: unknown): StreamDecoder {
  return new AnyDecoder(format, options, snapshot);
}

/** Maximum number of nodes per stream. The least recently used ones are removed. */
const MAX_NODES = 256;
/** Maximum total length of the lines that are kept until a custom format is detected. They are part of the checkpoint. */
const MAX_EARLY = 32 * 1024;
const MAX_EXAMPLE = 80;
const MAX_FORGED_EXAMPLE = 300;

class AnyDecoder implements StreamDecoder {
  readonly #format: StreamFormat;
  readonly #options: StreamOptions;
  readonly #unwrapper: LineUnwrapper;
  /** The decoder of each node that the stream names, in order of last use. */
  readonly #nodes = new BoundedMap<string, NodeDecoder>(MAX_NODES);
  readonly #plain: NodeDecoder;
  /** The current file in the output of `tail` with several files. */
  #section: string | undefined;
  #stray: StrayLines = { count: 0, first: '' };
  /** Stray lines before the first entry. A custom format is only detected at a known message, which may come later. */
  #early: string[];
  #earlyLength: number;

  constructor(format: StreamFormat, options: StreamOptions, snapshot: unknown) {
    const from = Snapshot.safeParse(snapshot).data ?? {};
    this.#format = format;
    this.#options = options;
    this.#unwrapper = new LineUnwrapper(isEntry, from.container);
    const nodes = new Map(from.nodes);
    this.#plain = new NodeDecoder(format, options, nodes.get(''));
    nodes.delete('');
    for (const [source, inner] of nodes) {
      this.#node(source, inner);
    }
    this.#section = from.section;
    this.#early = from.early ?? [];
    this.#earlyLength = this.#early.join('').length;
  }

  get #all(): readonly NodeDecoder[] {
    return [this.#plain, ...this.#nodes.entries().map(([, node]) => node)];
  }

  /** The decoder for lines that do not name their node. */
  get #bare(): NodeDecoder {
    return this.#section === undefined ? this.#plain : this.#node(this.#section);
  }

  line(text: string, origin?: LineOrigin): Decoded {
    if (!isMarked(text)) {
      return this.#line(text, origin);
    }
    const clean = unmarked(text);
    const decoded = this.#line(clean);
    return decoded.line === undefined && decoded.parts === undefined ? withSourceLine(clean, decoded) : decoded;
  }

  #line(text: string, origin?: LineOrigin): Decoded {
    const kind = plainKind(text);
    if (kind !== undefined) {
      this.#unwrapper.sawBare();
      const decoded = this.#holdIfSuspect(this.#bare, { text }) ?? this.#bare.plain(text, kind);
      return decoded.dead?.code === 'bad_console' ? this.#retryUnwrapped(text, decoded) : decoded;
    }
    // `tail` also prints a header before the first file, so a first header in the middle of a log is text that a request has injected.
    if (text.startsWith('==> ') && (this.#section !== undefined || !this.#plain.counter.isInDoubt)) {
      const section = SECTION.exec(text)?.[1];
      if (section !== undefined) {
        this.#section = section;
        return NOTHING;
      }
    }
    if (this.#unwrapper.isPlainlyMore(text)) {
      return this.#holdIfSuspect(this.#bare, { text }) ?? this.#bare.line(text);
    }
    const opened = this.#unwrapper.open(text, origin?.raw);
    if (opened === null) {
      return NOTHING;
    }
    // A stream with the format `ftl` only contains FTL's records.
    if (opened === undefined) {
      return this.#noteStray(text, this.#format === 'ftl' ? this.#bare.line(text) : this.#bare.kept(text, NOTHING));
    }
    if (this.#unwrapper.isStray) {
      return this.#noteStray(text, this.#decodeUnwrapped(opened));
    }
    if (this.#early.length > 0 && this.#unwrapper.hasCustomFormat) {
      return joined([...this.#readEarlyLines(), this.#decodeUnwrapped(opened)]);
    }
    return this.#decodeUnwrapped(opened);
  }

  #noteStray(text: string, decoded: Decoded): Decoded {
    if (decoded.records.length > 0 || decoded.dead !== undefined || text.trim() === '') {
      return decoded;
    }
    if (this.#stray.count++ === 0) {
      this.#stray.first = redactQuote(withoutColour(text)).slice(0, MAX_EXAMPLE);
    }
    if (!this.#unwrapper.hasEntry && this.#earlyLength + text.length <= MAX_EARLY) {
      this.#early.push(text);
      this.#earlyLength += text.length;
    }
    return decoded;
  }

  #readEarlyLines(): Decoded[] {
    const lines = this.#early.splice(0);
    this.#stray.count = Math.max(0, this.#stray.count - lines.length);
    return lines.map((line) => this.#line(line));
  }

  /** Retries an invalid entry without its wrapper, because its text may be escaped (`-&gt;`). */
  #retryUnwrapped(text: string, decoded: Decoded): Decoded {
    const opened = this.#unwrapper.open(text);
    if (opened === null || opened === undefined || opened.text === text) {
      return decoded;
    }
    const { dead: _dead, ...before } = decoded;
    return joined([before, this.#decodeUnwrapped(opened)]);
  }

  flush(): Decoded {
    const parts = this.#unwrapper.rest().map((line) => this.#decodeUnwrapped(line));
    parts.push(...this.#all.map((node) => this.#release(node, true)));
    return joined([...parts, ...this.#all.map((node) => node.flush())]);
  }

  isHolding(): boolean {
    return this.#all.some(({ counter }) => counter.isHolding);
  }

  release(): Decoded {
    return joined(this.#all.map((node) => this.#release(node, false)));
  }

  /** Holds back a line that may be forged until later entry numbers show whether it is real. Returns undefined if it can be decoded now. */
  #holdIfSuspect(writer: NodeDecoder, line: Line): Decoded | undefined {
    // FTL's own nodes write records between their numbered entries and escape line breaks, so their lines need no such check.
    if ((!writer.counter.isInDoubt && isOwnEntry(line.text)) || writer.counter.admits(line)) {
      return undefined;
    }
    return writer.counter.isFull ? this.#release(writer, false) : NOTHING;
  }

  #release(writer: NodeDecoder, isFinal: boolean): Decoded {
    return joined(
      writer.counter.release(isFinal).map(({ text, source, isQuoted }) => {
        const node = isQuoted || source === undefined ? writer : this.#node(source);
        return withSourceLine(text, isQuoted ? node.quoted(text) : node.line(text));
      }),
    );
  }

  get strayLines(): StrayLines {
    return this.#stray;
  }

  newFile(): void {
    this.#stray = { count: 0, first: '' };
    this.#early = [];
    this.#earlyLength = 0;
    for (const node of this.#all) {
      node.newFile();
    }
  }

  get around(): readonly string[] {
    return this.#unwrapper.around;
  }

  snapshot(): unknown {
    return {
      container: this.#unwrapper.snapshot(),
      section: this.#section,
      ...(this.#early.length === 0 || this.#unwrapper.hasEntry ? {} : { early: [...this.#early] }),
      nodes: [
        ['', this.#plain.snapshot()],
        ...this.#nodes.entries().map(([source, node]) => [source, node.snapshot()]),
      ],
    };
  }

  /** Decodes an unwrapped line. It may contain several lines that a log shipper has joined. */
  #decodeUnwrapped({ source, text, damaged, dead }: UnwrappedLine): Decoded {
    if (dead !== undefined) {
      return { records: [], dead };
    }
    const node = this.#node(source);
    const decode = (line: string, origin?: LineOrigin): Decoded => {
      // Text that a client has injected may imitate a wrapper that names another node, so find the node that really wrote the line.
      const around = [this.#bare, ...this.#unwrapper.named.map((name) => this.#nodes.get(name))];
      const writer = around.find((one) => one?.counter.isInDoubt === true) ?? node;
      return (
        this.#holdIfSuspect(writer, { text: line, ...(writer !== node && { source }) }) ??
        withSourceLine(line, node.line(line, origin))
      );
    };
    if (!text.includes('\n')) {
      return decode(text, damaged === undefined ? undefined : { damaged });
    }
    return joined(text.split('\n').map((line) => decode(line)));
  }

  #node(source: string, snapshot?: z.infer<typeof Inner>): NodeDecoder {
    if (source === '') {
      return this.#bare;
    }
    const { self: _self, ...options } = this.#options;
    const node =
      this.#nodes.get(source) ?? new NodeDecoder(this.#format, { ...options, fallbackName: source }, snapshot);
    this.#nodes.set(source, node);
    return node;
  }
}

/** The header that `tail` and `head` print for each of several files. */
const SECTION = /^==> (?:.*[\\/])?([^\\/]+?)(?:\.(?:log|txt))?(?:\.gz)? <==\s*$/;

/** Attaches the line from which record IDs are computed. JSON is normalised, so that extra spaces do not change the IDs. */
function withSourceLine(line: string, decoded: Decoded): Decoded {
  if (decoded.records.length === 0) {
    return decoded;
  }
  if (decoded.parts !== undefined) {
    return { ...decoded, parts: decoded.parts.map((part) => withSourceLine(part.line ?? line, part)) };
  }
  const value = SPACED.test(line) ? parseObject(line) : undefined;
  return { ...decoded, line: (value === undefined ? undefined : entryLine(value)) ?? line };
}

const SPACED = /^\{(?:\s|"[^"]*"\s*:\s)/;

/** Joins the results of several lines. */
function joined(parts: readonly Decoded[]): Decoded {
  const nonEmpty = parts.filter(({ records, dead }) => records.length > 0 || dead !== undefined);
  if (nonEmpty.length <= 1) {
    return nonEmpty[0] ?? NOTHING;
  }
  const dead = nonEmpty.find((part) => part.dead !== undefined)?.dead;
  return {
    records: nonEmpty.flatMap(({ records }) => records),
    parts: nonEmpty,
    ...(dead === undefined ? {} : { dead }),
  };
}

/** Decodes the lines of a node: Fabric logs and FTL's records. */
class NodeDecoder {
  readonly counter: LineCounter;
  readonly #format: StreamFormat;
  readonly #ftl: StreamDecoder;
  readonly #fabric: StreamDecoder;
  readonly #tap: LineTap | undefined;

  constructor(format: StreamFormat, options: StreamOptions, snapshot: z.infer<typeof Inner> | undefined) {
    this.#format = format;
    this.counter = new LineCounter(isEvidence, snapshot?.counter);
    this.#ftl = ftlRecord.create(options, snapshot?.ftl);
    this.#fabric = fabricLogs(options, snapshot?.fabric);
    this.#tap = options.openTap?.(this.#fabric.nodeName ?? options.fallbackName, snapshot?.tap);
  }

  /** Passes a line to the tap that keeps raw logs, and returns `decoded` unchanged. */
  kept(text: string, decoded: Decoded): Decoded {
    if (this.#tap !== undefined) {
      this.#tap.rename(decoded.records.at(-1)?.['service.node.name'] ?? this.#fabric.nodeName);
      this.#tap.line(text, lineTime(text));
    }
    return decoded;
  }

  /** Treats a line as a continuation of the previous entry, even if it looks like an entry of its own. */
  quoted(text: string): Decoded {
    this.#tap?.line(isEvidence(text) ? `> ${text}` : text, null);
    if (!isEvidence(text)) {
      return this.#fabric.line(text);
    }
    // Lines of Go's HTTP server have no entry number, so this one may be real. Dropping it is safe, because real errors repeat.
    if (isHttpServerLine(text)) {
      return NOTHING;
    }
    const example = redactQuote(withoutColour(text)).slice(0, MAX_FORGED_EXAMPLE);
    const reason = `text of a request or a chaincode imitates a log entry (set FABRIC_LOGGING_FORMAT=json): ${example}`;
    return { ...this.#fabric.line(`> ${text}`), dead: { code: 'forged_line', reason } };
  }

  /** Decodes an entry without a wrapper. */
  plain(text: string, kind: 'fabric' | 'ftl'): Decoded {
    if (this.#format !== 'auto' || isOwnEntry(text)) {
      return this.line(text);
    }
    return this.kept(text, kind === 'ftl' ? this.#ftl.line(text) : this.#fabric.line(text));
  }

  line(text: string, origin?: LineOrigin): Decoded {
    return this.kept(text, this.#decode(text, origin));
  }

  #decode(text: string, origin?: LineOrigin): Decoded {
    if (isOwnEntry(text)) {
      return NOTHING;
    }
    switch (this.#format) {
      case 'ftl':
        return text.trim() === '' ? NOTHING : this.#ftl.line(text, origin);
      case 'fabric':
        return this.#fabric.line(text);
      default:
        // Unknown lines may be continuation lines of a Fabric log.
        return ftlRecord.accepts(text) ? this.#ftl.line(text, origin) : this.#fabric.line(text);
    }
  }

  flush(): Decoded {
    const fabric = this.#fabric.flush();
    const ftl = this.#ftl.flush();
    if (ftl.records.length === 0) {
      return fabric;
    }
    return { ...fabric, records: [...fabric.records, ...ftl.records] };
  }

  newFile(): void {
    this.#ftl.newFile?.();
    this.#fabric.newFile?.();
    this.#tap?.newFile();
  }

  snapshot(): z.infer<typeof Inner> {
    return {
      ftl: this.#ftl.snapshot(),
      fabric: this.#fabric.snapshot(),
      counter: this.counter.snapshot(),
      ...(this.#tap && { tap: this.#tap.snapshot() }),
    };
  }
}
