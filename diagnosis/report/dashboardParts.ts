import { z } from 'zod';

const Answer = z.enum(['yes', 'no', 'unknown']).describe('`yes` only if FTL has checked it');
const Sentences = z.array(z.string());
const Link = z.string().describe('The page that shows more').nullable();
const Counted = z.object({ count: z.int(), search: z.string().describe('Lists these transactions, as `q`') });

const Fact = z.object({
  message: z.string(),
  path: Link,
  count: z.int().describe('How many transactions `path` lists').optional(),
});

const Reliance = z.object({
  answer: Answer,
  verdict: z.string(),
  answers: z.array(z.object({ question: z.string(), answer: Answer, facts: z.array(Fact) })),
});

const EntryReport = z.object({
  source: z.string(),
  sourceName: z.string(),
  message: z.string(),
  notes: Sentences.describe('Further counts, such as that of the previous period'),
  decisions: Sentences.describe('Its follow-up with the notes, and whether it was marked as expected'),
  at: z.string(),
  channel: z.string().nullable(),
  chaincode: z.string().nullable(),
  txIds: z.array(z.string()).describe('Of its latest transactions'),
  path: Link,
});

const WorthALook = z.object({
  items: z.array(z.object({ at: z.string(), reports: z.array(EntryReport) })).describe('The first entries, ranked'),
  total: z.int(),
  expected: z.int().describe('Further entries that somebody has marked as expected'),
  gaps: Sentences.describe('What the list leaves out'),
  caveat: z.string(),
});

const WhoDidWhat = z.object({
  organizations: z
    .array(
      z.object({
        msp: z.string().nullable(),
        approved: Counted.nullable().describe('The valid transactions of others that its peers endorsed'),
        functions: z.array(Counted.extend({ chaincode: z.string(), function: z.string() })),
      }),
    )
    .describe('Adds to the report’s `organizations`'),
  flows: z.array(Counted.extend({ from: z.string(), to: z.string() })).describe('`from` signed, and `to` endorsed'),
  flowMeaning: z.string(),
  notes: Sentences,
});

const Figure = z.object({ shown: z.string().describe('Formatted, and marked if it is uncertain'), path: z.string() });

const Question = z.object({
  sentence: z.string(),
  unit: z.string(),
  current: Figure.nullable(),
  previous: Figure.nullable(),
  notes: Sentences,
});

/** The four parts of the regulator's dashboard, in the words of one language. */
export const DashboardParts = z.object({
  reliance: Reliance,
  worthALook: WorthALook.nullable().describe('Null for one organisation'),
  whoDidWhat: WhoDidWhat,
  questions: z.array(Question).nullable().describe('Null without the right to see contents, and for one organisation'),
});
export type DashboardParts = z.infer<typeof DashboardParts>;
