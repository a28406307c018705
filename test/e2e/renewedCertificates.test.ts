import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { orderer as protos } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { BlockConnection } from '#collector/deliver/blockConnection.ts';
import { ClientKeyPair } from '#collector/deliver/clientKeyPair.ts';
import { type ConfigChange, valueChange } from '#localnet/growth/ordererConfig.ts';
import type { OrdererLayout, OrganizationLayout, PeerLayout } from '#localnet/layout.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { broadcast } from '#fabric/client/broadcast.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { issueCertificate, subjectAltNameExtension } from '#fabric/crypto/certificateBuilder.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { OrdererNode } from '#node/start/ordererNode.ts';
import type { Peer } from '#node/start/peerNode.ts';
import { makeKey } from '../kit/organization/authority.ts';
import { LocalNodes } from '../kit/processes/localNodes.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const CHANNEL = 'mychannel';
const ORDERER = { port: 0, adminPort: 0, operationsPort: 0 };
const PEER = { port: 0, chaincodePort: 0, operationsPort: 0 };
const PATIENCE = { timeout: 90_000 };
const RENEWED = 'using the renewed TLS certificate';
const KEPT = 'keeping the previous TLS certificate';

const folder = temporaryFolder();
const orderers = new Map<OrdererLayout, OrdererNode>();
let nodes: LocalNodes;
let updates = 0;

const pathsOf = (organization: OrganizationLayout) => nodes.folder.organization(organization);
const adminTls = (organization: OrganizationLayout) => pathsOf(organization).user('Admin').tls;
const chainOf = (orderer: OrdererLayout) => orderers.get(orderer)?.orderer.registrar.chain(CHANNEL);
const sequenceAt = (orderer: OrdererLayout) => chainOf(orderer)?.bundle.sequence;

/** All nodes demand client certificates, so that requests for blocks must be bound to them. */
beforeAll(async () => {
  nodes = await LocalNodes.create(join(folder.path, 'network'), {
    organizations: [
      { name: 'Orderer', domain: 'example.com', orderers: [ORDERER, ORDERER, ORDERER] },
      { name: 'Org1', peers: [PEER] },
      { name: 'Org2', peers: [PEER] },
    ],
    channels: [{ name: CHANNEL, raft: { tickInterval: '100ms' } }],
    chaincodes: [],
  });
  for (const orderer of nodes.ordering.orderers) {
    const node = await nodes.startOrderer(orderer.host, {
      ORDERER_GENERAL_TLS_CLIENTAUTHREQUIRED: 'true',
      ORDERER_GENERAL_TLS_CLIENTROOTCAS: pathsOf(nodes.ordering).tlsCaCertificate,
      // This setting lets an orderer find a missed update even on a machine that is too slow for the heartbeat.
      ORDERER_CONSENSUS_EVICTIONSUSPICION: '10s',
    });
    orderers.set(orderer, node);
    await nodes.joinOrderer(orderer, CHANNEL);
  }
});
afterAll(async () => {
  await nodes.stop();
  folder.remove();
});

/** Replaces the certificate and then the key. The new certificate expires in three days. */
function renew(organization: OrganizationLayout, files: { certificate: string; key: string }, key: 'same' | 'new') {
  const { tlsCaCertificate } = pathsOf(organization);
  const ca = readdirSync(dirname(tlsCaCertificate)).find((name) => name.endsWith('_sk')) as string;
  const privateKey = key === 'new' ? makeKey() : createPrivateKey(readFileSync(files.key));
  const before = Certificate.fromPem(readFileSync(files.certificate));
  const commonName = before.subject.commonName as string;
  const certificate = issueCertificate(
    {
      commonName,
      key: privateKey,
      serialNumber: Uint8Array.of(1, ...randomBytes(8)),
      notBefore: before.notBefore,
      notAfter: new Date(Date.now() + 3 * DAY_MS),
      extensions: [subjectAltNameExtension([commonName, 'localhost', '127.0.0.1'])],
    },
    {
      certificate: Certificate.fromPem(readFileSync(tlsCaCertificate)),
      privateKey: createPrivateKey(readFileSync(join(dirname(tlsCaCertificate), ca))),
    },
  );
  const keyPem = privateKey.export({ type: 'pkcs8', format: 'pem' });
  for (const [path, text] of [
    [files.certificate, certificate.pem],
    [files.key, keyPem],
  ] as const) {
    writeFileSync(`${path}.new`, text);
    renameSync(`${path}.new`, path);
  }
  return { pem: Buffer.from(certificate.pem), fingerprint: new X509Certificate(certificate.pem).fingerprint256 };
}

