import { shownAccount } from '#ledger/tables/fieldValue.ts';
import type { FieldValue } from '#ledger/tables/sumAnswers.ts';
import { LongText } from '../contents/contentValue.tsx';
import { AccountName } from '../names/accountName.tsx';

interface Props {
  readonly value: FieldValue;
  readonly isAmongClients?: boolean | undefined;
}

export function FieldValueView({ value, isAmongClients }: Props) {
  const account = shownAccount(value, isAmongClients);
  return account === undefined ? <LongText text={value.text} compact /> : <AccountName account={account} />;
}
