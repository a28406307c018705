import { z } from 'zod';
import { Saved } from '#ledger/assets/answers.ts';
import { DIRECTIONS, Lineage, RecallList } from '#ledger/lineage/answers.ts';
import { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { StateQuery } from '../state/schemas.ts';

const names = (of: keyof LineageFields) =>
  z.string().max(4096).describe(`${LineageFields.shape[of].unwrap().description}. Separate them by commas`).optional();

export const RecallQuery = z.strictObject({
  chaincode: StateQuery.shape.chaincode,
  channel: StateQuery.shape.channel,
  key: z.string().min(1).max(4096).describe('As traces show it'),
  life: z.coerce
    .number()
    .int()
    .min(1)
    .describe('Which of the records that have had this key, from 1. The default is the last')
    .optional(),
  madeFrom: names('madeFrom'),
  wentInto: names('wentInto'),
  references: names('references'),
  holder: names('holder'),
  quantity: names('quantity'),
  recalled: names('recalled'),
  notRecalled: names('notRecalled'),
  limit: z.coerce.number().int().min(1).max(5000).describe('The most records of each list').optional(),
});
export type RecallQuery = z.output<typeof RecallQuery>;

const MAX_STEPS = 1000;

export const RecallListQuery = RecallQuery.extend({
  steps: z.coerce
    .number()
    .int()
    .min(1)
    .max(MAX_STEPS)
    .describe('How many steps of connected records to open')
    .optional(),
});

export const LineageQuery = RecallQuery.extend({
  depth: z.coerce.number().int().min(1).describe('The most links between the record and an item').optional(),
  direction: z.enum(DIRECTIONS).describe('Follows only this direction').optional(),
});
export type LineageQuery = z.output<typeof LineageQuery>;

const LineagePlace = z.object({
  channel: z.string(),
  chaincode: z.string(),
  key: z.string(),
  hasContents: z.boolean().describe('False if no contents of the chaincode are stored, so that its links are unknown'),
  chosenBy: z
    .enum(['request', 'stored', 'ftl'])
    .describe("Where `choice` comes from. With `ftl` it is empty, and only FTL's judgement counts"),
  saved: Saved.describe('Who saved a stored choice, and when').optional(),
});

export type LineagePlace = z.infer<typeof LineagePlace>;

export const LineagePage = z.object({ ...LineagePlace.shape, ...Lineage.shape });
export type LineagePage = z.infer<typeof LineagePage>;

export const RecallPage = z.object({ ...LineagePlace.shape, ...RecallList.shape });
export type RecallPage = z.infer<typeof RecallPage>;
