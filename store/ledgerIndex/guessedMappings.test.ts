import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { CHAINCODE, MadeLedger, type MadeTx, madeValue } from '#test/kit/ledger/madeLedger.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { CHANNEL } from '../conformance/keyBlocks.ts';
import { caveatsOf, hasCertainFigures } from '#ledger/wording/certainty.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import type { TraceStore } from '../traceStore.ts';
import { LedgerIndexes } from './ledgerIndexes.ts';

async function opened(store: TraceStore, channel: string, chaincode: string, mappings: AssetEntry[] = []) {
  const indexes = new LedgerIndexes({ mappings });
  onTestFinished(async () => {
    indexes.close();
    await store.close();
  });
  const ledger = await indexes.open(store, channel);
  const assets = await ledger.assets(chaincode);
  return { assets, rejected: await ledger.rejectedMappings(chaincode) };
}

const recorded = async (name: string) =>
  opened(await importedVectors([vectorPath(`fabric-workflows/${name}.blocks.gz`)], [], ['*']), name, name);

const regulated = async (channel: string, chaincode: string, mappings?: AssetEntry[]) => {
  const store = await importedVectors([vectorPath(`fabric-regulated/${channel}.blocks.gz`)], [], ['*']);
  return (await opened(store, channel, chaincode, mappings)).assets!;
};

/** Each transaction gets a block. */
async function made(txs: readonly (MadeTx | MadeTx['writes'])[], mappings: AssetEntry[] = []) {
  const [store, ledger] = [await openSqliteStore(':memory:'), new MadeLedger()];
  await store.append(txs.flatMap((tx) => ledger.next('writes' in tx ? (tx as MadeTx) : { writes: tx })));
  await store.refresh();
  return opened(store, CHANNEL, CHAINCODE, mappings);
}

const transfersOf = (assets: AssetReader | null) =>
  assets?.transfers({ order: 'asc' }).items.map(({ from, to, asset }) => `${from?.id ?? ''}>${to?.id ?? ''} ${asset}`);
const car = (...attributes: string[]) => compositeKey('car', attributes);
const masked = (value: object, ...paths: string[]) => ({
  ...madeValue({ ...value, ...Object.fromEntries(paths.map((path) => [path, '***'])) }),
  masked: paths,
});

const hidden = ({ writes, ...tx }: MadeTx): MadeTx => ({
  ...tx,
  writes: Object.fromEntries(Object.keys(writes).map((key) => [key, { form: 'masked', text: '', size: 2 }])),
});

describe('the recorded workflows', () => {
  it('gives every change of owner of the commercial papers, and invents no burn', async () => {
    const { assets } = await recorded('paper');
    const [, ...truth] = readFileSync(vectorPath('fabric-workflows/paper-owners.csv'), 'utf8').trim().split(/\r?\n/);
    const { items, omissions } = assets!.transfers({});
    const rows = items.map(({ txId, block, asset, from, to }) =>
      [txId, block, asset.split(' / ').slice(1).join(' '), from?.id, to?.id].join(),
    );
    expect(rows.toSorted()).toEqual(truth.toSorted());
    expect(omissions).toEqual([]);
    expect(assets!.overview({})).toMatchObject({ assetCount: 4, fit: { transactions: 13, explained: 13 } });
  });

  it('does not take the unused balances of spice for its assets', async () => {
    const { assets, rejected } = await recorded('spice');
    expect(rejected).toMatchObject([{ name: 'balance-field', reason: 'writes', explained: 0 }]);
    expect(assets!.transfers({ asset: 'packet / L1-PKT-10' }).items).toMatchObject([
      { from: null, to: { id: 'ravi' } },
    ]);
    expect(assets!.transfers({ asset: 'lot / L2' }).items[0]).toMatchObject({
      from: { id: 'fay' },
      to: { id: 'rosa' },
    });
  });
});

