import type { Move } from '../generator/application.ts';

interface Payment extends Move {
  readonly transaction: object;
}

export interface Pattern<P> {
  readonly kind: 'chain' | 'ring' | 'repeated';
  readonly payments: readonly P[];
}

const isNearly = (part: Move, whole: Move): boolean =>
  part.amount <= whole.amount && part.amount * 100n >= whole.amount * 98n;

/** The three patterns as the manual defines them. If a payment could pass on several receipts, it passes on the latest. */
export function patternsIn<P extends Payment>(payments: readonly P[]): Pattern<P>[] {
  const paths: P[][] = [];
  for (const [at, payment] of payments.entries()) {
    const isOwn = ({ from, asset }: P) => from === payment.from && asset === payment.asset;
    const isEndOfPath = (receipt: P) => paths.some((path) => path.at(-1) === receipt);
    const passed = payments
      .slice(0, at)
      .findLast(
        (receipt, received) =>
          receipt.to === payment.from &&
          receipt.asset === payment.asset &&
          receipt.transaction !== payment.transaction &&
          isNearly(payment, receipt) &&
          payments.slice(received, at).filter(isOwn).length < 3 &&
          isEndOfPath(receipt),
      );
    if (passed === undefined) {
      paths.push([payment]);
    } else {
      paths.find((path) => path.at(-1) === passed)!.push(payment);
    }
  }
  const chains = paths.filter(({ length }) => length >= 3);

  const runs: P[][] = [];
  for (const payment of payments.filter((one) => !chains.flat().includes(one))) {
    const run = runs.findLast(
      ([first]) => first!.from === payment.from && first!.to === payment.to && first!.asset === payment.asset,
    );
    if (run !== undefined && (isNearly(payment, run[0]!) || isNearly(run[0]!, payment))) {
      run.push(payment);
    } else {
      runs.push([payment]);
    }
  }

  const returns = (chain: readonly P[]) =>
    chain.some(({ to }, at) => chain.slice(0, at + 1).some(({ from }) => from === to));
  return [
    ...chains.map((chain): Pattern<P> => ({ kind: returns(chain) ? 'ring' : 'chain', payments: chain })),
    ...runs.filter(({ length }) => length >= 3).map((run): Pattern<P> => ({ kind: 'repeated', payments: run })),
  ];
}
