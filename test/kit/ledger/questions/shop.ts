import { Dice } from '../../simulation/dice.ts';
import { type Application, compositeKey } from '../reference/generator/application.ts';
import { generateScenario, type Scenario } from '../reference/generator/scenario.ts';

export const FIRMS = ['Acme', 'Birch', 'Cedar', 'Dune'];
export const STAGES = ['OPEN', 'SENT', 'PAID'];
export const AMOUNTS = [0, 5, '5.0', 12.5, 100, '250', -3];
export const DAYS = ['2024-01-31', '2024-02-01', '2024-03-15'];

/** Orders with simple keys, and firms with composite keys. Any field may be absent, and a deleted key is used again. */
const SHOP: Application = {
  name: 'shop',
  assets: null,
  masks: ['note', 'note', 'firm', 'firm', 'stage', 'amount', 'site', 'city', 'items', 'price', 'due'],
  run({ dice, world, noted }) {
    const maybe = <T>(values: readonly T[]) =>
      dice.chance(0.15) ? dice.pick([null, '', undefined]) : dice.pick(values);
    const [order, firm, amount] = [`order${dice.below(6)}`, dice.pick(FIRMS), dice.pick(AMOUNTS)];
    const firmKey = compositeKey('firm', dice.pick(FIRMS.slice(1)));
    const write = (key: string, fields: object) =>
      [key, world.has(key) && dice.chance(0.2) ? null : JSON.stringify(noted(fields as never))] as const;
    const items = Array.from({ length: dice.below(3) }, () => ({ firm: maybe(FIRMS), price: maybe(AMOUNTS) }));
    const ofOrder = { firm: maybe(FIRMS) ?? null, stage: dice.pick(STAGES), amount, due: maybe(DAYS) ?? null, items };
    const ofFirm = { stage: maybe(STAGES), amount: maybe(AMOUNTS), site: { city: maybe(['Bern', 'Chur']) } };
    return {
      function: dice.pick(['Order', 'Order', 'Amend']),
      arguments: [order, JSON.stringify(noted({ firm, amount }))],
      writes: [write(order, ofOrder), ...(dice.chance(0.6) ? [write(firmKey, ofFirm)] : [])],
      ...(dice.chance(0.7) && { event: { name: 'Paid', payload: noted({ order, firm, amount }) } }),
      moves: [],
    };
  },
};

/** A third of the ledgers are whole, a third have damaged values, and the others may have any damage. */
export function shopScenario(seed: number): Scenario {
  const [dice, drawn] = [new Dice(seed), generateScenario(seed, 'workflows')];
  const [isWhole, hasAllRows] = [seed % 3 === 0, seed % 3 < 2];
  const longRate = !isWhole && dice.chance(0.4) ? 0.2 : 0;
  return {
    ...drawn,
    ...(hasAllRows && { dropBefore: null, dropContentsBefore: null }),
    organization: !hasAllRows && dice.chance(0.3) ? drawn.blocks[0]!.calls[0]!.signer.msp : null,
    mask: !isWhole && dice.chance(hasAllRows ? 0.7 : 0.2) ? dice.pick(SHOP.masks) : null,
    blocks: Array.from(drawn.blocks, (block) => ({
      ...block,
      collected: hasAllRows
        ? 'whole'
        : dice.chance(0.1)
          ? dice.pick(['nothing', 'noContents'] as const)
          : block.collected,
      calls: Array.from(block.calls, (call) => ({ ...call, application: SHOP, isLong: dice.chance(longRate) })),
    })),
  };
}
