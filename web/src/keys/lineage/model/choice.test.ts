import { expect, it } from 'vitest';
import type { LinkingField } from '#ledger/lineage/answers.ts';
import { choiceIn, choiceQuery, withMeaning } from './choice.ts';

const field = (kind: string, path: string): LinkingField => ({
  id: `${kind}:${path}`,
  kind,
  path,
  namedKinds: [],
  count: 1,
  meaning: 'undecided',
  reason: 'only_read',
  rule: 'looked_up',
});
const linkingFields = [field('packet', 'lot'), field('order', 'lot'), field('packet', 'crate')];

it('changes the meaning of one field, and keeps that of other kinds with the same path', () => {
  const choice = { madeFrom: ['lot'], wentInto: ['packet:crate'], holder: ['owner'] };
  expect(choiceQuery(withMeaning({ choice, linkingFields }, 'order:lot', 'references'))).toEqual({
    madeFrom: 'packet:lot',
    wentInto: 'packet:crate',
    references: 'order:lot',
    holder: 'owner',
  });
});

it('keeps an empty choice in the address, so that it replaces the saved choice', () => {
  const query = choiceQuery(
    withMeaning({ choice: { wentInto: ['packet:crate'] }, linkingFields }, 'packet:crate', null),
  );
  expect(choiceIn(new URLSearchParams({ key: 'a', ...query }))).toEqual({ madeFrom: '' });
  expect(choiceIn(new URLSearchParams({ key: 'a' }))).toEqual({});
});
