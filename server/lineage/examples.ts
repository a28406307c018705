import type { LineageItem, LineageRecord } from '#ledger/lineage/answers.ts';
import type { LineagePage, RecallPage } from './schemas.ts';

const TX_ID = '8f31c2aa5d0b4e7c9a61f3d2b8e4c7a09d5f1e6b3c2a4d8e7f90a1b2c3d4e5f6';

const record = (key: string, kg: string, holder: string): LineageRecord => ({
  key,
  kind: 'lot',
  isStep: false,
  exists: true,
  holder: { account: { id: holder, name: null, identity: null }, field: 'holder', source: 'guessed' },
  quantity: { amount: kg, field: 'kg', source: 'record', isGuessed: true },
  fields: [
    ['kg', kg],
    ['holder', holder],
  ],
  accounts: [],
  last: { txId: TX_ID, block: 12, time: '2026-11-21T08:00:00.000Z', signer: 'Org1MSP/ann' },
});

const ITEM: LineageItem = {
  ...record('lot-2', '280', 'outlet'),
  depth: 1,
  txId: TX_ID,
  link: {
    from: 'lot-1',
    to: 'lot-2',
    step: null,
    namedBy: 'lot-2',
    named: 'lot-1',
    field: 'lot:inputs.id',
    place: 'inputs[0].id',
    txId: TX_ID,
    block: 12,
    isRead: true,
    rule: 'used_up',
    effect: 'reduced',
    quantity: { amount: '280', field: 'inputs[0].kg', source: 'stated', isGuessed: true },
  },
};

export const RECALL_EXAMPLE: RecallPage = {
  channel: 'mychannel',
  chaincode: 'lots',
  key: 'lot-1',
  hasContents: true,
  chosenBy: 'ftl',
  lastBlock: 12,
  record: record('lot-1', '190', 'mill'),
  linkingFields: [
    {
      id: 'lot:inputs.id',
      kind: 'lot',
      path: 'inputs.id',
      namedKinds: ['lot'],
      count: 1,
      meaning: 'madeFrom',
      reason: 'used_up',
      rule: 'used_up',
    },
  ],
  choice: {},
  unknownFields: [],
  unknownGroups: [],
  undecided: [],
  omissions: [],
  items: [ITEM],
  deleted: 0,
  overwritten: 0,
  connected: {
    groups: [
      {
        id: 'lot:inputs.id/named',
        step: 1,
        relation: 'named',
        field: 'lot:inputs.id',
        kind: 'lot',
        isHub: false,
        follow: null,
        settled: null,
        count: 1,
        isCut: false,
        records: [{ ...record('lot-0', '40', 'mill'), via: 'lot-2', txId: TX_ID, block: 12 }],
      },
    ],
    hasMoreSteps: false,
    isCut: false,
  },
};

const { items, deleted: _, overwritten: __, connected: ___, ...HEAD } = RECALL_EXAMPLE;

export const LINEAGE_EXAMPLE: LineagePage = {
  ...HEAD,
  madeFrom: [],
  wentInto: items,
  links: [ITEM.link],
  continues: [],
  references: [],
};

export const LINEAGE_CSV_EXAMPLE = 'direction,key,kind,depth,exists,holder,…\r\nwentInto,lot-2,lot,1,true,outlet,…\r\n';
