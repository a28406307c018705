import { expect, it } from 'vitest';
import type { Finding, Trace } from '../../shared/api/types.ts';
import { replayCommand } from './replayCommand.ts';

const block = { number: 7, index: 0 } as Trace['block'];
const committed = { block, chaincode: 'basic', channel: 'my.channel', findings: [], txId: 'be8ab01d' };

it('replays a transaction in a block by its ID', () => {
  expect(replayCommand(committed)).toBe(
    'ftl replay basic --channel my.channel --tx be8ab01d --blocks LEDGER --path ./chaincode',
  );
});

it('offers to run the chaincode twice if the endorsements of a transaction without a block differed', () => {
  const findings = [{ code: 'endorsements_differ' } as Finding];
  expect(replayCommand({ ...committed, block: null, findings })).toBe(
    'ftl replay basic --twice --blocks LEDGER --path ./chaincode',
  );
});

it.each([
  ['read value mismatch', '7', '8', false],
  ['private collection hash mismatch', 'aa', undefined, false],
  ['private collection hash mismatch', 'aa', 'bb', true],
  ['missing read', '7', '0', true],
])('offers a second run after a %s of %s and %s: %s', (type, first, second, isOffered) => {
  const findings = [{ code: 'endorsements_differ' } as Finding];
  const endorsers = [
    { id: 'a', value: first },
    { id: 'b', ...(second !== undefined && { value: second }) },
  ];
  const endorsementDifferences = [{ type, endorsers, record: 'r' }];
  expect(replayCommand({ ...committed, block: null, findings, endorsementDifferences }) !== null).toBe(isOffered);
});

it.each([
  { block: null },
  { chaincode: null },
  { chaincode: '_lifecycle' },
  { chaincode: 'lscc' },
  { chaincode: 'a;b' },
  { chaincode: '--address' },
  { channel: '' },
  { txId: '$(id)' },
  { txId: 'be8ab01d\n' },
])('offers no command for %j', (change) => {
  expect(replayCommand({ ...committed, ...change })).toBeNull();
});
