import { expect, it } from 'vitest';
import type { MappingSource } from '#ledger/assets/mappingSources.ts';
import { fieldsOf, ownedKinds, withCondition } from './draft.ts';

const source = (name: string, fields: Record<string, string[]>): MappingSource => ({
  name,
  selection: { objectType: name },
  fields: Object.entries(fields).map(([field, choices]) => ({
    name: field,
    examples: choices,
    choices,
    type: 'text',
    isAlways: true,
    isUnique: false,
    namesClients: false,
  })),
});

const PEOPLE = source('person', { key: ['person/final/ann'], 'key.1': ['final'] });
const DEEDS = source('deed', { key: ['deed/draft/1'], 'key.1': ['draft', 'final'], 'value.owner': ['ann'] });
const RULE = { account: 'value.owner', asset: 'item' };

it('takes examples from the records that have an owner', () => {
  expect(fieldsOf(RULE, [PEOPLE, DEEDS]).find(({ name }) => name === 'key')?.examples).toEqual(['deed/draft/1']);
});

it('keeps other kinds of records out of a rule that gets a condition', () => {
  const where = { 'key.1': 'final' };
  expect(withCondition(RULE, where, [PEOPLE, DEEDS])).toEqual({ ...RULE, objectType: 'deed', where });
});

it('does not count a kind of record that the condition excludes', () => {
  const offers = source('offer', { 'key.1': ['open'], 'value.owner': ['ann'] });
  expect(ownedKinds({ holdings: { ...RULE, where: { 'key.1': 'final' } } }, [offers, DEEDS])).toEqual([DEEDS]);
});
