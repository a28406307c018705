import { expect, it } from 'vitest';
import { rightsWith } from './rightsFlags.ts';

it('splits limits at English and Chinese separators, and reads a blank limit as an empty list', () => {
  const before = { role: 'reader', organizations: null, channels: null, networks: null } as const;
  expect(rightsWith(before, { organizations: ['A,', 'B，C'], channels: [''], networks: ['-、food'] })).toMatchObject({
    organizations: ['A', 'B', 'C'],
    channels: [],
    networks: [null, 'food'],
  });
});