async function shownAt(organization: OrganizationLayout, port: number): Promise<string> {
  const { certificate, key } = adminTls(organization);
  const ca = readFileSync(pathsOf(organization).tlsCaCertificate);
  const socket = connectTls({ host: '127.0.0.1', port, ca, cert: readFileSync(certificate), key: readFileSync(key) });
  await once(socket, 'secureConnect');
  const { fingerprint256 } = socket.getPeerCertificate();
  socket.destroy();
  return fingerprint256;
}

/** Sends a configuration update to an orderer until it has the block. */
async function update(at: OrdererLayout, change: ConfigChange): Promise<void> {
  const { certificate, key } = adminTls(nodes.ordering);
  const client = connect({
    address: `127.0.0.1:${at.port}`,
    tlsRoots: readFileSync(pathsOf(nodes.ordering).tlsCaCertificate),
    clientCertificate: { certificate: readFileSync(certificate), key: readFileSync(key) },
  });
  onTestFinished(() => client.close());
  await expect.poll(() => sequenceAt(at), PATIENCE).toBe(updates);
  const envelope = await nodes.update(chainOf(at)?.bundle as ChannelBundle, change);
  const send = () =>
    broadcast(client, envelope)
      .catch(() => {})
      .then(() => sequenceAt(at));
  await expect.poll(send, { ...PATIENCE, interval: 200 }).toBe(++updates);
}

const anyChange: ConfigChange = valueChange(['Orderer'], 'BatchTimeout', () => {
  const value = new protos.BatchTimeout();
  value.setTimeout(`${100 + updates}ms`);
  return value.serializeBinary();
});

