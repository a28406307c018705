import { z } from 'zod';
import type { SavedChoices } from '#ledger/assets/savedMapping.ts';
import { definitionOf, SavedTable, TableDefinition } from '#ledger/questions/savedTable.ts';
import { readerChoices } from '#store/ledgerIndex/readerChoices.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { channelOfChaincode } from '../contents/chaincodeChannel.ts';
import { jsonOperation } from '../http/operation.ts';
import { type Principal, requireOperator } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { seenField } from '../http/seenVersion.ts';
import { omitFromTrail } from '../http/soughtContents.ts';
import { By, requireSeenEntry } from '../journal/decisionSchemas.ts';
import { changeChoices, type ChoicesContext, ENTITLED, refusal, rightsToSave } from '../mappings/changeChoices.ts';
import { PlaceQuery, Rights } from '../mappings/schemas.ts';
import type { QuestionContext } from '../questions/askTables.ts';
import { QUESTION_BODY_BYTES } from '../questions/questionParameter.ts';
import { CHANGE_PROBLEMS } from '../register/routes.ts';
import { checkDefinitions } from './checkDefinitions.ts';

const MAX_SAVED_TABLES = 100;
const MAX_CHANGED = 20;

const TEXTS = defineTexts('savedTableRoutes', {
  change: ['name, split and merge tables', '命名、拆分和合并表'],
  nothing: ['must have a table, unless `removes` has one', '必须包含一张表，除非 `removes` 中有表'],
  sameName: ['another saved table has this name', '已有同名的已保存表'],
  sameRows: ['the saved table “{name}” has this selector already', '已保存的表“{name}”已使用此选择条件'],
  tooMany: [
    'a chaincode can have {max} saved tables. Remove one first',
    '一个链码最多可有 {max} 张已保存的表。请先移除一张',
  ],
  notSaved: ['no such table is saved for this chaincode', '该链码没有这样的已保存表'],
  ofOthers: [
    'An account without limits saved this table. Your account can save one of its own, but cannot remove this one.',
    '此表由不受限制的账户保存。您的账户可以保存自己的表，但不能将其移除。',
  ],
});

const SavedTableList = z.object({ channel: z.string(), ...Rights, items: z.array(SavedTable) });

const TableChange = PlaceQuery.extend({
  tables: z.array(TableDefinition).max(MAX_CHANGED).describe('The tables to save').optional(),
  removes: z
    .array(TableDefinition.pick({ of: true, name: true }).extend({ seen: seenField('`saved.at` of the table') }))
    .max(MAX_CHANGED)
    .describe('The saved tables that they replace, or that are only removed')
    .optional(),
  by: By,
});
type TableChange = z.infer<typeof TableChange>;

const PLACE = { channel: 'mychannel', chaincode: 'basic' };
const SALES = {
  of: 'calls',
  name: 'Sales',
  select: [{ name: 'TransferAsset' }],
  columns: [{ column: 'arg2', name: 'buyer' }],
} satisfies TableDefinition;

const COMMON = {
  path: '/api/v1/saved-tables',
  shows: 'onlyContents',
  tag: 'decisions',
  answer: {
    name: 'SavedTableList',
    schema: SavedTableList,
    description: 'The saved tables of the chaincode, the latest last',
    example: {
      channel: PLACE.channel,
      decider: { mayDecide: true, name: null },
      isLimited: false,
      items: [{ ...SALES, saved: { at: '2026-11-21T08:12:05.310Z', by: 'Ann Meyer', verified: false } }],
    },
  },
} as const;

async function listOf(principal: Principal, { store, contents }: QuestionContext, place: z.infer<typeof PlaceQuery>) {
  contents.require();
  const channel = await channelOfChaincode(store, place);
  const { tables } = (await readerChoices(store, channel))(place.chaincode);
  if (tables.length > 0) {
    contents.noteShown();
  }
  return { body: { channel, ...rightsToSave(principal), items: tables } };
}

export const listSavedTables = jsonOperation({
  ...COMMON,
  id: 'listSavedTables',
  summary: 'The tables of a chaincode that users have defined or named',
  description: 'It needs the right to see contents.',
  query: PlaceQuery,
  exampleQuery: String(new URLSearchParams(PLACE)),
  problems: ['chaincode_not_found'],
  handle: ({ query, principal }, context: QuestionContext) => listOf(principal, context, query),
});

/** A table never silently takes the place of another one, because somebody may have saved that meanwhile. @throws ApiProblem */
function checkChange({ tables = [], removes = [] }: TableChange, applying: SavedChoices, own: SavedChoices): void {
  const removed = removes.map(({ seen, ...name }, n) => {
    const table = definitionOf(applying.tables, name);
    requireSeenEntry(seen, table?.saved);
    if (table === undefined) {
      throw refusal(`removes[${n}]`, TEXTS.notSaved());
    }
    // A limited account's own table hides a shared one with the same name or selector.
    const isHidden = (definitionOf(tables, name) ?? definitionOf(tables, table)) !== undefined;
    if (definitionOf(own.tables, name) === undefined && !isHidden) {
      throw new ApiProblem('forbidden', { detail: TEXTS.ofOthers() });
    }
    return table;
  });
  const kept: TableDefinition[] = [...new Set(applying.tables).difference(new Set(removed))];
  for (const [n, table] of tables.entries()) {
    if (definitionOf(kept, { of: table.of, name: table.name }) !== undefined) {
      throw refusal(`tables[${n}].name`, TEXTS.sameName());
    }
    const twin = definitionOf(kept, table);
    if (twin !== undefined) {
      throw refusal(`tables[${n}].select`, TEXTS.sameRows({ name: twin.name }));
    }
    if (kept.push(table) > MAX_SAVED_TABLES) {
      throw refusal('tables', TEXTS.tooMany({ max: MAX_SAVED_TABLES }));
    }
  }
}

export const saveTables = jsonOperation({
  ...COMMON,
  id: 'saveTables',
  method: 'post',
  summary: 'Name, split, merge or remove tables, and name their columns',
  description: `All of it is saved at once, or nothing. Saved questions and rules keep their selectors. A chaincode has at most ${MAX_SAVED_TABLES} saved tables. ${ENTITLED}`,
  body: {
    name: 'TableChange',
    schema: TableChange,
    maxBytes: QUESTION_BODY_BYTES,
    example: { ...PLACE, tables: [SALES], by: 'Ann Meyer' },
  },
  problems: [...CHANGE_PROBLEMS, 'chaincode_not_found'],
  async handle({ body, principal, request }, context: ChoicesContext & QuestionContext) {
    // Names and selectors can repeat contents. The journal has them.
    omitFromTrail(request, 'tables', 'removes');
    requireOperator(principal, TEXTS.change());
    const { channel, chaincode, tables = [], removes = [] } = body;
    if (tables.length + removes.length === 0) {
      throw refusal('tables', TEXTS.nothing());
    }
    await checkDefinitions(context, principal, { channel, chaincode }, tables);
    await changeChoices(principal, context, body, ({ applying, own }) => {
      checkChange(body, applying, own);
      return { tables, removesTables: removes.map(({ of, name }) => ({ of, name })) };
    });
    // A rule may name a table without its selector.
    context.rules.invalidate();
    return listOf(principal, context, body);
  },
});
