import { countUntil } from '#base/countUntil.ts';
import { type BlockClocks, TOLERANCE_US, trustedWitnesses } from './blockClocks.ts';
import { longestChains } from './longestChains.ts';

/** A node's time counts this often. That outweighs the two timestamps of a block, but one wrong clock does not outweigh the ledger. */
const WITNESS_WEIGHT = 3;

/** Where a time falls among the blocks. */
export interface Edge {
  /** The last dated block before the time, and the first one at or after it. */
  readonly before: number | null;
  readonly after: number | null;
  /** The blocks that may as well be on the other side. */
  readonly undated: readonly number[];
  /** Whether nodes witnessed the blocks on both sides. */
  readonly isWitnessed: boolean;
}

/** The times that one chain allows for each block. `isDated` is 0 if the chain contradicts all of the block's own times. */
interface Ranges {
  readonly from: Float64Array;
  readonly to: Float64Array;
  readonly isDated: Uint8Array;
}

/**
 * The time of each block, by which all periods choose their blocks. Fabric's blocks have no time, and clients choose their timestamps
 * freely. So only the largest set of times that agrees with the order of the blocks counts, and any other block gets the time of the next
 * dated one. The result never runs backwards, and one false time cannot move other blocks unnoticed.
 */
export class BlockTimes {
  readonly #blocks: number[] = [];
  readonly #isWitnessed: boolean[] = [];
  readonly #times: number[];
  readonly #undated: { readonly block: number; readonly from: number; readonly to: number }[] = [];

  /** @param clocks ascending by block */
  constructor(clocks: readonly BlockClocks[], nowUs = Date.now() * 1000) {
    const votes: number[] = [];
    /** The votes of the block at position `n` end before `ends[n]`. */
    const ends: number[] = [];
    for (const [at, witnessed] of trustedWitnesses(clocks).entries()) {
      const { block, early, late } = clocks[at]!;
      const own = witnessed === null ? [early, late] : Array.from({ length: WITNESS_WEIGHT }, () => witnessed);
      if (votes.length < votes.push(...own.filter((time) => time !== null))) {
        ends.push(votes.length);
        this.#blocks.push(block);
        this.#isWitnessed.push(witnessed !== null);
      }
    }
    // Nothing later contradicts the last block. If it alone lies in the future, its time is false, and not this machine's clock.
    const last = ends.at(-2) ?? votes.length;
    const isFuture = (time: number) => time > nowUs + TOLERANCE_US;
    const credible = isFuture(votes[last - 1]!)
      ? votes.length
      : last + votes.slice(last).filter((time) => !isFuture(time)).length;
    const chains = longestChains(votes.slice(0, credible));
    votes.fill(Number.NaN, credible);
    // A transaction can be submitted late, but not before it exists. So if the evidence leaves a choice, the later times count.
    const [latest, earliest] = [rangesUnder(chains.latest, votes, ends), rangesUnder(chains.earliest, votes, ends)];
    this.#times = timesWithin(latest);
    for (const [at, time] of this.#times.entries()) {
      const from = Math.min(time, latest.from[at]!, earliest.from[at]!);
      const to = Math.max(time, latest.to[at]!, earliest.to[at]!);
      if (to - from > TOLERANCE_US) {
        this.#undated.push({ block: this.#blocks[at]!, from, to });
      }
    }
  }

  /** The time of a block in microseconds, or of the last dated block before it. Null if there is none. */
  timeOf(block: number): number | null {
    return this.#times[countUntil(this.#blocks, (one) => one <= block) - 1] ?? null;
  }

  edge(time: number): Edge {
    const at = countUntil(this.#times, (one) => one < time);
    return {
      before: this.#blocks[at - 1] ?? null,
      after: this.#blocks[at] ?? null,
      undated: this.#undated.filter(({ from, to }) => from < time && time <= to).map(({ block }) => block),
      isWitnessed: this.#blocks.length > 0 && this.#isWitnessed.slice(Math.max(0, at - 1), at + 1).every(Boolean),
    };
  }
}

/** @param chain the positions of the votes that count */
function rangesUnder(chain: readonly number[], votes: readonly number[], ends: readonly number[]): Ranges {
  const { length } = ends;
  const ranges = { from: new Float64Array(length), to: new Float64Array(length), isDated: new Uint8Array(length) };
  let step = 0;
  for (const [at, end] of ends.entries()) {
    const first = step;
    while (chain[step]! < end) {
      step++;
    }
    let [from, to, isDated] = [votes[chain[first]!]!, votes[chain[step - 1]!]!, true];
    if (step === first) {
      [from, to] = [votes[chain[step - 1]!] ?? -Infinity, votes[chain[step]!] ?? Infinity];
      // Honest clocks differ a little too.
      const near = votes
        .slice(ends[at - 1] ?? 0, end)
        .findLast((t) => t > from - TOLERANCE_US && t < to + TOLERANCE_US);
      isDated = near !== undefined;
      if (near !== undefined) {
        from = to = Math.min(Math.max(near, from), to);
      }
    }
    [ranges.from[at], ranges.to[at], ranges.isDated[at]] = [from, to, Number(isDated)];
  }
  return ranges;
}

/** An undated block joins the next dated one, so that it does not change a period that has ended. The last ones join the previous one. */
function timesWithin({ to, isDated }: Ranges): number[] {
  let reached = -Infinity;
  const times = Array.from(to, (time, at) => (reached = isDated[at] ? Math.max(reached, time) : reached));
  for (let at = times.length - 2; at >= 0; at--) {
    times[at] = isDated[at] ? times[at]! : times[at + 1]!;
  }
  return times;
}
