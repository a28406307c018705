import type { BlockDetails, BlockOverview } from '#trace/block.ts';
import { TX_ID, BLOCK_HASH, PEER, OTHER, ORDERER } from '../http/exampleNames.ts';

export const BLOCK_EXAMPLE: BlockOverview = {
  channel: 'mychannel',
  number: 4,
  hash: BLOCK_HASH,
  previousHash: null,
  dataHash: null,
  txCount: 6,
  txs: [{ id: TX_ID, type: 'ENDORSER_TRANSACTION', code: 'VALID' }],
  commits: [{ peer: PEER, at: '2026-11-21T00:20:43.541870Z', commitHash: null }],
  firstSeenAt: '2026-11-21T00:20:43.520100Z',
  hashes: [{ hash: BLOCK_HASH, nodes: ['OrdererMSP/orderer1.example.com'] }],
  createdBy: ORDERER,
  signedBy: [ORDERER],
  dataBytes: 4312,
  spreadUs: null,
  settlesAt: null,
  missing: [OTHER],
  unobserved: [],
};

export const BLOCK_DETAILS_EXAMPLE: BlockDetails & {
  readonly previousHashMatches: boolean | null;
  readonly transactionsVerified: boolean;
} = {
  ...BLOCK_EXAMPLE,
  commits: [
    {
      peer: PEER,
      at: '2026-11-21T00:20:43.541870Z',
      commitHash: null,
      correctedAt: '2026-11-21T00:20:43.541870Z',
      delayUs: 0,
      catchUp: false,
      outcomes: null,
    },
  ],
  createdBySource: 'record',
  discarded: [],
  ordering: [{ orderer: ORDERER, stage: 'created', at: '2026-11-21T00:20:43.520100Z' }],
  deliveries: [
    {
      from: ORDERER,
      to: PEER,
      method: 'deliver',
      sentAt: null,
      receivedAt: '2026-11-21T00:20:43.524400Z',
      redundant: false,
      source: 'record',
    },
  ],
  collected: false,
  previousHashMatches: null,
  dataHashMatches: null,
  signatures: null,
  transactionsVerified: false,
};
