import { z } from 'zod';
import { Question } from '../questions/question.ts';
import { Omission } from '../tables/omission.ts';

export const RELATIONS = ['names', 'namedBy', 'shares'] as const;
export type Relation = (typeof RELATIONS)[number];

const RelatedCell = z.object({
  text: z.string().describe('Empty if the record lacks the field, or if it is unknown'),
  isUnknown: z.literal(true).describe('The field is masked, cut or unreadable').optional(),
});

const Connection = z.object({ relation: z.enum(RELATIONS), own: z.string(), other: z.string() });
export type Connection = z.infer<typeof Connection>;

export const RelatedGroup = z.object({
  relation: z
    .enum(RELATIONS)
    .describe(
      '`names`: this record contains the key or ID of each row. `namedBy`: each row contains the key or ID of this record. `shares`: both have the same value, but it is the ID of both or of neither',
    ),
  channel: z.string(),
  chaincode: z.string(),
  kind: z.string(),
  own: z.string().describe('Where this record has the value: a field, `key`, or a part such as `key.1`'),
  other: z.string().describe('Where the rows have the value'),
  value: z.string().nullable().describe('The equal value. Null if it differs between the rows'),
  mayBeChance: z.boolean().describe('The value is a short number or a word such as a status'),
  count: z.int().describe('A lower bound unless `isComplete` is true'),
  columns: z.array(z.string()),
  rows: z.array(
    z.object({
      key: z.string(),
      isDeleted: z.literal(true).optional(),
      connections: z
        .array(Connection)
        .describe('If the group has several connections, those of this row. They replace `own` and `other`')
        .optional(),
      cells: z.array(RelatedCell),
    }),
  ),
  question: Question.describe('Lists the records in the tables of their chaincode').optional(),
});
export type RelatedGroup = z.infer<typeof RelatedGroup>;

export const Unsearched = z.object({
  reason: z
    .enum(['contents', 'private', 'limit', 'block', 'hidden'])
    .describe(
      '`contents` are not stored, data is `private`, the search stopped at its `limit`, a `block` was given for another channel, or channels are `hidden`',
    ),
  places: z.array(z.string()).describe('Channels, or `channel/chaincode`. Hidden channels are not named'),
});
export type Unsearched = z.infer<typeof Unsearched>;

export const RelatedRecords = z.object({
  channel: z.string(),
  chaincode: z.string(),
  key: z.string(),
  id: z.string().nullable().describe('The value by which other records are most likely to name this record'),
  groups: z.array(RelatedGroup),
  isComplete: z.boolean().describe('There are no omissions, and nothing is unsearched'),
  unsearched: z.array(Unsearched),
  omissions: z.array(Omission),
});
export type RelatedRecords = z.infer<typeof RelatedRecords>;
