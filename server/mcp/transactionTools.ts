import { z } from 'zod';
import { HASH_TEXTS, hashUsesText } from '#ledger/tables/hashText.ts';
import { unknownSumsText } from '#ledger/tables/sumsText.ts';
import { blockMatchText, firstBlockMatches } from '#trace/blockMatch.ts';
import { blockPath, keyPath, searchPath, sumsPath, tracePath } from '#trace/pagePaths.ts';
import { TRACE_SORTS } from '#trace/search/traceQuery.ts';
import { readHash, readHashStart } from '#trace/search/writtenHash.ts';
import { fitForAddress } from '#trace/texts/errorExcerpt.ts';
import { english } from '#trace/texts/render.ts';
import type { Trace, TraceSummary } from '#trace/trace.ts';
import { listBlocks } from '../blocks/routes.ts';
import { ApiProblem } from '../http/problems.ts';
import type { InputOf } from '../http/signature.ts';
import { getKeyHistory } from '../keys/routes.ts';
import { KeyHistoryQuery } from '../keys/schemas.ts';
import { getStatistics } from '../statistics/routes.ts';
import { findHashUses } from '../sums/hashRoutes.ts';
import { getSums } from '../sums/routes.ts';
import { explainError, MAX_EXPLAINED_LENGTH } from '../traces/explainRoutes.ts';
import { getTrace, searchTraces } from '../traces/routes.ts';
import { type ToolAsk, CHANNEL, omit, optionalText, paging, TIME_RANGE, tool } from './tool.ts';

const SHORTENED = `The text has more than ${MAX_EXPLAINED_LENGTH} characters, so FTL read only its latest warnings and errors. Send earlier errors separately.`;

const briefTrace = (trace: TraceSummary) => ({
  ...omit(trace, 'type', 'endedAt', 'stages', 'participants', 'endorsers', 'committed', 'missing', 'unobserved'),
  block: trace.block?.number,
  indexInBlock: trace.block?.index ?? undefined,
  findings: trace.findings.map(({ code }) => code),
  link: tracePath(trace.channel, trace.txId),
});

/** Returns the same search as the page's search box takes it. */
function searchText({ q = '', ...filters }: Record<string, string | undefined>): string {
  const terms = Object.entries(filters).map(([name, value = '']) => `${name}:${value}`);
  return [q.includes(' OR ') ? `(${q})` : q, ...terms].join(' ').trim();
}

async function hashInContents(ask: ToolAsk, query: InputOf<typeof findHashUses>): Promise<object> {
  try {
    const uses = await ask(findHashUses, query);
    return { message: hashUsesText(uses).en, ...uses };
  } catch (error) {
    if (error instanceof ApiProblem && error.code === 'forbidden') {
      return { message: english(HASH_TEXTS.noRight()) };
    }
    throw error;
  }
}

/** Answers with a block if the ID that no transaction has is its hash. Throws the error otherwise. */
async function blockInstead(ask: ToolAsk, error: unknown, written: string, channel: string | undefined) {
  const hash = error instanceof ApiProblem && error.code === 'trace_not_found' ? readHashStart(written) : null;
  if (hash !== null) {
    const { items } = await firstBlockMatches((place) => ask(listBlocks, { ...place, hash, channel }));
    const [first] = items;
    if (first !== undefined) {
      const blocks = items.map((block) =>
        Object.assign({ message: english(blockMatchText(block, hash)) }, omit(block, 'txs')),
      );
      return { message: 'No transaction has this ID.', blocks, link: blockPath(first.channel, first.number) };
    }
  }
  throw error;
}

