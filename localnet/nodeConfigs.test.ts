import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { readLayout } from './layout.ts';
import { NetworkFolder } from './networkFolder.ts';
import { nodeConfigs } from './nodeConfigs.ts';
import { layoutWith } from './ports.ts';

function peerSections(text: string) {
  const layout = layoutWith(readLayout(text), ({ number }) => number);
  return nodeConfigs(new NetworkFolder('/network'), layout)
    .filter(([file]) => file.endsWith('core.yaml'))
    .map(([, config]) => parse(config).peer);
}

it('peers with gossip bootstrap with the others of their organisation and elect a leader', () => {
  const organizations = '[{ name: Orderer, orderers: 1 }, { name: Org1, peers: 3 }, { name: Org2, peers: 1 }]';
  const [first, second, , alone] = peerSections(`{ gossip: true, organizations: ${organizations} }`);
  expect(second.gossip).toMatchObject({
    bootstrap: ['127.0.0.1:7051', '127.0.0.1:9051'],
    endpoint: '127.0.0.1:8051',
    externalEndpoint: '127.0.0.1:8051',
    useLeaderElection: true,
    orgLeader: false,
    state: { enabled: true },
  });
  expect(first.deliveryclient).toMatchObject({ blockGossipEnabled: true });
  expect(alone.gossip.bootstrap).toEqual(['127.0.0.1:10051']);
});

it('leaves the gossip defaults unchanged when gossip is off', () => {
  const [peer] = peerSections('gossip: false');
  expect(peer.gossip).not.toHaveProperty('useLeaderElection');
  expect(peer.gossip).not.toHaveProperty('orgLeader');
  expect(peer.deliveryclient).not.toHaveProperty('blockGossipEnabled');
});
