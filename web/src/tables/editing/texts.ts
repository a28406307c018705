import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

export const editingTexts = definePageTexts('editingTables', {
  title: ['Edit table', '编辑表'],
  edit: ['Edit', '编辑'],
  editNamed: ['Edit table {name}', '编辑表 {name}'],
  nameColumn: ['Name this column…', '为此列命名…'],
  isSuggested: ['suggested', '建议的表'],
  isSaved: ['saved', '已保存'],
  suggestedBy: ['FTL suggested this table.', '此表由 FTL 建议。'],
  savedBy: ['{by} saved this table on {at}.', '{by} 于 {at} 保存了此表。'],
  unverified: ['{by} (not verified)', '{by}（未验证）'],
  unsaved: ['This table is not saved.', '此表尚未保存。'],
  byName: ['It has all rows with the name “{name}”.', '它包含名称为“{name}”的所有行。'],
  byType: ['It has the keys with the object type “{name}”.', '它包含对象类型为“{name}”的键。'],

  tab_names: ['Names', '名称'],
  tab_split: ['Split', '拆分'],
  tab_merge: ['Merge', '合并'],
  save_names: ['Save names', '保存名称'],
  save_split: ['Split table', '拆分表'],
  save_merge: ['Merge tables', '合并表'],

  tableName: ['Name of the table', '表的名称'],
  columnNames: ['Names of the {count} columns', '列的名称（共 {count} 列）', 'Name of the column'],
  columnName: ['Name for {column}', '{column} 的名称'],
  columnsHint: ['A column without a name keeps the one from the ledger.', '未命名的列沿用账本中的名称。'],

  splitHint: [
    'Some rows move to a new table. The other rows keep the name “{name}”.',
    '部分行将移入一张新表，其余的行沿用名称“{name}”。',
  ],
  splitBy: ['Split by', '拆分依据'],
  by_field: ['the value of a field', '字段的值'],
  by_prefix: ['the beginning of the key', '键的开头'],
  field: ['Field', '字段'],
  value: ['Value of the rows that move', '要移出的行的值'],
  prefix: ['The keys that move begin with', '要移出的键的开头'],
  prefixHint: ['Keys: {examples}.', '键示例：{examples}。'],
  otherPrefix: ['No key of this table can begin with this text.', '此表的键不可能以此文本开头。'],
  newName: ['Name of the new table', '新表的名称'],

  mergeHint: [
    'One table replaces both, and keeps the names of their columns. If two names conflict, the name in this table applies.',
    '一张新表将取代这两张表，并保留各列的名称。名称冲突时，以此表的名称为准。',
  ],
  mergeWith: ['Merge with', '合并对象'],
  chooseTable: ['Choose a table', '请选择一张表'],
  mergedName: ['Name of the merged table', '合并后的表的名称'],
  nothingToMerge: ['This chaincode has no other table of this type.', '该链码没有其他同类型的表。'],

  questionsStay: [
    'Saved questions, rules and bookmarks keep their rows.',
    '已保存的问题、规则和书签所含的行保持不变。',
  ],
  remove: ['Remove saved definition', '移除已保存的定义'],
  removeQuestion: [
    'Remove the definition of “{name}” and the names of its columns? FTL then suggests tables for its rows again.',
    '要移除“{name}”的定义及其各列的名称吗？之后 FTL 会重新为这些行建议表。',
  ],
});