export const TRANSACTION_TOOLS = {
  search_traces: tool(
    'Which transactions match, and how many? `total` counts all matches. get_trace says why one failed. A filter cannot match an unknown value, and the creator and function of calls outside blocks are often unknown. If `q` is only the SHA-256 of a document, `hashInContents` says where it occurs.',
    {
      q: optionalText(
        'Words and filters, with OR, NOT and brackets: org:Org1MSP (the creator), client:NAME, peer:NAME, endorsedby:Org1MSP, chaincode:NAME, function:NAME, ccversion:1.0 (the chaincode’s version), key:NAME, code:MVCC_READ_CONFLICT, finding:CODE, block:7, duration:>2s, is:purge (purged private data)',
      ),
      state: optionalText(
        'valid, invalid, rejected, lost, query, unknown, reported (only by an application), or failed for invalid, rejected and lost',
      ),
      incident: optionalText('ID of the incident that affected them'),
      ...CHANNEL,
      ...TIME_RANGE,
      column: optionalText('Fields of the contents to add, with commas: event (its name), event.to, arg1, write.Owner'),
      sort: z.enum(TRACE_SORTS).describe('By default startedAt, or block for a search of one block').optional(),
      order: z.enum(['asc', 'desc']).default('desc'),
      ...paging(10),
    },
    async ({ sort, order, limit, cursor, column, ...filters }, ask) => {
      const hash = readHash(filters.q ?? '');
      const search = { ...filters, ...(hash !== null && { q: hash }) };
      // The operation validates the state, which may also be several states with commas.
      const state = filters.state as InputOf<typeof searchTraces>['state'];
      const query = { ...search, state, sort, order, limit, cursor, column, count: true };
      const page = await ask(searchTraces, query);
      const isDocument = hash !== null && page.items.length === 0;
      return {
        ...page,
        items: page.items.map(briefTrace),
        ...(isDocument && { hashInContents: await hashInContents(ask, { hash, channel: filters.channel, limit }) }),
        link: searchPath(searchText(search)),
      };
    },
  ),
  sum_traces: tool(
    'How many, and how much, by group? Counts the valid transactions of a search, and adds up a field of their contents exactly. groupBy=event counts the emitted events. Never add different tables. If a group has `sumOnce`, give both: `sum` counts every version of a rewritten record, and `sumOnce` its last one. Both add whole values, so for the rise in a period, sum `difference.FIELD` with query_tables. Name the blocks in `periods`. With `omissions`, an empty answer means unknown.',
    {
      q: optionalText('As in search_traces. It can also test the contents: event:Transfer event.to:NAME'),
      groupBy: optionalText(
        'Fields with commas: function, version, creator, organization, day, month, event, event.to, arg1, write.Owner. With code or state, failed transactions count too',
      ),
      sum: optionalText('A field of the contents, such as event.value'),
      ...CHANNEL,
      ...TIME_RANGE,
      limit: paging(10).limit,
    },
    async ({ groupBy, sum, limit, ...filters }, ask) => {
      const sums = await ask(getSums, { ...filters, groupBy, sum, limit });
      const unknown = unknownSumsText(sums);
      return {
        ...(unknown && { message: unknown.en }),
        ...sums,
        link: sumsPath(searchText(filters), sums.groupBy, sums.sum),
      };
    },
  ),
  get_trace: tool(
    'What became of one transaction, and why? Gives its creator, outcome, findings, incidents, calls to endorsers and orderers, keys, commits and the time of each stage. For the hash of a block, it names the block.',
    { txId: z.string().describe('The transaction ID, or at least its first 8 characters'), ...CHANNEL },
    async ({ txId, channel }, ask) => {
      let trace: Trace;
      try {
        trace = await ask(getTrace, { txId, channel });
      } catch (error) {
        return blockInstead(ask, error, txId, channel);
      }
      const calls = trace.edges.filter(({ point }) => point === 'endorse' || point === 'broadcast');
      return { ...omit(trace, 'edges', 'participants'), calls, link: tracePath(trace.channel, trace.txId) };
    },
  ),
  get_statistics: tool(
    'How many transactions, from whom, and how fast? Counts by state, validation code and finding, and percentiles of each stage in microseconds. `by` adds the figures of each function, sending organisation or node.',
    { ...TIME_RANGE, ...CHANNEL, by: z.enum(['function', 'organization', 'node']).optional() },
    async (input, ask) => {
      const statistics = await ask(getStatistics, input);
      return { ...omit(statistics, 'bucketUs', 'throughput', 'edges'), link: '/latency' };
    },
  ),
  get_key_history: tool(
    'Who changed a key, and when? Versions and failed attempts, the latest first. `gaps` says where versions may be missing, and `contents` why values are absent. `policy` says who must endorse a change. With `collection`, `privateData` says whether the key is written, deleted, purged or expired. search_traces with key:NAME finds the chaincode.',
    { ...KeyHistoryQuery.shape, ...paging(10) },
    async (input, ask) => {
      const history = await ask(getKeyHistory, input);
      return { ...history, link: keyPath(history) };
    },
  ),
  explain_error: tool(
    'What does an error of Fabric mean, and what is the remedy? Also finds the transactions that it names. FTL does not know the error in `unexplained`. `alternatives` are undecided causes. `nearest` lists only similar errors.',
    { text: z.string().describe('The message as a client or node printed it') },
    async (input, ask) => {
      const excerpt = fitForAddress(input.text);
      const text = input.text.length > MAX_EXPLAINED_LENGTH ? excerpt : input.text;
      const explanation = await ask(explainError, { text });
      // An assistant would take the remedy of a wrapper for the remedy of the unknown error inside it.
      const causes = explanation.causes.filter(({ isContext }) => !isContext);
      const traces = explanation.traces.map(briefTrace);
      return {
        ...(text !== input.text && { message: SHORTENED }),
        ...explanation,
        causes,
        traces,
        link: searchPath(excerpt),
      };
    },
  ),
};
