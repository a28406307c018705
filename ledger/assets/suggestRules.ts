import type { MappingRules } from './mapping.ts';
import type { MappingSource, SourceField } from './mappingSources.ts';

/** What a source can stand for: an item with an owner, an amount that belongs to an account, or a payment. */
export const READINGS = ['items', 'balances', 'payments'] as const;
export type Reading = (typeof READINGS)[number];

/** These words only put a field first. A person checks the choice, and any other field can be chosen. */
const WORDS = {
  owner: /owner|holder|custodian/i,
  /** Such a field is often empty until an item first changes hands, or while its owner has it. */
  laterHolder: /^(?:current_?)?(?:owner|holder|custodian)(?:_?id)?$/i,
  amount: /balance|delta|amount|quantity|qty|value$|sum/i,
  from: /^(?:from|payer|sender|seller|source|debtor)/i,
  to: /^(?:to(?![a-z])|payee|receiver|recipient|buyer|destination|creditor)/i,
};

const isCalled = (words: RegExp) => (field: SourceField) => words.test(field.name.split('.').at(-1)!);
const isAttribute = ({ name }: SourceField): boolean => name.startsWith('key.');
const isNumber = ({ type, name }: SourceField): boolean => type !== 'text' && !name.startsWith('key');

/** The field that passes the earliest test. */
const firstOf = (fields: readonly SourceField[], ...tests: readonly ((field: SourceField) => boolean)[]) =>
  tests.map((test) => fields.find(test)).find((field) => field !== undefined)?.name;

/** The reading that a source most likely has. */
export function likelyReading({ selection, fields }: MappingSource): Reading {
  const has = (test: (field: SourceField) => boolean) => fields.some((field) => field.isAlways && test(field));
  if (selection.event !== undefined) {
    return 'payments';
  }
  if (has(({ type }) => type === 'signed') && !has(isCalled(WORDS.owner))) {
    return 'balances';
  }
  if (has(isCalled(WORDS.from)) && has(isCalled(WORDS.to)) && has(isNumber)) {
    return 'payments';
  }
  const hasAmount = has((field) => isNumber(field) && isCalled(WORDS.amount)(field));
  return has(isCalled(/balance/i)) || (hasAmount && !has(isCalled(WORDS.owner))) ? 'balances' : 'items';
}

/** A first draft of a mapping. A field for which nothing speaks is an empty list, which the person must fill. */
export function suggestRules({ selection, fields: all }: MappingSource, reading: Reading): MappingRules {
  const fields = all.filter(({ isAlways }) => isAlways);
  const numbers = fields.filter(isNumber);
  // Being a number is not enough, because a phone number or a date is one too.
  const amount = firstOf(numbers, ({ type }) => type === 'signed', isCalled(/balance/i), isCalled(WORDS.amount)) ?? [];
  if (reading === 'payments') {
    const [from = [], to = []] = [WORDS.from, WORDS.to].map((words) => firstOf(all, isCalled(words)));
    return { kind: 'balances', transfers: [{ ...selection, from, to, amount }] };
  }
  const owner = firstOf(fields, isCalled(WORDS.owner), ({ namesClients }) => namesClients);
  const later = all.find((field) => !field.isAlways && isCalled(WORDS.laterHolder)(field))?.name;
  const holder = (usual: string | []) =>
    later === undefined ? { account: usual } : { account: later, ...(owner !== undefined && { orElse: owner }) };
  const attributes = fields.filter(isAttribute);
  if (reading === 'balances') {
    // In a journal, the attributes before the ID of the entry name the account.
    const account = owner ?? attributes.findLast(({ isUnique }) => !isUnique)?.name ?? 'key';
    return {
      kind: 'balances',
      holdings: { ...selection, ...(owner === undefined ? { account } : holder(account)), amount },
    };
  }
  const asset = attributes.length === 1 && !selection.numbered ? 'key.1' : 'item';
  return { kind: 'items', holdings: { ...selection, ...holder(owner ?? []), asset } };
}
