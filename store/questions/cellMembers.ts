import type { Cell } from '#ledger/questions/cells.ts';

const SHORT_MEMBERS = 2000;
const SPELT = 'x';

/**
 * Names the members of the JSON object in which a row keeps its cells. The first columns get short names. Any further one is spelt out in
 * hex, so that no number of columns makes a row lose a cell.
 */
export class CellMembers {
  readonly #members = new Map<string, string>();
  readonly #columns: string[] = [];

  /** Reserves a short name if one is left. */
  add(column: string): string {
    if (!this.#isFull && !this.#members.has(column)) {
      const name = structuredClone(column);
      this.#members.set(name, `c${(this.#columns.push(name) - 1).toString(36)}`);
    }
    return this.#of(column);
  }

  /** The JSON path of a column, as SQL. */
  pathOf(column: string): string {
    return `'$.${this.#of(column)}'`;
  }

  /** False if no row has an object in this column. */
  mayHoldObject(column: string): boolean {
    return this.#isFull || this.#columns.some((name) => name.startsWith(`${column}.`));
  }

  /** The cells of a row, by column. */
  read(json: string): Map<string, Cell> {
    const members = Object.entries(JSON.parse(json) as Record<string, Cell>);
    return new Map(members.map(([member, cell]) => [this.#columnOf(member), cell]));
  }

  get #isFull(): boolean {
    return this.#columns.length >= SHORT_MEMBERS;
  }

  #of(column: string): string {
    return this.#members.get(column) ?? SPELT + Buffer.from(column, 'utf16le').toString('hex');
  }

  #columnOf(member: string): string {
    return member.startsWith(SPELT)
      ? Buffer.from(member.slice(1), 'hex').toString('utf16le')
      : this.#columns[Number.parseInt(member.slice(1), 36)]!;
  }
}
