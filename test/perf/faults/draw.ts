import { SeededRandom } from '../../kit/gossip/seededRandom.ts';

/** Choices that a seed decides. */
export class Draw extends SeededRandom {
  /** An integer, with both ends included. */
  between(min: number, max: number): number {
    return min + Math.floor(this.number() * (max - min + 1));
  }

  oneOf<T>(items: readonly T[]): T {
    return items[this.between(0, items.length - 1)] as T;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const left = [...items];
    return items.flatMap(() => left.splice(this.between(0, left.length - 1), 1));
  }

  /** Returns an independent generator for a consumer whose number of draws depends on timing. */
  fork(): Draw {
    return new Draw(this.between(0, 2 ** 31));
  }
}
