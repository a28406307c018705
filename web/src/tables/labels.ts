import type { ListedTable } from '#ledger/questions/answers.ts';
import type { Column, Group, TableName } from '#ledger/questions/question.ts';
import { columnText, tableText } from '#ledger/questions/questionText.ts';
import { namedKeyLabel } from '#ledger/names/withNames.ts';
import { compositeKey, keyParts } from '#trace/keys/keyParts.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { userText } from '../shared/model/userText.ts';
import { tablesTexts } from './texts.ts';

/** A text that quotes names and values from the ledger. */
export const worded = (text: Text): string => userText(renderIn(currentLanguage(), text));

export const columnLabel = (column: Column, by?: Group['by']): string => worded(columnText(column, by));

/** Says what the ledger calls a column, if users gave it another name. */
export const ownNameLabel = ({ column, label }: { readonly column: Column; readonly label?: Column | undefined }) =>
  label === undefined ? undefined : tablesTexts.text('ownName', { name: columnLabel(column) });

export const tableLabel = (table: Parameters<typeof tableText>[0]): string => worded(tableText(table));

export const fieldsLabel = ({ fields = [] }: ListedTable): string =>
  userText(fields.map(({ name, label = name }) => label).join(', '));

export const chaincodeLabel = ({ chaincode, channel }: TableName): string =>
  userText([chaincode, channel].filter(Boolean).join(' · '));

/** An object type such as `org.example.supply.lot` would push everything else off the screen, so only its last name stays. */
export function shortKey(value: string): string {
  const parts = keyParts(value);
  const [, last] = /^[\w-]+(?:\.[\w-]+)+\.([a-z][\w-]*)$/i.exec(parts?.objectType ?? '') ?? [];
  return last === undefined ? value : compositeKey(`…${last}`, parts!.attributes);
}

/** A cell as plain text, with names for client IDs and with the parts of a composite key. */
export const valueLabel = (value: string): string => userText(namedKeyLabel(shortKey(value)));

const MAX_EXAMPLE_LENGTH = 48;

export const examplesLabel = (examples: readonly string[]): string =>
  examples
    .map(valueLabel)
    .map((label) =>
      label.length > MAX_EXAMPLE_LENGTH ? `${label.slice(0, MAX_EXAMPLE_LENGTH).toWellFormed()}…` : label,
    )
    .join(', ');

/** Whether a text has each of the typed words, in any case. */
export const hasWords = (text: string, typed: string): boolean =>
  typed
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.toLowerCase().includes(word));
