import { z } from 'zod';

export const DIMENSIONS = [
  'incident',
  'client',
  'organization',
  'function',
  'endorser',
  'orderer',
  'keyPrefix',
  'size',
  'channel',
] as const;
export type Dimension = (typeof DIMENSIONS)[number];

const both = <Schema extends z.ZodType>(schema: Schema) => z.object({ selected: schema, rest: schema });

export const ValueDifference = z.object({
  value: z
    .string()
    .describe(
      'An ID, `chaincode.function`, or `chaincode/prefix`. For `size`, a power of two: at least so many bytes, and less than twice as many',
    ),
  transactions: both(z.int()).describe('How many of the compared transactions have the value'),
  difference: z.number().describe('Its share of the selected transactions minus its share of the rest, −1 to 1'),
  isSignificant: z.boolean().describe('False if chance can explain the difference'),
});
export type ValueDifference = z.infer<typeof ValueDifference>;

export const DimensionDifference = z.object({
  dimension: z.enum(DIMENSIONS),
  known: both(z.int()).describe(
    'How many transactions the shares refer to. For the others, the value is unknown or hidden',
  ),
  values: z.array(ValueDifference).describe('The significant ones first, then by the size of the difference'),
  moreValues: z.int().describe('Number of values that are not listed'),
});
export type DimensionDifference = z.infer<typeof DimensionDifference>;

export const StageDifference = z.object({
  stage: z.enum(['total', 'endorse', 'order', 'deliver', 'commit']),
  medianUs: both(z.number().nullable()),
  meanUs: both(z.number().nullable()),
  isSignificant: z.boolean().describe('Whether the selected transactions take longer than chance can explain'),
});
export type StageDifference = z.infer<typeof StageDifference>;

export const Comparison = z.object({
  dimensions: z.array(DimensionDifference).describe('The one with the largest significant difference first'),
  stages: z.array(StageDifference),
  blocks: z
    .array(z.object({ channel: z.string(), number: z.int(), transactions: z.int() }))
    .describe(
      'If the compared selected transactions are all in a few blocks, these, the fullest first. Otherwise empty',
    ),
});
export type Comparison = z.infer<typeof Comparison>;

export const LatencyMap = z.object({
  times: z.array(z.string()).describe('The edges of the columns, one more than there are columns'),
  durationsUs: z.array(z.number()).describe('The edges of the rows. A row includes its lower edge'),
  counts: z
    .array(z.array(z.int()))
    .describe('Transactions by column, then by row. Estimates if `read` is below `total`'),
});
export type LatencyMap = z.infer<typeof LatencyMap>;
