import { expect, it } from 'vitest';
import { containerOf, type ContainerSpec, MemoryPlatform } from '#test/kit/collector/memoryPlatform.ts';
import { authority, issue } from '#test/kit/organization/authority.ts';
import { containerKind } from './containerKind.ts';
import { recogniseNodes } from './recogniseNodes.ts';
import { servedPeer } from './services.ts';

function nodesOf(spec: ContainerSpec, files: Record<string, Uint8Array | string> = {}) {
  const platform = new MemoryPlatform();
  const { container } = platform.add(spec, files);
  return recogniseNodes(platform, container, containerKind(container)!);
}

it.each([
  ['peer', 'registry:5000/hyperledger/fabric-peer:2.5@sha256:ab', []],
  ['peer', 'own', ['sh', '-c', 'cp /a /b && peer node start']],
  ['peer', 'ftl', ['node', '/app/bin/ftl.js', 'peer', 'node', 'start']],
  ['orderer', 'ghcr.io/hyperledger/bevel-fabric-orderer:2.5.4', ['sh', '/start.sh']],
  ['orderer', 'own', ['/usr/local/bin/orderer']],
  ['orderer', 'own', ['sh', '-c', 'export A=b\n  orderer\n']],
  ['orderer', 'ftl', ['node', '/app/bin/ftl.js', 'orderer', 'start']],
  ['ca', 'own', ['sh', '-c', 'fabric-ca-server start -b admin:adminpw -d']],
  ['couchdb', 'couchdb:3.3.3', ['tini', '--', '/docker-entrypoint.sh']],
  ['microfab', 'ibmcom/ibp-microfab', []],
  [null, 'hyperledger/fabric-tools', ['/bin/bash']],
  [null, 'hyperledger/fabric-peer', ['peer', 'channel', 'list']],
  [null, 'hyperledger/fabric-ca', ['sleep', 'infinity']],
  [null, 'busybox', ['mkdir', '/var/orderer']],
  [null, 'ftl', ['node', '/app/bin/ftl.js', 'start', '--docker']],
])('recognises %s by the image %s and the command %j', (kind, image, command) => {
  expect(containerKind(containerOf({ name: 'one', image, command, env: { CORE_PEER_ID: 'cli' } }))).toBe(kind);
});

it("takes a peer's settings from the environment before the file, and its common name from its certificate", async () => {
  const env = { FABRIC_CFG_PATH: '/config', CORE_PEER_ID: 'peer0', CORE_PEER_FILESYSTEMPATH: '/data/peer' };
  const files = {
    '/config/core.yaml':
      'peer: {id: jdoe, localmspid: Org1MSP, tls: {enabled: true}}\noperations: {listenAddress: ":9444"}',
    '/config/msp/signcerts/cert.pem': issue(authority('ca'), { name: 'org1peer0' }).pem,
  };
  expect(await nodesOf({ name: 'pod/peer', env }, files)).toMatchObject([
    {
      name: 'peer0@Org1MSP',
      msp: 'Org1MSP',
      commonName: 'org1peer0',
      operations: { port: 9444, hasMetrics: false },
      ledger: { folder: '/data/peer/ledgersData/chains/chains', port: 7051, tls: { roots: '/config/tls/ca.crt' } },
    },
  ]);
});

it('names an orderer with a broken configuration file after the owner of its pod', async () => {
  const spec = { name: 'ord1-5d-x/orderer', workload: 'ord1/orderer', image: 'hyperledger/fabric-orderer' };
  expect(await nodesOf(spec, { '/etc/hyperledger/fabric/orderer.yaml': '{[' })).toMatchObject([
    { name: 'ord1', msp: null },
  ]);
});

it("finds a peer for each organisation in Microfab's configuration", async () => {
  const env = { MICROFAB_CONFIG: '{"port":9090,"endorsing_organizations":[{"name":"Mill"},{"name":"Farm"}]}' };
  expect(await nodesOf({ name: 'fab', image: 'microfab', env })).toMatchObject([
    { name: 'orderer', msp: 'OrdererMSP' },
    { name: 'millpeer', msp: 'MillMSP', address: 'millpeer-api.127-0-0-1.nip.io:9090' },
    { ledger: { folder: '/opt/microfab/data/peer-farm/data/ledgersData/chains/chains' } },
  ]);
});

it.each([
  ['couchdb', 'couchdb2', 1],
  ['couchdb', 'pod1/couchdb', 0],
  ['couchdb', 'shop', -1],
  ['chaincode', 'dev-peer0.org2.example.com-basic_1.0-ab', 1],
  ['chaincode', 'peer0org1_basic_ccaas', 0],
  ['chaincode', 'basic', -1],
])('matches the %s in the container %s with the peer at index %i', (kind, name, index) => {
  const peers = [1, 2].map((org) => ({
    host: { container: containerOf({ name: `pod${org}/peer` }) },
    node: { kind: 'peer' as const, name: `peer0.org${org}.example.com`, msp: null, couchDb: `couchdb${org}:5984` },
  }));
  expect(servedPeer(containerOf({ name }), kind, peers)).toBe(peers[index]);
});
