import { MINUTE_MS } from '#base/timeUnits.ts';
import type { TrueBlock, TrueTransaction } from '../generator/trueLedger.ts';
import type { Evidence } from './evidence.ts';
import type { BlockRange, Scope } from './question.ts';

/** Fabric accepts a client whose clock is this far off, so times that differ by less do not contradict each other. */
const TOLERANCE_MS = 15 * MINUTE_MS;

interface Claim {
  readonly time: number;
  readonly isFalse: boolean;
}

/** A block, with the times that the evidence gives for it. */
interface Dated {
  readonly block: TrueBlock;
  readonly claims: readonly Claim[];
}

const runsBackwards = (earlier: readonly Claim[], later: readonly Claim[]) =>
  earlier.some((one) => later.some(({ time }) => time < one.time - TOLERANCE_MS));

function contradicts({ block, claims }: Dated, others: readonly Dated[]): boolean {
  return others.some(
    (other) =>
      (other.block.number <= block.number && runsBackwards(other.claims, claims)) ||
      (other.block.number >= block.number && runsBackwards(claims, other.claims)),
  );
}

/** The start and the end of the month in which a block was really ordered. */
export function monthEdges({ time }: TrueBlock): number[] {
  const date = new Date(time);
  return [0, 1].map((later) => Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + later));
}

/**
 * A period has the blocks whose true time is in it. This class knows those times, and says where the evidence cannot tell them. It never
 * estimates a time. A block may be on the wrong side of a period's edge without an omission in three cases only:
 *
 * 1. All its own times are false, and agree with the true times of the other blocks. That is a valid transaction with a false
 *    timestamp that no node witnessed, or a single block that a peer committed late. Such a block moves only itself.
 * 2. Several false times are at least as many as the honest blocks among them. The honest blocks then look like the false ones.
 * 3. The edge is within 15 minutes of the block, and so is a false time or its block.
 */
export class Dates {
  readonly #evidence: Evidence;
  readonly #dated: readonly Dated[];
  /** The same blocks with only their true times. */
  readonly #honest: readonly Dated[];
  readonly #contradicting: ReadonlySet<Dated>;
  readonly #outvoted: ReadonlySet<Dated>;

