import { expect, test } from 'vitest';
import type { Trace } from '../../shared/api/types.ts';
import { completenessOf } from '../../shared/model/completeness.ts';
import { outcomeOf } from '../../shared/model/outcome.ts';
import { endorsementFailed, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { graphModelOf } from './graphModel.ts';
import { policyLook } from './policy.ts';
import { sentencesOf, conclusionOf } from './sentences.ts';

const settlesAt = '2026-11-21T00:20:50.000000Z';
/** Two peers have the block, and the third may get it at any moment. */
const beingCommitted: Trace = {
  ...validMissingPeer,
  state: 'valid',
  settlesAt,
  commits: validMissingPeer.commits.slice(0, 2),
  unobserved: [],
  findings: [],
};
const justEndorsed: Trace = { ...endorsementFailed, state: 'in_progress', settlesAt, findings: [] };

test('shows no warning for a transaction in progress', () => {
  for (const trace of [beingCommitted, justEndorsed]) {
    expect(outcomeOf(trace).tone).not.toBe('bad');
    expect(completenessOf(trace).lacking).toBe(false);
    expect(sentencesOf(trace).filter(({ seq, tone }) => seq === null && tone !== 'calm')).toEqual([]);
    expect(graphModelOf(trace).nodes.map(({ tone }) => tone)).not.toContain('bad');
    expect(policyLook(trace).tone).not.toBe('bad');
  }
  expect(conclusionOf(beingCommitted)).toBe('Valid: its changes are in the ledger. Committed by 2 peers so far.');
  expect(completenessOf(beingCommitted).label).toBe('2 peers so far');
  expect(sentencesOf(beingCommitted).at(-1)?.text).toBe('peer0.org3 has not committed it yet.');
  expect(sentencesOf(justEndorsed).at(-1)?.text).toBe('It has not reached an orderer yet.');
});

test.each([
  ['query', 'Queries are not ordered, so it is not in a block.'],
  ['unknown', 'Not found in any collected block.'],
  ['rejected', 'No record shows that it reached an orderer. It is not in a block.'],
] as const)('explains why a transaction in the state “%s” is not in a block', (state, text) => {
  expect(sentencesOf({ ...endorsementFailed, state }).at(-1)?.text).toBe(text);
});
