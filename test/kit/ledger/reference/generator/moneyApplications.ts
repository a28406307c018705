import type { Dice } from '../../../simulation/dice.ts';
import {
  type Amount,
  amountOf,
  amountText,
  type Application,
  CLIENTS,
  compositeKey,
  type Effect,
  type Fields,
  type Move,
  partsOf,
  UNIT,
} from './application.ts';

const CLIENT_IDS = CLIENTS.map(({ id }) => id);
const NAMES = ['ann', 'ben', 'cyd', 'dov'];

/** Most amounts are close to each other, so that chains, rings and repeated payments occur. */
const someAmount = (dice: Dice): Amount => BigInt(dice.pick([100, 100, 100, 100, 99, 97, 1 + dice.below(300)])) * UNIT;

const otherThan = (dice: Dice, accounts: readonly string[], ...taken: readonly (string | null)[]): string =>
  dice.pick(accounts.filter((one) => !taken.includes(one)));

/** The balances after the moves, for the accounts that take part. */
function balancesAfter(moves: readonly Move[], balanceOf: (account: string) => Amount): [string, Amount][] {
  const balances = new Map<string, Amount>();
  const raise = (account: string | null, amount: Amount) =>
    account !== null && balances.set(account, (balances.get(account) ?? balanceOf(account)) + amount);
  for (const { from, to, amount } of moves) {
    raise(from, -amount);
    raise(to, amount);
  }
  return [...balances];
}

const TOKEN_ACCOUNTS = [...CLIENT_IDS, 'shop'];

/** An ERC-20 token, with events and balances. Now and then it credits more than its event says. */
export const TOKEN: Application = {
  name: 'token',
  assets: {
    kind: 'balances',
    mapping: 'erc-20',
    hasClaims: true,
    fields: ['to', 'value', 'balance'],
    accounts: TOKEN_ACCOUNTS,
    holdingIn(key, value) {
      const [type, account = ''] = partsOf(key);
      return type === 'balance' ? { account, asset: 'token', amount: amountOf(value as string) } : null;
    },
  },
  masks: ['to', 'value'],
  numberKeys: 'balance',
  ofEvents: { groupBy: 'to', sum: 'value' },
  run({ dice, world, signer, noted }) {
    const balanceOf = (account: string) => amountOf((world.get(compositeKey('balance', account)) as string) ?? '0');
    const amount = someAmount(dice);
    const rich = TOKEN_ACCOUNTS.filter((one) => balanceOf(one) >= amount);
    const effect = (name: string, move: Move, extra: Amount = 0n): Effect => ({
      function: name,
      writes: balancesAfter([move], balanceOf).map(([account, balance]) => [
        compositeKey('balance', account),
        amountText(balance + (account === move.to ? extra : 0n)),
      ]),
      event: {
        name: 'Transfer',
        payload: noted({ from: move.from ?? '0x0', to: move.to ?? '0x0', value: amountText(move.amount) }),
      },
      moves: [move],
    });
    if (rich.length === 0 || dice.chance(0.1)) {
      const minted = dice.pick([1000n, 1000n, 10n ** 20n + 1n]) * UNIT;
      return effect('Mint', { from: null, to: signer.id, asset: 'token', amount: minted });
    }
    const from = rich.includes(signer.id) && dice.chance(0.7) ? signer.id : dice.pick(rich);
    const to = otherThan(dice, TOKEN_ACCOUNTS, from);
    if (dice.chance(0.1)) {
      const value = amountText(amount);
      const event = { name: 'Approval', payload: { from, to, value } };
      return { function: 'Approve', writes: [[compositeKey('allowance', from, to), value]], event, moves: [] };
    }
    return dice.chance(0.1)
      ? effect('Burn', { from, to: null, asset: 'token', amount })
      : effect('Transfer', { from, to, asset: 'token', amount }, dice.chance(0.08) ? 7n * UNIT : 0n);
  },
};

/** The same token, whose users also pay themselves. Half of the time, it credits such a payment without debiting it. */
export const CARELESS_TOKEN: Application = {
  ...TOKEN,
  run(call) {
    const { dice, world, signer, noted } = call;
    const key = compositeKey('balance', signer.id);
    if (!world.has(key) || dice.chance(0.7)) {
      return TOKEN.run(call);
    }
    const amount = someAmount(dice);
    return {
      function: 'Transfer',
      writes: [[key, amountText(amountOf(world.get(key) as string) + dice.pick([0n, amount]))]],
      event: { name: 'Transfer', payload: noted({ from: signer.id, to: signer.id, value: amountText(amount) }) },
      moves: [{ from: signer.id, to: signer.id, asset: 'token', amount }],
    };
  },
};

/** A token whose balances are private data. Only its events and its settings are public. */
export const PRIVATE_TOKEN: Application = {
  name: 'cash',
  assets: {
    kind: 'balances',
    mapping: 'transfer-events',
    isPrivate: true,
    fields: ['to'],
    accounts: TOKEN_ACCOUNTS,
    holdingIn: () => null,
  },
  masks: ['to'],
  run({ dice, signer, noted }): Effect {
    const name = dice.pick(['Initialize', 'SetLimit', 'Mint', 'Burn', 'Pay', 'Pay', 'Pay', 'Pay', 'Pay']);
    const amount = someAmount(dice);
    if (name === 'Initialize' || name === 'SetLimit') {
      return { function: name, writes: [[name === 'SetLimit' ? 'limit' : 'decimals', amountText(amount)]], moves: [] };
    }
    const from = name === 'Mint' ? null : signer.id;
    const to = name === 'Burn' ? null : dice.chance(0.2) ? signer.id : dice.pick(TOKEN_ACCOUNTS);
    const payload = noted({ from: from ?? '0x0', to: to ?? '0x0', value: amountText(amount) });
    const moves = [{ from, to, asset: 'cash', amount }];
    return { function: name, writes: [], writesPrivately: true, event: { name: 'Transfer', payload }, moves };
  },
};

