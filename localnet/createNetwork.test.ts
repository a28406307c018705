import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { completeDeliverList } from './deliverList.ts';
import { completeProfiles } from './connectionProfile.ts';
import { createNetwork } from './createNetwork.ts';
import { definitionRequest } from './deployChaincode.ts';
import { type ChaincodeLayout, readLayout } from './layout.ts';
import { NetworkFolder } from './networkFolder.ts';
import { SAMPLE_FOLDER } from './nodeProcesses.ts';
import { HOST } from './ports.ts';

const parent = mkdtempSync(join(tmpdir(), 'ftl-network-'));
let made = 0;
const newFolder = (): NetworkFolder => new NetworkFolder(join(parent, `network${made++}`));
afterAll(() => {
  rmSync(parent, { recursive: true, force: true });
});

describe('network layouts', () => {
  it('uses the default network for an empty layout', () => {
    const { organizations, channels, chaincodes } = readLayout('');
    expect(organizations.map(({ name, peers, orderers }) => [name, peers.length, orderers.length])).toEqual([
      ['Orderer', 0, 1],
      ['Org1', 2, 0],
      ['Org2', 2, 0],
    ]);
    expect(organizations[1]?.peers.map(({ host, port }) => [host, port.number])).toEqual([
      ['peer0.org1.example.com', 7051],
      ['peer1.org1.example.com', 8051],
    ]);
    expect(channels).toMatchObject([{ name: 'mychannel', organizations: ['Org1', 'Org2'] }]);
    expect(chaincodes).toMatchObject([{ name: 'assets', channels: ['mychannel'], run: 'service' }]);
    expect(chaincodes[0]?.collections).toBeNull();
    expect(readLayout('chaincodes: [{ name: assets }]').chaincodes).toEqual(chaincodes);
  });

  it.each([
    ['invalid YAML', 'organizations: [', /not valid YAML/],
    ['unknown keys', 'peers: 4', /Unrecognized key.*peers/],
    ['a wrong type', 'organizations: [{name: A, peers: many}, {name: B, orderers: 1}]', /organizations[.]0[.]peers/],
    [
      'peers and orderers in one organisation',
      'organizations: [{name: A, peers: 1, orderers: 1}, {name: B, peers: 1}]',
      /either peers or orderers/,
    ],
    ['no orderers', 'organizations: [{name: A, peers: 1}, {name: B, peers: 1}]', /must have orderers/],
    ['no peers', 'organizations: [{name: A, orderers: 1}, {name: B, orderers: 1}]', /must have peers/],
    [
      'a duplicate name',
      'organizations: [{name: A, peers: 1}, {name: a, domain: x.net, orderers: 1}]',
      /a is used twice/,
    ],
    [
      'a duplicate domain',
      'organizations: [{name: A, domain: x.net, peers: 1}, {name: B, domain: x.net, orderers: 1}]',
      /domain.*x.net is used twice/,
    ],
    ['a size beyond 32 bits', 'channels: [{name: c, batch: {preferredMaxBytes: 5000000000}}]', /preferredMaxBytes/],
    [
      'a duplicate port',
      'organizations: [{name: A, peers: [{port: 7000}]}, {name: B, orderers: [{port: 7000}]}]',
      /7000 is/,
    ],
    [
      'a port out of range',
      'organizations: [{name: A, peers: [{port: 70000}]}, {name: B, orderers: 1}]',
      /port.*65535/,
    ],
    [
      'an unknown organisation',
      'channels: [{name: c, organizations: [Org9]}]',
      /Org9 is not an organisation with peers/,
    ],
    [
      'an orderer organisation as a channel member',
      'channels: [{name: c, organizations: [Orderer]}]',
      /Orderer is not an organisation/,
    ],
    ['an unknown channel', 'chaincodes: [{name: cc, channels: [other]}]', /unknown channel other/],
    ['an invalid chaincode name', 'chaincodes: [{name: "-cc"}]', /letters and digits/],
  ])('rejects a layout with %s and names the error', (_, text, message) => {
    expect(() => readLayout(text)).toThrow(message);
  });
});

