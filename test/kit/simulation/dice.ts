import { SeededRandom } from '../gossip/seededRandom.ts';

/** The choices of a simulation. The seed decides all of them. */
export class Dice {
  readonly random: () => number;

  constructor(seed: number) {
    const generator = new SeededRandom(seed);
    this.random = () => generator.number();
  }

  chance(probability: number): boolean {
    return this.random() < probability;
  }

  /** A whole number in [0, limit). */
  below(limit: number): number {
    return Math.floor(this.random() * limit);
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const left = [...items];
    return items.flatMap(() => left.splice(this.below(left.length), 1));
  }
}
