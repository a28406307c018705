import { z } from 'zod';
import { AssetOverview, Holder, MappingFit, RejectedMapping, Transfer } from './answers.ts';

/** What a mapping gives for the first transactions of a chaincode. */
export const MappingPreview = AssetOverview.extend({
  fit: MappingFit,
  objection: RejectedMapping.shape.reason.optional(),
  objectionRule: RejectedMapping.shape.rule.optional(),
  laterBlocks: z.int().describe('The collected blocks after `lastBlock`, which the preview has not read'),
  holders: z.array(Holder).describe('The first 20. For items, each owner with its number of items'),
  hasMoreHolders: z.boolean(),
  transfers: z.array(Transfer).describe('The latest 10'),
});
export type MappingPreview = z.infer<typeof MappingPreview>;
