import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { mspConfigOf } from '#fabric/msp/mspDefinition.ts';
import { DiscoveryAccess } from '#node/discovery/discoveryAccess.ts';
import { DiscoveryService } from '#node/discovery/discoveryService.ts';
import { EndorsementAnalyzer } from '#node/discovery/endorsementAnalyzer.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { channelConfig, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { FakePeers } from '#test/kit/discovery/fakePeers.ts';
import { signedPeer } from '#test/kit/discovery/signedPeers.ts';
import { authority, definition, issue, setup } from '#test/kit/organization/authority.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { discover } from './discoverCommand.ts';
import { GoTools } from './goTools.ts';

const CHANNEL = 'mychannel';
const all = await GoTools.all();
const cases = all.flatMap((tools) => [true, false].map((mutualTls) => ({ release: tools.release, mutualTls, tools })));

/** The command lists organisations in any order. */
const listed = (...peers: readonly object[]): unknown =>
  expect.arrayContaining(peers.map((one) => expect.objectContaining(one)));

/** The peers are statically configured, because `discover` asks only one peer. */
describe.each(cases)("Fabric's discover command ($release, mutual TLS: $mutualTls)", ({ tools, mutualTls }) => {
  const [org1, org2] = [makeOrganization('Org1MSP', 'peer'), makeOrganization('Org2MSP', 'peer')];
  const ca = authority('ca.users');
  const users = { client: issue(ca, { units: ['client'] }), admin: issue(ca, { units: ['admin'] }) };
  const more = { mspId: 'UsersMSP' };
  const organization = { ...org1, ...more, config: mspConfigOf(definition([ca], more)).serializeBinary() };
  const tls = tlsMaterial();
  const folder = temporaryFolder();
  const refusals: string[] = [];
  let server: GrpcServer;

  beforeAll(async () => {
    const peers = new FakePeers();
    const chaincodes = [{ name: '_lifecycle', version: '1' }];
    peers.channels.set(CHANNEL, [
      await signedPeer(org1.node, { endpoint: 'peer0.org1:7051', chaincodes }),
      await signedPeer(org2.node, { endpoint: 'peer0.org2:7051', chaincodes, ledgerHeight: 7 }),
    ]);
    const bundle = ChannelBundle.fromConfig(
      CHANNEL,
      channelConfig([org1, org2, organization], makeOrganization('OrdererMSP', 'orderer')),
    );
    const channels = { channel: (channelId: string) => (channelId === CHANNEL ? { bundle } : null) };
    const access = new DiscoveryAccess(
      { orgMembersAllowedAccess: false, authCache: { enabled: true, maxSize: 10, purgeRetentionRatio: 0.5 } },
      { localMsp: setup([ca], more) },
    );
    const endorsers = new EndorsementAnalyzer({
      peers,
      channels,
      definitions: { definition: () => Promise.resolve(null) },
    });
    const { service } = new DiscoveryService(
      { mutualTls },
      { peers, channels, endorsers, access, onRefused: (_, reason) => refusals.push(reason) },
    );
    server = await GrpcServer.listen(
      {
        address: '127.0.0.1:0',
        tls: {
          certificate: Buffer.from(tls.server.cert),
          key: Buffer.from(tls.server.key),
          clientRoots: [Buffer.from(tls.ca)],
          requireClientCertificate: mutualTls,
        },
      },
      [service],
    );
    writeFileSync(join(folder.path, 'ca.pem'), tls.ca);
    writeFileSync(join(folder.path, 'tls.pem'), tls.client.cert);
    writeFileSync(join(folder.path, 'tls.key'), tls.client.key);
  });
  afterAll(async () => {
    await server?.stop(0);
    folder.remove();
  });

  const file = (name: string): string => join(folder.path, name);

  function ask(user: 'client' | 'admin', ...command: [string, ...string[]]): Promise<unknown> {
    writeFileSync(file('user.pem'), users[user].pem);
    writeFileSync(file('user.key'), users[user].privateKey.export({ format: 'pem', type: 'pkcs8' }));
    const options = {
      server: `127.0.0.1:${server.port}`,
      tlsCa: file('ca.pem'),
      user: { mspId: 'UsersMSP', certificate: file('user.pem'), key: file('user.key') },
      clientTls: mutualTls ? { certificate: file('tls.pem'), key: file('tls.key') } : null,
    };
    return discover(tools, options, command);
  }

  const [peer1, peer2] = [
    { MSPID: 'Org1MSP', Endpoint: 'peer0.org1:7051' },
    { MSPID: 'Org2MSP', Endpoint: 'peer0.org2:7051' },
  ];

  it('lists the peers of a channel, and all known peers if no channel is given', async () => {
    expect(await ask('client', 'peers', '--channel', CHANNEL)).toEqual(
      listed({ ...peer1, LedgerHeight: 5, Chaincodes: ['_lifecycle'] }, { ...peer2, LedgerHeight: 7 }),
    );
    expect(await ask('admin', 'peers')).toEqual(listed(peer1, peer2));
    expect(await ask('client', 'peers')).toContain('access denied');
  });

  it("shows the channel configuration with Fabric's discover command", async () => {
    expect(await ask('client', 'config', '--channel', CHANNEL)).toMatchObject({
      msps: { Org1MSP: { name: 'Org1MSP' }, Org2MSP: {}, OrdererMSP: {} },
      orderers: { OrdererMSP: { endpoint: [{ host: 'localhost', port: 7050 }] } },
    });
  });

  it("finds endorsers with Fabric's discover command", async () => {
    const endorsers = ['endorsers', '--channel', CHANNEL, '--chaincode'] as const;
    expect(await ask('client', ...endorsers, '_lifecycle')).toMatchObject([
      {
        Chaincode: '_lifecycle',
        EndorsersByGroups: { G0: [peer1], G1: [peer2] },
        Layouts: [{ quantities_by_group: { G0: 1, G1: 1 } }],
      },
    ]);
    expect(await ask('client', ...endorsers, 'none')).toContain('failed constructing descriptor for chaincodes');
    expect(refusals.at(-1)).toContain('No metadata was found for chaincode none in channel mychannel');
  });
});
