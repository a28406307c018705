import { z } from 'zod';
import { UnreadRange } from '../checkpoints/history.ts';

/** The part of the history that responses do not cover yet. */
export const Completeness = z.object({
  from: z.string().describe('Lists and figures lack nothing from this time on that the sources have delivered'),
  unread: z
    .array(
      z.object({
        channel: z.string(),
        firstBlock: z.int(),
        lastBlock: z.int(),
        before: z.string().describe('The time of the next block'),
        leftOut: UnreadRange.shape.leftOut.describe('Why they will not be read. Absent if they will be'),
      }),
    )
    .describe('Blocks that FTL has passed over'),
  reading: z
    .object({
      blocks: z.int().describe('Still to be read'),
      percent: z.int().describe('Of the channel with the most of them'),
      secondsLeft: z.int().nullable().describe('Null if the speed is unknown, or no collector is reading'),
    })
    .nullable(),
  summarising: z
    .object({ transactions: z.int().nullable().describe('Null for users who see only a part') })
    .nullable()
    .describe('Old transactions that are found by their ID, but are missing or out of date in lists and figures'),
});
export type Completeness = z.infer<typeof Completeness>;
