import { expect, it } from 'vitest';
import { VisibleReports } from './visibleReports.ts';

const reports = new VisibleReports(
  { organizations: ['Org1MSP'], channels: ['trade2'] },
  { nodes: [], channels: ['', 'ch', 'trade', 'trade2', 'claims.eu'], othersClients: ['bob'] },
);

it.each([
  'channel trade',
  'cannot write chains/trade/blockfile_000000',
  'open chains%2ftrade',
  String.raw`stopped:\ntrade`,
  'GET /claims$eu_basic/key',
  'GET /claims%24eu_basic/key',
  'certificate subject=CN=bob,OU=client',
])('hides the words of a node that name a hidden channel or client: %s', (words) => {
  expect(reports.showsWords(words)).toBe(false);
});

it.each(['channel trade2', 'no such chaincode', 'claims-eu', 'CN=bobby', ''])(
  'shows words that only resemble a hidden name: %s',
  (words) => {
    expect(reports.showsWords(words)).toBe(true);
  },
);
