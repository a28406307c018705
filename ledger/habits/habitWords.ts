import { readClientId, taggedName } from '#trace/clientIds/clientId.ts';
import { keyParts } from '#trace/keys/keyParts.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { TextValue } from '#trace/texts/text.ts';
import type { HabitSubject, Operand, RecordGroup } from './answers.ts';
import { epochOf } from './recordFields.ts';
import { asKey, EVENT_PARTS } from './recordKeys.ts';

// The names of functions, records, fields and values in the sentences about habits.

/** Clients choose how many attributes a key has. */
const MAX_PARTS = 8;

const TEXTS = defineTexts('habitWords', {
  unnamed: ['a function without a name', '未命名的函数'],
  record: ['a record whose key has no prefix', '键没有前缀的记录'],
  ofKind: ['a record “{keys}”', '“{keys}”记录'],
  event: ['the event {kind}', '事件 {kind}'],
  other: ['record without a prefix', '无前缀记录'],
  otherOfKind: ['record “{keys}”', '“{keys}”记录'],
  id: ['the {record} with the same ID', 'ID 相同的{record}'],
  field: ['the {record} whose ID is in {field}', '以 {field} 的值为 ID 的{record}'],
  read: ['a {record} that the call read', '该调用读取的{record}'],
  before: ['the previous {field}', '原先的 {field}'],
  fieldOf: ['{field} in {record}', '{record} 中的 {field}'],
  time: ['the day of the call', '调用当日'],
  quoted: ['“{value}”', '“{value}”'],
  epoch: ['{value} (as a time: {utc} UTC)', '{value}（按时间解读为 {utc} UTC）'],
  empty: ['empty', '空'],
});

/** The name of a contract before that of the function says little, and can be very long. */
export const functionWords = (name: string | null | undefined): TextValue =>
  shortName(name?.slice(name.lastIndexOf(':') + 1) ?? '') || TEXTS.unnamed();

/** The shape of a group's keys, such as `order…` or `bid / … / …`. A prefix need not say what its records are. */
const keysOf = ({ kind, parts }: RecordGroup): string =>
  shortName(kind) + (parts === 0 ? '…' : ' / …'.repeat(Math.min(parts, MAX_PARTS)));

const hasShape = ({ kind, parts }: RecordGroup): boolean => kind !== '' || parts > 0;

export function groupWords(group: RecordGroup): TextValue {
  if (group.parts === EVENT_PARTS) {
    return TEXTS.event({ kind: shortName(group.kind) });
  }
  return hasShape(group) ? TEXTS.ofKind({ keys: keysOf(group) }) : TEXTS.record();
}

/** Says how the records are related, because FTL only infers that they belong together. */
export function relatedWords({ related }: HabitSubject): TextValue {
  if (related === undefined) {
    return '';
  }
  const record = hasShape(related) ? TEXTS.otherOfKind({ keys: keysOf(related) }) : TEXTS.other();
  return related.by === 'field' ? TEXTS.field({ record, field: related.field! }) : TEXTS[related.by]({ record });
}

/** @param record stands for the related record */
export const operandWords = ({ of, field }: Operand, record: TextValue): TextValue =>
  ({ after: field, before: TEXTS.before({ field }), related: TEXTS.fieldOf({ field, record }), time: TEXTS.time() })[
    of
  ];

function nameIn(text: string): string {
  const client = readClientId(text);
  return client === null ? text : taggedName(client);
}

/** A key or a value in words that fit into a sentence: with names for client IDs. */
function labelOf(text: string): string {
  const parts = keyParts(asKey(text));
  return parts === null ? nameIn(text) : [shortName(parts.objectType), ...parts.attributes.map(nameIn)].join(' / ');
}

export const keyWords = (key: string): TextValue => TEXTS.quoted({ value: { key: labelOf(key) } });

const quoteOf = (text: string): TextValue => ({ quote: text, isContents: true });

export function valueWords(text: string): TextValue {
  const [value, ms] = [TEXTS.quoted({ value: quoteOf(labelOf(text)) }), epochOf(text)];
  if (Number.isNaN(ms)) {
    return text === '' ? TEXTS.empty() : value;
  }
  // The digits stay, because it is a guess that they are a time.
  return TEXTS.epoch({
    value,
    utc: quoteOf(
      new Date(ms)
        .toISOString()
        .replace('T', ' ')
        .replace(/(?:\.000)?Z$/, ''),
    ),
  });
}
