import { expect, it } from 'vitest';
import { foundNodes } from './foundNodes.ts';
import type { NodeWatch } from './nodeWatch.ts';

it('lists each discovered peer, even if several share a common name', () => {
  const peers = [
    ['Org1MSP', 'a.org1:7051'],
    ['Org1MSP', 'shared.org1:7051'],
    ['Org1MSP', 'shared.org1:8051'],
    ['Org2MSP', 'a.org2:7051'],
  ].map(([msp, address]) => ({ msp: msp!, name: 'peer', address: address!, isUnsigned: false }));
  const watch = {
    target: { address: 'a.org1:7051', service: 'peer' },
    peers: new Map(['one', 'two'].map((channel) => [channel, peers])),
    fault: null,
    channels: () => ['one', 'two'],
    is: ({ address }: { address: string }) => address === 'a.org1:7051',
  };
  expect(foundNodes([watch as unknown as NodeWatch], []).map(({ id }) => id)).toEqual([
    'Org1MSP/a.org1',
    'Org1MSP/shared.org1:7051',
    'Org1MSP/shared.org1:8051',
    'Org2MSP/peer',
  ]);
});
