import { expect, test } from 'vitest';
import { addressIn } from './networkAddress.ts';
import { samePage } from './samePage.ts';

test.each([
  ['/', '?range=24h&wall=1', '/?range=24h'],
  [
    '/',
    '?from=2026-11-21T00:00:00.000Z&to=2026-11-22T00:00:00.000Z',
    '/?from=2026-11-21T00%3A00%3A00.000Z&to=2026-11-22T00%3A00%3A00.000Z',
  ],
  ['/transactions', '?q=channel:mychannel%20since:1h&sort=block', '/transactions?q=since%3A1h'],
  ['/trace/mychannel/be8ab01d', '?edge=3', '/transactions'],
  ['/nodes/Org1MSP/peer0.org1.example.com', '?range=6h', '/nodes?range=6h'],
  ['/blocks/mychannel/4', '', '/blocks'],
  ['/reports/period', '', '/reports/period'],
])('maps %s%s to %s when switching networks', (path, search, expected) => {
  expect(samePage(path, search)).toBe(expected);
});

test.each([
  ['/networks/trade/nodes', '/networks/trade'],
  ['/networks/trade', '/networks/trade'],
  ['/networks', ''],
  ['/networks/', ''],
  ['/network', ''],
  ['/', ''],
])('%s belongs to the network at "%s"', (path, address) => {
  expect(addressIn(path)).toBe(address);
});
