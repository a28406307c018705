import { REMEMBERED_REQUESTS } from './limits.ts';

/**
 * The IDs of the last ordered requests. All consenters must forget an ID at the same place in the chain: followers that accept a request
 * which their leader refuses as a duplicate would suspect the leader of censorship.
 */
export class OrderedIds {
  readonly #limit: number;
  /** The position of each request in the chain, counted from this node's start. Two generations, so that forgetting is cheap. */
  #newer = new Map<string, number>();
  #older = new Map<string, number>();
  #next = 0;
  #first = 0;

  constructor(limit = REMEMBERED_REQUESTS) {
    this.#limit = limit;
  }

  has(id: string): boolean {
    return (this.#newer.get(id) ?? this.#older.get(id) ?? Number.NEGATIVE_INFINITY) >= this.#next - this.#limit;
  }

  add(id: string): void {
    if (this.#newer.size >= this.#limit) {
      [this.#older, this.#newer] = [this.#newer, new Map()];
    }
    this.#newer.set(id, this.#next++);
  }

  /** Adds a request that is older than all remembered requests. @returns whether there is room for more */
  addEarlier(id: string): boolean {
    this.#first--;
    if (!this.#older.has(id)) {
      this.#older.set(id, this.#first);
    }
    return this.#next - this.#first < this.#limit;
  }
}
