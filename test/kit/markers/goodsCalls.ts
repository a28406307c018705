import type { Question } from '#ledger/questions/question.ts';
import { methodOf } from '#server/http/operation.ts';
import { OPERATIONS } from '#server/operations.ts';
import type { Call } from '../server/everyCall.ts';
import { FIRST_LOT, GOODS, INPUT, LAST_LOT, SECOND_LOT, STATUS } from './markedGoods.ts';
import { MARKERS, OPEN_CHANNEL } from './markers.ts';

export const OPEN_GOODS = { channel: OPEN_CHANNEL + GOODS, chaincode: `basic${GOODS}` };
const HIDDEN_GOODS = { channel: MARKERS.channel + GOODS, chaincode: MARKERS.chaincode + GOODS };

const BY_OWNER = { kind: 'items', holdings: { account: 'value.owner', asset: 'item' } };
const CHOICES = [{}, { madeFrom: INPUT, holder: 'owner' }];
const OF_LOTS = [FIRST_LOT, LAST_LOT].flatMap((key) => CHOICES.map((choice) => Object.assign({ key }, choice)));
/** The second field of a protobuf value. */
const OF_SEALS = { q: 'f2:500' };
const OF_CHANGES = [{}, OF_SEALS, { groupBy: 'field,before' }];
const LOTS = { of: 'records', name: 'lot' } as const;

/** Cells and earlier values, a join of each lot with its input, and groups. */
function questionsAbout(place: typeof OPEN_GOODS): Question[] {
  const [records, versions] = [{ ...place, ...LOTS }, { ...place, ...LOTS, of: 'versions' } as const];
  return [
    { from: versions, show: ['key', 'owner', `before.${STATUS}`, 'tx.signer', 'tx.function'] },
    { from: versions, joins: [{ as: 'from', table: records, on: [{ column: INPUT, equals: 'key' }], asItWas: true }] },
    { from: records, groupBy: [{ column: 'owner' }], totals: [{ as: 'sum', total: 'sum', column: 'quantity' }] },
  ];
}

/** The questions of each operation about a supply chain. None has a marker besides those of the channel and the chaincode. */
const QUERIES: Readonly<Record<string, readonly object[]>> = {
  getState: [{ kind: 'auto' }, { kind: 'all' }, OF_SEALS],
  exportState: [{}, OF_SEALS],
  getKeyHistory: [{ key: 'seal-2' }, { key: LAST_LOT }],
  listRecordChanges: [...OF_CHANGES, { fold: 'true' }],
  exportRecordChanges: OF_CHANGES,
  summarizeRecordChanges: [{}],
  getLifeCycle: [{}, { field: STATUS }],
  getRelatedRecords: [{ key: FIRST_LOT }, { key: SECOND_LOT }],
  getLineage: OF_LOTS,
  exportLineage: OF_LOTS,
  getRecallList: OF_LOTS,
  exportRecallList: OF_LOTS,
  listMappings: [{}],
  previewMapping: [{ rules: JSON.stringify(BY_OWNER) }],
  getLineageChoice: [{}],
  listHolders: [{}],
  exportTransfers: [{}],
  suggestJoins: [LOTS],
  exportTables: [{}],
};

const ASKING = ['queryTables', 'exportQuery'];

/** These must show an unlimited account the values that Org2 wrote. */
export const SHOWING_GOODS = [
  ...Object.keys(QUERIES),
  ...ASKING,
  'getCase',
  'listRules',
  'listSavedQuestions',
  'listTiles',
];

function callOf(id: string, input: object): Call {
  const operation = OPERATIONS.find((one) => one.id === id)!;
  const method = methodOf(operation).toUpperCase();
  return method === 'GET'
    ? { operation: id, method, path: `${operation.path}?${new URLSearchParams({ ...input }).toString()}` }
    : { operation: id, method, path: operation.path, body: input };
}

/** Saves mappings, fields of lineage, rules and a question that repeat Org2's word, and asks each question about the supply chain. */
function callsAbout(place: typeof OPEN_GOODS, word: string): Call[] {
  const { channel, chaincode } = place;
  const search = `field:${STATUS} after:${word}`;
  const question = { from: { ...place, ...LOTS }, where: [{ column: STATUS, is: 'differs', value: word }] };
  return [
    callOf('saveQuestion', { question }),
    callOf('listTiles', { from: '2026-01-01T00:00:00Z', to: '2028-01-01T00:00:00Z' }),
    callOf('addRule', { name: `Lots without ${word}`, question, severity: 'info', includesPast: true }),
    callOf('saveMapping', { ...place, name: word, rules: BY_OWNER, isDefault: true }),
    callOf('saveMapping', { ...place, name: 'mistake', rules: BY_OWNER }),
    callOf('saveTables', {
      ...place,
      tables: [
        {
          of: 'records',
          name: word,
          select: [{ has: [STATUS] }],
          columns: [{ column: STATUS, name: `${word} status` }],
        },
      ],
    }),
    callOf('listSavedTables', place),
    callOf('removeMapping', { ...place, name: 'mistake' }),
    callOf('saveLineageChoice', { ...place, fields: { madeFrom: [INPUT], references: [`${word}Source`] } }),
    callOf('addRule', { name: `Changes to ${word}`, changes: place, search, severity: 'info', includesPast: true }),
    callOf('previewRule', { channel, changes: chaincode, search: `field:${STATUS}` }),
    callOf('getCase', { value: SECOND_LOT }),
    callOf('exportEvidence', { case: SECOND_LOT }),
    callOf('searchTraces', { text: 'lot', matches: 'true' }),
    callOf('listTables', place),
    callOf('listTables', { ...place, fields: 'true' }),
    callOf('listColumns', { ...place, ...LOTS, of: 'versions' }),
    ...ASKING.flatMap((id) => questionsAbout(place).map((one) => callOf(id, { question: JSON.stringify(one) }))),
    ...Object.entries(QUERIES).flatMap(([id, queries]) => queries.map((query) => callOf(id, { ...place, ...query }))),
  ];
}

export const goodsCalls = (): Call[] => [
  ...callsAbout(OPEN_GOODS, MARKERS.openValue),
  ...callsAbout(HIDDEN_GOODS, MARKERS.value),
];

const inBoth = (inputs: readonly object[]) =>
  [OPEN_GOODS, HIDDEN_GOODS].flatMap((place) => inputs.map((input) => Object.assign({}, place, input)));

/** The inputs of the tools of `/mcp` that answer about records. */
export const GOODS_TOOLS = {
  get_state: inBoth([{ kind: 'auto' }, OF_SEALS]),
  list_record_changes: inBoth(OF_CHANGES),
  get_related_records: inBoth([{ key: FIRST_LOT }, { key: SECOND_LOT }]),
  get_life_cycle: inBoth([{ field: STATUS }]),
  get_lineage: inBoth([...OF_LOTS, { key: FIRST_LOT, recall: true }]),
  get_case: [{ value: SECOND_LOT }],
  describe_table: inBoth([LOTS]),
  query_tables: [OPEN_GOODS, HIDDEN_GOODS].flatMap(questionsAbout).map((question) => ({ question })),
};
