import { shownPieces } from '#trace/clientIds/shownPieces.ts';
import { mayHaveClientId } from '#trace/clientIds/splitAtClientIds.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import { partsLabel, shortParts } from '#trace/keys/keysInValues.ts';
import { accountLabel } from './accountLabel.ts';
import { AccountNames, accountNamesOf } from './accountNames.ts';

/** Gives names from the IDs alone. */
export const NO_CERTIFICATES = new AccountNames([]);

/** The names for some JSON data. Certificates are read only if it has a client ID, so that commands stay fast without them. */
export const namesFor = async (reader: Parameters<typeof accountNamesOf>[0], data: object): Promise<AccountNames> =>
  mayHaveClientId(JSON.stringify(data)) ? accountNamesOf(reader) : NO_CERTIFICATES;

/** Like `keyLabel`, with names. */
export const namedKeyLabel = (key: string, names = NO_CERTIFICATES): string => keyLabel(withNames(key, names, true));

/**
 * Replaces each client ID in a text with its label in angle brackets, such as `‹bob (Org1MSP)›`. Such brackets in the text itself are
 * escaped, so that plain text cannot imitate a client. A composite key inside a value gets its label too.
 * @param isKey the text is escaped as keys are in traces
 */
export const withNames = (whole: string, names: AccountNames, isKey = false): string =>
  shownPieces(whole, isKey)
    .map(({ text, client, parts }) => {
      if (parts !== undefined) {
        return partsLabel(shortParts(parts).map((part) => withNames(part, names)));
      }
      return client ? `‹${escaped(accountLabel(names.account(client.id)))}›` : escaped(text);
    })
    .join('');

const escaped = (text: string): string => text.replaceAll('‹', String.raw`\u2039`).replaceAll('›', String.raw`\u203a`);
