import { hash, X509Certificate } from 'node:crypto';
import { hostOf, isLoopback } from '#base/address.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { isReachable } from '../decoders/fabricLog/record.ts';
import { ordererName, peerName } from '../decoders/fabricLog/rules/startup.ts';
import { readTexts } from './containerFiles.ts';
import type { ContainerKind } from './containerKind.ts';
import { CHAINS, type ContainerNode } from './containerNode.ts';
import { microfabNodes } from './microfab.ts';
import { type NodeSettings, readNodeSettings } from './nodeSettings.ts';
import type { Container, Platform } from './platform.ts';

/** The nodes in a container, named by the same rules as in their logs. It reads no key, and never rejects. */
export async function recogniseNodes(
  platform: Platform,
  container: Container,
  kind: ContainerKind,
): Promise<ContainerNode[]> {
  switch (kind) {
    case 'peer':
      return [await peerIn(platform, container)];
    case 'orderer':
      return [await ordererIn(platform, container)];
    case 'microfab':
      return microfabNodes(container);
    default:
      return [{ kind, name: container.workload, msp: null }];
  }
}

async function peerIn(platform: Platform, container: Container): Promise<ContainerNode> {
  const settings = await readNodeSettings(platform, container, 'core');
  const { text, path, isOn } = settings;
  const msp = text('peer.localMspId');
  const address = text('peer.gossip.externalEndpoint') ?? text('peer.address');
  const mspFolder = path('peer.mspConfigPath', 'msp');
  const tls = {
    roots: path('peer.tls.rootcert.file', 'tls/ca.crt'),
    certificate: path('peer.tls.cert.file', 'tls/server.crt'),
    key: path('peer.tls.key.file', 'tls/server.key'),
    isMutual: isOn('peer.tls.clientAuthRequired'),
  };
  return {
    kind: 'peer',
    name: peerName(text('peer.id'), msp, address) ?? ownerOf(container),
    msp: msp ?? null,
    ...(await certificateIn(platform, container, mspFolder)),
    address: address !== undefined && isReachable(address) ? address : undefined,
    couchDb: text('ledger.state.couchDBConfig.couchDBAddress'),
    operations: operationsOf(settings, 9443),
    ledger: {
      folder: `${path('peer.fileSystemPath', '/var/hyperledger/production')}/${CHAINS}`,
      port: portOf(text('peer.listenAddress'), 7051),
      mspFolder,
      tls: isOn('peer.tls.enabled') ? tls : null,
    },
  };
}

async function ordererIn(platform: Platform, container: Container): Promise<ContainerNode> {
  const settings = await readNodeSettings(platform, container, 'orderer');
  const { text, path } = settings;
  return {
    kind: 'orderer',
    name: ordererName((key) => text(`General.${key}`)) ?? ownerOf(container),
    msp: text('General.LocalMSPID') ?? null,
    ...(await certificateIn(platform, container, path('General.LocalMSPDir', 'msp'))),
    port: Number(text('General.ListenPort') ?? 7050),
    operations: operationsOf(settings, 8443),
  };
}

const operationsOf = ({ text, isOn }: NodeSettings, defaultPort: number) => ({
  port: portOf(text('operations.listenAddress'), defaultPort),
  listensOnLoopback: isLoopback(hostOf(text('operations.listenAddress') ?? '')),
  hasTls: isOn('operations.tls.enabled'),
  hasMetrics: text('metrics.provider') === 'prometheus',
});

const portOf = (address: string | undefined, fallback: number): number =>
  Number(/:(\d+)$/.exec(address ?? '')?.[1] ?? fallback);

/** Returns the name of the container's workload, because in Kubernetes the container itself is just called `peer`. */
const ownerOf = ({ workload }: Container): string => workload.split('/').at(-2) ?? workload;

async function certificateIn(
  platform: Platform,
  container: Container,
  mspFolder: string,
): Promise<Pick<ContainerNode, 'commonName' | 'fingerprint'>> {
  try {
    const [pem = ''] = await readTexts(platform, container, `${mspFolder}/signcerts`);
    const x509 = new X509Certificate(pem);
    return { commonName: [x509.toLegacyObject().subject.CN].flat().at(-1), fingerprint: fingerprintOf(x509) };
  } catch {
    return {};
  }
}

/** The fingerprint as in blocks, where the CA's signature has the low-S form. A CA nearly always uses the curve of its certificates. */
function fingerprintOf({ raw }: X509Certificate): string {
  try {
    const certificate = Certificate.fromDer(raw);
    return certificate.withLowS(certificate).fingerprint;
  } catch {
    return hash('sha256', raw, 'hex');
  }
}
