import { joined, SEMICOLON } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { type Clause, type Match, selectorId } from '../tables/selector.ts';
import type { TableName } from './question.ts';

const TEXTS = defineTexts('selector', {
  table: ['“{name}” has the rows where {clauses}.', '“{name}”包含满足以下条件的行：{clauses}。'],
  every: ['“{name}” has all rows of its chaincode.', '“{name}”包含该链码的所有行。'],
  objectType: ['the key has the object type “{type}”', '键的对象类型为“{type}”'],
  simple: ['the key is a simple one', '键为简单键'],
  prefix: ['the key begins with “{prefix}”', '键以“{prefix}”开头'],
  numbered: ['the key begins with “{prefix}” and a number', '键以“{prefix}”加数字开头'],
  word: ['the key has the word “{word}”', '键含有单词“{word}”'],
  noWord: ['the key has no further word beside its ID', '键除 ID 外没有其他单词'],
  key: ['the key is “{key}”', '键为“{key}”'],
  name: ['the name is “{name}”', '名称为“{name}”'],
  has: ['the fields include {fields}', '含有字段 {fields}'],
  equals: ['{field} is “{value}”', '{field} 为“{value}”'],
  plain: ['the value has no fields', '值没有字段'],
  unknown: ['the fields are unknown', '字段未知'],
  any: ['the key is any', '键为任意值'],
  and: [' and ', '且'],
  or: [', or where ', '，或'],
  except: ['{clause} (unless {matches})', '{clause}（以下情况除外：{matches}）'],
  more: ['one of {count} further exceptions applies', '另有 {count} 项例外'],
});

const SHOWN_EXCEPTIONS = 5;

function matchText({ objectType, prefix, thenDigit, word, key, name, has, equals = [], value }: Match): TextValue {
  const parts = [
    typeof objectType === 'string' && TEXTS.objectType({ type: objectType }),
    prefix !== undefined && TEXTS[thenDigit ? 'numbered' : 'prefix']({ prefix }),
    word !== undefined && (word === null ? TEXTS.noWord() : TEXTS.word({ word })),
    key !== undefined && TEXTS.key({ key }),
    name !== undefined && TEXTS.name({ name }),
    has !== undefined && TEXTS.has({ fields: { list: has } }),
    ...equals.map((one) => TEXTS.equals(one)),
    value !== undefined && TEXTS[value](),
    objectType === null && TEXTS.simple(),
  ].filter((part) => part !== false);
  return parts.length === 0 ? TEXTS.any() : joined(parts, TEXTS.and());
}

function clauseText({ except = [], ...match }: Clause): TextValue {
  const count = except.length - SHOWN_EXCEPTIONS;
  const shown = count > 1 ? except.slice(0, SHOWN_EXCEPTIONS) : except;
  const matches = joined([...shown.map(matchText), ...(count > 1 ? [TEXTS.more({ count })] : [])], SEMICOLON);
  return except.length === 0 ? matchText(match) : TEXTS.except({ clause: matchText(match), matches });
}

/** Which rows a table has. Null if its name says that already, as that of an object type, an event or a function does. */
export function selectorText({ name, select }: Pick<TableName, 'name' | 'select'>): Text | null {
  if (
    select === undefined ||
    [{ objectType: name }, { name }].some((one) => selectorId([one]) === selectorId(select))
  ) {
    return null;
  }
  return selectorId(select) === selectorId([{}])
    ? TEXTS.every({ name })
    : TEXTS.table({ name, clauses: joined(select.map(clauseText), TEXTS.or()) });
}
