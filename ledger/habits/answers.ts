import { z } from 'zod';
import { Text } from '#trace/texts/text.ts';
import { Question } from '../questions/question.ts';
import { Omission } from '../tables/omission.ts';

// The answers about broken habits. docs/reference/habits.md defines each habit.

/** Of habits with the same score, the earlier type leads an entry. */
export const HABIT_TYPES = [
  'caller',
  'signer',
  'effect',
  'sum',
  'status',
  'repeat',
  'missing',
  'unique',
  'pair',
] as const;

export const RecordGroup = z.object({
  chaincode: z.string(),
  kind: z.string().describe('The object type or the prefix of the keys, or the name of the event. It may be empty'),
  parts: z.int().describe('The number of attributes of a composite key, 0 for a simple key, and -1 for an event'),
});
export type RecordGroup = z.infer<typeof RecordGroup>;

export const Relation = RecordGroup.extend({
  by: z.enum(['id', 'field', 'read']),
  field: z.string().describe('For `field`: the field that names the related record').optional(),
});
export type Relation = z.infer<typeof Relation>;

export const Operand = z.object({
  of: z.enum(['after', 'before', 'related', 'time']),
  field: z.string().describe('Empty for `time`'),
});
export type Operand = z.infer<typeof Operand>;

/** What is counted. Each case of a subject has one outcome. */
export const HabitSubject = z.object({
  type: z.enum([...HABIT_TYPES, 'transition', 'total']),
  call: z
    .object({ chaincode: z.string(), function: z.string() })
    .describe('Absent if the calls of all functions count')
    .optional(),
  records: RecordGroup.optional(),
  related: Relation.optional(),
  operands: z.array(Operand).optional(),
  compares: z.enum(['text', 'number', 'date']).describe('For `pair`').optional(),
  step: z
    .string()
    .describe('For a broken habit of the type `missing`: the function that usually came earlier')
    .optional(),
});
export type HabitSubject = z.infer<typeof HabitSubject>;

export const HabitCount = z.object({ conforming: z.int(), exceptions: z.int() });
export type HabitCount = z.infer<typeof HabitCount>;

export const HabitTransaction = z.object({
  txId: z.string(),
  block: z.int(),
  txIndex: z.int(),
  time: z.string().nullable().describe('The timestamp that the client gave it'),
  signer: z.string().nullable().describe('`MSP/name`'),
  function: z.string().nullable(),
});
export type HabitTransaction = z.infer<typeof HabitTransaction>;

export const HabitException = HabitTransaction.extend({
  id: z.string().describe('The ID that an entry has while this is its latest exception'),
  key: z.string().nullable().describe('The key of the record, if the habit is about one'),
  text: Text.describe('What happened in this transaction, with its record and values'),
});
export type HabitException = z.infer<typeof HabitException>;

export const BrokenHabit = z.object({
  subject: HabitSubject,
  usual: z.array(z.string()).describe('The conforming outcomes'),
  basis: z
    .enum(['period', 'ledger', 'previous'])
    .describe(
      'The counts that show the habit: those of the period, of the ledger until its end, or of the previous period',
    ),
  period: HabitCount,
  ledger: HabitCount.describe('From the first block to the end of the period'),
  previous: HabitCount.nullable().describe('Null if the period has no start'),
  score: z.number().describe('log2(conforming / exceptions) of the basis'),
  text: Text.describe('The count, such as "41 of 42 valid calls of Approve were signed by Customs."'),
  comparison: Text.nullable().describe('The count of the previous period, if it has cases'),
  exceptions: z.array(HabitException).describe('The latest exceptional transactions of the period, the latest first'),
  examples: z.array(HabitTransaction).describe('The latest conforming transactions'),
  search: z.string().describe('A search that finds the exceptions').optional(),
  question: Question.describe('A question about tables that finds the exceptions').optional(),
});
export type BrokenHabit = z.infer<typeof BrokenHabit>;

export const HabitEntry = BrokenHabit.extend({
  id: z.string().describe('A hash of the channel and the ID of the latest exception. It reveals no contents'),
  channel: z.string(),
  chaincode: z.string(),
  summary: Text.describe('The count and the latest exception'),
  also: z.array(BrokenHabit).describe('Further habits that the same transactions broke'),
});
export type HabitEntry = z.infer<typeof HabitEntry>;

export const StatusTransition = z.object({
  channel: z.string(),
  records: RecordGroup,
  field: z.string(),
  from: z.string(),
  to: z.string(),
  count: z.int().describe('In the period'),
  ledger: z.int().describe('From the first block to the end of the period'),
  previous: z.int().nullable(),
  latest: z
    .array(HabitTransaction.extend({ key: z.string().nullable() }))
    .describe('The latest transactions of the period. Empty unless the transition is rare'),
});
export type StatusTransition = z.infer<typeof StatusTransition>;

export const Habits = z.object({
  hasContents: z.boolean().describe('False if no contents are stored, so that nothing was counted'),
  transactions: z.int().describe('The valid transactions of the period that were examined'),
  items: z.array(HabitEntry).describe('The highest score first. An empty list is not a clearance'),
  transitions: z.array(StatusTransition).describe('All transitions of status fields until the end of the period'),
  omissions: z.array(Omission),
});
export type Habits = z.infer<typeof Habits>;
