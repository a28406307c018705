import type { z } from 'zod';
import type { KeyTransaction } from '#trace/keys/keyHistory.ts';
import type { Purge } from './purges.ts';
import type { KeyChangeEntry, KeyHistoryPage, KeyList, KeyValue, ProvenanceStep } from './schemas.ts';

const NAME = { channel: 'mychannel', namespace: 'basic', key: 'item22' };

const CREATION: KeyTransaction = {
  txId: '5d41402abc4b2a76b9719d911017c592ae6f1c2d7e0b4a8f9c3d2e1f0a9b8c7d',
  block: 12,
  index: 3,
  time: '2026-09-01T08:00:04.120000Z',
  chaincode: 'basic',
  function: 'CreateAsset',
  creator: 'Org1MSP/User1@org1.example.com',
  endorsers: ['Org1MSP/peer0.org1.example.com', 'Org2MSP/peer0.org2.example.com'],
  code: 'VALID',
};

const TRANSFER: KeyTransaction = {
  ...CREATION,
  txId: 'be8ab01d0afab9121a7de06e94f71f70767c7842172d1c8920f20747bc844ff7',
  block: 81,
  index: 0,
  time: '2026-09-01T14:02:11.480000Z',
  function: 'TransferAsset',
};

const ownedBy = (owner: string) => ({ form: 'json', text: `{"Owner":"${owner}"}`, size: 15 }) as const;

const ENTRY: KeyChangeEntry = {
  ...TRANSFER,
  outcome: 'applied',
  action: 'write',
  read: '12:3',
  previous: { txId: CREATION.txId, block: 12, index: 3, isDelete: false },
  followsPrevious: true,
  value: ownedBy('Zoe'),
  valueBefore: ownedBy('Max'),
};

export const KEY_LIST_EXAMPLE: z.output<typeof KeyList> = {
  items: [{ ...NAME, versions: 2, lastBlock: 81, lastAt: TRANSFER.time }],
  next: null,
};

export const KEY_VALUE_EXAMPLE: z.output<typeof KeyValue> = {
  ...NAME,
  parts: null,
  version: ENTRY,
  isCertain: true,
  policy: {
    source: 'key',
    expression: "AND('Org2MSP.peer')",
    isCertain: true,
    setBy: { txId: CREATION.txId, block: 12, index: 3 },
    message: "AND('Org2MSP.peer'), the key’s own policy.",
    translations: { 'zh-CN': "AND('Org2MSP.peer')，该键自己的策略。" },
  },
  contents: 'shown',
  gaps: [],
};

export const KEY_HISTORY_EXAMPLE: z.output<typeof KeyHistoryPage> = {
  ...KEY_VALUE_EXAMPLE,
  counts: { versions: 2, failed: 0 },
  items: [ENTRY],
  next: 'WyJrZXkiLDUzMDg0MTdd',
};

export const PROVENANCE_EXAMPLE: z.output<typeof ProvenanceStep> = {
  channel: NAME.channel,
  transaction: TRANSFER,
  direction: 'sources',
  links: [
    {
      namespace: 'basic',
      key: NAME.key,
      version: '12:3',
      transactions: [CREATION],
      hasMore: false,
      value: ownedBy('Max'),
    },
  ],
  limits: [],
};

export const PURGE_EXAMPLE: Purge = {
  channel: NAME.channel,
  txId: TRANSFER.txId,
  block: TRANSFER.block,
  time: TRANSFER.time,
  code: 'VALID',
  creator: TRANSFER.creator,
  function: 'PurgeAsset',
  chaincode: 'private',
  collection: 'assetCollection',
  keyHash: '5e816a19cf80ed823b039286e7e52f15fbd5df009a7f62a96c08f97d779fc08a',
  members: ['Org1MSP', 'Org2MSP'],
};
