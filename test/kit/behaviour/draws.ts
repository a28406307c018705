import { SeededRandom } from '../gossip/seededRandom.ts';

/** Random variables, the same for the same seed. */
export class Draws {
  readonly #random: SeededRandom;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
  }

  uniform(from: number, to: number): number {
    return from + (to - from) * this.#random.number();
  }

  logUniform(from: number, to: number): number {
    return from * (to / from) ** this.uniform(0, 1);
  }

  /** Both ends are included. */
  int(from: number, to: number): number {
    return Math.floor(this.uniform(from, to + 1));
  }

  chance(probability: number): boolean {
    return this.uniform(0, 1) < probability;
  }

  normal(): number {
    return Math.sqrt(2 * this.#exponential()) * Math.cos(this.uniform(0, 2 * Math.PI));
  }

  /** Draws from a gamma distribution with mean 1 and variance 1 / `shape`, which must be a whole number. */
  gamma(shape: number): number {
    let sum = 0;
    for (let n = 0; n < shape; n++) {
      sum += this.#exponential();
    }
    return sum / shape;
  }

  poisson(mean: number): number {
    let count = 0;
    for (let time = this.#exponential(); time < mean; time += this.#exponential()) {
      count++;
    }
    return count;
  }

  weighted<T>(choices: readonly (readonly [T, number])[]): T {
    let left = this.uniform(0, 1) * choices.reduce((sum, [, weight]) => sum + weight, 0);
    return (choices.find(([, weight]) => (left -= weight) < 0) ?? choices[0]!)[0];
  }

  shuffled<T>(items: readonly T[]): T[] {
    return items
      .map((item) => ({ item, rank: this.uniform(0, 1) }))
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  }

  #exponential(): number {
    return -Math.log(1 - this.uniform(0, 1));
  }
}
