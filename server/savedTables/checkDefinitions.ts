import { originOf } from '#ledger/questions/cells.ts';
import { EVERY_NAME, type TableName } from '#ledger/questions/question.ts';
import type { TableDefinition } from '#ledger/questions/savedTable.ts';
import { ALL_KINDS } from '#ledger/tables/recordKinds.ts';
import { MAX_SELECTOR_LENGTH } from '#ledger/tables/selector.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ChaincodeChoice } from '../contents/chaincodeChannel.ts';
import { longPart } from '../http/longPart.ts';
import type { Principal } from '../http/principal.ts';
import { refusal } from '../mappings/changeChoices.ts';
import { columnsIfAny, type QuestionContext } from '../questions/askTables.ts';

const TEXTS = defineTexts('tableDefinitions', {
  long: ['must have at most {max} characters as JSON', '写成 JSON 后不得超过 {max} 个字符'],
  empty: ['the table “{name}” would have no row', '表“{name}”将没有任何行'],
  reserved: ['“{name}” is the table with all rows', '“{name}”是包含所有行的表'],
  unknown: [
    '“{column}” is none of the table’s fields, arguments or parts of its key',
    '“{column}”不是该表的字段、参数或键的组成部分',
  ],
  twice: ['“{column}” has a name already', '“{column}”已有名称'],
  taken: ['another column is called “{name}”', '已有名为“{name}”的列'],
});

const columnsOfTable = longPart({
  id: 'columnsOfTable',
  long: { reads: 'ledger', module: import.meta.url },
  read: (table: TableName, context: QuestionContext, principal: Principal) => columnsIfAny(context, principal, table),
});

/**
 * Refuses a selector that takes no row, a name for a column that the table lacks, and one that two columns would share.
 * @throws ApiProblem `invalid_request`
 */
export async function checkDefinitions(
  context: QuestionContext,
  principal: Principal,
  place: ChaincodeChoice,
  tables: readonly TableDefinition[],
): Promise<void> {
  for (const [n, { of, name: tableName, select, columns: named = [] }] of tables.entries()) {
    if (tableName === (of === 'records' ? ALL_KINDS : EVERY_NAME)) {
      throw refusal(`tables[${n}].name`, TEXTS.reserved({ name: tableName }));
    }
    if (JSON.stringify(select).length > MAX_SELECTOR_LENGTH) {
      throw refusal(`tables[${n}].select`, TEXTS.long({ max: MAX_SELECTOR_LENGTH }));
    }
    const columns = await columnsOfTable.ask({ ...place, of, name: tableName, select }, principal, context);
    if (columns.length === 0) {
      throw refusal(`tables[${n}].select`, TEXTS.empty({ name: tableName }));
    }
    for (const [m, { column, name }] of named.entries()) {
      const origin = columns.find((one) => one.name === column)?.origin;
      const earlier = named.slice(0, m);
      const isTaken =
        name !== column && (originOf(name) !== 'field' || [...columns, ...earlier].some((one) => one.name === name));
      const mistake = [
        origin !== 'field' && origin !== 'key' && TEXTS.unknown({ column }),
        earlier.some((one) => one.column === column) && TEXTS.twice({ column }),
        isTaken && TEXTS.taken({ name }),
      ].find((one) => one !== false);
      if (mistake !== undefined) {
        throw refusal(`tables[${n}].columns[${m}]`, mistake);
      }
    }
  }
}
