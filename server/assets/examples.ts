import type * as Answers from '#ledger/assets/answers.ts';

const client = (name: string) => ({ id: `x509::/CN=${name}::/CN=ca.org1`, name, identity: `Org1MSP/${name}` });
const [alice, bob] = [client('alice'), client('bob')];
const asset = 'token';
const PLACE = { channel: 'mychannel', chaincode: 'token' };
const COVERAGE: Answers.Coverage = {
  ...PLACE,
  mapping: { name: 'erc-20', kind: 'balances', isConfigured: false },
  firstBlock: 0,
  lastBlock: 12,
  omissions: [],
};
const WHEN = { txId: '048c5d2d'.repeat(8), block: 9, time: '2026-11-21T08:00:00.000000Z' };
const [NONE, PAID, MINTED] = [
  { count: 0, amount: '0' },
  { count: 1, amount: '250' },
  { count: 1, amount: '1000' },
];
const others = { ...NONE, accounts: 0 };

export const OVERVIEW: Answers.AssetOverview = {
  ...COVERAGE,
  assets: [
    {
      asset,
      supply: '1000',
      holders: 2,
      minted: MINTED,
      burnt: NONE,
      paid: PAID,
      minters: [{ ...MINTED, account: alice }],
    },
  ],
  assetCount: 1,
  transferCount: 2,
  reconciliation: { differing: 0, unchecked: 0 },
};
export const LIST = { items: [OVERVIEW], unmapped: [], hasContents: true, isIndexing: false };
export const ACCOUNTS = { items: [{ ...PLACE, account: bob }], isIndexing: false };
export const TRANSFERS: Answers.TransferList = {
  ...COVERAGE,
  items: [{ ...WHEN, txIndex: 0, signer: alice, from: alice, to: bob, asset, amount: '250' }],
  next: null,
};
export const HOLDERS: Answers.HolderList = {
  ...COVERAGE,
  items: [
    { account: alice, asset, amount: '750', paid: '250', received: '0' },
    { account: bob, asset, amount: '250', paid: '0', received: '250' },
  ],
  next: null,
};
export const STATEMENT: Answers.Statement = {
  ...COVERAGE,
  account: bob,
  assets: [
    {
      asset,
      opening: '0',
      in: { ...PAID, counterparties: [{ ...PAID, account: alice }], others },
      out: { ...NONE, counterparties: [], others },
      closing: '250',
      ledgerBalance: '250',
    },
  ],
};
export const FLOWS: Answers.FlowStep = {
  ...COVERAGE,
  account: bob,
  isProven: false,
  flows: [{ ...PAID, account: alice, asset, firstBlock: 9, lastBlock: 9, txId: WHEN.txId, at: '9:0' }],
  more: 0,
};
export const PATTERNS: Answers.PatternList = { ...COVERAGE, items: [] };
export const DISCREPANCIES: Answers.DiscrepancyList = {
  ...COVERAGE,
  items: [{ ...WHEN, account: bob, asset, claimed: '250', written: '240' }],
};
