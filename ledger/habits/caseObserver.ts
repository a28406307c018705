import { getOrMake } from '#base/getOrMake.ts';
import { ENCODED_START, PLAIN_START, readClientId } from '#trace/clientIds/clientId.ts';
import { isSignerName } from '../names/isSignerName.ts';
import type { Operand, RecordGroup } from './answers.ts';
import { comparePair } from './pairs.ts';
import {
  type ExaminedTransaction,
  type ExaminedWrite,
  type KnownRecord,
  MAX_CASE_KEYS,
  type PastLedger,
} from './pastLedger.ts';
import { Scope } from './plans.ts';
import { type Fields, type Layout, textOf } from './recordFields.ts';
import { relatedRecords } from './relatedRecords.ts';
import { sumChanges } from './sumChanges.ts';
import { type CaseSink, type Evidence, EXAMINED, NOT_A_WORD, type Tally } from './tally.ts';

/** The fields of a value that take part, as one bit for each position. */
type Mask = number;
const ALL: Mask = -1;
const has = (mask: Mask, at: number): boolean => (mask & (1 << at)) !== 0;

const TIME: Layout = { names: [''], types: ['day'] };
const NO_RECORD: Evidence = { key: null };

const isWord = (text: string): boolean => text.length <= 32 && !/\d\D*\d/.test(text);
const stepsOf = (history: readonly string[]): string => JSON.stringify([...new Set(history)].toSorted());
const tracedIdOf = ({ id, history }: KnownRecord): number | undefined => (history === null ? undefined : id);

export const organizationOf = (signer: string): string => signer.slice(0, Math.max(0, signer.indexOf('/')));

/** The fields of a value for which another value has another text. */
function changedFields(own: Fields, other: Fields | null | undefined, ifAbsent: boolean): Mask {
  let mask = 0;
  own.texts.forEach((text, at) => {
    const compared = own.layout === other?.layout ? other.texts[at] : textOf(other, own.layout.names[at]!);
    mask |= Number(compared === undefined ? ifAbsent : compared !== text) << at;
  });
  return mask;
}

/** Turns each transaction into cases of the habits in docs/reference/habits.md. Its memory grows with `size`. */
export class CaseObserver {
  readonly #sink: CaseSink;
  readonly #past: PastLedger;
  readonly #budget = { size: 0 };
  readonly #calls = new Map<string, Map<string, Scope>>();
  readonly #anyCall = new Scope({}, this.#budget);
  readonly #clientNames = new Map<string, string | undefined>();
  readonly #signers = new Map<string, ReadonlySet<string>>();
  /** Of the transaction that is being observed. */
  #signer: { readonly name: string; readonly spellings: ReadonlySet<string> } | null = null;
  #day: Fields | null = null;

  constructor(sink: CaseSink, past: PastLedger) {
    this.#sink = sink;
    this.#past = past;
  }

  get size(): number {
    return this.#budget.size + this.#clientNames.size + this.#signers.size;
  }

