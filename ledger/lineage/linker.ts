import { getOrMake } from '#base/getOrMake.ts';
import { MAX_PARTS_AT_ONCE } from '#trace/record/contentLimits.ts';
import { isSigner } from './countWrite.ts';
import type { EarlyMention, KnownRecord, LinkedTransaction, LinkStore } from './linkStore.ts';
import { CONSUMED, hasTrait, TRAIT } from './linkTraits.ts';
import { type FoundName, NameFinder, type PartsLeft } from './mentions.ts';
import { plainName } from './recordNames.ts';
import { count, Numbering, type Statistics } from './statistics.ts';
import { TouchedRecords, type Written } from './touchedRecords.ts';
import { UnnamedLinker } from './unnamedLinks.ts';
import { hasAmount, sortedNumbers } from './valueChange.ts';

/** A field that has had this many IDs of no record, and no link since, has the IDs of another system. */
const MAX_UNMATCHED = 1000;

/** Finds the links of a chaincode's transactions, which it must get in the order of the ledger. It judges nothing. */
export class Linker {
  readonly statistics: Statistics;
  readonly #store: LinkStore;
  readonly #numbering: Numbering;
  readonly #touched: TouchedRecords;
  readonly #unnamed: UnnamedLinker;
  #transaction!: LinkedTransaction;
  /** The records that each field has named in the transaction. */
  #named = new Map<number, Set<number>>();

  constructor(store: LinkStore, statistics: Statistics) {
    this.statistics = statistics;
    this.#store = store;
    this.#numbering = new Numbering(statistics);
    this.#touched = new TouchedRecords(store, statistics, this.#numbering);
    this.#unnamed = new UnnamedLinker(store, statistics, this.#numbering);
  }

