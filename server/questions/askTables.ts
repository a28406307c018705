import { RecentCache } from '#base/recentCache.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { ListedTable, PlacedTable, SuggestedJoin } from '#ledger/questions/answers.ts';
import { isSameColumn, type Question, type TableName, tablesOf, withoutMoment } from '#ledger/questions/question.ts';
import { questionText, rowText } from '#ledger/questions/questionText.ts';
import { shownColumn, shownQuestion } from '#ledger/questions/savedTable.ts';
import { FACT_TYPES, type FactType } from '#ledger/tables/ledgerFacts.ts';
import type { Moment } from '#ledger/tables/extentAt.ts';
import { accountsIn } from '#ledger/tables/stateTable.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import { readerChoices } from '#store/ledgerIndex/readerChoices.ts';
import type { EngineClient } from '#store/questions/engineClient.ts';
import { withEngine } from '#store/questions/engines.ts';
import { QuestionRefusal } from '#store/questions/limits.ts';
import type { Paging } from '#store/questions/paging.ts';
import { factTypeOf, type SourceExtent, sourceId } from '#store/questions/sourceExtent.ts';
import type { Summary } from '#store/questions/summaries.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { channelOfChaincode } from '../contents/chaincodeChannel.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { openLedgers } from '../contents/openLedgers.ts';
import type { RequestContext } from '../http/operation.ts';
import type { Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import type { QuestionAnswer } from './schemas.ts';
import { extentOf, type Source, sourceChanges, type SourceMarks, stampOf } from './sources.ts';

const TEXTS = defineTexts('askTables', {
  block: [
    'A block belongs to one channel, and these tables are of several. Use `time` instead.',
    '区块只属于一个通道，而这些表来自多个通道。请改用 `time`。',
  ],
  moment: ['Give either `block` or `time`.', '请只指定 `block` 或 `time` 之一。'],
});

export type QuestionContext = RequestContext & ContentsContext;

/** Gives the account's process the facts of these sources, as the account's own reader shows them, and lets `use` ask it. */
export async function withTables<T>(
  { name, accountId = name, visibility }: Principal,
  sources: readonly Source[],
  moment: Moment,
  use: (engine: EngineClient, extents: readonly SourceExtent[]) => Promise<T>,
): Promise<T> {
  const distinct = [...new Map(sources.map((one) => [sourceId(one), one])).values()];
  try {
    return await withEngine(JSON.stringify([accountId, visibility]), async (engine) => {
      for (const source of distinct) {
        await engine.copy(source, source.ledger.facts);
      }
      return use(
        engine,
        distinct.map((source) => extentOf(source, moment)),
      );
    });
  } catch (error) {
    throw error instanceof QuestionRefusal ? new ApiProblem('invalid_request', { detail: error.text }) : error;
  }
}

/** The sources of all chaincodes with contents, or of some. System chaincodes must be named. */
export async function sourcesOf(
  { store, contents }: QuestionContext,
  types: readonly FactType[],
  only: { readonly channel?: string | undefined; readonly chaincode?: string | undefined } = {},
  isExport = false,
): Promise<Source[]> {
  contents.require();
  const sources: Source[] = [];
  for await (const { channel, ledger } of openLedgers(
    store,
    (name) => contents.ledger(store, name, { isExport }),
    only.channel,
  )) {
    const chaincodes = ledger
      .chaincodes()
      .filter((name) => (only.chaincode === undefined ? !SYSTEM_CHAINCODES.has(name) : name === only.chaincode));
    const choices = await readerChoices(store, channel);
    sources.push(
      ...chaincodes.flatMap((chaincode) =>
        types.map((type) => ({ channel, chaincode, type, ledger, saved: choices(chaincode).tables })),
      ),
    );
  }
  return sources;
}

/** Settles the channels of tables. Tables of one channel share one reading of its ledger, so that they end at the same block. */
async function placed({ store, contents }: QuestionContext, names: readonly TableName[], isExport = false) {
  contents.require();
  const ledgers = new Map<string, OpenLedger>();
  const found: { readonly table: PlacedTable; readonly source: Source }[] = [];
  for (const name of names) {
    const channel = await channelOfChaincode(store, name);
    const ledger = ledgers.get(channel) ?? (await contents.ledger(store, channel, { isExport }));
    ledgers.set(channel, ledger);
    const saved = (await readerChoices(store, channel))(name.chaincode).tables;
    found.push({
      table: { ...name, channel },
      source: { channel, chaincode: name.chaincode, type: factTypeOf(name), ledger, saved },
    });
  }
  return found;
}

export async function listedTables(
  context: QuestionContext,
  principal: Principal,
  only: Parameters<typeof sourcesOf>[2],
  withFields = false,
): Promise<ListedTable[]> {
  const sources = await sourcesOf(context, FACT_TYPES, only);
  return sources.length === 0
    ? []
    : withTables(principal, sources, {}, (engine, extents) => engine.request('list', extents, withFields));
}

export async function describeTable(context: QuestionContext, principal: Principal, name: TableName) {
  const { table, source } = (await placed(context, [name]))[0]!;
  return withTables(principal, [source], {}, (engine, extents) => engine.request('describe', extents, table));
}

/** The columns of a table with a selector. None if that has never taken a row. */
export async function columnsIfAny(context: QuestionContext, principal: Principal, name: TableName) {
  const { table, source } = (await placed(context, [name]))[0]!;
  return withTables(principal, [source], {}, async (engine, extents) =>
    (await engine.request('hasRows', extents, table)) ? (await engine.request('describe', extents, table)).columns : [],
  );
}

export async function suggestedJoins(
  context: QuestionContext,
  principal: Principal,
  name: TableName,
): Promise<SuggestedJoin[]> {
  const { table, source } = (await placed(context, [name]))[0]!;
  const sources = [source, ...(await sourcesOf(context, ['writes']))];
  return withTables(principal, sources, {}, (engine, extents) => engine.request('joins', extents, table));
}

async function placedQuestion(context: QuestionContext, asked: Question, isExport: boolean) {
  const [from, ...joined] = await placed(context, tablesOf(asked), isExport);
  if (
    asked.block !== undefined &&
    (asked.time !== undefined || joined.some(({ table }) => table.channel !== from!.table.channel))
  ) {
    throw new ApiProblem('invalid_request', { detail: asked.time === undefined ? TEXTS.block() : TEXTS.moment() });
  }
  const joins = asked.joins?.map((join, n) => ({ ...join, table: joined[n]!.table }));
  const question = { ...asked, from: from!.table, ...(joins && { joins }) };
  return { question, sources: [from!, ...joined].map(({ source }) => source) };
}

/** The question in the form in which it is kept, with the channel and the selector of each table. */
export async function settledQuestion(
  context: QuestionContext,
  principal: Principal,
  asked: Question,
): Promise<Question> {
  const { question, sources } = await placedQuestion(context, asked, true);
  return withTables(principal, sources, asked, (engine, extents) => engine.request('settle', extents, question));
}

/**
 * Says whether the answer to a question may have changed since `before`. It waits until the ledgers are read.
 * @throws ApiProblem `chaincode_not_found`
 */
export async function tableChanges(context: QuestionContext, question: Question, before: SourceMarks | null) {
  const sources = (await placed(context, tablesOf(question), true)).map(({ source }) => source);
  return sourceChanges(sources, {}, before);
}

const MAX_KEPT_SUMMARIES = 1000;
const keptSummaries = new RecentCache<string, { readonly marks: SourceMarks; readonly summary: Summary }>(
  MAX_KEPT_SUMMARIES,
);

/** The figures of an answer without its rows. While its sources are unchanged, it needs no process for questions. */
export async function summariseQuestion(
  context: QuestionContext,
  principal: Principal,
  asked: Question,
  isExport = false,
): Promise<Summary> {
  const { question, sources } = await placedQuestion(context, asked, isExport);
  const key = JSON.stringify([withoutMoment(question), sources.map((source) => stampOf(source, asked))]);
  const kept = keptSummaries.get(key);
  const { hasChanged, marks } = await sourceChanges(sources, asked, kept?.marks ?? null);
  const summary =
    kept === undefined || hasChanged
      ? await withTables(principal, sources, asked, (engine, extents) => engine.request('summarise', extents, question))
      : kept.summary;
  keptSummaries.set(key, { marks, summary });
  return summary;
}

export async function answerQuestion(
  context: QuestionContext,
  principal: Principal,
  asked: Question,
  paging: Paging,
  isExport = false,
): Promise<QuestionAnswer> {
  const { question: unsettled, sources } = await placedQuestion(context, asked, isExport);
  const savedOf = ({ channel, chaincode }: TableName) =>
    sources.find((one) => one.channel === channel && one.chaincode === chaincode)!.saved;
  return withTables(principal, sources, asked, async (engine, extents) => {
    const question = await engine.request('settle', extents, unsettled);
    const shown = shownQuestion(question, savedOf);
    const answer = await engine.request('answer', extents, question, paging);
    const blocks = Array.from(new Map(extents.map(({ channel, block }) => [channel, { channel, block }])).values());
    const texts = [...answer.rows, ...(answer.other?.rows ?? [])].flatMap(({ cells }) =>
      cells.filter((cell) => cell !== null),
    );
    return {
      question,
      sentence: messageOf(questionText(shown)),
      row: messageOf(rowText(shown)),
      blocks,
      ...answer,
      columns: answer.columns.map((one) => {
        const label = one.isTotal ? one.column : shownColumn(question, savedOf, one.column);
        // A field may have appeared under the same name.
        return answer.columns.some(({ column }) => isSameColumn(label, column))
          ? one
          : Object.assign({}, one, { label });
      }),
      accounts: accountsIn([['key', texts]], await accountNamesOf(context.store)),
    };
  });
}
