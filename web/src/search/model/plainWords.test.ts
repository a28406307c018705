import { expect, test } from 'vitest';
import { filtersFor } from './plainWords.ts';

test.each([
  ['org2 failed', 'org:Org2MSP state:failed'],
  ['What did Org2 start in the last hour?', 'org:Org2MSP since:1h'],
  ['everything that went wrong today', 'since:today is:wrong'],
  ['Org1MSP 今天失败的交易', 'org:Org1MSP since:today state:failed'],
  ['-Org1MSP', '-org:Org1MSP'],
  ['2026-11-21', 'since:2026-11-21 until:2026-11-21'],
  ['2026-02-30', null],
  ['Org2', null],
  ['failed', null],
  ['Org3 failed', null],
  ['failed to endorse transaction', null],
  ['org:Org2MSP failed', null],
  ['', null],
])('%s means %s', (text, meant) => {
  expect(filtersFor(text, ['Org1MSP', 'Org2MSP'])).toBe(meant);
});
