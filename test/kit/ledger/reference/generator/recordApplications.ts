import { type Application, compositeKey, type Effect, type Fields, partsOf, UNIT } from './application.ts';

const OWNERS = ['Alder', 'Birch', 'Cedar'];
const STATUSES = ['NEW', 'LISTED', 'CHECKED'];

interface ItemKeys {
  readonly name: string;
  /** The fields that must be readable besides `owner`. */
  readonly fields?: readonly string[];
  readonly keyOf: (item: Fields) => string;
  /** The part of the key that changes with the item. */
  readonly changing?: readonly string[];
}

/** Items with an owner, a status and a price. The applications differ only in what they put into the key. */
function itemApplication({ name, fields = [], keyOf, changing = [] }: ItemKeys): Application {
  const lastingName = (label: string) =>
    label
      .split(' / ')
      .filter((part) => !changing.includes(part))
      .join(' / ');
  const assetOf = (key: string) => lastingName(key.startsWith('\0') ? partsOf(key).join(' / ') : key);
  return {
    name,
    assets: {
      kind: 'items',
      mapping: 'owner-field',
      fields: ['owner', ...fields],
      accounts: OWNERS,
      holdingIn: (key, value) => ({ account: String((value as Fields)['owner']), asset: assetOf(key), amount: UNIT }),
      lastingName,
    },
    masks: ['owner', 'status', 'price'],
    ofValues: { groupBy: 'owner', sum: 'price' },
    stageFields: ['status'],
    recordOf: assetOf,
    run({ dice, world, serial, noted }): Effect {
      const change = (call: string, before: Fields | null, after: Fields | null): Effect => {
        const [oldKey, newKey] = [before && keyOf(before), after && keyOf(after)];
        const [from = null, to = null] = [before?.['owner'], after?.['owner']] as (string | undefined)[];
        return {
          function: call,
          writes: [
            ...(oldKey === null || oldKey === newKey ? [] : [[oldKey, null] as const]),
            ...(after === null ? [] : [[newKey!, noted(after)] as const]),
          ],
          moves: from === to ? [] : [{ from, to, asset: assetOf(oldKey ?? newKey!), amount: UNIT }],
        };
      };
      if (world.size === 0 || dice.chance(0.25)) {
        const owner = dice.pick(OWNERS);
        const price = 100 + dice.below(900);
        return change('Issue', null, { number: `n${serial}`, issuer: owner, owner, status: 'NEW', price });
      }
      const { note: _note, ...item } = dice.pick([...world.values()]) as Fields;
      const other = (field: string, texts: readonly string[]) => ({
        ...item,
        [field]: dice.pick(texts.filter((one) => one !== item[field])),
      });
      if (dice.chance(0.1)) {
        return change('Scrap', item, null);
      }
      return dice.chance(0.3)
        ? change('Inspect', item, other('status', STATUSES))
        : change('Sell', item, other('owner', OWNERS));
    },
  };
}

export const CARS = itemApplication({ name: 'cars', keyOf: ({ number }) => `car-${number}` });

/** The key names the issuer, who is also the first owner, as in Fabric's commercial paper. */
export const PAPER = itemApplication({
  name: 'paper',
  keyOf: ({ issuer, number }) => compositeKey('paper', String(issuer), String(number)),
});

/** An item moves to a new key when its status changes. */
export const LOTS = itemApplication({
  name: 'lots',
  fields: ['status'],
  keyOf: ({ status, number }) => compositeKey('lot', String(status), String(number)),
  changing: STATUSES,
});

/** An item moves to a new key when it is sold. */
export const DEEDS = itemApplication({
  name: 'deeds',
  keyOf: ({ owner, number }) => compositeKey('deed', String(owner), String(number)),
  changing: OWNERS,
});

const CARRIER = 'Gale';
const holderOf = ({ currentOwner, owner }: Fields): string => String(currentOwner || owner);

/** A crate is with its `currentOwner`, or else with its `owner`. One carrier takes most crates from each holder to the next. */
export const CRATES: Application = {
  name: 'crates',
  assets: {
    kind: 'items',
    mapping: 'current-owner-field',
    fields: ['owner', 'currentOwner'],
    accounts: [...OWNERS, CARRIER],
    holdingIn: (asset, value) => ({ account: holderOf(value as Fields), asset, amount: UNIT }),
  },
  masks: ['owner', 'currentOwner'],
  run({ dice, world, serial, noted }): Effect {
    if (world.size === 0 || dice.chance(0.1)) {
      const [asset, owner] = [`crate${serial}`, dice.pick(OWNERS)];
      const moves = [{ from: null, to: owner, asset, amount: UNIT }];
      return { function: 'Pack', writes: [[asset, noted({ owner, currentOwner: '' })]], moves };
    }
    const [asset, crate] = dice.pick([...world]) as [string, Fields];
    const [from, owner] = [holderOf(crate), String(crate['owner'])];
    const to = from !== CARRIER && dice.chance(0.8) ? CARRIER : dice.pick(OWNERS.filter((one) => one !== from));
    const value = noted(
      to === owner ? dice.pick<Fields>([{ owner }, { owner, currentOwner: '' }]) : { owner, currentOwner: to },
    );
    return { function: 'HandOver', writes: [[asset, value]], moves: [{ from, to, asset, amount: UNIT }] };
  },
};

/** Purchases that are written again with each step of their workflow. Nobody owns them, so they are not assets. */
export const HARVEST: Application = {
  name: 'harvest',
  assets: null,
  masks: ['farmerId', 'totalPrice', 'step'],
  ofValues: { groupBy: 'farmerId', sum: 'totalPrice' },
  ofEvents: { groupBy: 'farmerId', sum: 'totalPrice' },
  run({ dice, world, serial, noted }) {
    if (world.size === 0 || dice.chance(0.4)) {
      // Equal prices are frequent, because two purchases at one price are not a repetition.
      const purchase = { farmerId: dice.pick(['farmer-a', 'farmer-b']), totalPrice: dice.pick([500, 500, 1200.5, 70]) };
      const writes = [[`purchase${serial}`, noted({ ...purchase, step: 1 })] as const];
      return { function: 'Buy', writes, event: { name: 'Bought', payload: purchase }, moves: [] };
    }
    const [key, value] = dice.pick([...world]);
    const { note: _note, ...purchase } = value as Fields;
    const writes = [[key, noted({ ...purchase, step: Number(purchase['step']) + 1 })] as const];
    return { function: 'Advance', writes, moves: [] };
  },
};
