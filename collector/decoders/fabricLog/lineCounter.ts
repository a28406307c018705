import { z } from 'zod';
import { BoundedMap } from '#base/boundedMap.ts';
import { type NumberedHead, numberedHead } from './consoleLine.ts';

/**
 * Go Fabric's console format prints a request's text unescaped, so a line break in a chaincode name starts a line that looks like an entry.
 * Fabric numbers its entries: whatever appears between two consecutive numbers is text of the first entry.  A crash or a restart also
 * breaks the sequence, and only later lines tell the difference. So lines are held back after such a break. In a log that was filtered, or
 * merged from several nodes, the numbers prove nothing, and all lines count.
 */

/** `source` is set if the line names a different node than the node whose log contains it. */
const Line = z.object({ text: z.string(), source: z.string().optional() });
export type Line = z.infer<typeof Line>;

export interface JudgedLine extends Line {
  /** The line is text within the previous entry, whatever it looks like. */
  readonly isQuoted: boolean;
}

const Snapshot = z.object({
  awaited: z.array(z.tuple([z.number(), z.boolean()])),
  latest: z.number(),
  unproven: z.number().optional(),
  quoting: z.string().optional(),
  held: z.array(Line),
});

/** Loggers that print text of requests or of chaincode, at any level and at levels other than info. */
const ALWAYS_QUOTING = /^(?:discovery|lifecycle|cclifecycle)/;
const QUOTING =
  /^(?:endorser|gateway|aclmgmt|chaincode|container|dockercontroller|[clqv]scc|msp|polic|cauthdsl|protoutils|committer|validation|lockbasedtxmgr|state|couchdb|common\.(?:deliver|configtx)|gossip\.(?:gossip|privdata|service)|orderer\.common\.(?:broadcast|msgprocessor|server))/;

const mayQuote = ({ logger, level }: NumberedHead): boolean =>
  !isFatal(level) && (ALWAYS_QUOTING.test(logger) || (level !== 'INFO' && QUOTING.test(logger)));

const isFatal = (level: string): boolean => level === 'PANI' || level === 'FATA';

/** Goroutines take their entry numbers before they write, so several numbers may be outstanding. */
const MAX_AWAITED = 64;
const MAX_DISORDER = 256;
/** Entries this close in time belong to one run. A restarted or different node takes longer to reach the same entry number. */
const SAME_RUN_MS = 2000;
/** The length of held lines is limited because they are saved in the checkpoint. */
const MAX_HELD_LENGTH = 1_000_000;
const MAX_HEAD = 300;
/** After a gap or a jump, this many consecutive entries show that the log is complete and comes from one process. */
const STEADY_ENTRIES = 64;

export class LineCounter {
  readonly #isEvidence: (text: string) => boolean;
  /** The entry numbers that are outstanding, and whether a later number has overtaken each. */
  readonly #awaited: BoundedMap<number, boolean>;
  #latest: number;
  /** How many entries in sequence must follow the last jump before numbers are evidence again. */
  #unproven: number;
  /** The last entry, if it may quote a request. */
  #quoting: string | undefined;
  #held: Line[];
  #length: number;

  /** @param isEvidence whether a line would count by itself, unlike a line of a stack trace */
  constructor(isEvidence: (text: string) => boolean, snapshot?: unknown) {
    this.#isEvidence = isEvidence;
    const { awaited = [], latest = 0, unproven = 0, quoting, held = [] } = Snapshot.safeParse(snapshot).data ?? {};
    this.#awaited = new BoundedMap(MAX_AWAITED, awaited);
    this.#latest = latest;
    this.#unproven = unproven;
    this.#quoting = quoting;
    this.#held = held;
    this.#length = lengthOf(held);
  }

