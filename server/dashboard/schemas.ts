import { z } from 'zod';
import { Question } from '#ledger/questions/question.ts';
import { Omission } from '#ledger/tables/omission.ts';
import { Translations } from '#trace/trace.ts';

/** ISO 8601. The end is exclusive. */
export interface DashboardPeriod {
  readonly from: string;
  readonly to: string;
  /** Narrows the period's transactions to those of one channel. */
  readonly channel?: string;
}

const Sentence = z.object({ message: z.string(), translations: Translations });
export type Sentence = z.infer<typeof Sentence>;

const Counted = z.object({ count: z.int(), search: z.string().describe('Lists these transactions, as `q`') });
export type Counted = z.infer<typeof Counted>;

const Answer = z.enum(['yes', 'no', 'unknown']).describe('`yes` only if FTL has checked it');
export type Answer = z.infer<typeof Answer>;

const Fact = Sentence.extend({
  answer: Answer.nullable().describe('What this fact alone would answer. Null if it only explains'),
  transactions: Counted.optional(),
  path: z.string().describe('The page that shows more').optional(),
});
export type Fact = z.infer<typeof Fact>;

export const RELIANCE_TOPICS = ['creators', 'policies', 'ledgers', 'coverage'] as const;
export type Topic = (typeof RELIANCE_TOPICS)[number];

export const Reliance = z.object({
  verdict: Sentence.extend({ answer: Answer }),
  transactions: Counted.describe('The valid and invalid transactions of the period'),
  answers: z
    .array(z.object({ topic: z.enum(RELIANCE_TOPICS), question: Sentence, answer: Answer, facts: z.array(Fact) }))
    .describe('`coverage`, `policies` and `ledgers` decide the verdict. The page shows what `creators` lacks as notes'),
  isChecking: z.boolean().describe('Blocks of the period are waiting for verification, so ask again later'),
});
export type Reliance = z.infer<typeof Reliance>;

const OfOrganization = Counted.extend({
  isMinimum: z.boolean().describe('It may be too low, because logs, history or creators are missing'),
});

export const WhoDidWhat = z.object({
  organizations: z
    .array(
      z.object({
        msp: z.string().nullable().describe('Null for transactions whose creator is unknown'),
        signed: OfOrganization.describe('The valid and failed transactions that its clients started'),
        failed: OfOrganization,
        functions: z
          .array(Counted.extend({ chaincode: z.string(), function: z.string() }))
          .describe('The most used of those that the account may see'),
        approved: OfOrganization.nullable().describe(
          'The valid transactions of others that its peers endorsed. Null if they were not counted',
        ),
        isPartial: z.boolean().describe('The account sees only some transactions of this organisation'),
      }),
    )
    .describe('The most active first'),
  flows: z
    .array(Counted.extend({ from: z.string(), to: z.string() }))
    .describe('Valid transactions that `from` started and `to` endorsed. They are not payments. The largest first'),
  flowMeaning: Sentence,
  notes: z.array(Sentence).describe('What the figures leave out'),
});
export type WhoDidWhat = z.infer<typeof WhoDidWhat>;

const TileFigure = z.object({
  question: Question.describe('The saved question, limited to this period'),
  value: z.string().nullable().describe('Null if it is unknown. Empty if a total has no rows'),
  isPartial: z.boolean().describe('The total covers only the rows that FTL can judge'),
  undecided: z.int().describe('Rows and groups that are left out, because they depend on something unknown'),
  omissions: z.array(Omission),
  caveats: z.array(Sentence).describe('These doubts in words. Without any, the figure is exact'),
});
export type TileFigure = z.infer<typeof TileFigure>;

export const Tile = z.object({
  id: z.string().describe('Of the saved question'),
  sentence: Sentence,
  unit: Sentence.describe('What the figure is: rows, groups or a total'),
  kind: z
    .enum(['state', 'period', 'fixed'])
    .describe(
      '`state`: as at the end of each period. `period`: within each period. `fixed`: the question names its own moment',
    ),
  meaning: Sentence.describe('`kind` in words'),
  current: TileFigure.nullable().describe('Null with `problem`'),
  previous: TileFigure.nullable().describe('Null with `problem`, and for `fixed`'),
  problem: Sentence.nullable().describe('Why the question has no answer'),
});
export type Tile = z.infer<typeof Tile>;

export const Tiles = z.object({
  previous: z.object({ from: z.string(), to: z.string() }).describe('The period before'),
  items: z.array(Tile),
});
export type Tiles = z.infer<typeof Tiles>;
