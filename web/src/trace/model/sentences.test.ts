import { expect, test } from 'vitest';
import { completenessOf } from '../../shared/model/completeness.ts';
import { endorsementFailed, mvccConflict, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { sentencesOf, conclusionOf } from './sentences.ts';

test('describes a valid transaction that is missing on one peer and unobserved on another', () => {
  expect(sentencesOf(validMissingPeer).map((sentence) => sentence.text)).toEqual([
    'User1@org1 asked peer0.org1 to endorse: status 200 after 96.4 ms.',
    'peer0.org1 asked peer1.org2 to endorse: status 200 after 44.4 ms.',
    'orderer1 accepted it for ordering from peer0.org1 after 3.8 ms.',
    'peer1.org1 received block 4 from orderer1 in 5.4 ms.',
    'peer1.org2 received block 4 from orderer1. (Derived from other records.)',
    'peer1.org1 passed block 4 on to peer0.org1 in 1.2 ms.',
    'peer1.org2 passed block 4 on to peer0.org2 in 6.6 ms.',
    'peer1.org1 committed it in block 4 as valid, the first to do so.',
    'peer0.org1 committed it in block 4 as valid, 2.1 ms behind the first.',
    'peer1.org2 committed it in block 4 as valid, 3.9 ms behind the first.',
    'peer0.org2 committed it in block 4 as valid, 35 ms behind the first.',
    'peer0.org3 has not committed it.',
    'Whether peer1.org3 committed it is unknown, because no collected log covers it.',
  ]);
  expect(completenessOf(validMissingPeer)).toMatchObject({ label: '4 of 6 peers', complete: false });
  expect(conclusionOf(validMissingPeer)).toBe(
    'Valid: its changes are in the ledger. 4 of 6 known peers committed its block; it is missing on 1 peer; unknown on 1 peer, because no collected log covers it.',
  );
});

test('names the peer that refused an endorsement, and says that nothing was ordered', () => {
  const told = sentencesOf(endorsementFailed);
  expect(told[1]).toMatchObject({
    seq: 2,
    tone: 'bad',
    text: 'peer0.org1 asked peer1.org2 to endorse: rejected with status 500 after 18.1 ms: “chaincode response 500, the asset asset999 does not exist”.',
  });
  expect(told.at(-1)?.text).toBe('No record shows that it reached an orderer. It is not in a block.');
  expect(conclusionOf(endorsementFailed)).toBe(
    'Rejected: it was not ordered, so nothing was written. peer1.org2 rejected the proposal.',
  );
});

test('marks every commit of a conflict as bad, and says "all" only if every known peer committed', () => {
  const commits = sentencesOf(mvccConflict).filter((sentence) => (sentence.seq ?? 0) >= 9);
  expect(commits).toHaveLength(5);
  expect(commits.every((sentence) => sentence.tone === 'bad')).toBe(true);
  expect(conclusionOf(mvccConflict)).toContain('All 5 known peers committed its block.');
  expect(conclusionOf({ ...mvccConflict, unobserved: ['Org4MSP/x'] })).not.toContain('All');
});

test('does not call a transaction complete without any evidence of commits', () => {
  const nothing = { ...mvccConflict, commits: [], missing: [], unobserved: [] };
  expect(completenessOf(nothing).complete).toBe(false);
  expect(conclusionOf(nothing)).toContain('its commits are unknown');
});
