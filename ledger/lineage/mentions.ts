import { isObject } from '#base/json.ts';
import { memoised } from '#base/memoised.ts';
import { MASK } from '#trace/contents/flatten.ts';
import { keptName, SHORT_PLACE } from '#trace/contents/places.ts';
import { derivedRoom } from '#trace/record/contentLimits.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import type { KnownRecord, Mention } from './linkStore.ts';
import { TRAIT } from './linkTraits.ts';
import type { NameContext, NameResolver } from './nameResolver.ts';
import { isSame, jsonOf, nestedJson } from './parsedValue.ts';
import { attributesOf, hasDigit, isNumber, isSmallNumber, isTime, looksLikeId } from './recordNames.ts';

const MAX_DEPTH = 32;
const MAX_NAME_LENGTH = 512;
const MAX_PATH_LENGTH = 200;
const LIST_SEPARATORS = /[,;|#\s]+/;

export interface FoundName extends Mention {
  readonly text: string;
  /** Empty if the text may be an ID, but no record has it yet. */
  readonly records: readonly KnownRecord[];
  /** The record in whose embedded copy it is. */
  readonly inCopyOf: KnownRecord | null;
  /** The earlier version had it too, in an element that has changed. */
  readonly isRepeated: boolean;
}

/** A position in a value. */
interface At {
  readonly path: string;
  readonly spot: string;
  readonly depth: number;
  readonly traits: number;
  readonly inCopyOf: KnownRecord | null;
  /** The earlier version of the enclosing array, unless the array only grew. */
  readonly earlier: { readonly json: string } | undefined;
}

/** The strings and names of some JSON, with their quotes. */
const quotedIn = memoised<{ readonly json: string }, ReadonlySet<string>>(
  ({ json }) => new Set(json.match(/"[^"\\]*(?:\\.[^"\\]*)*"/g)),
);

const ROOT: At = { path: '', spot: '', depth: 0, traits: 0, inCopyOf: null, earlier: undefined };

const join = (parent: string, name: string): string => (parent === '' ? name : `${parent}.${name}`);

type MemberNames = (record: KnownRecord) => ReadonlySet<string>;

/** How many more members, elements and words the writes of one transaction may read together. */
export interface PartsLeft {
  count: number;
}

/** Collects the names that one write adds to a record. */
export class NameFinder {
  readonly found: FoundName[] = [];
  /** Whether a part of the value was too complex, so that it may have further names. */
  hasSkipped = false;
  /** The characters that the spots may still take. Afterwards, only objects, arrays and lists with a short spot are read. */
  #room = 0;
  readonly #resolver: NameResolver;
  readonly #own: KnownRecord;
  readonly #isCreation: boolean;
  readonly #membersOf: MemberNames;
  readonly #parts: PartsLeft;

  /** @param membersOf gives the names of the top-level fields of a record */
  constructor(
    resolver: NameResolver,
    { own, isCreation }: Omit<NameContext, 'siblings'>,
    membersOf: MemberNames,
    parts: PartsLeft,
  ) {
    this.#parts = parts;
    this.#resolver = resolver;
    this.#own = own;
    this.#isCreation = isCreation;
    this.#membersOf = membersOf;
  }

  addKey(): void {
    attributesOf(this.#own.key)?.forEach((text, n) => {
      const path = `key.${n + 1}`;
      this.#addName(text, { ...ROOT, path, spot: path }, null);
    });
  }

  addValue(parsed: unknown, before: unknown, { text, protobuf = text }: ContentValue): void {
    this.#room = derivedRoom(protobuf.length);
    if (this.#admits(ROOT)) {
      this.#add(parsed, before, ROOT, null);
    }
  }

  #add(node: unknown, old: unknown, at: At, siblings: NameContext['siblings']): void {
    if (node === old) {
      return;
    }
    if (typeof node === 'string') {
      this.#addText(node, old, at, siblings);
    } else if (typeof node === 'number') {
      if (Number.isSafeInteger(node) && node >= 0) {
        this.#addName(String(node), old ? withTraits(at, TRAIT.replaced) : at, siblings);
      }
    } else if (Array.isArray(node)) {
      this.#addArray(node, Array.isArray(old) ? old : [], at);
    } else if (isObject(node)) {
      this.#addObject(node, isObject(old) ? old : {}, at);
    }
  }

  /** Says whether the next part of an object, an array or a list is read, and takes the room for its spot. */
  #admits({ depth, spot, inCopyOf }: At): boolean {
    this.#room -= spot.length;
    const isAdmitted = this.#parts.count-- > 0 && depth < MAX_DEPTH && (this.#room >= 0 || spot.length <= SHORT_PLACE);
    // Records that embed their whole history get this deep. Each copy repeats a record whose own links are known, so nothing is lost.
    this.hasSkipped ||= !isAdmitted && !(inCopyOf !== null && depth >= MAX_DEPTH);
    return isAdmitted;
  }

  #addArray(elements: readonly unknown[], old: readonly unknown[], at: At): void {
    const left = new Map<string, number>();
    for (const element of old) {
      const json = jsonOf(element);
      left.set(json, (left.get(json) ?? 0) + 1);
    }
    const added = [...elements.keys()].filter((n) => {
      const json = old.length === 0 ? '' : jsonOf(elements[n]);
      const times = left.get(json) ?? 0;
      left.set(json, times - 1);
      return times <= 0;
    });
    const removed = [...left].flatMap(([json, times]) => (times > 0 ? json : [])).join();
    const earlier = removed === '' ? at.earlier : { json: removed };
    const inner = { ...at, depth: at.depth + 1, traits: at.traits | TRAIT.listed, earlier };
    for (const n of added) {
      if (!this.#admits(at)) {
        return;
      }
      this.#add(elements[n], undefined, { ...inner, spot: `${at.spot}[${n}]` }, elements.length <= 8 ? elements : null);
    }
  }

  #addObject(members: Record<string, unknown>, old: Record<string, unknown>, at: At): void {
    const copied = at.depth === 0 || at.inCopyOf ? null : this.#copiedRecord(members, at);
    for (const name in members) {
      const [node, before] = [members[name], old[name]];
      if (isSame(node, before)) {
        continue;
      }
      if (!this.#admits(at)) {
        return;
      }
      const isCopied = copied !== null && name !== copied.idField && copied.members.has(name);
      const inCopyOf = isCopied ? copied.record : at.inCopyOf;
      const spot = join(at.spot, keptName(name));
      const pathOf = (last: string) => (at.inCopyOf ? at.path : join(at.path, isCopied ? '**' : last));
      let inner: At = { ...at, path: pathOf(keptName(name)), spot, depth: at.depth + 1, inCopyOf };
      // A member of the top level is a field, unless it looks like an ID.
      if (at.depth > 0 || looksLikeId(name)) {
        const earlier = before === undefined ? at.earlier : { json: JSON.stringify(name) };
        const asName = { ...withTraits(inner, TRAIT.listed | TRAIT.member), path: pathOf('*'), earlier };
        if (this.#addName(name, asName, null, true)) {
          if (typeof node === 'number') {
            // The number of a named record is its amount, as in `{"L1": 30}`.
            continue;
          }
          inner = { ...withTraits(inner, TRAIT.listed), path: asName.path };
        }
      }
      this.#add(node, before, inner, members);
    }
  }

  /** An object is a copy of a record if it names the record, and the record has most of its members. */
  #copiedRecord(members: Record<string, unknown>, at: At) {
    const names = Object.keys(members);
    const parent = at.path.endsWith('*') ? at.spot.slice(at.spot.lastIndexOf('.') + 1) : undefined;
    const tried = new Set<number>();
    for (const idField of names.length < 2 ? [] : [...names, undefined]) {
      const text = idField === undefined ? parent : members[idField];
      const records = typeof text === 'string' && isName(text) ? this.#resolve(text, members) : [];
      for (const record of records ?? [this.#own]) {
        const own = this.#membersOf(record);
        // Each member can name a record, so the members are compared only with a record that has enough of them, and only once.
        const isWorthTrying = own.size * 2 > names.length && !tried.has(record.id);
        const shared = isWorthTrying ? names.filter((name) => own.has(name)).length : 0;
        tried.add(record.id);
        if (shared > 1 && shared * 2 > names.length) {
          return { record, idField, members: own };
        }
      }
    }
    return null;
  }

  #addText(text: string, old: unknown, at: At, siblings: NameContext['siblings']): void {
    const before = typeof old === 'string' ? old : '';
    const nested = nestedJson(text);
    if (nested !== undefined) {
      this.#add(nested, nestedJson(before), { ...at, depth: at.depth + 1 }, null);
    } else if (text !== MASK && !isTime(text)) {
      const isWhole = this.#addName(text, before === '' ? at : withTraits(at, TRAIT.replaced), siblings);
      if (!isWhole && !text.startsWith('x509::') && /[,;|#\s:=]/.test(text)) {
        this.#addList(text, before, at);
      }
    }
  }

  /** Reads `A1,B2`, `A1:30;B2:70` and `resource:Batch#A1`. A word in such a text names a record only if the transaction touched it. */
  #addList(text: string, before: string, at: At): void {
    const added = text.startsWith(before) && LIST_SEPARATORS.test(text[before.length] ?? '') ? before.length : 0;
    const known = new Set(added > 0 ? [] : before.split(LIST_SEPARATORS));
    const isList = /[,;|]/.test(text);
    const inner = withTraits(at, isList ? TRAIT.listed : before === '' ? 0 : TRAIT.replaced);
    for (const piece of text.slice(added).split(LIST_SEPARATORS)) {
      if (!this.#admits(at)) {
        return;
      }
      if (!known.has(piece) && (piece === text || !this.#addName(piece, inner, null, true))) {
        const [first, ...amount] = piece.split(/[:=]/);
        if (amount.length > 0) {
          this.#addName(first!, inner, null, true);
        }
      }
    }
  }

  /** Returns whether the text names any record. With `isDoubtful`, a word or a number counts only if the transaction touched it. */
  #addName(text: string, at: At, siblings: NameContext['siblings'], isDoubtful = false): boolean {
    const all = isName(text) ? this.#resolve(text, siblings) : [];
    if (all === null) {
      return true;
    }
    const needsTouch = all.length > 0 && isDoubtful && (isSmallNumber(text) || !hasDigit(text));
    const records = needsTouch ? all.filter((record) => this.#resolver.isTouched(record)) : all;
    const isMember = (at.traits & TRAIT.member) !== 0;
    if (records.length > 0 || (!at.inCopyOf && !isMember && (looksLikeId(text) || (isNumber(text) && text !== '0')))) {
      this.found.push({
        text,
        records,
        path: at.path.slice(0, MAX_PATH_LENGTH) || 'value',
        spot: at.spot,
        traits: at.traits | (isNumber(text) ? TRAIT.number : hasDigit(text) ? 0 : TRAIT.word),
        inCopyOf: at.inCopyOf,
        isRepeated: at.earlier !== undefined && quotedIn(at.earlier).has(JSON.stringify(text)),
      });
    }
    return records.length > 0;
  }

  #resolve(text: string, siblings: NameContext['siblings']) {
    return this.#resolver.resolve(text, { own: this.#own, isCreation: this.#isCreation, siblings });
  }
}

const withTraits = (at: At, traits: number): At => ({ ...at, traits: at.traits | traits });

/** A negative or fractional number is an amount. */
const isName = (text: string): boolean =>
  text !== '' && text.length <= MAX_NAME_LENGTH && !/^(?:-\d+|-?\d+\.\d+)$/.test(text);
