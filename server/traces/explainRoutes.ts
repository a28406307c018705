import { z } from 'zod';
import { ExplainedText, explainText, transactionsOf } from '#diagnosis/causes/explanation.ts';
import { transactionIdsIn } from '#diagnosis/causes/transactionIds.ts';
import { jsonOperation } from '../http/operation.ts';
import { TraceSummary } from './schemas.ts';

/** The text is part of the URL, whose length proxies limit to about 8 KiB. */
export const MAX_EXPLAINED_LENGTH = 6000;
const EXAMPLE = 'too many requests for /gateway.Gateway, exceeding concurrency limit (500)';

export const Explanation = ExplainedText.extend({
  txIds: z
    .array(z.string())
    .describe('IDs in the text, full or shortened, that the text calls transactions or that are in the store'),
  traces: z.array(TraceSummary).describe('The named transactions that are in the store'),
});

export const explainError = jsonOperation({
  id: 'explainError',
  shows: 'records',
  path: '/api/v1/explain',
  tag: 'traces',
  summary: 'Cause and remedy of an error message',
  description: `Takes an error as a client, an SDK, the \`peer\` command or a node prints it, of at most ${MAX_EXPLAINED_LENGTH} characters. It may have several lines, colours and JSON escapes. A longer text is refused, and never cut: send the lines of its errors, or use \`ftl explain\`.`,
  query: z.strictObject({ text: z.string().trim().min(1).max(MAX_EXPLAINED_LENGTH) }),
  answer: {
    name: 'Explanation',
    schema: Explanation,
    description: 'The causes, and the transactions that the text names',
    // Explaining compiles the patterns of all causes, which a start does not need.
    get example() {
      return { ...explainText(EXAMPLE), txIds: [], traces: [] };
    },
  },
  exampleQuery: 'text=no%20Raft%20leader',
  async handle({ query: { text } }, { store }) {
    const ids = transactionIdsIn(text);
    const traces = await transactionsOf(store, ids.possible);
    return { body: { ...explainText(text), txIds: ids.confirmed(traces), traces } };
  },
});
