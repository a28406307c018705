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
