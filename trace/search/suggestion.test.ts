import { expect, test } from 'vitest';
import { suggestion } from './suggestion.ts';

test.each([
  ['state=failed', 'state:failed'],
  ['status:failed', 'state:failed'],
  ['stat:failed', 'state:failed'],
  ['!state:valid', '-state:valid'],
  ['code!=VALID', '-code:VALID'],
  ['not.code=VALID', '-code:VALID'],
  ['NOT state:valid AND org:Org2MSP', null],
  ['NOT (status:valid OR msp:Org2MSP)', 'NOT (state:valid OR org:Org2MSP)'],
  ['endorsed:Org3MSP asset7', 'endorsedby:Org3MSP asset7'],
  ['组织：Org2MSP', 'org:Org2MSP'],
  ['keys:asset23', 'key:asset23'],
  ['key:asset23', null],
  ['code:DUPLICATE_TXID', 'finding:duplicate_txid'],
  ['-Owner:Zoe', '-field:Owner:Zoe'],
  ['-status:valid', '-state:valid'],
  ['Owner:Zoe', null],
  ['state:failed', null],
  ['status:gone', null],
  ['colour:red', null],
  ['localhost:7051', null],
  ['asset7 does not exist', null],
])('suggests for the search %s the correction %s', (text, meant) => {
  expect(suggestion(text)).toBe(meant);
});
