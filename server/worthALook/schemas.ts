import { z } from 'zod';
import { Transfer, UsedMapping } from '#ledger/assets/answers.ts';
import { Question } from '#ledger/questions/question.ts';
import { ENTRY_SOURCES } from '#trace/entrySources.ts';
import { RuleDefinition } from '#trace/rules/rule.ts';
import { Text } from '#trace/texts/text.ts';
import { Translations } from '#trace/trace.ts';
import { Iso, Limit } from '../http/schemas.ts';
import { DecidedBy } from '../journal/decisionSchemas.ts';
import { FOLLOW_UP_STATES } from '../journal/followUps.ts';
import { FindingSubject } from '../journal/subjects.ts';

export const Source = z
  .enum(ENTRY_SOURCES)
  .describe(
    'Weakened rules of the network, matches of custom rules, broken habits, new or unregistered participants, patterns of payments, rare transitions, unusual behaviour',
  );
export type Source = z.infer<typeof Source>;

export const WorthALookQuery = z.strictObject({
  from: Iso.describe('The start of the period').optional(),
  to: Iso.describe('The end of the period, exclusive').optional(),
  source: Source.describe('Only this source').optional(),
  channel: z.string().min(1).max(249).describe('Only reports about this channel, or about none').optional(),
  chaincode: z.string().min(1).max(256).describe('Only reports about this chaincode').optional(),
  limit: Limit.describe('For each of the three lists. Default: 50').optional(),
});
export type WorthALookQuery = z.output<typeof WorthALookQuery>;

export const Sentence = z.object({ message: z.string(), translations: Translations, text: Text });
export type Sentence = z.infer<typeof Sentence>;

export const Report = Sentence.extend({
  source: Source,
  subject: FindingSubject.describe('For acknowledgements and follow-ups. It does not depend on the period'),
  notes: z.array(Sentence).describe('Further counts, such as that of the previous period'),
  at: z.string().describe('The time of its latest transaction, or else when it happened'),
  channel: z.string().nullable(),
  chaincode: z.string().nullable(),
  transactions: z
    .array(
      z.object({ channel: z.string(), txId: z.string(), note: Sentence.describe('What is notable in it').optional() }),
    )
    .describe('At most 20'),
  transactionCount: z
    .int()
    .nullable()
    .describe('How many transactions it is about. Null for more that were not counted'),
  payments: z
    .object({ mapping: UsedMapping, transfers: z.array(Transfer) })
    .describe('For a pattern: its first transfers')
    .optional(),
  path: z.string().nullable().describe('The address of the page that has the details'),
  rule: RuleDefinition.pick({ search: true, changes: true })
    .extend({ question: Question.optional() })
    .nullable()
    .describe('A draft of a rule that selects transactions like these'),
  ruleWarning: Sentence.nullable().describe('Says that `rule` selects more than this report is about'),
  expectedUntil: z.string().nullable().describe('Somebody has marked it as expected up to this time'),
  followUp: z
    .object({
      state: z.enum(FOLLOW_UP_STATES),
      notes: z.array(z.object({ note: z.string(), ...DecidedBy })).describe('The latest first'),
    })
    .nullable(),
});
export type Report = z.infer<typeof Report>;

export const Entry = z.object({
  at: z.string().describe('The latest time of its reports'),
  reports: z.array(Report).describe('The first report has the transactions of all others'),
});
export type Entry = z.infer<typeof Entry>;

export const Gap = Sentence.extend({
  sources: z.array(Source),
  kind: z
    .enum(['reading', 'no_right', 'failed', 'partial'])
    .describe('`reading`: ask again soon. `partial`: the source lacks data, or has reached a limit'),
});
export type Gap = z.infer<typeof Gap>;

const Entries = z.object({ items: z.array(Entry), total: z.int() });

export const WorthALook = Entries.extend({
  routine: Entries.describe('The set-up of the network, such as its founding members'),
  expected: Entries.describe('The entries that somebody has marked as expected, and that have no later transaction'),
  sources: z.array(z.object({ source: Source, count: z.int() })).describe('How many of `items` each source reports'),
  gaps: z.array(Gap).describe('What the list leaves out'),
  ranking: Sentence.describe('How `items` is ordered'),
  caveat: Sentence.describe('Show it with the list, above all with an empty one'),
});
export type WorthALook = z.infer<typeof WorthALook>;
