import type { ProbeAnswer } from '#trace/record/probe.ts';

/** A node is behind if it lacks a block that others had this long before it was asked. */
export const GRACE_MS = 7000;
const MAX_COMBINATIONS = 2000;

export interface Ledger {
  /** Whether its height counts without a second witness. */
  readonly isTrusted: boolean;
  /** Its newest block at the last requests, oldest first. */
  readonly tips: readonly { readonly at: number; readonly height: number; readonly hash?: string }[];
}

/** The channel's height at a time. A single foreign node cannot make all others look behind. */
export function heightAt(ledgers: readonly Ledger[], time: number): number {
  // A ledger shrinks when its network is created again.
  const heights = ledgers.map(({ tips }) =>
    Math.min(tips.findLast(({ at }) => at <= time)?.height ?? 0, tips.at(-1)?.height ?? 0),
  );
  return Math.max(heights.toSorted((a, b) => b - a)[1] ?? 0, ...heights.filter((_, at) => ledgers[at]!.isTrusted));
}

/** Compares a ledger that has tips with all ledgers of its channel, including itself. */
export function compareLedger(tips: Ledger['tips'], ledgers: readonly Ledger[]): ProbeAnswer[] {
  const { at, height } = tips.at(-1)!;
  const behind = Math.max(0, heightAt(ledgers, at - GRACE_MS) - height);
  const own = new Map(tips.map((tip) => [tip.height, tip.hash]));
  const shared = ledgers.flatMap((one) => one.tips.findLast((tip) => tip.hash && own.has(tip.height)) ?? []);
  const differing = shared.filter((tip) => tip.hash !== own.get(tip.height));
  const compared = Math.min(...(differing.length > 0 ? differing : shared).map((tip) => tip.height));
  // A node that has not reached the fork agrees with both sides, so it has no vote.
  const voters = shared.filter((tip) => tip.height >= compared).length;
  const outcome = voters < 2 ? 'unknown' : 2 * differing.length >= voters ? 'failed' : 'ok';
  return [
    { question: 'height', outcome: behind > 0 ? 'failed' : 'ok', height, behind },
    { question: 'hash', outcome, height: compared, hash: own.get(compared) },
  ];
}

/** How many organisations can fail, whichever they are; -1 if too few are left. With very many combinations, it is a lower bound. */
export function spareOrganizations(msps: readonly string[], holdsWithout: (lost: string[]) => boolean): number {
  let spare = -1;
  let losses: string[][] = [[]];
  while (losses.length > 0 && losses.length <= MAX_COMBINATIONS && losses.every(holdsWithout)) {
    spare++;
    losses = losses.flatMap((lost) => msps.filter((msp) => msp > (lost.at(-1) ?? '')).map((msp) => lost.concat(msp)));
  }
  return spare;
}
