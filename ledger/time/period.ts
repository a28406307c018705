import { z } from 'zod';
import type { Omission } from '../tables/omission.ts';

/** ISO 8601. The end is exclusive. */
export interface TimeRange {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

/** How the blocks of a question by date were chosen. */
export const Dating = z.object({
  by: z
    .enum(['nodes', 'clients'])
    .describe(
      "Whose clocks chose the blocks: `nodes` if logs date the blocks at the period's edges, otherwise `clients`",
    ),
  lastBlockAt: z
    .string()
    .describe('Present if the period does not end before the last collected block: the time of that block')
    .optional(),
});
export type Dating = z.infer<typeof Dating>;

/** The blocks of a time range. `firstBlock` is `lastBlock + 1` if it has none. */
export interface Period {
  readonly firstBlock: number;
  readonly lastBlock: number;
  readonly dating: Dating;
  /**
   * Why further blocks may belong to the period, or some of these may not. Join it with the omissions of the blocks themselves
   * (`addOmissions`).
   */
  readonly omissions: readonly Omission[];
}
