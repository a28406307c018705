import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request as requestHttps } from 'node:https';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { computeUpdate } from '#fabric/channel/computeUpdate.ts';
import type { Config, ConfigGroup } from '#fabric/channel/configGroup.ts';
import { encodeConfigUpdate } from '#fabric/channel/configUpdate.ts';
import { configUpdateEnvelope, signConfigUpdate } from '#fabric/client/signConfigUpdate.ts';
import { broadcast, Broadcaster } from '#fabric/client/broadcast.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { joinOrderer, ordererChannels, type ParticipationAddress } from '#fabric/client/participation.ts';
import { createProposal } from '#fabric/client/proposal.ts';
import { chainInfo, joinChannel, joinedChannels } from '#fabric/client/systemChaincodes.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import { sha256 } from '#base/sha256.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import type { Layout, OrdererLayout, OrganizationLayout, PeerLayout } from '#localnet/layout.ts';
import { issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';
import { lockLedgers } from '#node/peer/maintenance/ledgerLock.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { checkStream, readRecords } from '#test/kit/trace/recordStream.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { NodeProcess } from '../kit/processes/nodeProcess.ts';

const CHANNEL = 'mychannel';
/** Org2 joins the channel later. Its definition is taken from another channel's genesis block. */
const LAYOUT = `organizations:
  - { name: Ordering, domain: order.net, orderers: [{ name: orderer, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: &peers [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
  - { name: Org2, peers: *peers }
channels:
  - { name: mychannel, organizations: [Org1] }
  - { name: both, organizations: [Org1, Org2] }
chaincodes: []
`;

const path = mkdtempSync(join(tmpdir(), 'ftl-own-nodes-'));
const folder = new NetworkFolder(join(path, 'network'));
let layout: Layout;
let ordering: OrganizationLayout;
let org1: OrganizationLayout;
let org2: OrganizationLayout;
let ordererNode: OrdererLayout;
let peerNode: PeerLayout;
let connections: NetworkConnections;
const running = new Set<NodeProcess>();

beforeAll(async () => {
  layout = await createNetwork(folder.path, LAYOUT);
  connections = new NetworkConnections({ folder, layout }, { connect });
  [ordering, org1, org2] = layout.organizations as [OrganizationLayout, OrganizationLayout, OrganizationLayout];
  [ordererNode] = ordering.orderers as [OrdererLayout];
  [peerNode] = org1.peers as [PeerLayout];
});
afterAll(async () => {
  await connections.close();
  await Promise.all(Array.from(running, (node) => node.stop()));
  rmSync(path, { recursive: true, force: true });
});

/** The orderer and the peer both require a client certificate from an organisation that they know. */
function ordererEnvironment(): Record<string, string> {
  return {
    FABRIC_CFG_PATH: folder.node(ordererNode.host).folder,
    ORDERER_GENERAL_TLS_CLIENTAUTHREQUIRED: 'true',
    ORDERER_GENERAL_TLS_CLIENTROOTCAS: `[${folder.organization(ordering).tlsCaCertificate}]`,
    ORDERER_FTL_TRACING_FILE: folder.node(ordererNode.host).records,
  };
}

function peerEnvironment(): Record<string, string> {
  return {
    FABRIC_CFG_PATH: folder.node(peerNode.host).folder,
    CORE_PEER_TLS_CLIENTAUTHREQUIRED: 'true',
    CORE_PEER_TLS_CLIENTROOTCAS_FILES: folder.organization(org1).tlsCaCertificate,
    CORE_PEER_DELIVERYCLIENT_RECONNECTTOTALTIMETHRESHOLD: '1h',
    CORE_FTL_TRACING_FILE: folder.node(peerNode.host).records,
  };
}

function start(args: readonly string[], environment: Readonly<Record<string, string>>): NodeProcess {
  const node = new NodeProcess(args, environment);
  running.add(node);
  return node;
}

async function startOrderer(): Promise<NodeProcess> {
  const node = start(['orderer', 'start'], ordererEnvironment());
  await node.says(/^Beginning to serve requests$/);
  await node.says(/^orderer is ready$/);
  return node;
}

async function startPeer(): Promise<NodeProcess> {
  const node = start(['peer', 'node', 'start'], peerEnvironment());
  await node.says(/^Started peer with ID=\[.+\], network ID=\[.+\], address=\[.+:\d+\]$/);
  await node.says(/^peer .* is ready$/);
  return node;
}

const rollback = () =>
  runFtl(['peer', 'node', 'rollback', '--channelID', CHANNEL, '-b', '2'], { environment: peerEnvironment() });

/** Connects as an organisation's administrator, with a TLS client certificate. */
function connectionOf(
  organization: OrganizationLayout | null,
  to: OrganizationLayout,
  { host, port }: OrdererLayout | PeerLayout,
): GrpcClient {
  const tls = organization === null ? null : folder.organization(organization).user('Admin').tls;
  return connect({
    address: `127.0.0.1:${port}`,
    serverName: host,
    tlsRoots: readFileSync(folder.organization(to).tlsCaCertificate),
    ...(tls === null
      ? {}
      : { clientCertificate: { certificate: readFileSync(tls.certificate), key: readFileSync(tls.key) } }),
  });
}

async function withOrderer<T>(from: OrganizationLayout | null, use: (client: GrpcClient) => Promise<T>): Promise<T> {
  return closing(connectionOf(from, ordering, ordererNode), use);
}

async function withPeer<T>(from: OrganizationLayout | null, use: (client: GrpcClient) => Promise<T>): Promise<T> {
  return closing(connectionOf(from, org1, peerNode), use);
}

async function closing<T>(client: GrpcClient, use: (client: GrpcClient) => Promise<T>): Promise<T> {
  try {
    return await use(client);
  } finally {
    client.close();
  }
}

function askPeer(method: string): Promise<Uint8Array> {
  return withPeer(org1, (client) => client.unary(method, new Uint8Array(0)));
}

/** Sends a health check, to test whether the node accepts the connection at all. */
async function reaches(client: GrpcClient): Promise<string> {
  try {
    return Buffer.from(await client.unary('/grpc.health.v1.Health/Check', new Uint8Array(0))).toString('hex');
  } catch (error) {
    return error instanceof RpcError ? error.status : String(error);
  }
}
const SERVING = '0801';

const height = (): Promise<number> =>
  withPeer(org1, async (client) => (await chainInfo(client, CHANNEL, connections.signer(org1, 'Admin'))).height);

/** Orders a transaction without endorsements, which the peer then marks invalid. */
async function order(): Promise<void> {
  const user = connections.signer(org1, 'User1');
  const proposal = createProposal({ channelId: CHANNEL, chaincode: 'none', args: ['x'] }, user);
  const envelope = await assembleTransaction(proposal, { payload: new Uint8Array(0), endorsements: [] }, user);
  await withOrderer(org1, (client) => broadcast(client, envelope));
}

const configOf = (channel: string): Config =>
  ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(folder.genesisBlock(channel)))).config;

