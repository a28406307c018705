import type { PlacedTable } from '#ledger/questions/answers.ts';
import type { Group } from '#ledger/questions/question.ts';
import { readRowCondition } from '#ledger/tables/rowCondition.ts';
import type { Sums } from '#ledger/tables/sumAnswers.ts';
import { isOfContents } from '#ledger/tables/transactionFields.ts';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { folded, wordsOf } from '#trace/search/contentsMatch.ts';
import type { Expression } from '#trace/search/expression.ts';
import { type ParsedSearch, parseExpression } from '#trace/search/parseSearch.ts';
import { problemText } from '#trace/search/problems.ts';
import { addressOf, ask } from '../../shared/api/client.ts';
import { currentLanguage } from '../../shared/i18n/i18n.ts';
import { apiQuery, parseQuery } from '../../shared/model/parseQuery.ts';
import { timeZone } from '../../shared/model/timeZone.ts';
import { allOf, anyOf, constant, equalsAny, type Logic, not, only } from './logic.ts';
import { TargetTable } from './targetTable.ts';
import { namesIn, offersOf, type Part, type Reading, type Translation } from './translation.ts';

// Translates `/events`, and the sums of contents that `/transactions` is asked for. Both select transactions with a search.

const ROOT = /^(arg(?=\d+(?:\.|$))|(?:write|response|event)(?=\.|$))\.?/i;
const TYPE_OF_ROOT = new Map([
  ['arg', 'calls'],
  ['write', 'versions'],
  ['event', 'events'],
]);

/** The name of a field within a table. Null if it belongs to another part of a transaction. */
function nameIn({ of }: PlacedTable, name: string): string | null {
  const [prefix, root] = ROOT.exec(name) ?? [];
  if (root === undefined) {
    return name;
  }
  const own = of === 'calls' ? name : name.slice(prefix!.length) || 'value';
  return TYPE_OF_ROOT.get(folded(root)) === of ? own : null;
}

const isEventName = ({ of }: PlacedTable, name: string): boolean => of === 'events' && folded(name) === 'event';

async function wordLogic(table: TargetTable, word: string): Promise<Logic> {
  const condition = readRowCondition(word);
  if (condition === null || 'text' in condition) {
    return condition && table.contains(condition.text);
  }
  const name = nameIn(table.name, condition.path);
  let logic: Logic = null;
  if (isEventName(table.name, condition.path)) {
    logic = 'values' in condition ? constant(condition.values.includes(folded(table.ownName))) : null;
  } else if (name !== null && (ROOT.test(condition.path) || table.column(name) !== null)) {
    logic = await table.meets(name, condition);
  }
  return condition.isNegated ? not(logic) : logic;
}

const wordsLogic = async (table: TargetTable, words: readonly string[]): Promise<Logic> =>
  allOf(await Promise.all(words.map((word) => wordLogic(table, word))));

/** The parameters of a search that tables know. They have only valid transactions. */
const PARAMETERS: Readonly<Record<string, (table: TargetTable, values: string[]) => Logic | Promise<Logic>>> = {
  channel: ({ name }, values) => constant(values.includes(name.channel)),
  chaincode: ({ name }, values) => constant(values.includes(name.chaincode)),
  state: (_, values) => (values.join() === 'valid' ? constant(true) : null),
  code: (_, values) => (values.join() === 'VALID' ? constant(true) : null),
  function: (_, values) => equalsAny('tx.function', values),
  block: (_, values) => equalsAny('tx.block', values),
  startedBy: (table, values) =>
    table.hasValue('tx.organization', values, (msp) => values.some((one) => folded(msp).startsWith(folded(one)))),
  participant: (table, values) =>
    table.hasValue('tx.signer', values, (signer) => values.some((one) => signer.endsWith(one))),
  txId: (_, values) => anyOf(values.map((value) => only({ column: 'tx.id', is: 'startsWith', value }))),
  key: (table, values) =>
    table.name.of === 'versions'
      ? table.meets('key', { path: 'key', values: values.map(folded), clients: values, isNegated: false })
      : null,
  content: (table, values) => anyOf(values.map((value) => table.contains(value))),
  field: wordsLogic,
  text: wordsLogic,
  q: (table, [q = '']) => expressionLogic(table, parseExpression(q, { timeZone: timeZone() }).expression),
};

function partsOf(table: TargetTable, filter: ParsedSearch['filter']): Promise<Part<Logic>[]> {
  const given = Object.entries(filter).flatMap(([parameter, value]) => {
    const values = [value].flat().map(String);
    const isWords = parameter === 'text' || parameter === 'field';
    return isWords
      ? (parameter === 'text' ? values.flatMap(wordsOf) : values).map((word) => ({
          parameter,
          values: [word],
          written: word,
        }))
      : { parameter, values, written: parameter === 'q' ? values.join() : `${parameter}:${values.join()}` };
  });
  return Promise.all(
    given.map(async ({ parameter, values, written }): Promise<Part<Logic>> => {
      const name = parameter.replace(/^not\./, '');
      const logic = (await PARAMETERS[name]?.(table, values)) ?? null;
      return [written, name === parameter ? logic : not(logic)];
    }),
  );
}

