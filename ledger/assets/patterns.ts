import { compareText } from '#base/compareText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { compareDecimals, type Decimal } from '../tables/decimal.ts';
import type { AssetKind, Pattern } from './answers.ts';

export interface Payment {
  readonly from: number;
  readonly to: number;
  readonly asset: string;
  readonly amount: Decimal;
  /** The position of its transaction in the ledger. */
  readonly place: number;
}

export interface Found<P> {
  readonly kind: Pattern['kind'];
  readonly payments: readonly P[];
}

/** An amount counts as passed on if one of the payee's next few payments has at least this share of it, and not more than all. */
const PASSED_SHARE = 0.98;
const NEXT_PAYMENTS = 3;
const MIN_LENGTH = 3;
/** Only an account's latest receipts are examined, so that an account that rarely pays costs no more than others. */
const MAX_RECEIPTS = 100;

/**
 * Finds amounts that were passed on, came back, or were repeated, the largest of each asset first. These are only coincidences of
 * amounts and order. They prove neither that the same money moved, nor any intent.
 * @param payments in the order of the ledger
 * @param firstOwner for whom the item of a payment was minted, if that is known
 */
export function findPatterns<P extends Payment>(
  payments: readonly P[],
  kind: AssetKind,
  firstOwner: (payment: P) => number | undefined,
): Found<P>[] {
  const positive = payments.filter(({ from, to, amount }) => from !== to && Number(amount) > 0);
  const isRing = (path: readonly P[]) => comesBack(path) && (kind !== 'items' || circles(path, firstOwner(path[0]!)));
  const paths = passedOn(positive).map((path): Found<P> => ({ kind: isRing(path) ? 'ring' : 'chain', payments: path }));
  const inPaths = new Set(paths.flatMap((path) => path.payments));
  const runs = repeated(positive.filter((one) => !inPaths.has(one))).map(
    (run): Found<P> => ({ kind: 'repeated', payments: run }),
  );
  // An item is always passed on whole, so only its return is worth noting.
  return [...paths, ...runs]
    .filter((found) => kind !== 'items' || found.kind === 'ring')
    .toSorted(
      ({ payments: [a] }, { payments: [b] }) =>
        compareText(a!.asset, b!.asset) || compareDecimals(b!.amount, a!.amount),
    );
}

function passedOn<P extends Payment>(payments: readonly P[]): P[][] {
  const paths: P[][] = [];
  const accounts = new Map<string, { paid: number; receipts: { path: P[]; paid: number }[] }>();
  const accountOf = (id: number, asset: string) =>
    getOrMake(accounts, `${id} ${asset}`, () => ({ paid: 0, receipts: [] }));
  for (const payment of payments) {
    const [payer, payee] = [accountOf(payment.from, payment.asset), accountOf(payment.to, payment.asset)];
    const at = payer.receipts.findLastIndex(({ path, paid }) => {
      const last = path.at(-1)!;
      const share = Number(payment.amount) / Number(last.amount);
      return payer.paid - paid < NEXT_PAYMENTS && last.place < payment.place && share >= PASSED_SHARE && share <= 1;
    });
    const path = at < 0 ? [] : payer.receipts.splice(at, 1)[0]!.path;
    if (path.push(payment) === MIN_LENGTH) {
      paths.push(path);
    }
    payer.paid++;
    if (payee.receipts.push({ path, paid: payee.paid }) > MAX_RECEIPTS) {
      payee.receipts.shift();
    }
  }
  return paths;
}

const comesBack = (path: readonly Payment[]): boolean =>
  new Set(path.flatMap(({ from, to }) => [from, to])).size <= path.length;

/**
 * A carrier or a warehouse gets an item several times, and the ledger does not tell them from owners. So an item is in a ring only if it
 * is back with its first owner, or passes from one account to the same other account again.
 */
const circles = (path: readonly Payment[], firstOwner: number | undefined): boolean =>
  path.some(({ to }) => to === firstOwner) || new Set(path.map(({ from, to }) => `${from} ${to}`)).size < path.length;

/** Returns the runs of consecutive payments between two accounts whose amounts are close to the first. */
function repeated<P extends Payment>(payments: readonly P[]): P[][] {
  const runs: P[][] = [];
  for (const pair of Map.groupBy(payments, ({ from, to, asset }) => `${from} ${to} ${asset}`).values()) {
    let run: P[] = [];
    for (const payment of pair) {
      const share = Number(payment.amount) / Number(run[0]?.amount);
      run = Math.min(share, 1 / share) >= PASSED_SHARE ? run : [];
      if (run.push(payment) === MIN_LENGTH) {
        runs.push(run);
      }
    }
  }
  return runs;
}
