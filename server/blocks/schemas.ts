import { z } from 'zod';
import { BlockOverview } from '#trace/block.ts';
import { Limit, page } from '../http/schemas.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';

export const BlockListQuery = z.strictObject({
  channel: z.string().max(249).optional(),
  hash: z
    .string()
    .regex(/^[0-9a-f]{8,64}$/)
    .describe('The first 8 or more characters of a block hash, data hash or commit hash, in lower-case hex')
    .optional(),
  before: z.coerce.number().int().min(0).describe('Only blocks with lower numbers; ignored with `cursor`').optional(),
  limit: Limit.optional(),
  cursor: z.string().max(1024).optional(),
  ...STRICT,
});
export const BlockList = page(BlockOverview).extend(NAME_NOTICES);
export const BlockParams = z.strictObject({
  channel: z.string().min(1).max(249),
  number: z.coerce.number().int().min(0),
});