describe('renewed TLS certificates', () => {
  it('peers use a renewed certificate for their listeners, gossip, blocks and the expiry metric', async () => {
    const members = nodes.layout.organizations.slice(1);
    const peers: Peer[] = [];
    const started = members.map(async (organization) => {
      const { host, port, operationsPort } = organization.peers[0] as PeerLayout;
      const { tls } = pathsOf(organization).node(host);
      const peer = await nodes.startPeer(host, {
        CORE_PEER_TLS_CLIENTAUTHREQUIRED: 'true',
        CORE_PEER_TLS_CLIENTROOTCAS_FILES: pathsOf(organization).tlsCaCertificate,
        CORE_OPERATIONS_TLS_ENABLED: 'true',
        CORE_OPERATIONS_TLS_CERT_FILE: tls.certificate,
        CORE_OPERATIONS_TLS_KEY_FILE: tls.key,
        CORE_OPERATIONS_TLS_CLIENTROOTCAS_FILES: pathsOf(organization).tlsCaCertificate,
      });
      peers.push(peer);
      const { fingerprint } = renew(organization, tls, 'new');
      await expect.poll(() => nodes.lines(host, RENEWED), PATIENCE).toHaveLength(1);
      expect(await shownAt(organization, port)).toBe(fingerprint);
      expect(await shownAt(organization, operationsPort)).toBe(fingerprint);
      const { values } = await peer.operations.certificates.gauge.get();
      const soon = values.filter(({ value }) => value < 4 * 86_400).map(({ labels }) => labels.certificate);
      expect(soon).toEqual(['server TLS', 'operations TLS']);
      expect(nodes.log).toContainEqual(
        expect.objectContaining({
          host,
          message: expect.stringMatching(/^the server TLS .* expires within 2 days/) as string,
        }),
      );
      return host;
    });
    const hosts = await Promise.all(started);
    for (const peer of peers) {
      await peer.channels.join(BlockView.fromBytes(readFileSync(nodes.folder.genesisBlock(CHANNEL))));
    }
    await update(nodes.ordering.orderers[0] as OrdererLayout, anyChange);
    await expect
      .poll(() => peers.map((peer) => peer.channels.channel(CHANNEL)?.bundle.sequence), PATIENCE)
      .toEqual([1, 1]);
    const hasMembers = (host: string) =>
      nodes.log.some((line) => line.host === host && line.message.startsWith('Membership view has changed'));
    await expect.poll(() => hosts.map(hasMembers), PATIENCE).toEqual([true, true]);
    await Promise.all(peers.map((peer) => peer.stop()));
  });

  it("a consenter uses a renewed certificate with the same key at once, and FTL's Deliver client keeps working and renews its own certificate", async () => {
    const { ordering } = nodes;
    const orderer = ordering.orderers[0] as OrdererLayout;
    const { msp, tls: files } = pathsOf(ordering).user('Admin');
    const clientCertificate = { certificate: files.certificate, key: files.key };
    const where = { address: `127.0.0.1:${orderer.port}`, tlsRoots: pathsOf(ordering).tlsCaCertificate };
    const target = {
      ...where,
      service: 'orderer' as const,
      mspId: ordering.mspId,
      msp,
      channels: [CHANNEL],
      from: 0,
      clientCertificate,
    };
    const warnings: unknown[] = [];
    const keyPair = new ClientKeyPair(target, { warn: (...line: unknown[]) => void warnings.push(line[1]) });
    const { signal } = new AbortController();
    const newest = async (): Promise<number> => {
      using connection = new BlockConnection(target, keyPair);
      return await connection.newest(CHANNEL, signal);
    };
    using open = new BlockConnection(target, keyPair);
    const blocks = open.blocks(CHANNEL, updates, signal);
    await blocks.next();

    const { fingerprint } = renew(ordering, pathsOf(ordering).node(orderer.host).tls, 'same');
    await expect.poll(() => shownAt(ordering, orderer.port), PATIENCE).toBe(fingerprint);
    expect(await shownAt(ordering, orderer.adminPort)).toBe(fingerprint);
    await update(orderer, anyChange);
    expect((await blocks.next()).value).toMatchObject({ number: updates });
    await blocks.return();

    writeFileSync(files.key, makeKey().export({ type: 'pkcs8', format: 'pem' }));
    expect([await newest(), await newest()]).toEqual([updates, updates]);
    expect(warnings).toEqual([KEPT]);
    const { pem } = renew(ordering, files, 'same');
    expect(await newest()).toBe(updates);
    expect(keyPair.read()?.certificate).toEqual(pem);
  });

  it('a consenter uses a certificate with a new key only after the configuration update, and rejoins the quorum without a restart', async () => {
    const { ordering } = nodes;
    const [first, second, renewed] = ordering.orderers as [OrdererLayout, OrdererLayout, OrdererLayout];
    const before = await shownAt(ordering, renewed.port);
    const { pem, fingerprint } = renew(ordering, pathsOf(ordering).node(renewed.host).tls, 'new');
    await expect.poll(() => nodes.lines(renewed.host, KEPT), PATIENCE).toHaveLength(1);
    expect(nodes.lines(renewed.host, KEPT)[0]?.['reason']).toContain(`server_tls_cert in channel ${CHANNEL}`);
    expect(await shownAt(ordering, renewed.port)).toBe(before);

    await update(
      first,
      valueChange(['Orderer'], 'ConsensusType', (bytes) => {
        const type = protos.ConsensusType.deserializeBinary(bytes);
        const metadata = protos.etcdraft.ConfigMetadata.deserializeBinary(type.getMetadata_asU8());
        const own = metadata.getConsentersList().find((one) => one.getPort() === renewed.port);
        own?.setClientTlsCert(pem);
        own?.setServerTlsCert(pem);
        type.setMetadata(metadata.serializeBinary());
        return type.serializeBinary();
      }),
    );
    await expect.poll(() => shownAt(ordering, renewed.port), PATIENCE).toBe(fingerprint);
    await orderers.get(second)?.stop();
    await update(renewed, anyChange);
    expect(await orderers.get(renewed)?.operations.health.run()).toEqual([]);
    expect(nodes.lines(renewed.host, KEPT)).toHaveLength(1);
  });
});