  /** Returns false if a part of a value was too complex. The caller must then call `noteSkipped`. */
  add(transaction: LinkedTransaction): boolean {
    this.#transaction = transaction;
    let isWhole = true;
    this.#named = new Map();
    const parts = { count: MAX_PARTS_AT_ONCE };
    const written = this.#touched.begin(transaction).filter(({ now }) => now !== null);
    written
      .filter(({ reusesKey }) => reusesKey)
      .forEach(({ record }) => this.#unnamed.addLife(record, transaction.place));
    this.#unnamed.addTransaction(this.#touched.touches(), transaction.place);
    for (const one of written) {
      isWhole = this.#addNames(one, parts) && isWhole;
      for (const { text } of one.newNames) {
        this.#store.earlyMentions(text).forEach((mention) => this.#addLink(mention, one.record));
      }
    }
    return isWhole;
  }

  /** Counts a transaction whose values were skipped in whole or in part, and forgets what it may have outdated. */
  noteSkipped({ writes }: LinkedTransaction): void {
    count(this.statistics.omitted, 'too_complex');
    this.#touched.forget(writes);
  }

  #addNames({ record, now, before, isEntry, skipsVersions }: Written, parts: PartsLeft): boolean {
    const [isCreation, parsed] = [before === null, now?.parsed];
    const finder = new NameFinder(
      this.#touched.resolver,
      { own: record, isCreation },
      (other) => this.#touched.memberNames(other),
      parts,
    );
    finder.addValue(parsed, before?.parsed, now!.value);

    if (isCreation) {
      finder.addKey();
    }
    if (finder.found.length === 0) {
      return !finder.hasSkipped;
    }
    const effect = this.#touched.effectOn(record);
    const own =
      (hasTrait(effect, TRAIT.created) ? 0 : isCreation || skipsVersions ? TRAIT.later | TRAIT.undated : TRAIT.later) |
      (isEntry ? TRAIT.entry : 0) |
      (hasTrait(effect, TRAIT.reduced) ? TRAIT.ownReduced : 0) |
      (hasTrait(effect, TRAIT.grown) ? TRAIT.ownGrown : 0) |
      (hasTrait(effect, TRAIT.marked) ? TRAIT.ownMarked : 0);
    const { place, signer } = this.#transaction;
    const linked = new Map<number, Set<string>>();
    let numbers: Float64Array | undefined;
    // Of several mentions of a record in one field, the outermost counts.
    for (const name of outermostFirst(finder.found)) {
      const traits = name.traits | own | (isSigner(name.text, signer) ? TRAIT.signer : 0);
      const mention = { by: record, place, path: name.path, spot: name.spot, traits };
      if (name.records.length === 0 && hasTrait(traits, TRAIT.number)) {
        count(this.statistics.variants[record.variant]!.amounts, name.path);
      } else if (name.records.length === 0) {
        this.#keepEarly(name.text, mention);
      }
      for (const named of name.records.filter((one) => this.#counts(name, one, isCreation))) {
        const fields = getOrMake(linked, named.id, () => new Set<string>());
        const [top = ''] = name.path.startsWith('key.') ? [name.path] : name.path.split('.');
        if (!fields.has(name.path) && !(fields.has(top) && name.path.includes('*'))) {
          fields.add(name.path).add(top);
          const tie =
            name.records.length === 1
              ? 0
              : TRAIT.tied | (this.#touched.resolver.isTouched(named) ? 0 : TRAIT.ambiguous);
          const taken = this.#touched.takenFrom(named);
          const balance = taken?.some((amount) => hasAmount((numbers ??= sortedNumbers(parsed)), amount))
            ? TRAIT.balanced
            : 0;
          this.#addLink({ ...mention, traits: traits | tie | balance }, named);
        }
      }
    }
    return !finder.hasSkipped;
  }

  /**
   * A value may embed its whole history. A name in a copy is an input only if the transaction used it to create the record, and if the copy
   * is not itself that of an input.
   */
  #counts({ inCopyOf, isRepeated }: FoundName, named: KnownRecord, isCreation: boolean): boolean {
    if (inCopyOf !== null) {
      return isCreation && this.#touched.isUsed(named) && !this.#touched.isUsed(inCopyOf);
    }
    return !isRepeated || hasTrait(this.#touched.effectOn(named), CONSUMED);
  }

  #keepEarly(text: string, mention: EarlyMention): void {
    const { unmatched } = this.statistics.variants[mention.by.variant]!;
    count(unmatched, mention.path);
    if ((unmatched.get(mention.path) ?? Infinity) <= MAX_UNMATCHED) {
      this.#store.addEarlyMention(plainName(text), { ...mention, traits: mention.traits | TRAIT.early });
    }
  }

  #addLink({ by, place, path, spot, traits: given }: EarlyMention, named: KnownRecord): void {
    const field = this.#numbering.field(by.variant, path, named.variant);
    if (field === undefined) {
      count(this.statistics.omitted, 'limit');
      return;
    }
    const inTransaction = getOrMake(this.#named, field, () => new Set<number>());
    const isNew = !inTransaction.has(named.id);
    const isNamed = (one: number) => this.#store.isNamed(named.id, one);
    const effect = this.#touched.effectOn(named);
    const traits =
      given |
      (hasTrait(given, TRAIT.early) ? (hasTrait(effect, TRAIT.created) ? TRAIT.premature : 0) : effect) |
      (named.since > ((by as Partial<KnownRecord>).since ?? place) ? TRAIT.younger : 0) |
      (inTransaction.size > 0 ? TRAIT.further : 0) |
      (isNew ? TRAIT.firstInTransaction : 0) |
      (isNew && !isNamed(field) && !this.#numbering.alike(field).some(isNamed) ? TRAIT.first : 0);
    inTransaction.add(named.id);
    count(this.statistics.fields[field]!.links, traits, Infinity);
    this.statistics.variants[by.variant]!.unmatched.delete(path);
    this.#store.addLink({ place, by: by.id, named: named.id, field, spot, traits }, this.#transaction.place);
  }
}

const outermostFirst = (names: readonly FoundName[]): FoundName[] =>
  [...Map.groupBy(names, depthOf)].toSorted(([a], [b]) => a - b).flatMap(([, own]) => own);

const depthOf = ({ inCopyOf, spot }: FoundName): number => (inCopyOf ? 1000 : 0) + spot.split('.').length;