function groupAt(config: Config, ...names: readonly string[]): ConfigGroup {
  return names.reduce((group, name) => group.groups.get(name) as ConfigGroup, config.channelGroup as ConfigGroup);
}

/** Returns the configuration update that adds Org2 to the channel. */
async function invitation(): Promise<Uint8Array> {
  const now = configOf(CHANNEL);
  const channelGroup = now.channelGroup as ConfigGroup;
  const application = groupAt(now, 'Application');
  const groups = new Map(application.groups).set(org2.mspId, groupAt(configOf('both'), 'Application', org2.mspId));
  const next: Config = {
    ...now,
    channelGroup: {
      ...channelGroup,
      groups: new Map(channelGroup.groups).set('Application', { ...application, groups }),
    },
  };
  const configUpdate = encodeConfigUpdate(computeUpdate(CHANNEL, now, next));
  const admin = connections.signer(org1, 'Admin');
  const signatures = [await signConfigUpdate(configUpdate, admin)];
  return configUpdateEnvelope(CHANNEL, { configUpdate, signatures }, admin);
}

/** Sends the request of `osnadmin channel remove`. */
async function deleteChannel({ host, port, tlsRoots, clientCertificate, clientKey }: ParticipationAddress) {
  const outgoing = requestHttps({
    host,
    port,
    path: `/participation/v1/channels/${CHANNEL}`,
    method: 'DELETE',
    ca: Buffer.from(tlsRoots as string),
    cert: Buffer.from(clientCertificate as string),
    key: Buffer.from(clientKey as string),
    agent: false,
  }).end();
  const [answer] = (await once(outgoing, 'response')) as [IncomingMessage];
  answer.resume();
  return answer.statusCode;
}