describe('the regulated applications', () => {
  it.each<[string, AssetEntry[]]>([
    ['guessed', []],
    ['confirmed', [{ chaincode: 'cbdc', use: 'transfer-events' }]],
  ])('shows the payment to oneself behind a private balance, with a %s mapping', async (_, mappings) => {
    const assets = await regulated('cbdc', 'cbdc', mappings);
    const arun = assets.accounts('arun')[0]!;
    const paidToSelf = { count: 1, amount: '400000' };
    const holders = assets.holders({});
    expect(holders).toMatchObject({ hasComputedBalances: true, omissions: [{ kind: 'private_balances' }] });
    expect(hasCertainFigures(holders)).toBe(true);
    expect(holders.items.filter((one) => one.paidToSelf)).toMatchObject([
      { account: arun, amount: '150000', paidToSelf },
    ]);
    expect(assets.statement(arun.id, {}).assets).toMatchObject([{ closing: '150000', paidToSelf }]);
    expect(assets.transfers({ type: 'self', account: arun.id }).items).toMatchObject([{ block: 26, amount: '400000' }]);
    expect(assets.transfers({ type: 'payment', min: '100000' }).items).toHaveLength(10);
  });

  it('finds a holder that is a composite key by the label that tables show', async () => {
    const found = (await regulated('pharma', 'pharmanet')).accounts(
      '⟨org.pharma-network.pharmanet.company / TRA001 / Gale Freight⟩',
    );
    expect(found).toMatchObject([{ id: expect.stringContaining('\0TRA001\0') }]);
  });

  it('finds no ring among packs that a carrier had twice', async () => {
    expect((await regulated('pharma', 'pharmanet')).patterns({})).toMatchObject({ items: [], omissions: [] });
  });
});

describe('items', () => {
  it('follows an item whose key names its owner, although another field repeats the first owner', async () => {
    const { assets } = await made([
      { [car('a', '1')]: { owner: 'a', maker: 'a' } },
      { [car('a', '1')]: null, [car('b', '1')]: { owner: 'b', maker: 'a' } },
    ]);
    expect(transfersOf(assets)).toEqual(['>a car / 1', 'a>b car / 1']);
  });

  it('keeps an attribute that equals a status by chance', async () => {
    const { assets } = await made([
      { [car('x', '1')]: { owner: 'a', state: 1 }, [car('x', '2')]: { owner: 'a', state: 1 } },
      { [car('x', '1')]: { owner: 'b', state: 2 } },
    ]);
    expect(transfersOf(assets)).toEqual(['>a car / x / 1', '>a car / x / 2', 'a>b car / x / 1']);
  });

  const shared = [
    { [car('a', '1')]: { owner: 'a' }, [car('c', '1')]: { owner: 'c' } },
    { [car('a', '1')]: null, [car('b', '1')]: { owner: 'b' } },
  ];

  it('refuses a guess by which an item has two owners', async () => {
    expect(await made(shared)).toMatchObject({ assets: null, rejected: [{ name: 'owner-field', reason: 'owners' }] });
  });

  it('uses such a mapping if it is configured, and says that it is ambiguous', async () => {
    const { assets } = await made(shared, [{ chaincode: CHAINCODE, use: 'owner-field' }]);
    expect(assets!.holders({}).omissions).toEqual([{ kind: 'unreadable', count: 1 }]);
  });

  it.each<[string, MadeTx['writes'], string]>([
    ['moves to a simple key with its new owner', { ann_car: null, bob_car: { owner: 'bob' } }, 'unmapped'],
    ['moves to a key of a later version', { ann_car: null, car_v2: { id: 7, owner: 'bob' } }, 'unmapped'],
    ['loses its owner field', { ann_car: { keeper: 'bob' } }, 'unreadable'],
  ])('invents no burn for an item that %s', async (_, writes, kind) => {
    const { assets } = await made([{ ann_car: { id: 7, owner: 'ann' } }, writes]);
    expect(assets!.transfers({})).toMatchObject({ items: [{ to: { id: 'ann' } }], omissions: [{ kind, count: 1 }] });
  });

  it('prefers the current owner to a field that keeps the first one', async () => {
    const { assets } = await made([{ x: { owner: 'a', currentOwner: 'a' } }, { x: { owner: 'a', currentOwner: 'b' } }]);
    expect(transfersOf(assets)).toEqual(['>a x', 'a>b x']);
  });

  const lent = ['', 'b', null].map((currentOwner) => ({ x: { owner: 'a', currentOwner } }));

  it('guesses that an item without a current owner is with its owner', async () => {
    expect(transfersOf((await made(lent)).assets)).toEqual(['>a x', 'a>b x', 'b>a x']);
  });

  it('still takes an empty field for nobody in a list of fields', async () => {
    const { assets } = await made(lent, [{ chaincode: CHAINCODE, use: 'owner-field' }]);
    expect(transfersOf(assets)).toEqual(['>b x', 'b> x']);
  });

  it('does not replace a masked holder by the other field', async () => {
    const holdings = { account: 'value.keeper', orElse: 'value.maker', asset: 'key' };
    const txs = [{ x: { maker: 'a' } }, { y: masked({ maker: 'a' }, 'keeper') }];
    const { assets } = await made(txs, [{ chaincode: CHAINCODE, kind: 'items', holdings }]);
    expect(assets!.holders({})).toMatchObject({ items: [{ asset: 'x' }], omissions: [{ kind: 'masked' }] });
  });

  it.each([
    ['maker carrier dealer carrier shop', 0],
    ['maker carrier dealer courier shop carrier buyer', 0],
    ['maker carrier dealer carrier maker', 1],
    ['maker a b c a b', 1],
  ])('finds in the path %s this many rings: %i', async (path, rings) => {
    const { assets } = await made(path.split(' ').map((owner) => ({ x: { owner } })));
    expect(assets!.patterns({}).items).toHaveLength(rings);
    expect(assets!.patterns({ firstBlock: 3 }).items).toHaveLength(rings);
  });

  it.each(['VIN1_v2', compositeKey('history', ['VIN1', '2'])])(
    'does not take the version %s for an item',
    async (key) => {
      const { rejected } = await made([{ VIN1: { vin: 'VIN1', owner: 'a' } }, { [key]: { vin: 'VIN1', owner: 'b' } }]);
      expect(rejected).toMatchObject([{ reason: 'owners' }]);
    },
  );

  it('does not take wallets for items', async () => {
    const { rejected } = await made([
      { w1: { owner: 'a', amount: 9 }, w2: { owner: 'b', amount: 0 } },
      { w1: { owner: 'a', amount: 5 }, w2: { owner: 'b', amount: 4 } },
    ]);
    expect(rejected).toMatchObject([{ name: 'owner-field', reason: 'accounts' }]);
  });

  it('reports a burn and a mint if one item is made of another', async () => {
    const { assets } = await made([{ wool: { owner: 'ann' } }, { wool: null, yarn: { owner: 'ann' } }]);
    expect(transfersOf(assets)?.toSorted()).toEqual(['>ann wool', '>ann yarn', 'ann> wool']);
    expect(assets!.transfers({}).omissions).toEqual([]);
  });
});

