import { BoundedMap } from '#base/boundedMap.ts';
import { RowCells, type RowParts } from '#ledger/questions/cells.ts';
import type { Unknown } from '#ledger/tables/stateRow.ts';

const MAX_EXAMPLES = 500;

/** The JSON of a row's parts, or the number of an example with the same damage. */
export type Damage = string | number;

/**
 * Says what is unknown about the damaged rows of a source. A mask usually hides the same fields of many records. These share one example,
 * so that they take no more room and time than whole records.
 */
export class DamagedRows {
  readonly #examples: string[] = [];
  readonly #divided = new BoundedMap<string, RowCells>(4);
  readonly #reasons = new BoundedMap<string, Unknown | null>(10_000);

  get hasRoom(): boolean {
    return this.#examples.length < MAX_EXAMPLES;
  }

  /** Keeps the parts of a row as an example, and returns its number. */
  share(parts: string): number {
    return this.#examples.push(parts) - 1;
  }

  /** Like `RowCells.unknown`. @param column the JSON of its name */
  unknown(damage: Damage, column: string, isWhole: boolean): Unknown | null {
    if (typeof damage === 'string') {
      const cells = this.#divided.get(damage) ?? new RowCells(JSON.parse(damage) as RowParts);
      this.#divided.set(damage, cells);
      return cells.unknown(JSON.parse(column), isWhole);
    }
    const id = `${damage} ${isWhole} ${column}`;
    let reason = this.#reasons.get(id);
    if (reason === undefined) {
      reason = this.unknown(this.#examples[damage]!, column, isWhole);
      this.#reasons.set(id, reason);
    }
    return reason;
  }
}
