import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { readLayout } from './layout.ts';
import { NetworkFolder } from './networkFolder.ts';
import { nodeConfigs } from './nodeConfigs.ts';
import { layoutWith } from './ports.ts';

function peerSections(text: string, path = '/network') {
  const layout = layoutWith(readLayout(text), ({ number }) => number);
  return nodeConfigs(new NetworkFolder(path), layout)
    .filter(([file]) => file.endsWith('core.yaml'))
    .map(([, config]) => parse(config).peer);
}

it('configures gossiping peers to bootstrap from the other peers of their organisation and to elect a leader', () => {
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

const textWith = (given: object) =>
  JSON.stringify({
    organizations: [
      { name: 'Orderer', orderers: 1 },
      { name: 'Org1', peers: [{ archive: given }, {}] },
    ],
  });

it("writes a peer's object storage settings only to its own core.yaml, and refuses credentials in the layout", () => {
  const archive = { endpoint: 'http://127.0.0.1:1', bucket: 'b', accessKeyIdFile: '/id', secretAccessKeyFile: '/key' };
  const layout = layoutWith(readLayout(textWith(archive)), ({ number }) => number);
  const sections = nodeConfigs(new NetworkFolder('/network'), layout).map(([, config]) => parse(config).ftl);
  const state = { richQueries: true };
  expect(sections).toEqual([undefined, { archive, state }, { state }]);
  expect(() => readLayout(textWith({ ...archive, secretAccessKey: 'x' }))).toThrow('invalid layout');
});

it('leaves the gossip defaults unchanged when gossip is off', () => {
  const [peer] = peerSections('gossip: false');
  expect(peer.gossip).not.toHaveProperty('useLeaderElection');
  expect(peer.gossip).not.toHaveProperty('orgLeader');
  expect(peer.deliveryclient).toMatchObject({ blockGossipEnabled: false });
});

const withPeers = (peers: string): string =>
  `organizations: [{ name: Orderer, orderers: 1 }, { name: Org1, peers: ${peers} }]`;

it('lets a committer pull blocks without an election, and gives its address and certificate to its endorsers', () => {
  const layout = layoutWith(readLayout(withPeers('[{ role: endorser }, { role: committer }]')), ({ number }) => number);
  const [, endorser, committer] = nodeConfigs(new NetworkFolder('/network'), layout).map(([, text]) => parse(text));
  expect(committer).toMatchObject({
    peer: { gossip: { useLeaderElection: false, orgLeader: true } },
    ftl: { role: 'committer' },
  });
  expect(endorser.ftl).toEqual({
    role: 'endorser',
    state: { richQueries: true },
    committer: {
      address: '127.0.0.1:8051',
      certificates: [expect.stringMatching(/^\.\..*signcerts.peer1\.org1\.example\.com-cert\.pem$/)],
    },
  });
});

it.each([
  '[{ role: endorser }]',
  '[{ role: committer }]',
  '[{ role: committer }, { role: committer }, { role: endorser }]',
  '[{ role: committer }, { role: endorser }, {}]',
])('refuses an organisation with the peers %s', (peers) => {
  expect(() => readLayout(withPeers(peers))).toThrow('one peer must be the committer, and all other peers');
});

it('gives all peers of a network one network ID, which differs for a network in another folder', () => {
  const [first, second] = ['/first', '/second'].map((path) =>
    Array.from(new Set(peerSections('', path).map(({ networkId }) => networkId))),
  );
  expect(first).toEqual([expect.stringMatching(/^ftl-[\da-f]{8}$/)]);
  expect(second).not.toEqual(first);
});
