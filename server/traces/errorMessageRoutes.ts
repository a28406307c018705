import { z } from 'zod';
import { TraceExplainer } from '#diagnosis/traces/traceExplainer.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { SUMMARY_EXAMPLE } from './examples.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { TraceSummary } from './schemas.ts';

/** The index has the codes of findings, not their messages, so messages are read from the newest transactions with a problem. */
const MAX_SEARCHED = 200;
const MAX_MATCHES = 20;
const MIN_TEXT_LENGTH = 4;
/** The time limit of a search, because traces of a large network take long to read, and other requests wait meanwhile. */
const LONGEST_MS = 2000;

export const ErrorMessageList = z.object({
  items: z.array(z.object({ trace: TraceSummary, message: z.string().describe('The message that contains the text') })),
  searched: z.int().describe('Number of transactions whose messages were read'),
  isAll: z.boolean().describe('Whether these are all transactions with a problem'),
});

export const searchErrorMessages = jsonOperation({
  id: 'searchErrorMessages',
  shows: 'recordsAndContents',
  path: '/api/v1/error-messages',
  tag: 'traces',
  summary: 'Find transactions by an error message',
  description: `Searches the messages of findings, which include the responses of endorsers and orderers, for a text of ${MIN_TEXT_LENGTH} or more characters. Case and the kind of quotation marks do not matter. Only the newest ${MAX_SEARCHED} transactions with a problem are searched, and only for ${LONGEST_MS / 1000} seconds. Returns at most ${MAX_MATCHES}, the newest first.`,
  query: z.strictObject({ text: z.string().trim().min(MIN_TEXT_LENGTH).max(512) }),
  answer: {
    name: 'ErrorMessageList',
    schema: ErrorMessageList,
    description: 'The transactions with their messages',
    example: {
      items: [
        {
          trace: SUMMARY_EXAMPLE,
          message: 'peer0.org1.example.com rejected the proposal with status 500: “asset7 does not exist”.',
        },
      ],
      searched: 14,
      isAll: true,
    },
  },
  exampleQuery: 'text=does%20not%20exist',
  handle: async ({ query: { text } }, context: RequestContext & ContentsContext) => ({
    body: await findErrorMessages(context, text),
  }),
});

async function findErrorMessages(
  { store, contents }: RequestContext & ContentsContext,
  text: string,
): Promise<z.output<typeof ErrorMessageList>> {
  const wanted = plain(text);
  const { items: candidates, next } = await store.traces({ hasProblem: true, limit: MAX_SEARCHED });
  const items: z.output<typeof ErrorMessageList>['items'] = [];
  const explainer = new TraceExplainer(store);
  let searched = 0;
  const end = performance.now() + LONGEST_MS;
  for (const summary of candidates) {
    if (items.length === MAX_MATCHES || performance.now() > end) {
      break;
    }
    searched += 1;
    const trace = await store.trace({ channel: summary.channel, txId: summary.txId });
    const shown = trace && (await explainer.explain(await contents.shownTrace(store, trace)));
    const found = shown?.trace.findings.find(({ message }) => plain(message).includes(wanted));
    if (found !== undefined) {
      items.push({ trace: summary, message: found.message });
    }
  }
  return { items, searched, isAll: next === null && searched === candidates.length };
}

const plain = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/["'“”‘’`]/g, '')
    .replaceAll(/\s+/g, ' ');
