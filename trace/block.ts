import { z } from 'zod';
import { BlockFault } from './record/blockFault.ts';
import type { Frozen } from '#base/frozen.ts';
import { BftAgreement } from './bftOrdering.ts';
import { GOSSIP_METHODS, SIGNATURE_STATES } from './record/record.ts';

const BlockSummary = z.object({
  channel: z.string(),
  number: z.int(),
  hash: z.string().nullable(),
  previousHash: z.string().nullable(),
  dataHash: z.string().nullable(),
  /** Number of transactions from the block or a node's records, otherwise from commit lines; null if unknown. */
  txCount: z.int().nullable(),
  txs: z.array(z.object({ id: z.string(), type: z.string().nullable(), code: z.string().nullable() })),
  commits: z.array(z.object({ peer: z.string(), at: z.string(), commitHash: z.string().nullable() })),
  firstSeenAt: z.string().nullable(),
  /** Distinct block hashes with the nodes that recorded them, if any did. More than one hash means a fork. */
  hashes: z.array(z.object({ hash: z.string(), nodes: z.array(z.string()) })),
  hidden: z
    .array(z.literal('txs'))
    .describe(
      'Present if the block also contains transactions that the user may not see. `txCount` does not count them',
    )
    .optional(),
});
export type BlockSummary = Frozen<z.infer<typeof BlockSummary>>;

/** A row of a list of blocks. */
export const BlockOverview = BlockSummary.extend({
  dataBytes: z
    .int()
    .nullable()
    .describe('Size of its transactions; null if the block itself was not collected, or if some are hidden'),
  createdBy: z.string().nullable().describe('The consensus leader that created the block'),
  signedBy: z
    .array(z.string())
    .describe(
      'Orderers that signed the collected copies, or whose signatures BFT orderers logged. With Raft, each orderer signs its own copy. Empty if unknown',
    ),
  spreadUs: z
    .number()
    .min(0)
    .nullable()
    .describe('From the first to the last commit, without peers that were catching up'),
  settlesAt: z
    .string()
    .nullable()
    .describe('Until this time, `missing` peers may just be slightly slower than the others; null once it has passed'),
  missing: z.array(z.string()).describe('Peers of the channel on which the block is missing'),
  unobserved: z.array(z.string()).describe('Peers of the channel whose commit is unknown'),
});
export type BlockOverview = Frozen<z.infer<typeof BlockOverview>>;

export const BlockDetails = BlockOverview.extend({
  commits: z.array(
    BlockOverview.shape.commits.element.extend({
      correctedAt: z.string().describe('After clock correction'),
      delayUs: z.number().nullable().describe('After the first commit; null if the clocks cannot be compared'),
      catchUp: z.boolean().describe('The peer was down, joined later or was behind'),
      outcomes: z
        .record(z.string(), z.int())
        .nullable()
        .describe('Number of transactions by the validation codes in the peer’s own records'),
      stagesUs: z
        .object({ validation: z.number(), readWriteCheck: z.number(), ledger: z.number() })
        .describe('The parts of the commit. Absent unless the peer is one of FTL’s and validated the block itself')
        .optional(),
    }),
  ),
  /** Orderers that created (`created`, the consensus leader) and wrote (`written`) the block. */
  ordering: z.array(z.object({ orderer: z.string(), stage: z.enum(['created', 'written']), at: z.string() })),
  discarded: z
    .array(z.object({ orderer: z.string(), at: z.string() }))
    .describe('Other blocks with this number, which a leader created before it was deposed. No ledger has them'),
  bft: BftAgreement.optional().describe('Absent unless BFT orderers made the block'),
  createdBySource: z
    .enum(['record', 'block', 'leader'])
    .nullable()
    .describe(
      '`record`: `createdBy` logged the creation, or BFT orderers name it. `block`: the BFT view in the block’s metadata names it. `leader`: it led when the block was written',
    ),
  deliveries: z.array(
    z.object({
      from: z.string(),
      to: z.string(),
      /** `deliver`: from an orderer; otherwise from a peer, null if it is unknown how. */
      method: z.enum(['deliver', ...GOSSIP_METHODS]).nullable(),
      sentAt: z.string().nullable(),
      receivedAt: z.string().nullable(),
      redundant: z.boolean().describe('The peer already had the block from another node'),
      /** `derived`: no record shows this delivery, but it follows from others. */
      source: z.enum(['record', 'derived']),
    }),
  ),
  commitHash: z
    .string()
    .describe('The commit hash in the collected copies. Absent if they have none, or if they differ')
    .optional(),
  lastConfig: z
    .int()
    .describe('The last configuration block up to this one. Absent if it is block 0, or unknown')
    .optional(),
  collected: z.boolean().describe('Whether a copy of the block was collected, whose hash was computed'),
  previousHashMatches: z
    .boolean()
    .nullable()
    .describe('Whether `previousHash` is the hash of the previous block; null if either hash is unknown'),
  dataHashMatches: z
    .literal(true)
    .nullable()
    .describe('Whether the data hash was verified when the block was collected; null if unknown'),
  signatures: z
    .object({ state: z.enum(SIGNATURE_STATES), reason: z.string().optional() })
    .nullable()
    .describe("Whether the orderers' signatures satisfy the channel's configuration; null if unknown"),
  faults: z
    .array(BlockFault)
    .describe('The checks that copies of the block failed. Absent if there are none')
    .optional(),
  transactionsVerified: z
    .boolean()
    .describe('Whether FTL has confirmed the signatures, approvals, reads and validation code of each transaction'),
});
/** The server adds what needs more than the block's records. */
export type BlockDetails = Omit<Frozen<z.infer<typeof BlockDetails>>, 'previousHashMatches' | 'transactionsVerified'>;

/** How the proposer is known. */
export type ProposerSource = NonNullable<BlockDetails['createdBySource']>;

/** The path of a block from the ordering service to the peers. Times are after clock correction. */
export type BlockPath = Pick<BlockDetails, 'ordering' | 'discarded' | 'bft' | 'deliveries' | 'missing' | 'unobserved'>;

/** When a peer committed a block, compared with the other peers. */
export type CommitTiming = Omit<BlockDetails['commits'][number], keyof BlockSummary['commits'][number]>;
