import { expect, it } from 'vitest';
import { madeValue } from '#test/kit/ledger/madeLedger.ts';
import { interpret } from './interpret.ts';
import { OBJECTION_RULES, objectingRule, type ObjectionRule } from './objections.ts';
import { SHIPPED_MAPPINGS } from './shippedMappings.ts';
import { REFUTATION_RULES, testMapping } from './testMapping.ts';

const shipped = (name: string) => SHIPPED_MAPPINGS.find((one) => one.name === name)!;

function ruleFor({ mapping, before, after }: ObjectionRule['example']): string | undefined {
  const writes = Object.entries(after).map(([key, value]) => ({
    key,
    value: madeValue(value),
    before: before[key] ? madeValue(before[key]) : null,
  }));
  const effects = { chaincode: 'app', call: { function: 'Do' }, writes };
  return objectingRule(shipped(mapping), effects, interpret(shipped(mapping), effects))?.name;
}

it.each(OBJECTION_RULES)('decides the example of $name by that rule', ({ name, example }) => {
  expect(ruleFor(example)).toBe(name);
});

it('has no objection to a payment that adds up, or to accounts that open with equal amounts', () => {
  const [mapping, after] = ['balance-field', { ann: { balance: 5 }, bob: { balance: 5 } }] as const;
  expect(ruleFor({ mapping, before: { ann: { balance: 10 } }, after })).toBeUndefined();
  expect(ruleFor({ mapping, before: {}, after })).toBeUndefined();
});

it.each(REFUTATION_RULES)('refutes the example of $name by that rule', ({ name, example }) => {
  const { mapping, transactions, objections, payments, issues } = example;
  const trial = {
    transactions,
    objections,
    countPayments: (limit: number) => Math.min(limit, payments),
    countIssues: (limit: number) => Math.min(limit, issues),
  };
  expect(testMapping(shipped(mapping), trial).refutation?.rule).toBe(name);
  expect(testMapping(shipped(mapping), { ...trial, objections: {} }).refutation).toBeUndefined();
});
