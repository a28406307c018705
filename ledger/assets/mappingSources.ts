import { z } from 'zod';
import { appendTo } from '#base/getOrMake.ts';
import { flatten, isDecimal } from '#trace/contents/flatten.ts';
import { keyLabel, keyParts, keyPrefix, unescapedKey } from '#trace/keys/keyParts.ts';
import { withKeyLabels } from '#trace/keys/keysInValues.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import type { AccountNames } from '../names/accountNames.ts';
import type { StateEntry } from '../tables/ledgerReader.ts';
import { RecordKinds } from '../tables/recordKinds.ts';
import { StateRow } from '../tables/stateRow.ts';
import { anyNumber, type Call } from './fields.ts';
import { KeyChoice } from './mapping.ts';
import { signerOf } from './signer.ts';

const MAX_SOURCES = 40;
const MAX_FIELDS = 60;
const MAX_EXAMPLES = 4;
const MAX_CHOICES = 12;
const LONGEST_EXAMPLE = 80;

export const SourceField = z.object({
  name: z.string().describe('As a mapping names it, such as `value.owner`'),
  examples: z.array(z.string()).describe('A client ID is shown by its name, and a long text is shortened'),
  choices: z
    .array(z.string())
    .describe('All sampled values as a condition names them, if they are few and short')
    .optional(),
  type: z.enum(['text', 'number', 'signed']).describe('`signed` if some of the numbers are negative'),
  isAlways: z.boolean().describe('Whether each sampled record has it'),
  isUnique: z.boolean().describe('Whether no two sampled records have the same value'),
  namesClients: z.boolean().describe('Whether most values are client IDs, or names of signers'),
});
export type SourceField = z.infer<typeof SourceField>;

/** A kind of record, or an event, with the fields that a mapping can name. */
export const MappingSource = z.object({
  name: z.string(),
  selection: KeyChoice.extend({ event: z.string().optional() }).describe('The settings by which a rule selects it'),
  fields: z.array(SourceField),
});
export type MappingSource = z.infer<typeof MappingSource>;

/** Some records of each kind, including deleted ones, and the latest calls. */
export interface ContentsSample {
  readonly records: readonly StateEntry[];
  readonly calls: readonly Call[];
}

type Fields = ReadonlyMap<string, string>;
type Sampled = { readonly key: string; readonly fields: Fields };

export function mappingSources({ records, calls }: ContentsSample, names: AccountNames): MappingSource[] {
  const signers = new Set(records.map(({ creator }) => signerOf(creator)?.name?.split('@')[0]?.toLowerCase()));
  const describe = (all: readonly Fields[]) => describeFields(all, names, signers);
  const kinds = new RecordKinds();
  // Rows are made twice, because all of them together could take a hundred times the room of the sample.
  records.forEach((entry) => kinds.add(new StateRow(entry)));
  const groups = new Map<string, Sampled[]>();
  for (const entry of records) {
    const { key, value } = entry;
    const type = keyParts(key)?.objectType;
    const sampled = { key, fields: new Map([...keyFields(key), ...valueFields('value', value)]) };
    appendTo(groups, type === undefined ? ` ${kinds.of(new StateRow(entry))}` : `#${typeChoice(type)}`, sampled);
  }
  const simple = [...groups].flatMap(([id, own]) => (id.startsWith(' ') ? [own] : []));
  const ofRecords = [...groups]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .slice(0, MAX_SOURCES)
    .map(([id, own]) => ({
      name: id.slice(1),
      selection: simple.includes(own) ? simpleChoice(own, simple) : compositeChoice(id.slice(1), own),
      fields: describe(own.map(({ fields }) => fields)),
    }));
  const events = Map.groupBy(
    calls.flatMap(({ event }) => event ?? []),
    ({ name }) => name,
  );
  const ofEvents = [...events].slice(0, MAX_SOURCES).map(([name, own]) => ({
    name,
    selection: { event: name },
    fields: describe(own.map(({ payload }) => new Map(payload ? valueFields('event', payload) : []))),
  }));
  return [...ofRecords, ...ofEvents.filter(({ fields }) => fields.length > 1)];
}