describe('an orderer process and a peer process with mutual TLS', () => {
  let orderer: NodeProcess;
  let peer: NodeProcess;

  beforeAll(async () => {
    [orderer, peer] = await Promise.all([startOrderer(), startPeer()]);
  });

  it('accepts only clients of the configured TLS roots before joining a channel', async () => {
    expect(await withOrderer(ordering, reaches)).toBe(SERVING);
    expect(await withPeer(org1, reaches)).toBe(SERVING);
    expect(await withOrderer(null, reaches)).toBe('UNAVAILABLE');
    expect(await withPeer(null, reaches)).toBe('UNAVAILABLE');
    expect(await withOrderer(org1, reaches)).toBe('UNAVAILABLE');
    expect(await withPeer(ordering, reaches)).toBe('UNAVAILABLE');
  });

  it('serves the gateway service on the peer', async () => {
    await expect(askPeer('/gateway.Gateway/Evaluate')).rejects.toMatchObject({
      status: 'INVALID_ARGUMENT',
      message: expect.stringContaining('a signed proposal is required'),
    });
  });

  it('denies an unsigned discovery query', async () => {
    await expect(askPeer('/discovery.Discovery/Discover')).rejects.toMatchObject({
      status: 'UNKNOWN',
      message: expect.stringContaining('access denied, no authentication info in request'),
    });
  });

  it('joins a channel through the participation API and cscc, and delivers its blocks', async () => {
    const genesis = readFileSync(folder.genesisBlock(CHANNEL));
    const participation = connections.participation(ordering, ordererNode);
    await joinOrderer(participation, genesis);
    expect(await ordererChannels(participation)).toEqual([CHANNEL]);
    // The orderer has learnt the peer's organisation from the channel's configuration.
    expect(await withOrderer(org1, reaches)).toBe(SERVING);
    const admin = connections.signer(org1, 'Admin');
    await withPeer(org1, (client) => joinChannel(client, genesis, admin));
    expect(await withPeer(org1, (client) => joinedChannels(client, admin))).toEqual([CHANNEL]);
    expect(await withPeer(ordering, reaches)).toBe(SERVING);
    await order();
    await expect.poll(height).toBe(2);
    const tlsCertHash = sha256(
      Certificate.fromPem(readFileSync(folder.organization(org1).user('Admin').tls.certificate)).raw,
    );
    const seek = { channelId: CHANNEL, from: 'oldest', to: 1 } as const;
    const delivered = (bound: boolean): Promise<readonly number[]> =>
      withPeer(org1, async (client) => {
        const blocks = deliverBlocks({
          ...(bound ? { ...seek, tlsCertHash } : seek),
          client,
          service: 'peer',
          signer: admin,
        });
        return (await Array.fromAsync(blocks)).map(({ number }) => number);
      });
    expect(await delivered(true)).toEqual([0, 1]);
    // With mutual TLS, a request is valid only on the connection of the client that signed it.
    await expect(delivered(false)).rejects.toMatchObject({ code: 'status' });
  });

  it('accepts the clients of an organisation once a configuration update adds it to the channel', async () => {
    expect(await withOrderer(org2, reaches)).toBe('UNAVAILABLE');
    expect(await withPeer(org2, reaches)).toBe('UNAVAILABLE');
    const update = await invitation();
    await withOrderer(org1, (client) => broadcast(client, update));
    await expect.poll(height).toBe(3);
    expect(await withOrderer(org2, reaches)).toBe(SERVING);
    await expect.poll(() => withPeer(org2, reaches)).toBe(SERVING);
  });

  it('stops cleanly on request, and resumes from the ledger after a restart', async () => {
    for (const node of [peer, orderer]) {
      expect(await node.stop()).toMatchObject({ status: 0, signal: null });
      expect(node.log.at(-1)?.msg).toBe('stopped');
    }
    for (const { host } of [peerNode, ordererNode]) {
      const records = readRecords(folder.node(host).records);
      expect(records.at(-1)?.ftl.point).toBe('seal');
      expect(checkStream(records)).toEqual({ broken: [], missing: [] });
    }
    [orderer, peer] = await Promise.all([startOrderer(), startPeer()]);
    expect(await height()).toBe(3);
    // The nodes now get their trusted CAs from the ledgers, not from their configuration files.
    expect(await withOrderer(org2, reaches)).toBe(SERVING);
    expect(await withPeer(org2, reaches)).toBe(SERVING);
    await order();
    await expect.poll(height).toBe(4);
  });

  it('rolls a stopped peer back, and the peer refuses proposals until it regains its former height', async () => {
    expect(await rollback()).toMatchObject({ status: 1, stderr: expect.stringContaining('is in use. Stop the peer') });
    await Promise.all([peer.stop(), orderer.stop()]);
    {
      await using _ = await lockLedgers(new LedgerFolders(folder.node(peerNode.host).data));
      await expect(startPeer()).rejects.toThrow('another peer node command is executing');
    }
    expect(await rollback()).toMatchObject({ status: 0, stderr: expect.stringContaining('rolled back') });
    peer = await startPeer();
    await expect(height()).rejects.toThrow('endorse requests are blocked while ledgers are being rebuilt');
    orderer = await startOrderer();
    await expect.poll(height).toBe(4);
  });

  it('exits with 1 and the reason when a certificate, path, address or setting is invalid', async () => {
    const expired = issueTls(
      issueAuthority('tlsca', 'org1', new Date('2001-01-01')),
      'x',
      ['x'],
      new Date('2001-01-01'),
    );
    const file = (name: string, text: string): string => {
      writeFileSync(join(path, name), text);
      return join(path, name);
    };
    const certificate = file('expired.pem', expired.certificatePem);
    const key = file('expired.key', expired.keyPem);
    const garbage = file('garbage.pem', 'no certificate');
    const foreign = folder.organization(org2).user('Admin');
    const other = { CORE_PEER_LISTENADDRESS: '127.0.0.1:0', CORE_PEER_FILESYSTEMPATH: join(path, 'other') };
    const cases: readonly [Record<string, string>, RegExp][] = [
      [
        { CORE_PEER_TLS_CERT_FILE: certificate, CORE_PEER_TLS_KEY_FILE: key },
        /the TLS certificate of .* expired at 20/,
      ],
      [
        { CORE_PEER_TLS_KEY_FILE: foreign.tls.key },
        /the TLS certificate of .* does not match the configured private key/,
      ],
      [
        { CORE_PEER_TLS_CERT_FILE: garbage },
        /cannot read the TLS certificate. Check that the file is a PEM certificate/,
      ],
      [{ CORE_PEER_TLS_CERT_FILE: join(path, 'none.pem') }, /peer.tls.cert.file: cannot read .*none.pem/],
      [{ CORE_PEER_MSPCONFIGPATH: join(path, 'none') }, /none/],
      // These paths cannot be created as folders.
      [{ CORE_PEER_FILESYSTEMPATH: join(certificate, 'ledgers') }, /EEXIST|ENOTDIR/],
      [{ CORE_PEER_FILESYSTEMPATH: '/proc/none/ledgers' }, /mkdir '\/proc/],
      [{ CORE_PEER_KEEPALIVE_INTERVAL: 'soon' }, /peer.keepalive.interval is "soon", which is not a valid duration/],
      [
        { CORE_PEER_LISTENADDRESS: `127.0.0.1:${peerNode.port}` },
        /cannot listen on 127.0.0.1:\d+: address already in use/,
      ],
    ];
    for (const [environment, message] of cases) {
      const { status, stderr } = await runFtl(['peer', 'node', 'start'], {
        environment: {
          ...peerEnvironment(),
          ...other,
          CORE_PEER_CHAINCODELISTENADDRESS: '127.0.0.1:0',
          CORE_OPERATIONS_LISTENADDRESS: '127.0.0.1:0',
          CORE_FTL_TRACING_FILE: join(path, 'other.ndjson'),
          ...environment,
        },
      });
      expect({ status, last: stderr.trimEnd().split('\n').at(-1) }).toEqual({
        status: 1,
        last: expect.stringMatching(message),
      });
    }
    const taken = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => taken.once('listening', resolve));
    const { port } = taken.address() as { readonly port: number };
    const ofOrderers: readonly [Record<string, string>, RegExp][] = [
      [{ ORDERER_GENERAL_LISTENPORT: String(port) }, /^ftl: cannot listen on 127\.0\.0\.1:\d+: address already in use/],
      [
        { ORDERER_ADMIN_LISTENADDRESS: `127.0.0.1:${port}` },
        /^ftl: the admin server cannot listen on 127\.0\.0\.1:\d+: address already in use/,
      ],
      [
        { ORDERER_OPERATIONS_LISTENADDRESS: `127.0.0.1:${port}` },
        /^ftl: the operations service cannot listen on 127\.0\.0\.1:\d+: address already in use/,
      ],
      [{ ORDERER_GENERAL_TLS_CERTIFICATE: garbage }, /^ftl: cannot read the TLS certificate/],
      [{ ORDERER_ADMIN_TLS_CERTIFICATE: garbage }, /^ftl: cannot read the admin TLS certificate/],
      [{ ORDERER_FILELEDGER_LOCATION: '/proc/none/ledgers' }, /mkdir '\/proc/],
    ];
    for (const [environment, message] of ofOrderers) {
      const { status, stderr } = await runFtl(['orderer'], {
        environment: {
          ...ordererEnvironment(),
          ORDERER_GENERAL_LISTENPORT: '0',
          ORDERER_ADMIN_LISTENADDRESS: '127.0.0.1:0',
          ORDERER_OPERATIONS_LISTENADDRESS: '127.0.0.1:0',
          ORDERER_FILELEDGER_LOCATION: join(path, 'otherLedger'),
          ORDERER_CONSENSUS_WALDIR: join(path, 'otherWal'),
          ORDERER_FTL_TRACING_FILE: join(path, 'other.ndjson'),
          ...environment,
        },
      });
      expect({ status, last: stderr.trimEnd().split('\n').at(-1) }).toEqual({
        status: 1,
        last: expect.stringMatching(message),
      });
    }
    taken.close();
  });

  it('ends deliver and broadcast calls when the orderer leaves a channel, and can rejoin it', async () => {
    const admin = connections.signer(org1, 'Admin');
    const participation = connections.participation(ordering, ordererNode);
    const tlsCertHash = sha256(
      Certificate.fromPem(readFileSync(folder.organization(org1).user('Admin').tls.certificate)).raw,
    );
    await withOrderer(org1, async (client) => {
      const seen: number[] = [];
      const follow = async (): Promise<void> => {
        const { signal } = new AbortController();
        const request = {
          client,
          service: 'orderer',
          signer: admin,
          channelId: CHANNEL,
          from: 0,
          tlsCertHash,
        } as const;
        for await (const { number } of deliverBlocks({ ...request, signal })) {
          seen.push(number);
        }
      };
      const writer = new Broadcaster(client);
      const reading = follow();
      reading.catch(() => {});
      await expect.poll(() => seen).toEqual([0, 1, 2, 3]);
      await order();
      await expect.poll(() => seen.at(-1)).toBe(4);
      expect(await deleteChannel(participation)).toBe(204);
      await expect(reading).rejects.toMatchObject({ code: 'status', status: 'SERVICE_UNAVAILABLE' });
      await expect(writer.send(await invitation())).rejects.toMatchObject({
        code: 'not_broadcast',
        message: expect.stringContaining('BAD_REQUEST: channel does not exist'),
      });
      await expect(follow()).rejects.toMatchObject({ status: 'NOT_FOUND' });
      await expect.poll(() => ordererChannels(participation)).toEqual([]);
      expect(await deleteChannel(participation)).toBe(404);
      await joinOrderer(participation, readFileSync(folder.genesisBlock(CHANNEL)));
      await expect(joinOrderer(participation, readFileSync(folder.genesisBlock(CHANNEL)))).rejects.toMatchObject({
        status: 405,
      });
      writer.close();
    });
    // The peer keeps the blocks that it already has.
    await expect.poll(height).toBe(5);
  });

  it('logs in the format of FABRIC_LOGGING_FORMAT, and ftl import reads only the records beside that log', async () => {
    await peer.stop();
    const { CORE_FTL_TRACING_FILE: _, ...environment } = peerEnvironment();
    peer = start(['peer', 'node', 'start', '--peer-chaincodedev=true'], {
      ...environment,
      FABRIC_LOGGING_FORMAT: 'json',
    });
    await peer.says(/ is ready$/);
    const { stdout, stderr } = await peer.stop();
    expect(peer.log).toContainEqual(
      expect.objectContaining({ level: 'warn', name: 'chaincode', msg: expect.stringContaining('development mode') }),
    );
    writeFileSync(join(path, 'peer.log'), stderr + stdout);
    const imported = await runFtl(['import', 'peer.log', '--json'], { cwd: path });
    expect(JSON.parse(imported.stdout)).toMatchObject({ traces: 0, deadLetters: 0 });
    expect(JSON.parse(imported.stdout).added).toBeGreaterThanOrEqual(stdout.trim().split('\n').length);
  });

  it.each(['peer', 'orderer'])('prints the version of the %s on the line that scripts read', async (program) => {
    const { stdout } = await runFtl([program, 'version']);
    expect(stdout).toMatch(new RegExp(`^${program}:\n Version: ftl-\\S+ \\(Fabric 3\\.1\\.6\\)\n Commit SHA: `));
  });

  it('stops the orderer cleanly on a signal during start-up', async () => {
    await orderer.stop('SIGINT');
    const starting = start(['orderer', 'start'], ordererEnvironment());
    await starting.says(/^loaded configuration$/);
    expect(await starting.stop()).toMatchObject({ status: 0, signal: null });
  });
});
