import { getOrMake } from '#base/getOrMake.ts';
import { RecordKinds, type SuggestedTable } from './recordKinds.ts';
import { type Selector, selectorId } from './selector.ts';

interface Suggestions {
  /** The first block after which they held. */
  readonly block: number;
  tables: readonly SuggestedTable[];
}

const idOf = ({ name, select, variants }: SuggestedTable): string => JSON.stringify([name, select, variants]);

/**
 * The tables that FTL suggests for a chaincode's records, after each block. More records give better suggestions, but what was suggested
 * after one block depends on no later one. So a name has one meaning at a block, however the ledger grows.
 */
export class SuggestionHistory {
  /** Add the versions here, in the order of the ledger, and call `reach` before those of each block. */
  readonly kinds = new RecordKinds();
  readonly #history: Suggestions[] = [];
  #block = -1;
  #noted = { all: 0, major: 0, revision: 0 };

  reach(block: number): void {
    if (block !== this.#block) {
      this.#closeBlock();
      this.#block = block;
    }
  }

  /** Finding the kinds takes time in proportion to the variants, so small changes wait until as many versions have come. */
  #closeBlock(): void {
    const { changes, revision, size } = this.kinds;
    const noted = this.#noted;
    if (changes.major > noted.major || (changes.all > noted.all && revision - noted.revision >= size)) {
      this.#noted = { ...changes, revision };
      this.#add(this.kinds.tables());
    }
  }

  /** A table that has stayed the same is kept once, and a new order of the tables adds no entry. */
  #add(found: readonly SuggestedTable[]): void {
    const { reserved } = this.kinds;
    // A name never moves to other records, because programs and rules of the file go by it.
    found.forEach(
      ({ name, variants, isEstablished }) => isEstablished && getOrMake(reserved, name, () => variants[0]!),
    );
    const last = this.#history.at(-1);
    const known = new Map(last?.tables.map((one) => [idOf(one), one]));
    const tables = found.map((one) => known.get(idOf(one)) ?? one);
    if (last !== undefined && new Set(tables).symmetricDifference(new Set(last.tables)).size === 0) {
      last.tables = tables;
    } else {
      this.#history.push({ block: this.#block, tables });
    }
  }

  /** How many times the suggestions have changed up to a block. Call it only when all versions of the last block are added. */
  changesUpTo(block: number): number {
    this.#closeBlock();
    return this.#history.findLastIndex((one) => one.block <= block) + 1;
  }

  at(block: number): readonly SuggestedTable[] {
    return this.#history[this.changesUpTo(block) - 1]?.tables ?? [];
  }

  /** The table that last had this name up to a block, or else the first one that had it later. */
  named(name: string, block: number): SuggestedTable | undefined {
    const count = this.changesUpTo(block);
    return this.#first(
      [...this.#history.slice(0, count).toReversed(), ...this.#history.slice(count)],
      (one) => one.name === name,
    );
  }

  /**
   * If FTL has suggested this selector up to a block: the table that has its first records after that block. That is another one if FTL
   * has since found more records of their kind.
   */
  successorOf(select: Selector, block: number): SuggestedTable | undefined {
    const id = selectorId(select);
    const past = this.#history.slice(0, this.changesUpTo(block)).toReversed();
    const [first] = this.#first(past, (one) => selectorId(one.select) === id)?.variants ?? [];
    return first === undefined ? undefined : this.at(block).find(({ variants }) => variants.includes(first));
  }

  #first(all: readonly Suggestions[], isSought: (table: SuggestedTable) => boolean): SuggestedTable | undefined {
    return all
      .values()
      .flatMap(({ tables }) => tables)
      .find(isSought);
  }
}
