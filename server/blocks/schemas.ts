import { z } from 'zod';
import { BftAgreement } from '#trace/bftOrdering.ts';
import { GOSSIP_METHODS, SIGNATURE_STATES } from '#trace/record/record.ts';
import { Micros, Limit, page } from '../http/schemas.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';

export const Block = z.object({
  channel: z.string(),
  number: z.int(),
  hash: z.string().nullable(),
  previousHash: z.string().nullable(),
  dataHash: z.string().nullable(),
  txCount: z.int().nullable(),
  txs: z.array(z.object({ id: z.string(), type: z.string().nullable(), code: z.string().nullable() })),
  commits: z.array(z.object({ peer: z.string(), at: z.string(), commitHash: z.string().nullable() })),
  firstSeenAt: z.string().nullable(),
  /** More than one hash: a fork. */
  hashes: z.array(z.object({ hash: z.string(), nodes: z.array(z.string()) })),
  hidden: z
    .array(z.literal('txs'))
    .describe(
      'Present if the block also contains transactions that the user may not see. `txCount` does not count them',
    )
    .optional(),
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
  spreadUs: Micros.nullable().describe('From the first to the last commit, without peers that were catching up'),
  settlesAt: z
    .string()
    .nullable()
    .describe('Until this time, `missing` peers may just be slightly slower than the others; null once it has passed'),
  missing: z.array(z.string()).describe('Peers of the channel on which the block is missing'),
  unobserved: z.array(z.string()).describe('Peers of the channel whose commit is unknown'),
});
export const BlockDetails = Block.extend({
  commits: z.array(
    Block.shape.commits.element.extend({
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
      method: z.enum(['deliver', ...GOSSIP_METHODS]).nullable(),
      sentAt: z.string().nullable(),
      receivedAt: z.string().nullable(),
      redundant: z.boolean().describe('The peer already had the block from another node'),
      source: z.enum(['record', 'derived']),
    }),
  ),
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
    .describe(
      "Whether the orderers' signatures satisfied the channel's configuration when the block was collected; null if unknown",
    ),
});
export const BlockListQuery = z.strictObject({
  channel: z.string().max(249).optional(),
  before: z.coerce.number().int().min(0).describe('Only blocks with lower numbers; ignored with `cursor`').optional(),
  limit: Limit.optional(),
  cursor: z.string().max(1024).optional(),
  ...STRICT,
});
export const BlockList = page(Block).extend(NAME_NOTICES);
export const BlockParams = z.strictObject({
  channel: z.string().min(1).max(249),
  number: z.coerce.number().int().min(0),
});