  constructor(evidence: Evidence) {
    this.#evidence = evidence;
    this.#dated = evidence.blocks
      .map((block) => ({ block, claims: this.#claimsOf(block) }))
      .filter(({ claims }) => claims.length > 0);
    this.#honest = this.#dated.map(({ block, claims }) => ({
      block,
      claims: claims.filter(({ isFalse }) => !isFalse),
    }));
    // The timestamps of blocks that a peer committed late can contradict each other too, whichever time dates these blocks.
    const stamped = this.#dated.map((one) =>
      one.block.logs === 'catchUp' ? { block: one.block, claims: this.#timestampsOf(one.block) } : one,
    );
    this.#contradicting = new Set(
      this.#dated.filter((one, at) => contradicts(one, this.#dated) || contradicts(stamped[at]!, stamped)),
    );
    this.#outvoted = new Set(this.#dated.filter((one) => this.#isOutvoted(one)));
  }

  /** The last block that was really ordered before a time. */
  lastBefore(time: number): number {
    return this.#evidence.blocks.findLast((block) => block.time < time)?.number ?? 0;
  }

  trueRange({ firstBlock = 0, block = Infinity, from = -Infinity, to = Infinity }: Scope): BlockRange {
    return { first: Math.max(firstBlock, this.lastBefore(from) + 1), last: Math.min(block, this.lastBefore(to)) };
  }

  /** The blocks that the evidence cannot keep out of a period: its own, and those up to the next ones that are safely outside. */
  widestRange(scope: Scope): BlockRange {
    const { first, last } = this.trueRange(scope);
    const safe = (edge: number) =>
      this.#dated
        .filter(({ block }) => this.#evidence.hasBlock(block) && !this.mayMove(block, edge))
        .filter((one) => !one.claims.some(({ isFalse }) => isFalse) && !this.#isNextToContradiction(one))
        .map(({ block }) => block.number);
    return {
      first: scope.from === undefined ? first : (safe(scope.from).findLast((number) => number < first) ?? 0) + 1,
      last: scope.to === undefined ? last : (safe(scope.to).find((number) => number > last) ?? Infinity) - 1,
    };
  }

  /** Whether the evidence cannot show that a block belongs on its true side of an edge. */
  mayMove(block: TrueBlock, edge: number): boolean {
    const own = this.#dated.find((one) => one.block === block);
    const isNear = ({ time }: TrueBlock | Claim) => Math.abs(time - edge) < TOLERANCE_MS;
    return (
      own !== undefined &&
      ((own.claims.every(({ time }) => time < edge !== block.time < edge) && !contradicts(own, this.#honest)) ||
        this.#outvoted.has(own) ||
        (isNear(block) &&
          this.#dated.some((one) => one.claims.some((claim) => claim.isFalse && (isNear(claim) || isNear(one.block))))))
    );
  }

  /**
   * Whether `undated` applies: a false time contradicts the order, and the edge is between its neighbours. These are two blocks on each
   * side, because the evidence may not show which of two adjacent blocks is the false one.
   */
  isUndated(edge: number): boolean {
    return this.#dated.some((one, at) => {
      const [from, to] = [this.#dated[at - 2]?.block.time ?? -Infinity, this.#dated[at + 2]?.block.time ?? Infinity];
      const isBetween = one.claims.some(({ isFalse }) => isFalse) && from < edge && edge <= to;
      return (isBetween || this.#outvoted.has(one)) && this.#contradicting.has(one);
    });
  }

  /** A node's log dates a block. A commit alone does not if the peer seems to be catching up. */
  #claimsOf(block: TrueBlock): Claim[] {
    const { logs, time, committedAt } = block;
    const isShown = this.#evidence.hasLogs(block) && block.transactions.some((one) => this.#evidence.isVisible(one));
    return isShown && (logs === 'all' || !this.#seemsToCatchUp(block))
      ? [{ time: committedAt, isFalse: committedAt - time > 1000 }]
      : this.#timestampsOf(block);
  }

  #timestampsOf(block: TrueBlock): Claim[] {
    return this.#stamped(block).map(({ stated, falseBy }) => ({ time: stated, isFalse: falseBy !== 0 }));
  }

  /** An invalid transaction never dates a block, because any client can submit one. */
  #stamped(block: TrueBlock): TrueTransaction[] {
    const evidence = this.#evidence;
    return evidence.hasBlock(block)
      ? block.transactions.filter((one) => evidence.mayBeValid(one) && evidence.isVisible(one))
      : [];
  }

  /**
   * Whether the peer committed another block at about the same time, which is much older by a timestamp. A false timestamp can make a peer
   * seem to catch up, but nobody can rely on it to reveal that a peer does.
   */
  #seemsToCatchUp(block: TrueBlock): boolean {
    return this.#evidence.blocks.some(
      (other) =>
        other !== block &&
        this.#evidence.hasLogs(other) &&
        Math.abs(other.committedAt - block.committedAt) < TOLERANCE_MS &&
        this.#stamped(other).some(
          ({ stated, falseBy }) =>
            stated < other.committedAt - TOLERANCE_MS && (falseBy === 0 || block.logs !== 'catchUp'),
        ),
    );
  }

  #isNextToContradiction(own: Dated): boolean {
    const at = this.#dated.indexOf(own);
    return this.#dated
      .slice(Math.max(0, at - 1), at + 2)
      .some((one) => one.claims.some(({ isFalse }) => isFalse) && this.#contradicting.has(one));
  }

  /** Whether some stretch of blocks around this one has several false times, and no more honest blocks than that. */
  #isOutvoted(own: Dated): boolean {
    const at = this.#dated.indexOf(own);
    const falseTimes = this.#dated.map(({ claims }) => claims.filter(({ isFalse }) => isFalse).length);
    for (let first = 0; first <= at; first++) {
      for (let last = at; last < falseTimes.length; last++) {
        const stretch = falseTimes.slice(first, last + 1);
        const count = stretch.reduce((all, one) => all + one, 0);
        if (count >= 2 && count >= stretch.filter((one) => one === 0).length) {
          return true;
        }
      }
    }
    return false;
  }
}
