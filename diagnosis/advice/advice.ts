import { z } from 'zod';

export const ADVICE_KINDS = ['batch', 'deltas', 'reorder', 'submitted_queries', 'slow_endorser', 'index'] as const;
export type AdviceKind = (typeof ADVICE_KINDS)[number];

/** Why a rule could not be applied. */
export const UNCHECKED_REASONS = {
  too_few: 'too few transactions',
  no_blocks: 'the blocks with their read-write sets and the configuration were not collected',
  no_times: 'no record shows how long the endorsers took',
  no_log: "no record of FTL's peers and no log of a Go peer shows a query without an index",
  consensus: 'BFT uses different settings to cut blocks',
  model: 'a replay with the current settings does not reproduce the recorded blocks',
  hidden: 'it needs transactions of other organisations',
} as const;
export type UncheckedReason = keyof typeof UNCHECKED_REASONS;

export const Example = z.object({ channel: z.string(), txId: z.string() });
export const Called = z.object({ chaincode: z.string().nullable(), function: z.string().nullable() });

type Named<Schema> = { readonly summary: z.infer<Schema> };
export const exampleOf = ({ summary: { channel, txId } }: Named<typeof Example>) => ({ channel, txId });
export const calledBy = ({ summary: of }: Named<typeof Called>) => ({ chaincode: of.chaincode, function: of.function });

export const BatchOutcome = z.object({
  timeoutUs: z.int().describe('`BatchTimeout`'),
  maxMessageCount: z.int().describe('`BatchSize.MaxMessageCount`'),
  blocks: z.int(),
  waitUs: z.int().describe('Mean time from the arrival at the orderer until the block is cut'),
  latencyUs: z
    .int()
    .nullable()
    .describe('Mean time from the proposal to the commit. Null without records of the nodes'),
  conflicts: z.int().nullable().describe('Number of MVCC read conflicts. Null if the replay cannot predict them'),
});
export type BatchOutcome = z.infer<typeof BatchOutcome>;

export const BatchAdvice = z.object({
  kind: z.literal('batch'),
  channel: z.string(),
  change: z.enum(['shorter_timeout', 'larger_blocks']),
  transactions: z.int(),
  cutByTimeout: z.int().describe('Number of blocks'),
  cutByCount: z.int(),
  medianFill: z.int().describe('Transactions in a block'),
  commitUs: z.int().nullable().describe('Median time in which a peer validates and commits a block'),
  recorded: BatchOutcome,
  recommended: BatchOutcome,
  alternatives: z.array(BatchOutcome).describe('All settings that were replayed, also the recommended ones'),
});

export const DeltasAdvice = z.object({
  kind: z.literal('deltas'),
  channel: z.string(),
  namespace: z.string(),
  key: z.string(),
  functions: z.array(Called),
  updates: z.int().describe('Transactions that read and wrote the key'),
  saved: z.int().describe('The number of these transactions that failed because of this key alone'),
  value: z
    .enum(['counter', 'other', 'unknown'])
    .describe(
      '`counter`: only numbers differ between its values. `unknown` without contents, or the right to see them',
    ),
  example: Example,
});

export const ReorderAdvice = z.object({
  kind: z.literal('reorder'),
  channel: z.string(),
  conflicts: z.int().describe('Number of MVCC read conflicts'),
  saved: z
    .int()
    .describe(
      'The conflicts that a different order within their block would avoid, while all valid transactions stay valid',
    ),
  first: Called.describe('In the most frequent case, the function that has to come first'),
  second: Called.describe('The function whose transaction won the conflict'),
  example: Example,
});

export const SubmittedQueriesAdvice = z.object({
  kind: z.literal('submitted_queries'),
  channel: z.string(),
  chaincode: z.string(),
  function: z.string(),
  transactions: z.int().describe('Number of calls. None of them wrote anything'),
  conflicts: z.int(),
  latencyUs: z.int().nullable().describe('Mean time from the proposal to the commit'),
  endorseUs: z.int().nullable().describe('Mean time of the endorsement, which is all that a query needs'),
  example: Example,
});

export const SlowEndorserAdvice = z.object({
  kind: z.literal('slow_endorser'),
  node: z.string(),
  compared: z.int().describe('Transactions that it endorsed together with other peers'),
  slowest: z.int().describe('The transactions for which this peer was the slowest endorser'),
  medianUs: z.int(),
  othersUs: z.int().describe('Median of the slowest other endorser of the same transactions'),
  savedUs: z.int().describe('Mean time that these transactions would save if this peer were as fast as that endorser'),
  example: Example,
});

export const IndexAdvice = z.object({
  kind: z.literal('index'),
  query: z.string().describe('Selector and sort fields, with `?` for the values'),
  fields: z.array(z.string()).describe('Fields for an index. Empty if they do not follow from the query'),
  file: z
    .object({ path: z.string(), content: z.string() })
    .optional()
    .describe('The file to add to the chaincode. Absent without fields'),
  nodes: z.array(z.string()),
  lastAt: z.string(),
  recorded: z
    .object({
      chaincode: z.string(),
      collection: z.string().nullable(),
      transactions: z
        .int()
        .describe('The transactions that ran the query, among the newest 100 with a query that lacked an index'),
      last: z.object({
        database: z.enum(['couchdb', 'peer']),
        returned: z.int(),
        examined: z.int().nullable(),
        durationUs: z.number(),
        error: z.string().nullable(),
      }),
      example: Example,
    })
    .optional()
    .describe("From the records of FTL's own peers. Absent for the warning of a Go peer"),
});

export const Advice = z.discriminatedUnion('kind', [
  BatchAdvice,
  DeltasAdvice,
  ReorderAdvice,
  SubmittedQueriesAdvice,
  SlowEndorserAdvice,
  IndexAdvice,
]);
export type Advice = z.infer<typeof Advice>;
export type AdviceOf<Kind extends AdviceKind> = Extract<Advice, { kind: Kind }>;

/** A rule's advice, which may be empty, or the reason why the rule could not be applied. */
export type AdviceResult<Kind extends AdviceKind> = readonly AdviceOf<Kind>[] | UncheckedReason;

export const Unchecked = z.object({
  kind: z.enum(ADVICE_KINDS),
  channel: z.string().nullable().describe('Null if the rule is not about one channel'),
  reason: z.enum(Object.keys(UNCHECKED_REASONS) as [UncheckedReason, ...UncheckedReason[]]).describe(
    Object.entries(UNCHECKED_REASONS)
      .map(([reason, meaning]) => `\`${reason}\`: ${meaning}`)
      .join('. '),
  ),
});
export type Unchecked = z.infer<typeof Unchecked>;
