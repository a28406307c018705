import { expect, it } from 'vitest';
import type { Direction, LinkingField } from '#ledger/lineage/answers.ts';
import { openFields } from './openFields.ts';

const field = (named: string): LinkingField => ({
  id: `claim:person>${named}`,
  kind: 'claim',
  path: 'person',
  namedKinds: [named],
  count: 1,
  meaning: 'undecided',
  reason: 'only_read',
  rule: 'looked_up',
});

it('asks once about a field that names several kinds and leads to both sides', () => {
  const linkingFields = [field('patient'), field('reward')];
  const undecided = linkingFields.flatMap(({ id }) =>
    (['madeFrom', 'wentInto'] as Direction[]).map((side) => ({
      field: id,
      direction: side,
      follow: side,
      count: 1,
      examples: ['c1'],
    })),
  );
  expect(openFields({ undecided, linkingFields })).toEqual([
    {
      name: 'claim:person',
      ids: ['claim:person>patient', 'claim:person>reward'],
      meanings: ['madeFrom', 'wentInto'],
      example: 'c1',
    },
  ]);
});