describe('balances', () => {
  it('refuses a guess that takes the entries of a journal for accounts', async () => {
    const { assets, rejected } = await made([
      { a: { balance: 100 } },
      { a: { balance: 90 }, b: { balance: 10 }, entry1: { account: 'a', balance: 90 } },
      { a: { balance: 70 }, b: { balance: 30 }, entry2: { account: 'a', balance: 70 } },
    ]);
    expect([assets, rejected]).toMatchObject([null, [{ name: 'balance-field', reason: 'amounts' }]]);
  });

  it.each<[string, (balance: number, total: number) => MadeTx['writes']]>([
    ['a total', (_, total) => ({ BANK: { balance: total } })],
    ['a receipt', (balance) => ({ [`slip${balance}`]: { balance } })],
  ])('refuses a guess that counts each deposit again in %s', async (_, copy) => {
    const deposits = [10, 30, 70].map((balance) => Object.assign({ a: { balance } }, copy(balance, balance + 5)));
    const { rejected } = await made([{ b: { balance: 5 }, ...copy(5, 5) }, ...deposits]);
    expect(rejected).toMatchObject([{ reason: 'amounts' }]);
  });

  it('doubts a burn that another field has set aside', async () => {
    const { assets } = await made([{ a: { balance: 9, locked: 0 } }, { a: { balance: 6, locked: 3 } }]);
    expect(assets!.overview({}).omissions).toEqual([{ kind: 'unmapped', count: 1, rules: ['amount-set-aside'] }]);
  });

  it.each([
    ['renamed', { id: 'a', available: 9 }, [{ kind: 'unmapped', count: 1, rules: ['balance-renamed'] }]],
    ['wrapped', { id: 'a', balance: { amount: 9 } }, [{ kind: 'unmapped', count: 1, rules: ['balance-renamed'] }]],
    ['left out because it is 0', { id: 'a' }, []],
  ])('judges a burn of a balance that is %s', async (_, a, omissions) => {
    const { assets } = await made([{ a: { id: 'a', balance: 9 } }, { a }]);
    expect(assets!.holders({}).omissions).toEqual(omissions);
  });

  const paid: MadeTx = {
    writes: { a: { points: 5 }, b: { points: 4 } },
    event: ['Transfer', { from: 'a', to: 'b', value: 4 }],
  };

  it.each<[string, AssetEntry[]]>([
    ['guessed', []],
    ['confirmed', [{ chaincode: CHAINCODE, use: 'transfer-events' }]],
  ])('doubts the sums of events if other transactions write amounts, with a %s mapping', async (_, mappings) => {
    const { assets } = await made([{ a: { points: 9 } }, paid], mappings);
    expect(assets!.holders({}).omissions).toEqual([{ kind: 'unmapped', count: 1, rules: ['write-without-transfer'] }]);
  });

  it.each<[string, MadeTx['writes'], number]>([
    ['the settings of a token', { name: 'Coin 2', decimals: '2', info: { symbol: 'C', decimals: 2 } }, 0],
    ['an allowance', { [compositeKey('allowance', ['a', 'b'])]: '50' }, 0],
    ['a text beside a balance', { a: { points: 5, city: 'Bern' } }, 0],
    ['an amount with its currency', { c: { funds: 'EUR 7' } }, 1],
    ['the deletion of a balance', { a: null }, 1],
    ['a masked value', { c: masked({}, 'points') }, 1],
  ])('judges whether a call without an event may change holdings by writing %s', async (_, writes, doubts) => {
    const { assets } = await made([paid, writes]);
    expect(assets!.holders({}).omissions).toHaveLength(doubts);
  });

  it('does not doubt a configured mapping that counts the staked amount itself', async () => {
    const holdings = { account: 'key', amount: 'value.stake' };
    const { assets } = await made([{ a: { stake: 9 } }], [{ chaincode: CHAINCODE, holdings }]);
    expect(assets!.holders({})).toMatchObject({ items: [{ amount: '9' }], omissions: [] });
  });

  it('shows a payment that creates money among sound ones, and ignores rounding errors', async () => {
    const { assets } = await made([
      { a: { balance: 0.3 } },
      { a: { balance: 0.3 - 0.1 }, b: { balance: 0.1 } },
      { a: { balance: 0.1 }, b: { balance: 50 } },
    ]);
    expect(assets!.transfers({ type: 'mint', min: '1' }).items).toMatchObject([{ block: 3, to: { id: 'b' } }]);
  });

  const readings = [{ t1: { degrees: 4 } }, { t2: { degrees: 5 } }, { t3: { degrees: 3 } }];

  it('refuses a balance that few transactions write and no payment confirms', async () => {
    const { rejected } = await made([{ a: { balance: 9 } }, ...readings]);
    expect(rejected).toEqual([
      { name: 'balance-field', reason: 'writes', rule: 'balance-unused', transactions: 4, explained: 1 },
    ]);
  });

  it('accepts it after a payment, and says how much it explains', async () => {
    const { assets } = await made([{ a: { balance: 9 } }, ...readings, { a: { balance: 8 }, b: { balance: 1 } }]);
    expect(assets!.holders({ block: 1 })).toMatchObject({ fit: { transactions: 5, explained: 2 }, omissions: [] });
  });
});