/** A type such as `entry_0` is usually one of many, of which the ledger may have only the first so far. */
const typeChoice = (type: string): string => (/[_~.:-]\d+$/.test(type) ? anyNumber(type) : type);

const compositeChoice = (objectType: string, [first]: readonly Sampled[]): KeyChoice =>
  keyParts(first!.key)?.objectType === objectType ? { objectType } : { objectType, numbered: true };

function keyFields(key: string): (readonly [string, string])[] {
  const attributes = keyParts(key)?.attributes.slice(0, 99) ?? [];
  return [
    ['key', unescapedKey(keyLabel(key))],
    ...attributes.map((text, at) => [`key.${at + 1}`, unescapedKey(text)] as const),
  ];
}

/** Fields in arrays are left out, because they mostly belong to embedded records. */
const valueFields = (root: string, value: ContentValue): (readonly [string, string])[] =>
  flatten(value)
    .filter(({ path, place, masked }) => path === place && !masked)
    .map(({ path, text }) => [path === '' ? root : `${root}.${path}`, text] as const);

/** Tells one kind of simple keys from the others: by a field that names the kind in all of them, or else by a prefix. */
function simpleChoice(own: readonly Sampled[], all: readonly (readonly Sampled[])[]): KeyChoice {
  const others = all.filter((kind) => kind !== own);
  const constantIn = (kind: readonly Sampled[], field: string) =>
    kind.every(({ fields }) => fields.get(field) === kind[0]!.fields.get(field));
  const marker = [...own[0]!.fields].find(
    ([field, text]) =>
      field.startsWith('value.') &&
      !isDecimal(text) &&
      constantIn(own, field) &&
      all.filter((kind) => kind.length > 1 && kind[0]!.fields.has(field)).length > 1 &&
      others.every((kind) => constantIn(kind, field) && kind[0]!.fields.get(field) !== text),
  );
  if (marker !== undefined) {
    return { objectType: '', where: Object.fromEntries([marker]) };
  }
  const prefix = keyPrefix(own[0]!.key);
  const hasPrefix = ({ key }: Sampled) => key.startsWith(prefix) && key !== prefix;
  const tellsApart = others.length > 0 && own.every(hasPrefix) && !others.flat().some(hasPrefix);
  return tellsApart ? { objectType: '', prefix } : { objectType: '' };
}

function describeFields(all: readonly Fields[], names: AccountNames, signers: ReadonlySet<unknown>): SourceField[] {
  const texts = new Map<string, string[]>();
  all.forEach((fields) =>
    fields.forEach((text, name) => text !== '' && text !== 'null' && appendTo(texts, name, text)),
  );
  return [...texts]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .slice(0, MAX_FIELDS)
    .map(([name, found]) => {
      const distinct = [...new Set(found)];
      const numbers = distinct.some((text) => text.startsWith('-')) ? 'signed' : 'number';
      const clients = distinct.filter((text) => signers.has(text.toLowerCase()) || names.account(text).name !== null);
      const hasChoices = distinct.length <= MAX_CHOICES && distinct.every((text) => text.length <= LONGEST_EXAMPLE);
      return {
        name,
        examples: distinct
          .slice(0, MAX_EXAMPLES)
          .map((text) => shortened(names.account(text).name ?? withKeyLabels(text))),
        choices: hasChoices ? distinct : undefined,
        type: distinct.every(isDecimal) ? numbers : 'text',
        isAlways: found.length === all.length,
        isUnique: distinct.length === found.length,
        namesClients: 2 * clients.length > distinct.length,
      };
    });
}

const shortened = (text: string): string =>
  text.length > LONGEST_EXAMPLE ? `${text.slice(0, LONGEST_EXAMPLE).toWellFormed()}…` : text;
