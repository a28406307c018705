import { withKeyLabels } from '#trace/keys/keysInValues.ts';
import type { Account } from '../names/account.ts';
import { accountLabel } from '../names/accountLabel.ts';
import type { AccountNames } from '../names/accountNames.ts';
import type { FieldValue, SumTable } from './sumAnswers.ts';

export type Names = Pick<AccountNames, 'account'>;

const LIKE_A_CLIENT = /[(（]|#\w{6}/;

export function fieldValue(text: string, names: Names): FieldValue {
  const account = names.account(text);
  return account.name === null ? { text } : { text, account };
}

/** The account to show for a value. Plain text gets one, and with it quotes, only where it could be mistaken for a client. */
export const shownAccount = ({ text, account }: FieldValue, isAmongClients = false): Account | undefined =>
  account ??
  (isAmongClients || text === '' || LIKE_A_CLIENT.test(text) ? { id: text, name: null, identity: null } : undefined);

export function valueLabel(value: FieldValue, isAmongClients = false): string {
  const account = shownAccount(value, isAmongClients);
  return account === undefined ? withKeyLabels(value.text) : accountLabel(account);
}

/** Says for each field of a table's groups whether any of its values is a client ID. */
export const clientColumns = ({ groups }: SumTable): boolean[] =>
  groups[0]?.values.map((_, n) => groups.some(({ values }) => values[n]?.account !== undefined)) ?? [];
