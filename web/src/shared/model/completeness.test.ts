import { expect, test } from 'vitest';
import { validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { completenessOf } from './completeness.ts';

test('reports a peer as lacking the block only if a finding says so', () => {
  expect(completenessOf(validMissingPeer).lacking).toBe(true);
  expect(completenessOf({ ...validMissingPeer, findings: [] }).lacking).toBe(false);
});