async function expressionLogic(table: TargetTable, expression: Expression<ParsedSearch>): Promise<Logic> {
  if (expression.kind === 'term') {
    const { filter, since, until } = expression.term;
    return (since ?? until) === null ? allOf((await partsOf(table, filter)).map(([, logic]) => logic)) : null;
  }
  const parts = await Promise.all(expression.of.map((one) => expressionLogic(table, one)));
  return expression.kind === 'all' ? allOf(parts) : expression.kind === 'any' ? anyOf(parts) : not(anyOf(parts));
}

const blockIs = (is: 'atLeast' | 'atMost', value: number | undefined) =>
  value === undefined ? null : only({ column: 'tx.block', is, value });

/** A time range goes by the times of blocks, so it becomes the blocks that the API chose. */
function periodOf({ channel }: PlacedTable, { since, until }: ParsedSearch, { periods = [] }: Sums): Part<Logic>[] {
  const period = periods.find((one) => one.channel === channel);
  return [
    ...(since === null ? [] : [['since:', blockIs('atLeast', period?.firstBlock)] as const]),
    ...(until === null ? [] : [['until:', blockIs('atMost', period?.lastBlock)] as const]),
  ];
}

const SUMMARY_GROUPS = new Map<string, Group[]>([
  ['function', [{ column: 'tx.function' }]],
  ['creator', [{ column: 'tx.signer' }]],
  ['organization', [{ column: 'tx.organization' }]],
  ['day', [{ column: 'tx.time', by: 'day' }]],
  ['month', [{ column: 'tx.time', by: 'month' }]],
  ['chaincode', []],
  ['channel', []],
]);

const columnIn = (table: TargetTable, name: string): string | null => table.column(nameIn(table.name, name) ?? '');

function groupsIn(table: TargetTable, name: string): Group[] | null {
  if (!isOfContents(name) || isEventName(table.name, name)) {
    return isOfContents(name) ? [] : (SUMMARY_GROUPS.get(name) ?? null);
  }
  const column = columnIn(table, name);
  return column === null ? null : [{ column }];
}

function searchOf(params: URLSearchParams, organizations: readonly string[]) {
  const parsed = parseQuery(params.get('q') ?? '', { findings: FINDING_CODES, organizations });
  const problems = parsed.problems.map((problem) => problemText(problem, currentLanguage()));
  return { parsed, problems, query: apiQuery(parsed, Date.now()) };
}

export async function eventsTranslation(
  params: URLSearchParams,
  organizations: readonly string[],
): Promise<Translation> {
  const { parsed, problems, query } = searchOf(params, organizations);
  const { counts } = await ask('listEvents', { ...query, limit: 1 });
  const readings = (await ask('listTables', {})).items
    .filter(({ table }) => table.of === 'events')
    .map(async (listed): Promise<Reading> => {
      const table = await TargetTable.open(listed);
      const filter = [...(await partsOf(table, parsed.filter)), ...periodOf(table.name, parsed, counts!)];
      return { table, filter, groups: [], sort: ['order', { column: 'tx.block', order: 'desc' }] };
    });
  const offered = await offersOf(await Promise.all(readings), 'transactions');
  return {
    ...offered,
    dropped: [...offered.dropped, ...problems],
    expected: counts!.counted,
    omissions: counts!.omissions,
    csv: addressOf('exportEvents', query),
  };
}

export async function sumsTranslation(params: URLSearchParams, organizations: readonly string[]): Promise<Translation> {
  const { parsed, problems, query } = searchOf(params, organizations);
  const [groupBy, sum] = [namesIn(params.get('groupBy')), namesIn(params.get('sum')).at(-1)];
  const asked = { ...query, groupBy, sum };
  const sums = await ask('getSums', asked);
  const fields = [...(sum === undefined ? [] : [sum]), ...groupBy.filter(isOfContents)];
  const [main = ''] = fields;
  const tables = (await ask('listTables', {})).items
    .filter(({ table }) => [...TYPE_OF_ROOT.values()].includes(table.of) && nameIn(table, main) !== null)
    .filter(
      ({ table }) =>
        sums.tables.length === 0 ||
        sums.tables.some(({ chaincode }) => (chaincode ?? table.chaincode) === table.chaincode),
    )
    .map((listed) =>
      TargetTable.open(
        listed,
        fields.flatMap((name) => nameIn(listed.table, name) ?? []),
      ),
    );
  const readings = (await Promise.all(tables))
    .filter((table) => groupsIn(table, main) !== null)
    .map(async (table): Promise<Reading> => {
      // A transaction without the summed field was left out.
      const summed = sum === undefined ? null : columnIn(table, sum);
      const filled: Part<Logic>[] = summed === null ? [] : [[summed, only({ column: summed, is: 'filled' })]];
      return {
        table,
        filter: [...(await partsOf(table, parsed.filter)), ...periodOf(table.name, parsed, sums), ...filled],
        groups: groupBy.map((name, n) => [`groupBy=${name}`, n < 4 ? groupsIn(table, name) : null]),
        sum: sum === undefined ? undefined : [`sum=${sum}`, summed],
      };
    });
  const offered = await offersOf(await Promise.all(readings), 'transactions');
  return {
    ...offered,
    dropped: [...offered.dropped, ...problems, ...(readings.length === 0 ? [main] : [])],
    expected: sums.counted,
    hasOtherClock: groupBy.includes('day') || groupBy.includes('month'),
    // The question shows both ways of counting.
    omissions: sums.omissions.filter(({ kind }) => kind !== 'repeated'),
    csv: addressOf('exportSums', asked),
  };
}
