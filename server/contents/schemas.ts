import { z } from 'zod';
import { TransactionTransfers } from '#ledger/assets/answers.ts';
import { ContentValue, RecordedContents, WrittenValue } from '#trace/record/contents.ts';
import { KEY_OUTCOMES } from '#trace/keys/keyHistory.ts';

/** The earlier value is looked up for this many writes of a transaction. */
export const MAX_EARLIER_VALUES = 100;

export const EarlierValue = z.object({
  value: ContentValue.nullable().optional().describe('Null if the key did not exist. Absent if it is unknown'),
  unknown: z
    .enum(['not_stored', 'gap', 'hidden', 'limit'])
    .optional()
    .describe(
      `Why \`value\` is absent. \`not_stored\`: the contents of the previous write were not collected, or are past their retention. \`gap\`: the key's history is not known to be complete. \`hidden\`: another organisation may have written it. \`limit\`: only the first ${MAX_EARLIER_VALUES} writes are looked up`,
    ),
  writtenBy: z
    .object({ txId: z.string(), block: z.int(), index: z.int() })
    .optional()
    .describe('The transaction that last wrote or deleted the key, if that is certain'),
});
export type EarlierValue = z.infer<typeof EarlierValue>;

export const Effects = RecordedContents.extend({
  block: z.int(),
  txIndex: z.int(),
  chaincode: z.string(),
  outcome: z
    .enum(KEY_OUTCOMES)
    .describe(
      '`applied`: the writes changed the ledger. `failed`: the transaction is invalid, and they are what it would have written. `unknown`: no validation code was collected',
    ),
  writes: z.array(
    WrittenValue.extend({
      before: EarlierValue.describe(
        "The value that the transaction read, or else the ledger's value just before its position",
      ),
    }),
  ),
  policies: z
    .array(WrittenValue.pick({ namespace: true, key: true }))
    .optional()
    .describe(
      'The keys whose endorsement policy it set or removed, up to 10,000 of a chaincode. Absent if there are none',
    ),
  privateWrites: z.int().describe('Number of known writes of private data. Blocks contain only their hashes'),
  otherChaincodes: z.array(z.string()).describe('Other chaincodes whose keys it wrote, and whose contents are missing'),
});
export type Effects = z.infer<typeof Effects>;

export const TransactionContents = z.object({
  channel: z.string(),
  txId: z.string(),
  contents: Effects.nullable(),
  transfers: z.array(TransactionTransfers).optional().describe('What a valid transaction moved, by chaincode'),
  missing: z
    .enum(['not_in_block', 'not_stored', 'hidden'])
    .optional()
    .describe(
      'Why `contents` is null. `not_in_block`: only blocks have contents. `not_stored`: they are off for this chaincode, not read yet, or past their retention. `hidden`: another organisation started the transaction',
    ),
});
export type TransactionContents = z.infer<typeof TransactionContents>;
