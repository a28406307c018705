import { z } from 'zod';
import { STRENGTHS } from '#trace/changes/policyStrength.ts';
import { CHANGE_KINDS } from '#trace/changes/ruleChange.ts';
import { Translations } from '#trace/trace.ts';
import { Iso } from '../http/schemas.ts';

export const ChangeQuery = z.strictObject({
  channel: z.string().min(1).max(249).optional(),
  from: Iso.describe('Only changes at or after this time').optional(),
  to: Iso.describe('Only changes before this time').optional(),
  limit: z.coerce.number().int().min(1).max(200).describe('Defaults to 50').optional(),
  cursor: z
    .string()
    .max(1000)
    .regex(/^\d{4}-\S+ .* \d{16} /)
    .describe('`next` of the previous page')
    .optional(),
});

export const Change = z.object({
  kind: z.enum(CHANGE_KINDS).describe('`unknown` says what FTL cannot tell, and why'),
  message: z.string(),
  translations: Translations,
  strength: z.enum(STRENGTHS).describe('For a policy that replaced another').optional(),
  before: z.string().describe('A policy or a setting in Fabric’s notation').optional(),
  after: z.string().optional(),
  undoes: z.int().describe('The block on the same page whose change it reversed within an hour').optional(),
});

export const ChangeList = z.object({
  items: z.array(
    z.object({
      channel: z.string(),
      block: z.int(),
      at: z.string().describe('The latest timestamp of the block’s transactions'),
      chaincode: z.string().nullable().describe('Name of the defined chaincode; null for a configuration'),
      txId: z.string().nullable().describe('Null if the transaction is not in the store, or hidden'),
      author: z.string().nullable().describe('Who requested it; null if unknown or hidden'),
      signers: z
        .array(z.string())
        .describe('Who signed a configuration update, or the peers that endorsed a definition'),
      approvedBy: z.array(z.string()).describe('The organisations whose approval of a definition was collected'),
      changes: z.array(Change),
    }),
  ),
  total: z.int().describe('Number of items on all pages'),
  next: z.string().nullable().describe('Pass it as `cursor` to get the next page; null on the last page'),
  channelsWithoutBlocks: z
    .array(z.string())
    .describe('Channels of which no configuration or definition was collected, so their changes are unknown'),
});