describe('a mask on an unrelated field', () => {
  it('leaves the items of composite keys as they are', async () => {
    const { assets } = await made([
      { [car('NEW', '1')]: masked({ id: '1', owner: 'a' }, 'status') },
      { [car('NEW', '1')]: null, [car('SOLD', '1')]: masked({ id: '1', owner: 'b' }, 'status') },
    ]);
    expect(transfersOf(assets)).toEqual(['>a car / 1', 'a>b car / 1']);
    expect(assets!.holders({})).toMatchObject({ items: [{ account: { id: 'b' } }], omissions: [] });
  });

  it("derives a token's holders from its transfers if it hides the balances too", async () => {
    const token = new MadeLedger();
    const { assets } = await made([token.pay('0x0', 'a', 50n), hidden(token.pay('a', 'b', 20n))]);
    expect(assets!.holders({})).toMatchObject({
      items: [{ amount: '30' }, { amount: '20' }],
      omissions: [{ kind: 'masked' }],
    });
    expect(caveatsOf(assets!.holders({}))[0]?.en).toContain('--contents-unmask numbers');
  });
});

describe('answers that cannot tell', () => {
  const payments = [{ a: { balance: 9 } }, { a: { balance: 8 }, b: { balance: 1 } }];

  it('says that a payer who is plain text may or may not have signed', async () => {
    const { assets } = await made(payments);
    expect(assets!.transfers({ type: 'delegated' })).toMatchObject({
      items: [],
      omissions: [{ kind: 'unknown_payer', count: 1 }],
    });
    expect(assets!.transfers({ type: 'delegated', block: 1 }).omissions).toEqual([]);
  });

  it.each([
    ['balances', payments],
    ['items', [{ car: { owner: 'a' } }, { car: { owner: 'b' } }, { car: { owner: 'b' } }]],
  ])('says that %s alone neither show a transfer to oneself nor confirm a statement', async (_kind, writes) => {
    const { assets } = await made(writes);
    expect(assets!.transfers({ type: 'self' })).toMatchObject({
      items: [],
      omissions: [{ kind: 'derived_transfers' }],
    });
    expect(assets!.transfers({}).omissions).toEqual([]);
    expect(assets!.statement('b', {}).hasDerivedTransfers).toBe(true);
  });

  it('says that balances alone cannot be reconciled', async () => {
    const { assets } = await made(payments);
    expect(assets!.discrepancies({})).toMatchObject({ items: [], omissions: [{ kind: 'not_comparable' }] });
  });
});
