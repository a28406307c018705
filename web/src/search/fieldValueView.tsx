import { shownAccount } from '#ledger/tables/fieldValue.ts';
import type { FieldValue } from '#ledger/tables/sumAnswers.ts';
import { LongText } from '../shared/contents/contentValue.tsx';
import { AccountName } from '../shared/names/accountName.tsx';

export function FieldValueView({ value }: { readonly value: FieldValue }) {
  const account = shownAccount(value);
  return account === undefined ? <LongText text={value.text} compact /> : <AccountName account={account} />;
}
