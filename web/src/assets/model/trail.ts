import type { FlowStep, Transfer } from '#ledger/assets/answers.ts';
import { compareDecimals } from '#ledger/tables/decimal.ts';

export const DIRECTIONS = ['back', 'forward'] as const;
export type Direction = (typeof DIRECTIONS)[number];
export type Flow = FlowStep['flows'][number];

/** The flows of one account, and the position of the flow that the user followed. */
export type Step = FlowStep & { readonly chosen: number | null };
/** The steps on both sides of the first account, the nearest first. */
export type Trail = Readonly<Record<Direction, readonly Step[]>>;

/** Each step is a request, so an address cannot ask for more than this. */
const MAX_STEPS = 50;

/** The address has the position of each followed flow, such as `0.2.0`. */
export const readChoices = (text: string): number[] => (text.match(/\d+/g) ?? []).slice(0, MAX_STEPS).map(Number);

export const choicesOf = (steps: readonly Step[]): number[] => steps.flatMap(({ chosen }) => chosen ?? []);

/** Follows the chosen flows, until one is a mint or a burn, or does not exist. */
export async function walk(
  step: FlowStep,
  [choice = -1, ...later]: readonly number[],
  load: (from: Readonly<Record<'account' | 'asset' | 'at', string>>) => Promise<FlowStep>,
): Promise<Step[]> {
  const flow = step.flows[choice];
  if (flow === undefined || flow.account === null) {
    return [{ ...step, chosen: null }];
  }
  const next = await load({ account: flow.account.id, asset: flow.asset, at: flow.at });
  return [{ ...step, chosen: choice }, ...(await walk(next, later, load))];
}

/** If a trail starts at a transaction, the transfers of that transaction replace the other flows on their side. */
export function startingWith(transfers: readonly Transfer[], step: FlowStep, direction: Direction): FlowStep {
  const [near, far] = direction === 'back' ? (['to', 'from'] as const) : (['from', 'to'] as const);
  const flows = transfers
    .filter((transfer) => transfer[near]?.id === step.account.id)
    .map(
      ({ [far]: account, asset, amount, block, txIndex, txId }): Flow => ({
        account,
        asset,
        amount,
        count: 1,
        firstBlock: block,
        lastBlock: block,
        txId,
        at: `${block}:${txIndex}`,
      }),
    )
    .toSorted((a, b) => compareDecimals(b.amount, a.amount));
  return flows.length === 0 ? step : { ...step, flows, more: 0 };
}