  /** Whether the next line may be a request's text. */
  get isInDoubt(): boolean {
    return this.#quoting !== undefined;
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  get isFull(): boolean {
    return this.#length > MAX_HELD_LENGTH;
  }

  /** Returns false if the line is held back. */
  admits(line: Line): boolean {
    const head = headOf(line);
    if (this.isHolding || this.#isBreak(line, head)) {
      this.#held.push(line);
      this.#length += line.text.length + 1;
      return false;
    }
    this.#count(line, head);
    return true;
  }

  /** @param isFinal false if more lines may follow. Then a later break that is still undecided gets its own waiting time */
  release(isFinal: boolean): JudgedLine[] {
    const held = new HeldLines(this.#held);
    const judged: JudgedLine[] = [];
    while (judged.length < held.lines.length) {
      const from = judged.length;
      const isBreak = this.#isBreak(held.lines[from]!, held.heads[from]);
      const next = isBreak ? this.#nextEntry(held, from) : undefined;
      if (isBreak && next === undefined) {
        if (!isFinal && from > 0 && held.lines.length - from <= MAX_DISORDER) {
          break;
        }
        this.#quoting = undefined;
      }
      const isForged = next !== undefined && !held.areEarly(from, next);
      let isQuoted = true;
      for (let at = from; at <= (next ?? from); at++) {
        const [line, head] = [held.lines[at]!, held.heads[at]];
        isQuoted = next !== undefined && at < next && (head === undefined ? isQuoted : isForged);
        judged.push({ ...line, isQuoted });
        this.#count(line, isQuoted ? undefined : head);
      }
    }
    this.#held = this.#held.slice(judged.length);
    this.#length = lengthOf(this.#held);
    return judged;
  }

  snapshot(): z.infer<typeof Snapshot> {
    return {
      awaited: this.#awaited.entries(),
      latest: this.#latest,
      unproven: this.#unproven,
      quoting: this.#quoting?.slice(0, MAX_HEAD),
      held: [...this.#held],
    };
  }

  #isBreak({ text }: Line, head: NumberedHead | undefined): boolean {
    return this.isInDoubt && (head === undefined ? this.#isEvidence(text) : !this.#isDue(head));
  }

  /** A client may guess the number. The node's next entry then has the same number, so wait for that entry before reporting a crash. */
  #isDue({ number, level }: NumberedHead): boolean {
    return this.#awaited.has(number) && !isFatal(level);
  }

  #count({ text }: Line, head: NumberedHead | undefined): void {
    if (head === undefined) {
      return;
    }
    const { number } = head;
    if (number === 1) {
      this.#awaited.clear();
    }
    const isOvertaken = this.#awaited.get(number);
    this.#awaited.delete(number);
    const step = number - this.#latest;
    const isInSequence = isOvertaken === true || this.#latest === 0 || number === 1 || (step > 0 && step < MAX_AWAITED);
    this.#unproven = isInSequence ? Math.max(0, this.#unproven - 1) : STEADY_ENTRIES;
    this.#quoting = this.#unproven === 0 && mayQuote(head) ? text : undefined;
    if (isOvertaken === true) {
      return;
    }
    const skipped = isOvertaken === undefined && this.#latest > 0 && step < MAX_AWAITED ? step - 1 : 0;
    for (let n = 1; n <= skipped; n++) {
      this.#awaited.set(this.#latest + n, true);
    }
    this.#awaited.set(number + 1, false);
    this.#latest = number;
  }

  /** The position of the entry with which the same process continues after a quoting entry. */
  #nextEntry(held: HeldLines, from: number): number | undefined {
    const quoting = numberedHead(this.#quoting ?? '');
    if (quoting === undefined) {
      return undefined;
    }
    const gaps = this.#awaited
      .entries()
      .filter(
        ([number, isOvertaken]) => isOvertaken && number < this.#latest && this.#latest - number <= STEADY_ENTRIES,
      )
      .map(([number]) => number);
    // An overtaken entry normally follows at once. If it is missing, the log was filtered and its numbers prove nothing.
    if (!gaps.every((number) => held.has(number, from, quoting))) {
      return undefined;
    }
    const found = [...gaps, this.#latest + 1].flatMap((number) => held.find(number, from, quoting) ?? []);
    const next = Math.min(...found);
    if (found.length === 0) {
      return undefined;
    }
    // No gap has been seen so far, but a later gap also shows that the log was filtered. Then its numbers prove nothing.
    if (gaps.length === 0 && held.hasGapAfter(next)) {
      this.#unproven = STEADY_ENTRIES;
      return undefined;
    }
    // An entry in the middle of a panic does not prove the panic forged, because other goroutines may log while Go prints it.
    return held.isWithinPanic(next) ? undefined : next;
  }
}

const headOf = ({ text, source }: Line) => (source === undefined ? numberedHead(text) : undefined);
const lengthOf = (lines: readonly Line[]): number => lines.reduce((sum, { text }) => sum + text.length + 1, 0);
const timeOf = ({ clock }: NumberedHead): number => Date.parse(`${clock.replace(' ', 'T')}Z`);
const isNear = (a: NumberedHead, b: NumberedHead): boolean => Math.abs(timeOf(a) - timeOf(b)) <= SAME_RUN_MS;

/** Keeps a search cheap if one number is repeated on purpose. */
const MAX_REPEATS = 16;
/** How many entries back to search for a predecessor. Each additional entry gives a forging client one more guess. */
const PREDECESSORS = 4;

class HeldLines {
  readonly lines: readonly Line[];
  readonly heads: readonly (NumberedHead | undefined)[];
  readonly #byNumber: ReadonlyMap<number | undefined, readonly number[]>;

  constructor(lines: readonly Line[]) {
    this.lines = lines;
    this.heads = lines.map(headOf);
    this.#byNumber = Map.groupBy(lines.keys(), (at) => this.heads[at]?.number);
  }

  has(number: number, from: number, quoting: NumberedHead): boolean {
    return this.#candidates(number, quoting).some((at) => at >= from);
  }

  /** The entry with this number from the same process run as `quoting`. */
  find(number: number, from: number, quoting: NumberedHead): number | undefined {
    const all = this.#positions(number).filter((at) => at >= from);
    // If several lines have this number, the real entry is the one that the next number follows.
    const near = this.#candidates(number, quoting).filter((at) => at >= from && !this.#continuesOther(at, from));
    const successor = this.#candidates(number + 1, quoting).at(-1) ?? Infinity;
    const last = near.findLast((at) => at < successor) ?? near.at(-1);
    if (last !== undefined) {
      // Return the first copy of that line, because a shipper may send a line twice.
      return near.find((at) => this.lines[at]!.text === this.lines[last]!.text);
    }
    // Accept a much later entry with the next number, because the node may have been idle, unless a new process has counted up to it.
    const isIdle = number === quoting.number + 1 && this.#positions(quoting.number).every((at) => at < from);
    return all.find((at) => isIdle && at - from <= MAX_DISORDER);
  }

  /** Whether a restarted process, another node or a repeated part of the log has counted up to this entry. */
  #continuesOther(at: number, from: number): boolean {
    const { number } = this.heads[at]!;
    return this.heads
      .slice(from, at)
      .filter((head) => head !== undefined)
      .slice(-PREDECESSORS)
      .some((head) => head.number === number - 1 && !isFatal(head.level));
  }

  /** Whether the entries before `next` are real entries of the node that were written ahead of it. */
  areEarly(from: number, next: number): boolean {
    return this.heads.slice(from, next).every((head, n) => head === undefined || this.#isEarly(from + n, next));
  }

  /** Whether no other entry has this entry's number, and an entry with an adjacent number is present. */
  #isEarly(at: number, next: number): boolean {
    const [head, due] = [this.heads[at]!, this.heads[next]!];
    const inRun = (number: number) => this.#positions(number).filter((one) => isNear(this.heads[one]!, due));
    return (
      head.number > due.number &&
      head.number - due.number <= MAX_DISORDER &&
      inRun(head.number).join() === String(at) &&
      inRun(head.number - 1).length + inRun(head.number + 1).length > 0
    );
  }

  hasGapAfter(at: number): boolean {
    const { number } = this.heads[at]!;
    const following = this.heads.slice(at + 1, at + MAX_DISORDER).find((head) => head !== undefined);
    const step = (following?.number ?? number) - number;
    return step > 1 && step < MAX_AWAITED && this.#positions(number + 1).every((one) => one < at);
  }

  isWithinPanic(at: number): boolean {
    const after = this.lines.slice(at + 1, at + 3).find(({ text }) => text !== '');
    return after?.text.startsWith('goroutine ') === true && !mayQuote(this.heads[at]!);
  }

  /** Returns the lines with this number near `quoting`. Prefers unique lines, because Fabric may quote one name in several entries. */
  #candidates(number: number, quoting: NumberedHead): readonly number[] {
    const near = this.#positions(number).filter((at) => isNear(this.heads[at]!, quoting));
    const single = near.filter((at) =>
      near.every((one) => one === at || this.lines[one]!.text !== this.lines[at]!.text),
    );
    return single.length > 0 ? single : near;
  }

  #positions(number: number): readonly number[] {
    return this.#byNumber.get(number)?.slice(-MAX_REPEATS) ?? [];
  }
}
