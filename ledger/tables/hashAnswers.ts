import { z } from 'zod';
import { TraceSummary } from '#trace/trace.ts';
import { Omission } from './omission.ts';

export const HashUse = TraceSummary.pick({
  channel: true,
  txId: true,
  block: true,
  startedAt: true,
  code: true,
  creator: true,
  chaincode: true,
  function: true,
}).extend({ places: z.array(z.string()).describe('Where the hash occurs, such as `arg1`, `write.digest` or `key`') });
export type HashUse = z.infer<typeof HashUse>;

export const HashUses = z.object({
  hash: z.string().describe('In lower-case hex'),
  items: z.array(HashUse).describe('The oldest first. Only a transaction with the code `VALID` changed the ledger'),
  hasMore: z.boolean().describe('Whether further transactions have the hash'),
  checkedOnly: z
    .int()
    .describe(
      'Present if binary values, arrays of bytes and parts of keys were searched only in this many transactions',
    )
    .optional(),
  omissions: z.array(Omission).describe('What could not be searched'),
});
export type HashUses = z.infer<typeof HashUses>;