  observe({ chaincode, function: name, signer, time, writes, hasAllWrites, event }: ExaminedTransaction): void {
    const functions = getOrMake(this.#calls, chaincode, () => new Map<string, Scope>());
    const call = getOrMake(functions, name, () => new Scope({ call: { chaincode, function: name } }, this.#budget));
    const ms = Date.parse(time ?? '');
    this.#day = Number.isNaN(ms)
      ? null
      : { layout: TIME, texts: [time!], numbers: [ms], identifiers: [], omissions: [] };
    this.#signer =
      signer === null ? null : { name: signer.slice(signer.indexOf('/') + 1), spellings: this.#spellings(signer) };
    this.#sink.add(call.tally('total'), EXAMINED, NO_RECORD);
    if (signer !== null) {
      this.#sink.add(call.tally('caller'), organizationOf(signer), NO_RECORD);
    }
    for (const write of writes) {
      this.#observeWrite(call.group(write.record.group), write, name);
    }
    const groups = writes.length === 1 ? [writes] : Map.groupBy(writes, ({ record }) => record.group).values();
    for (const own of hasAllWrites ? groups : []) {
      for (const { field, outcome, difference, key } of sumChanges(own)) {
        this.#sink.add(call.group(own[0]!.record.group).field('sum', field), outcome, { key, value: difference });
      }
    }
    if (event !== null) {
      this.#sink.add(call.group(event.group).tally('total'), EXAMINED, NO_RECORD);
      this.#observeValue(call.group(event.group), event.fields, ALL, { key: null, after: event.fields });
      this.#observeIdentifiers(event.group, event.fields, null);
    }
  }

  #observeWrite(scope: Scope, write: ExaminedWrite, called: string): void {
    const { record, before, after } = write;
    const tracedId = tracedIdOf(record);
    const evidence = { key: record.key, before, after, tracedId };
    this.#sink.add(scope.tally('total'), EXAMINED, NO_RECORD);
    const changed = before ? changedFields(before, after, false) : 0;
    if (before || (before === null && after !== null)) {
      const effect = before ? (after ? 'changed' : 'deleted') : record.place > 0 ? 'recreated' : 'created';
      this.#sink.add(scope.tally('effect'), effect, evidence);
    }
    if (after !== null) {
      // Without the earlier value, nobody can tell which fields this call has set.
      this.#observeValue(scope, after, before === undefined ? 0 : changedFields(after, before, true), evidence);
      this.#observeIdentifiers(record.group, after, record);
    }
    if (before) {
      this.#observeSigner(scope.fields('signerBefore', before.layout), before, ALL, evidence);
      this.#observeStatus(scope.fields('statusBefore', before.layout), before, evidence);
      this.#observeTransitions(scope, before, changed, evidence);
      this.#compare(scope, 'before', before, changed, 'after', after, evidence);
      if (record.history !== null && !record.wasDeleted) {
        this.#sink.add(scope.tally('repeat'), record.history.includes(called) ? 'again' : 'first', evidence);
      }
    }
    this.#observeCase(scope, record, evidence);
    for (const one of relatedRecords(write, this.#past)) {
      const [own, related] = [scope.relation(one), one.record.fields!];
      const both = {
        key: record.key,
        before,
        after,
        related,
        relatedKey: one.record.key,
        tracedId,
        tracedRelatedId: tracedIdOf(one.record),
      };
      this.#observeSigner(own.fields('signerRelated', related.layout), related, ALL, both);
      this.#observeStatus(own.fields('statusRelated', related.layout), related, both);
      this.#compare(own, 'after', after, ALL, 'related', related, both);
      this.#compare(own, 'before', before, changed, 'related', related, both);
      this.#compare(own, 'related', related, ALL, 'time', this.#day, both);
      if (one.by !== 'id' && one.record.history !== null) {
        this.#sink.add(own.tally('missing'), stepsOf(one.record.history), both);
      }
    }
  }

  #observeValue(scope: Scope, after: Fields, set: Mask, evidence: Evidence): void {
    this.#observeSigner(scope.fields('signerAfter', after.layout), after, set, evidence);
    this.#compare(scope, 'after', after, ALL, 'after', after, evidence);
    this.#compare(scope, 'after', after, ALL, 'time', this.#day, evidence);
  }

  #observeCase(scope: Scope, own: KnownRecord, evidence: Evidence): void {
    if (!this.#past.isComplete()) {
      return;
    }
    const records = [own, ...this.#past.caseRecords(own.caseId).filter(({ id }) => id !== own.id)];
    if (records.length < MAX_CASE_KEYS && records.every(({ history }) => history !== null)) {
      const steps = records.length === 1 ? own.history! : records.flatMap(({ history }) => history!);
      this.#sink.add(scope.tally('missing'), stepsOf(steps), evidence);
    }
  }

  #observeIdentifiers(group: RecordGroup, { identifiers }: Fields, record: KnownRecord | null): void {
    const [scope, earlier] = [this.#anyCall.group(group), record?.fields?.identifiers];
    identifiers.forEach(([path, text], at) => {
      const isSame = (other: readonly [string, string]) => other[1] === text && other[0] === path;
      if (
        text === record?.key ||
        text === record?.caseId ||
        earlier?.some(isSame) ||
        identifiers.findIndex(isSame) < at
      ) {
        return;
      }
      const tally = scope.field('unique', path);
      const first = this.#past.claim(tally, text, record?.id ?? 0);
      if (first === null) {
        this.#sink.add(tally, 'first', NO_RECORD);
      } else if (first.record !== record?.id) {
        this.#sink.add(tally, 'again', { key: record?.key ?? null, value: text, first });
      }
    });
  }

  #observeSigner(tallies: readonly Tally[], { layout, texts }: Fields, mask: Mask, evidence: Evidence): void {
    const signer = this.#signer;
    if (signer === null) {
      return;
    }
    for (let at = 0; at < texts.length; at++) {
      if (layout.types[at] === 'text' && has(mask, at)) {
        const isNamed = signer.spellings.has(texts[at]!) || this.#clientName(texts[at]!) === signer.name;
        this.#sink.add(tallies[at]!, isNamed ? 'yes' : 'no', evidence);
      }
    }
  }

  #observeStatus(tallies: readonly Tally[], { texts }: Fields, evidence: Evidence): void {
    texts.forEach((text, at) => this.#sink.add(tallies[at]!, isWord(text) ? text : NOT_A_WORD, evidence));
  }

  #observeTransitions(scope: Scope, { layout, texts }: Fields, changed: Mask, evidence: Evidence): void {
    scope.fields('transition', layout).forEach((tally, at) => {
      if (has(changed, at)) {
        const words = [texts[at]!, textOf(evidence.after, layout.names[at]!)!];
        this.#sink.add(tally, words.every(isWord) ? JSON.stringify(words) : NOT_A_WORD, evidence);
      }
    });
  }

  #compare(
    scope: Scope,
    leftOf: Operand['of'],
    left: Fields | null | undefined,
    mask: Mask,
    rightOf: Operand['of'],
    right: Fields | null,
    evidence: Evidence,
  ): void {
    if (!left || right === null || mask === 0) {
      return;
    }
    for (const pair of scope.pairs(leftOf, left.layout, rightOf, right.layout)) {
      const outcome = has(mask, pair.left) ? comparePair(pair, left, right) : null;
      if (outcome !== null) {
        this.#sink.add(pair.tally, outcome, evidence);
      }
    }
  }

  /** The texts by which a field can name a signer, apart from client IDs. */
  #spellings(signer: string): ReadonlySet<string> {
    return getOrMake(this.#signers, signer, () => {
      const starts = [signer, signer.slice(signer.indexOf('/') + 1)].flatMap((name) =>
        Array.from(name.matchAll(/[@.]|$/g), ({ index }) => name.slice(0, index)),
      );
      return new Set([organizationOf(signer), ...starts.filter((start) => isSignerName(start, signer))]);
    });
  }

  #clientName(text: string): string | undefined {
    return text.startsWith(ENCODED_START) || text.startsWith(PLAIN_START)
      ? getOrMake(this.#clientNames, text, () => readClientId(text)?.name ?? '') || undefined
      : undefined;
  }
}
