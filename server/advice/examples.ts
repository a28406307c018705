import { TX_ID } from '../http/exampleNames.ts';

const COUNTS = { conflicts: 19, sameBlock: 16, earlierBlock: 3, example: { channel: 'mychannel', txId: TX_ID } };
const TRANSFER = { chaincode: 'basic', function: 'TransferAsset' };

export const CONFLICTS_EXAMPLE = {
  total: 19,
  analysed: 19,
  withoutKey: 0,
  sameBlock: 16,
  earlierBlock: 3,
  keyCount: 1,
  keys: [{ channel: 'mychannel', namespace: 'basic', key: 'item22', ...COUNTS }],
  prefixes: [],
  pairs: [{ winner: TRANSFER, loser: TRANSFER, ...COUNTS }],
};

const SHORTER = {
  timeoutUs: 250_000,
  maxMessageCount: 100,
  blocks: 190,
  waitUs: 243_000,
  latencyUs: 290_000,
  conflicts: 0,
};

export const ADVICE_EXAMPLE = {
  analysed: 200,
  isCut: false,
  since: '2026-11-21T00:20:43.541870Z',
  items: [
    {
      kind: 'batch',
      channel: 'mychannel',
      change: 'shorter_timeout',
      transactions: 200,
      cutByTimeout: 100,
      cutByCount: 0,
      medianFill: 2,
      commitUs: 12_000,
      recorded: {
        ...SHORTER,
        timeoutUs: 2_000_000,
        blocks: 100,
        waitUs: 1_300_000,
        latencyUs: 1_347_000,
        conflicts: 4,
      },
      recommended: SHORTER,
      alternatives: [SHORTER],
    },
  ],
  unchecked: [{ kind: 'index', channel: null, reason: 'no_log' }],
};
