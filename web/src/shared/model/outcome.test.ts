import { expect, test } from 'vitest';
import { mvccConflict } from '../../../../test/kit/web/fixtures.ts';
import { codeLook, outcomeOf, stateLook, TX_STATES } from './outcome.ts';

test('gives each state its own word, so that colour is never the only indicator', () => {
  expect(TX_STATES.map((state) => stateLook(state).label)).toEqual([
    'in progress',
    'valid',
    'invalid',
    'rejected',
    'lost',
    'query',
    'canary',
    'reported',
    'unknown',
  ]);
  expect(outcomeOf(mvccConflict)).toMatchObject({ tone: 'bad', label: 'invalid (MVCC_READ_CONFLICT)' });
  expect(codeLook('SOMETHING_NEW').plain).toBe('Invalid: the peers marked it SOMETHING_NEW. Nothing was written.');
});

test('no two states share a symbol', () => {
  expect(new Set(TX_STATES.map((state) => stateLook(state).symbol)).size).toBe(TX_STATES.length);
});

test('names the blocks to fetch for an unknown outcome', () => {
  const block = { number: 42, hash: null, index: 0 };
  const unknown = { state: 'unknown', code: null } as const;
  expect(outcomeOf({ ...unknown, block: null }).plain).toContain('Not found in any collected block.');
  expect(outcomeOf({ ...unknown, block }).plain).toContain('Fetch block 42 from a peer.');
});

test('does not say whether changes were written if the peers disagree', () => {
  const invalid = { state: 'invalid', code: 'MVCC_READ_CONFLICT', block: null } as const;
  expect(outcomeOf({ ...invalid, findings: [{ code: 'mvcc_conflict' }] }).plain).toContain('Nothing was written.');
  expect(outcomeOf({ ...invalid, findings: [{ code: 'codes_diverge' }] })).toMatchObject({
    label: 'invalid (MVCC_READ_CONFLICT)',
    plain:
      'The peers disagree: not all marked it MVCC_READ_CONFLICT. Whether its changes were written depends on the peer.',
  });
});