/** Accounts with a decimal balance in one of two currencies, and no events. */
export const BANK: Application = {
  name: 'bank',
  assets: {
    kind: 'balances',
    mapping: 'balance-field',
    fields: ['balance', 'currency'],
    accounts: [...NAMES, 'eur-ann', 'eur-ben'],
    holdingIn(account, value) {
      const { currency, balance } = value as Fields;
      return balance === undefined ? null : { account, asset: String(currency), amount: amountOf(balance) };
    },
  },
  masks: ['balance', 'currency'],
  ofValues: { groupBy: 'currency', sum: 'balance' },
  run({ dice, world, serial, noted }) {
    const [asset, accounts] = dice.chance(0.8) ? ['CHF', NAMES] : ['EUR', ['eur-ann', 'eur-ben']];
    const balanceOf = (account: string) => amountOf((world.get(account) as Fields | undefined)?.['balance'] ?? 0);
    const effect = (name: string, moves: readonly Move[]): Effect => ({
      function: name,
      writes: balancesAfter(moves, balanceOf).map(([account, balance]) => [
        account,
        noted({ currency: asset, balance: Number(amountText(balance)) }),
      ]),
      moves,
    });
    const amount = someAmount(dice) + dice.pick([0n, 0n, 10n, 25n]);
    const [from, second] = dice.shuffled(accounts.filter((one) => balanceOf(one) >= 2n * amount));
    if (from === undefined || dice.chance(0.15)) {
      return effect('Deposit', [{ from: null, to: dice.pick(accounts), asset, amount: 1000n * UNIT + 10n }]);
    }
    const to = otherThan(dice, accounts, from, asset === 'CHF' ? (second ?? null) : null);
    const payment = { from, to, asset, amount };
    switch (dice.pick(['Pay', 'Pay', 'Pay', 'Pay', 'Withdraw', 'Review', asset === 'CHF' ? 'Settle' : 'Pay'])) {
      case 'Withdraw':
        return effect('Withdraw', [{ ...payment, to: null }]);
      case 'Review':
        return { function: 'Review', writes: [[`review${serial}`, { subject: from }]], moves: [] };
      case 'Settle': {
        const other = { ...payment, from: second ?? from, to: otherThan(dice, accounts, from, to, second ?? null) };
        const settled = effect('Settle', [payment, other]);
        return second === undefined ? settled : { ...settled, moves: [], isUnattributed: true };
      }
      default:
        return effect('Pay', [payment]);
    }
  },
};

/** Coins that are spent whole. The change returns to the payer as a new coin. */
export const COINS: Application = {
  name: 'coins',
  assets: {
    kind: 'coins',
    mapping: 'utxo',
    fields: [],
    accounts: CLIENT_IDS,
    holdingIn: (key, value) => ({ account: partsOf(key)[1]!, asset: 'coins', amount: amountOf(value as string) }),
  },
  masks: [],
  run({ dice, world, signer, serial }) {
    const coin = (owner: string, amount: Amount, n: number) =>
      [compositeKey('utxo', owner, `${serial}.${n}`), amountText(amount)] as const;
    const owners = [...world.keys()].map((key) => partsOf(key)[1]!);
    if (owners.length === 0 || dice.chance(0.2)) {
      const amount = dice.pick([100n, 500n]) * UNIT;
      const moves = [{ from: null, to: signer.id, asset: 'coins', amount }];
      return { function: 'Mint', writes: [coin(signer.id, amount, 0)], moves };
    }
    const from = owners.includes(signer.id) && dice.chance(0.8) ? signer.id : dice.pick(owners);
    const spent = dice.shuffled([...world].filter(([key]) => partsOf(key)[1] === from)).slice(0, 1 + dice.below(2));
    const total = spent.reduce((all, [, value]) => all + amountOf(value as string), 0n);
    const wanted = someAmount(dice);
    const amount = wanted < total ? wanted : total;
    const to = dice.chance(0.1) ? null : otherThan(dice, CLIENT_IDS, from);
    return {
      function: to === null ? 'Redeem' : 'Spend',
      writes: [
        ...spent.map(([key]) => [key, null] as const),
        ...(to === null ? [] : [coin(to, amount, 0)]),
        ...(amount < total ? [coin(from, total - amount, 1)] : []),
      ],
      moves: [{ from, to, asset: 'coins', amount }],
    };
  },
};

/** Money as one key for each credit, beside wallets whose `balance` stays 0. No shipped mapping describes it. */
export const POSTINGS: Application = {
  name: 'postings',
  assets: {
    kind: 'balances',
    mapping: null,
    fields: ['balance'],
    accounts: NAMES,
    holdingIn(_key, value) {
      const { user, change } = value as Fields;
      return change === undefined ? null : { account: String(user), asset: 'postings', amount: amountOf(change) };
    },
  },
  masks: [],
  run({ dice, world, serial }) {
    const to = dice.pick(NAMES);
    if (!world.has(to)) {
      return { function: 'OpenWallet', writes: [[to, { user: to, balance: 0 }]], moves: [] };
    }
    const amount = someAmount(dice);
    const writes = [[`credit${serial}`, { user: to, change: Number(amountText(amount)) }] as const];
    return { function: 'Credit', writes, moves: [{ from: null, to, asset: 'postings', amount }] };
  },
};
