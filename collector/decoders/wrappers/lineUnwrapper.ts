import { z } from 'zod';
import { isHttpServerLine } from '../fabricLog/rules/httpServer.ts';
import type { DeadLetter } from '../decoder.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import { isLevel } from '../fabricLog/consoleLine.ts';
import { CustomFormat } from '../fabricLog/customFormat.ts';
import { hasOwnMark } from '../ownEntry.ts';
import { HeldPieces, Pieces } from './pieces.ts';
import { prefixOf } from './prefix.ts';
import { RUNTIMES } from './runtimes.ts';
import { MultilineObject } from './multilineObject.ts';
import { isSourceName } from './sourceNames.ts';
import { WRAPPERS, wrapperNamed } from './table.ts';
import type { Inside, Wrapper } from './wrapper.ts';

/** A line without its wrappers. */
export interface UnwrappedLine {
  /** The source of the line from the innermost wrapper; empty if there is none. */
  readonly source: string;
  readonly text: string;
  /** Whether a character was lost where the line was split. */
  readonly damaged?: boolean;
  readonly dead?: DeadLetter;
}

/** Maximum number of nested wrappers. */
const MAX_DEPTH = 8;
/** Maximum depth and number of attempts of a search. */
const MAX_SEARCH = 4;
const MAX_TRIES = 400;
const MAX_SOURCES = 4096;
/** Text that all entries contain: a time, or the names of their members. */
const MAY_HOLD = /\d\d:\d\d:\d\d|msg|message|MESSAGE|ftl/;
/** The start of a log entry of any program: a time near the start, JSON or logfmt. Times in fields (`deadline=…`) do not count. */
const LIKE_ENTRY = /^(?!\s)[^=]{0,60}\d\d:\d\d:\d\d|^(?:\{"|time=|ts=)/;

const Snapshot = z.object({
  pieces: HeldPieces,
  containers: z.array(z.string()),
  wrappers: z.array(z.string()).optional(),
  format: z.string().optional(),
  object: z.array(z.string()).optional(),
});
type Snapshot = z.infer<typeof Snapshot>;

interface Step {
  readonly wrapper: Wrapper;
  readonly inside: Inside;
}

/**
 * Removes the wrappers of the lines in a stream. A wrapper is only removed if it contains a known entry, or a continuation line with the
 * same wrappers as the last entry. The formats of container runtimes are always removed.
 */
export class LineUnwrapper {
  readonly #isEntry: (text: string) => boolean;
  readonly #pieces: Pieces;
  /** Sources with known entries. */
  readonly #sources: BoundedMap<string, true>;
  /** The wrappers of the last entry, the outermost first. */
  #around: readonly Wrapper[];
  #format: CustomFormat | undefined;
  #hasEntry = false;
  #isStray = false;
  #hasPieces = false;
  #named: string[] = [];
  readonly #object: MultilineObject;

  /** @param isEntry returns whether a decoder knows the start of an entry */
  constructor(isEntry: (text: string) => boolean, snapshot?: unknown) {
    const from: Partial<Snapshot> = Snapshot.safeParse(snapshot).data ?? {};
    this.#isEntry = isEntry;
    this.#pieces = new Pieces(from.pieces);
    this.#sources = new BoundedMap(
      MAX_SOURCES,
      from.containers?.map((source) => [source, true]),
    );
    // Earlier versions only supported `docker compose logs`.
    const names = from.wrappers ?? (this.#sources.size > 0 ? [COMPOSE] : []);
    const wrappers = names.map(wrapperNamed);
    this.#around = wrappers.every((wrapper) => wrapper !== undefined) ? wrappers : [];
    const format = from.format === undefined ? undefined : CustomFormat.learn(from.format);
    this.#format = format instanceof CustomFormat ? format : undefined;
    this.#object = new MultilineObject(from.object);
  }

  snapshot(): Snapshot {
    const object = this.#object.snapshot();
    return {
      pieces: this.#pieces.snapshot(),
      containers: this.#sources.entries().map(([source]) => source),
      ...(this.#around.length === 0 ? {} : { wrappers: this.#around.map(({ name, saved = name }) => saved) }),
      ...(this.#format === undefined ? {} : { format: this.#format.sample }),
      ...(object.length === 0 ? {} : { object: [...object] }),
    };
  }

  /** Returns the names of the wrappers of the last entry, the outermost first. */
  get around(): readonly string[] {
    const names = this.#around.map(({ name }) => name);
    return this.#format === undefined ? names : [...names, 'a custom FABRIC_LOGGING_FORMAT'];
  }

  /** The sources that the wrappers of the last opened line name, the outermost first. */
  get named(): readonly string[] {
    return this.#named;
  }

  get hasEntry(): boolean {
    return this.#hasEntry;
  }

  get hasCustomFormat(): boolean {
    return this.#format !== undefined;
  }

  /** Whether the last line that was opened is neither an entry nor likely to continue one. */
  get isStray(): boolean {
    return this.#isStray;
  }

  /** Must be called after an entry without a wrapper. Its continuation lines have none either. */
  sawBare(): void {
    this.#hasEntry = true;
    if (this.#hasPieces) {
      // A log without wrappers has no pieces, so the collected pieces were text from a request.
      this.#pieces.takeAll();
      this.#hasPieces = false;
    }
    this.#around = [];
  }

  /** A fast check whether a line can only be a continuation line without a wrapper, like most lines of a dump. */
  isPlainlyMore(line: string): boolean {
    return (
      this.#hasEntry && this.#around.length === 0 && !this.#object.isOpen && !line.endsWith('{') && !MAY_HOLD.test(line)
    );
  }

  /**
   * @param raw returns the line as Latin-1, with one character per byte, if available
   * @returns null for a part of a longer line; undefined for an irrelevant line, for example of another program
   */
  open(line: string, raw?: () => string): UnwrappedLine | null | undefined {
    this.#isStray = false;
    this.#named = [];
    const object = this.#object.take(line);
    if (object === true) {
      return this.#around.length === 0 ? { source: '', text: line } : null;
    }
    if (object !== false) {
      const isPassedOn = this.#around.length === 0;
      const opened = this.#open(object);
      // Return only this line if the object is just part of a message, because the object's earlier lines were already returned.
      return isPassedOn && opened?.text === object && !this.#isEntry(object) ? { ...opened, text: line } : opened;
    }
    return this.#open(line, raw);
  }

  #open(line: string, raw?: () => string): UnwrappedLine | null | undefined {
    let bytes = raw;
    let text = line;
    let source = '';
    let damaged = false;
    const taken: Wrapper[] = [];
    /** The wrappers that continuation lines will have. */
    const around: Wrapper[] = [];
    while (taken.length < MAX_DEPTH) {
      const entry = this.#entryIn(text);
      if (entry !== undefined) {
        this.#around = around;
        this.#hasEntry = true;
        if (source !== '') {
          this.#sources.set(source, true);
        }
        return { source, text: entry, ...(damaged ? { damaged } : {}) };
      }
      const format = this.#format;
      const steps = this.#stepsInto(text, around);
      if (steps === undefined) {
        return undefined;
      }
      if ('code' in steps) {
        return { source, text, dead: steps };
      }
      if (steps.length === 0 && format === this.#format) {
        break;
      }
      for (const { wrapper, inside } of steps) {
        if (inside.dead !== undefined) {
          return { source, text, dead: inside.dead };
        }
        source = inside.source ?? source;
        this.#named.push(source);
        const { piece } = inside;
        const depth = taken.length;
        taken.push(wrapper);
        const { onward = wrapper } = inside;
        if (onward !== null) {
          around.push(onward);
        }
        text = inside.text;
        if (piece === undefined) {
          continue;
        }
        const joined = this.#pieces.add(keyOf(source, depth, piece.of), text, piece.more, () =>
          rawInside(bytes?.(), taken),
        );
        if (joined === null) {
          this.#hasPieces = true;
          return null;
        }
        if (text === joined.text && !text.endsWith('\r')) {
          continue;
        }
        // Containers with a terminal end their lines with a carriage return and a line feed.
        text = joined.text.replace(/\r$/, '');
        damaged ||= joined.damaged;
        bytes = undefined;
        break;
      }
    }
    this.#isStray = !this.#hasEntry || (LIKE_ENTRY.test(text) && !isHttpServerLine(text));
    // A dump may also contain `name | …`, so a source must have had an entry before.
    return source === '' || this.#sources.has(source) ? { source, text, ...(damaged ? { damaged } : {}) } : undefined;
  }

  /** Returns incomplete lines at the end of the stream. */
  rest(): readonly UnwrappedLine[] {
    return this.#pieces
      .takeAll()
      .map(([key, text]) => ({ source: key.includes('\0') ? (key.split('\0')[0] ?? '') : '', text }));
  }

  /** Returns the entry for the decoder; undefined if the text is not an entry. */
  #entryIn(text: string): string | undefined {
    return this.#isEntry(text) ? text : this.#format?.rewrite(text);
  }

  readonly #knows = (text: string): boolean => this.#entryIn(text) !== undefined;

  /**
   * Returns the next wrappers to remove: the wrappers around an entry or a runtime's line, or the wrappers of the last entry. An empty list
   * means that the text is a continuation line; undefined that it is irrelevant.
   */
  #stepsInto(text: string, around: readonly Wrapper[]): readonly Step[] | DeadLetter | undefined {
    for (const wrapper of RUNTIMES) {
      const inside = wrapper.open(text, this.#knows);
      if (inside !== undefined) {
        return [{ wrapper, inside }];
      }
    }
    const isSame = around.every((wrapper, index) => wrapper === this.#around[index]);
    const before = this.#follow(text, isSame ? this.#around.slice(around.length) : []);
    const last = before?.at(-1);
    if (last !== undefined && this.#leads(last.inside)) {
      return before;
    }
    return (MAY_HOLD.test(text) ? this.#search(text) : this.#timeless(text)) ?? before;
  }

  /** Returns why the lines of a node without timestamps cannot be decoded. After the first entry, such lines are continuation lines. */
  #timeless(text: string): DeadLetter | undefined {
    const format = this.#hasEntry ? undefined : CustomFormat.learn(text);
    return format instanceof CustomFormat ? undefined : format;
  }

  #follow(text: string, wrappers: readonly Wrapper[]): readonly Step[] | undefined {
    const steps: Step[] = [];
    let inner = text;
    for (const wrapper of wrappers) {
      const inside = this.#inside(wrapper, inner);
      if (inside === undefined && wrapper.isOptional === true) {
        continue;
      }
      if (inside === undefined) {
        return undefined;
      }
      steps.push({ wrapper, inside });
      inner = inside.text;
    }
    return steps;
  }

  /** Opens a wrapper, but rejects false matches such as `INFO | …` and `W: …`, which look like the prefix of a container or file. */
  #inside(wrapper: Wrapper, text: string): Inside | undefined {
    const inside = wrapper.open(text, this.#knows);
    // An entry that ends with FTL's mark can only be wrapped by a prefix. Any other wrapper is a request's text inside the entry.
    if (inside !== undefined && hasOwnMark(text) && !hasOwnMark(inside.text)) {
      return undefined;
    }
    const source = inside?.source;
    // A name from a JSON member is reliable, so it needs no check.
    return source === undefined || wrapper.writing === 'json' || isSourceName(source) ? inside : undefined;
  }

  #leads({ text }: Inside): boolean {
    if (this.#knows(text)) {
      return true;
    }
    return RUNTIMES.some((wrapper) => {
      const inside = wrapper.open(text, this.#knows);
      return inside !== undefined && inside.dead === undefined;
    });
  }

  /** Searches for the smallest number of wrappers around an entry, then for any other prefix, then for a custom format. */
  #search(text: string): readonly Step[] | DeadLetter | undefined {
    const seen = new Map<string, readonly Step[]>([[text, []]]);
    let tries = 0;
    for (const [outer, steps] of seen) {
      if (steps.length >= MAX_SEARCH) {
        break;
      }
      for (const wrapper of WRAPPERS) {
        tries += 1;
        if (tries > MAX_TRIES) {
          break;
        }
        const inside = this.#inside(wrapper, outer);
        if (inside === undefined || seen.has(inside.text)) {
          continue;
        }
        const further = [...steps, { wrapper, inside }];
        if (this.#leads(inside)) {
          return further;
        }
        seen.set(inside.text, further);
        if (inside.isCertain === true) {
          break;
        }
      }
    }
    const prefix = prefixOf(text, this.#knows);
    const inside = prefix?.open(text, this.#knows);
    if (prefix !== undefined && inside !== undefined) {
      return [{ wrapper: prefix, inside }];
    }
    return this.#learn(text, seen);
  }

  /** Detects a custom logging format inside the innermost possible wrapper. */
  #learn(text: string, seen: ReadonlyMap<string, readonly Step[]>): readonly Step[] | DeadLetter | undefined {
    const outermost = CustomFormat.learn(text);
    if (outermost === undefined) {
      return undefined;
    }
    for (const [inner, steps] of [...seen].toSorted(([a], [b]) => a.length - b.length)) {
      const format = cutsIntoFormat(text, steps) ? undefined : CustomFormat.learn(inner);
      if (format instanceof CustomFormat && format.rewrite(inner) !== undefined) {
        this.#format = format;
        return steps;
      }
    }
    return outermost instanceof CustomFormat ? undefined : outermost;
  }
}

/** Returns whether the steps may remove a part of a custom format: its first word, its level, or the message after a comma. */
function cutsIntoFormat(text: string, steps: readonly Step[]): boolean {
  return steps.some(({ wrapper, inside }, at) => {
    const outer = steps[at - 1]?.inside.text ?? text;
    return (
      inside.isGuess === true ||
      isLevel(/^\[?([A-Z]+)\b/.exec(outer)?.[1] ?? '') ||
      (wrapper.writing === 'csv' && outer.startsWith(inside.text))
    );
  });
}

const COMPOSE = WRAPPERS.find(({ name }) => name.includes('docker compose'))?.name ?? '';

/** Log files of containers are only identified by their output stream. */
function keyOf(source: string, depth: number, of: string): string {
  return source === '' && depth === 0 ? of : `${source}\0${depth}\0${of}`;
}

/** Removes the same wrappers from the Latin-1 version of the line. */
function rawInside(line: string | undefined, wrappers: readonly Wrapper[]): string | undefined {
  let text = line;
  for (const wrapper of wrappers) {
    if (text === undefined) {
      return undefined;
    }
    text = wrapper.open(text, () => true)?.text;
  }
  return text;
}
