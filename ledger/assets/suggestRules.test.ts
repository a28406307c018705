import { expect, it } from 'vitest';
import { suggestRules } from './suggestRules.ts';

function suggested(fields: Readonly<Record<string, 'always' | 'sometimes'>>) {
  const described = Object.entries(fields).map(([name, often]) => ({
    name: `value.${name}`,
    examples: [],
    type: 'text' as const,
    isAlways: often === 'always',
    isUnique: false,
    namesClients: false,
  }));
  return suggestRules({ name: 'crate', selection: {}, fields: described }, 'items').holdings;
}

it('suggests the owner for the records that name no holder', () => {
  expect(suggested({ owner: 'always', holder: 'sometimes' })).toEqual({
    account: 'value.holder',
    orElse: 'value.owner',
    asset: 'item',
  });
});

it('does not prefer a previous owner that only some records have', () => {
  expect(suggested({ owner: 'always', previousOwner: 'sometimes' })).toEqual({ account: 'value.owner', asset: 'item' });
});

it('leaves the amount to the user if no number is named like one', () => {
  const field = { examples: [], type: 'number' as const, isAlways: true, isUnique: true, namesClients: false };
  const fields = [
    { ...field, name: 'value.phone' },
    { ...field, name: 'value.points' },
  ];
  expect(suggestRules({ name: 'user', selection: {}, fields }, 'balances').holdings?.amount).toEqual([]);
});