describe('creating a network', () => {
  it('creates the crypto material, node configs, genesis block and connection profiles', async () => {
    const folder = newFolder();
    const layout = await createNetwork(folder.path, '');
    expect(readdirSync(folder.path).toSorted()).toEqual([
      'channels',
      'connections',
      'crypto-config',
      'deliver.yaml',
      'network.yaml',
      'nodes',
      'nodes.yaml',
    ]);
    const { nodes } = parse(readFileSync(folder.nodes, 'utf8'));
    expect(nodes).toHaveLength(5);
    expect(nodes[0]).toMatchObject({ name: 'orderer.example.com', msp: 'OrdererMSP', kind: 'orderer' });
    expect(folder.read()).toEqual(layout);
    const { deliver } = parse(readFileSync(folder.deliver, 'utf8'));
    expect(deliver).toEqual([
      {
        address: `${HOST}:${layout.organizations[1]?.peers[0]?.port}`,
        serverName: 'peer0.org1.example.com',
        tlsRoots: expect.stringMatching(/^crypto-config.*pem$/),
        mspId: 'Org1MSP',
        msp: expect.stringContaining('User1@org1.example.com'),
        channels: ['mychannel'],
        fallbacks: [
          {
            address: `${HOST}:${layout.organizations[1]?.peers[1]?.port}`,
            serverName: 'peer1.org1.example.com',
            tlsRoots: deliver[0].tlsRoots,
          },
          ...(layout.organizations[2]?.peers ?? []).map(({ host, port }) => ({
            address: `${HOST}:${port}`,
            serverName: host,
            tlsRoots: expect.stringMatching(/^crypto-config.*org2.*pem$/),
          })),
        ],
      },
    ]);
    const [{ fallbacks, ...first }] = deliver;
    writeFileSync(folder.deliver, stringify({ deliver: [first] }));
    completeDeliverList(folder);
    expect(parse(readFileSync(folder.deliver, 'utf8'))).toEqual({ deliver: [{ ...first, fallbacks }] });
    const edited = stringify({ deliver: [{ ...first, from: 3 }] });
    writeFileSync(folder.deliver, edited);
    completeDeliverList(folder);
    expect(readFileSync(folder.deliver, 'utf8')).toBe(edited);

    const bundle = ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(folder.genesisBlock('mychannel'))));
    const [ordering, org1] = layout.organizations;
    const orderer = ordering?.orderers[0];
    const peer = org1?.peers[0];
    expect(bundle.orderer?.organizations[0]?.endpoints).toEqual([`${HOST}:${orderer?.port}`]);
    expect(bundle.application?.organizations).toHaveLength(2);

    const core = parse(readFileSync(join(folder.node('peer0.org1.example.com').folder, 'core.yaml'), 'utf8'));
    const from = (path: string): string => resolve(folder.node('peer0.org1.example.com').folder, path);
    expect(core.peer.BCCSP).toEqual({ Default: 'SW', SW: { Hash: 'SHA2', Security: 256 } });
    expect(core.peer.listenAddress).toBe(`${HOST}:${peer?.port}`);
    expect(readSigner(from(core.peer.mspConfigPath), core.peer.localMspId).mspId).toBe('Org1MSP');
    expect(readFileSync(from(core.peer.tls.key.file), 'utf8')).toMatch(/PRIVATE KEY/);

    const ordererText = readFileSync(join(folder.node('orderer.example.com').folder, 'orderer.yaml'), 'utf8');
    expect(ordererText).not.toContain('partial');
    expect(parse(ordererText)).toMatchObject({ General: { ListenPort: orderer?.port, LocalMSPID: 'OrdererMSP' } });

    const profile = JSON.parse(readFileSync(`${folder.connectionProfile('Org1')}.json`, 'utf8'));
    expect(profile.peers['peer0.org1.example.com'].url).toBe(`grpcs://${HOST}:${peer?.port}`);
    expect(profile.orderers['orderer.example.com']).toMatchObject({
      url: `grpcs://${HOST}:${orderer?.port}`,
      tlsCACerts: { pem: expect.stringMatching(/^-----BEGIN CERTIFICATE/) },
    });
    expect(profile.organizations).toMatchObject({ Org1: { mspid: 'Org1MSP' }, Org2: { mspid: 'Org2MSP' } });
    const { orderers, peers } = profile.channels.mychannel;
    expect(orderers).toEqual(['orderer.example.com']);
    expect(Object.keys(peers)).toEqual(['peer0.org1.example.com', 'peer0.org2.example.com']);
    expect(Object.keys(profile.peers)).toEqual(expect.arrayContaining(Object.keys(peers)));
    expect(parse(readFileSync(`${folder.connectionProfile('Org1')}.yaml`, 'utf8'))).toEqual(profile);
  });

  it('completes the connection profiles of an older network, but not edited ones', async () => {
    const folder = newFolder();
    const layout = await createNetwork(folder.path, '');
    const [org1, org2] = ['Org1', 'Org2'].map((name) => `${folder.connectionProfile(name)}.json`) as [string, string];
    const whole = readFileSync(org1, 'utf8');
    const { channels, ...older } = JSON.parse(whole);
    writeFileSync(org1, JSON.stringify(older, null, 2));
    const changed = JSON.stringify({ channels, name: 'changed by its user' }, null, 2);
    writeFileSync(org2, changed);
    completeProfiles(folder, layout);
    expect([readFileSync(org1, 'utf8'), readFileSync(org2, 'utf8')]).toEqual([whole, changed]);
  });

  it('writes a Tape configuration with paths relative to the network folder', async () => {
    const folder = newFolder();
    const { organizations } = await createNetwork(folder.path, '');
    const [ordering, org1, org2] = organizations;
    const { config, policy } = folder.tape('mychannel');
    const tape = parse(readFileSync(config, 'utf8'));
    const peers = [
      { addr: `${HOST}:${org1?.peers[0]?.port}`, ssl_target_name_override: 'peer0.org1.example.com', org: 'Org1' },
      { addr: `${HOST}:${org2?.peers[0]?.port}`, ssl_target_name_override: 'peer0.org2.example.com', org: 'Org2' },
    ];
    expect(tape).toMatchObject({
      endorsers: peers,
      committers: peers,
      commitThreshold: 2,
      orderer: { addr: `${HOST}:${ordering?.orderers[0]?.port}`, ssl_target_name_override: 'orderer.example.com' },
      channel: 'mychannel',
      chaincode: 'assets',
      args: ['CreateAsset', 'uuid', 'tape', 'randomNumber1_1000'],
      mspid: 'Org1MSP',
    });
    const text = (path: string): string => readFileSync(resolve(folder.path, path), 'utf8');
    const { certificate } = readSigner(resolve(folder.path, tape.sign_cert, '../..'), tape.mspid);
    expect(text(tape.sign_cert).trim()).toBe(certificate.pem.trim());
    expect(text(tape.private_key)).toMatch(/PRIVATE KEY/);
    for (const { tls_ca_cert } of [...tape.endorsers, tape.orderer]) {
      expect(text(tls_ca_cert)).toMatch(/CERTIFICATE/);
    }
    expect(resolve(folder.path, tape.policyFile)).toBe(policy);
    expect(text(tape.policyFile)).toMatch(/allow [{]\n {2}input\[_\] == "Org1"\n {2}input\[_\] == "Org2"\n[}]/);
  });

  it('reads back the same layout that it saved for a custom network', async () => {
    const folder = newFolder();
    const layout = await createNetwork(
      folder.path,
      `
organizations:
  - { name: Ordering, domain: order.net, orderers: [{ name: o1, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Bank, mspId: BankMSP, domain: bank.net, users: 3, peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
channels:
  - { name: loans, capabilities: { channel: V3_0 }, batch: { timeout: 1s }, acls: { peer/Propose: /Channel/Application/Admins } }
  - { name: cards }
chaincodes:
  - { name: loan-book, version: '2', channels: [loans], run: peer, policy: "OR('BankMSP.peer')", initRequired: true }
`,
    );
    expect(folder.read()).toEqual(layout);
    expect(readdirSync(join(folder.path, 'channels')).toSorted()).toEqual(['cards.block', 'loans.block']);
    // A channel without a chaincode gets no Tape configuration, because there is nothing to call.
    expect(readdirSync(join(folder.path, 'connections')).filter((file) => file.startsWith('tape'))).toEqual([
      'tape-loans.rego',
      'tape-loans.yaml',
    ]);
    expect(readdirSync(join(folder.path, 'crypto-config/peerOrganizations/bank.net/users'))).toHaveLength(4);
  });

  it('fails with port_taken when a port set in the layout is in use', async () => {
    const server = createServer().listen(0, HOST);
    await once(server, 'listening');
    const address = server.address();
    const taken = typeof address === 'object' ? address?.port : 0;
    const text = `organizations: [{name: A, peers: [{port: ${taken}}]}, {name: B, orderers: 1}]`;
    const folder = newFolder();
    await expect(createNetwork(folder.path, text)).rejects.toMatchObject({
      code: 'port_taken',
      message: expect.stringMatching(`port ${taken} of peer0.a.example.com`),
    });
    expect(folder.exists).toBe(false);
    server.close();
  });

  const TWO = 'organizations: [{name: Ord, orderers: [{port: 0}]}, {name: A, peers: 1}, {name: B, peers: 1}]';
  it.each([
    ['an invalid channel name', `channels: [{name: My Channel}]`, /configuration for channel My Channel/],
    [
      'Kafka without brokers',
      `channels: [{name: c, consensus: kafka}]`,
      /consensus: kafka and brokers: .* must be set together/,
    ],
    ['brokers without Kafka', `channels: [{name: c, brokers: ['127.0.0.1:9092']}]`, /must be set together/],
    [
      'a broker without a port',
      `channels: [{name: c, consensus: kafka, brokers: [localhost]}]`,
      /brokers: Invalid broker entry: localhost/,
    ],
    [
      'an invalid batch timeout',
      `channels: [{name: c, batch: {timeout: soon}}]`,
      /configuration for channel c: .*soon/,
    ],
    [
      'a larger preferred size than allowed',
      'channels: [{name: c, batch: {preferredMaxBytes: 99999999}}]',
      /configuration for channel c/,
    ],
    [
      'an ACL with an unknown policy',
      'channels: [{name: c, acls: {peer/Propose: Nope}}]',
      /acls: peer.Propose: unknown policy .Channel.Application.Nope/,
    ],
    [
      'an invalid channel policy',
      `channels: [{name: c, policies: {Endorsement: "OR("}}]`,
      /configuration for channel c/,
    ],
    [
      'an invalid chaincode version',
      `chaincodes: [{name: cc, version: 1 0}]`,
      /chaincodes \(cc\): version: invalid chaincode version '1 0'/,
    ],
    [
      'a first sequence other than 1',
      `chaincodes: [{name: cc, sequence: 2}]`,
      /chaincodes \(cc\): sequence: sequence is 2/,
    ],
    [
      'a missing folder',
      `chaincodes: [{name: cc, path: no/such}]`,
      /chaincodes \(cc\): path: .*no.such does not exist/,
    ],
    ['a folder without a chaincode', `chaincodes: [{name: cc, path: .}]`, /path: .* has neither package.json/],
    [
      'a malformed endorsement policy',
      `chaincodes: [{name: cc, policy: "AND('AMSP.peer'"}]`,
      /chaincodes \(cc\): policy: /,
    ],
    [
      'a policy with an unknown MSP',
      `chaincodes: [{name: cc, policy: "OR('CMSP.peer')"}]`,
      /policy: channel mychannel has no .*CMSP/,
    ],
    [
      'a policy that the channel lacks',
      `chaincodes: [{name: cc, policy: /Channel/None}]`,
      /has no policy .Channel.None/,
    ],
    [
      'a collection with an unknown MSP',
      `chaincodes: [{name: cc, collections: [{name: x, policy: "OR('CMSP.peer')"}]}]`,
      /collections: .*CMSP/,
    ],
    [
      'inconsistent peer counts of a collection',
      `chaincodes: [{name: cc, collections: [{name: x, policy: "OR('AMSP.peer')", requiredPeerCount: 3}]}]`,
      /collections: .*maximum peer count/,
    ],
  ])('rejects %s before it creates any files', async (_, text, message) => {
    const folder = newFolder();
    await expect(createNetwork(folder.path, `${TWO}\n${text}`, { base: parent })).rejects.toMatchObject({
      code: 'bad_layout',
      message: expect.stringMatching(message),
    });
    expect(readdirSync(parent).filter((name) => name.startsWith(basename(folder.path)))).toEqual([]);
  });

  it.each([
    ['a Go module as a chaincode service', 'go.mod', 'module example.com/cc', /which only peers can build and start/],
    [
      'TypeScript that is not built',
      'package.json',
      '{"main":"dist/index.js"}',
      /has no main file dist.index.js. Build/,
    ],
  ])('refuses %s', async (_, file, text, message) => {
    const path = mkdtempSync(join(parent, 'chaincode-'));
    writeFileSync(join(path, file), text);
    const layout = `${TWO}\nchaincodes: [{name: cc, path: ${JSON.stringify(path)}}]`;
    await expect(createNetwork(newFolder().path, layout)).rejects.toThrow(message);
  });

  it('accepts collections with their own endorsement policies, as in Fabric’s samples', async () => {
    const collections = JSON.stringify([
      { name: 'own', policy: "OR('AMSP.member')", endorsementPolicy: { signaturePolicy: "OR('AMSP.member')" } },
      {
        name: 'all',
        policy: "OR('AMSP.member')",
        endorsementPolicy: { channelConfigPolicy: '/Channel/Application/Admins' },
      },
    ]);
    const { chaincodes, organizations } = await createNetwork(
      newFolder().path,
      `${TWO}\nchaincodes: [{name: cc, path: ${JSON.stringify(SAMPLE_FOLDER)}, collections: ${collections}}]`,
    );
    const { definition } = definitionRequest('mychannel', chaincodes[0] as ChaincodeLayout, organizations);
    const policies = definition.collections.message
      .getConfigList()
      .map((one) => one.getStaticCollectionConfig()?.getEndorsementPolicy());
    expect(policies?.[0]?.getSignaturePolicy()?.getIdentitiesList()).toHaveLength(1);
    expect(policies?.[1]?.getChannelConfigPolicyReference()).toBe('/Channel/Application/Admins');
  });

  it('writes the consensus, brokers and ordering by ID of each channel to its genesis block and the saved layout', async () => {
    const folder = newFolder();
    const brokers = ['127.0.0.1:9092', '127.0.0.1:9192'];
    const channels = [{ name: 'a' }, { name: 'b', orderById: true }, { name: 'c', consensus: 'kafka', brokers }];
    const layout = await createNetwork(folder.path, `${TWO}\nchannels: ${JSON.stringify(channels)}`);
    const sections = channels.map(({ name }) => {
      const { orderer } = ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(folder.genesisBlock(name))));
      return [orderer?.consensusType, orderer?.kafkaBrokers, orderer?.capabilities.orderById];
    });
    expect(sections).toEqual([
      ['etcdraft', [], false],
      ['etcdraft', [], true],
      ['kafka', brokers, false],
    ]);
    expect(folder.read().channels).toEqual(layout.channels);
    const settings = parse(readFileSync(join(folder.node('orderer0.ord.example.com').folder, 'orderer.yaml'), 'utf8'));
    expect(settings).toMatchObject({ Kafka: { Topic: { ReplicationFactor: 2 } } });
  });

  it('puts the policies of a channel under /Channel/Application', async () => {
    const folder = newFolder();
    const rule = "OR('Org1MSP.peer','Org2MSP.peer')";
    await createNetwork(folder.path, `channels: [{ name: c, policies: { Endorsement: "${rule}" } }]`);
    const bundle = ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(folder.genesisBlock('c'))));
    expect(bundle.policies.policy('/Channel/Application/Endorsement')?.expression).toBe(rule);
    expect(bundle.policies.policy('/Channel/Endorsement')).toBeNull();
  });

  it('writes absolute paths intact when the folder name is long and has special characters', async () => {
    const folder = new NetworkFolder(
      join(parent, `${'a long name with "quotes" and: a colon '.repeat(3)}x`, 'network'),
    );
    await createNetwork(folder.path, '');
    const { Consensus } = parse(readFileSync(join(folder.node('orderer.example.com').folder, 'orderer.yaml'), 'utf8'));
    expect(Consensus.WALDir).toBe(join(folder.node('orderer.example.com').data, 'etcdraft', 'wal'));
  });

  it('assigns each port only once', async () => {
    const layout = await createNetwork(newFolder().path, '');
    const peers = layout.organizations.flatMap((one) => one.peers);
    const orderers = layout.organizations.flatMap((one) => one.orderers);
    const ports = [
      ...peers.flatMap((one) => [one.port, one.chaincodePort, one.operationsPort]),
      ...orderers.flatMap((one) => [one.port, one.adminPort, one.operationsPort]),
    ];
    expect(new Set(ports).size).toBe(15);
  });

  it('refuses to overwrite an existing network', async () => {
    const folder = newFolder();
    const layout = await createNetwork(folder.path, '');
    const deliver = readFileSync(folder.deliver, 'utf8');
    await expect(createNetwork(folder.path, '')).rejects.toMatchObject({ code: 'exists' });
    expect(folder.read()).toEqual(layout);
    expect(readFileSync(folder.deliver, 'utf8')).toBe(deliver);
    expect(() => newFolder().read()).toThrow(/ftl network create/);
  });
});
