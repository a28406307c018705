import { splitAtClientIds } from '#trace/clientIds/splitAtClientIds.ts';
import { accountLabel } from './accountLabel.ts';
import type { AccountNames } from './accountNames.ts';

/**
 * Replaces each client ID in a text with its label in angle brackets, such as `‹bob (Org1MSP)›`. Such brackets in the text itself are
 * escaped, so that plain text cannot imitate a client.
 * @param isKey the text is escaped as keys are in traces
 */
export const withNames = (whole: string, names: AccountNames, isKey = false): string =>
  splitAtClientIds(whole, isKey)
    .map(({ text, client }) => (client ? `‹${escaped(accountLabel(names.account(client.id)))}›` : escaped(text)))
    .join('');

const escaped = (text: string): string => text.replaceAll('‹', String.raw`\u2039`).replaceAll('›', String.raw`\u203a`);
