import { hostOf } from '#base/address.ts';
import type { ContainerNode } from './containerNode.ts';
import type { Container } from './platform.ts';

interface Peer {
  readonly host: { readonly container: Container };
  readonly node: ContainerNode;
}

/** The peer that a CouchDB or a chaincode serves; undefined unless exactly one peer matches. */
export function servedPeer<T extends Peer>(service: Container, kind: string, peers: readonly T[]): T | undefined {
  const serves = ({ host, node }: Peer) =>
    (podOf(service) !== undefined && podOf(service) === podOf(host.container)) ||
    (kind === 'couchdb' ? isAt(service, node.couchDb) : isNamedAfter(service, node));
  const served = peers.filter(serves);
  return kind !== 'ca' && new Set(served.map(({ node }) => node.name)).size === 1 ? served.at(-1) : undefined;
}

/** Whether a container mentions Fabric. Other applications use CouchDB too, and FTL must not read their logs. */
export const mentionsFabric = ({ name, image, labels }: Container): boolean =>
  /fabric|fablo|hlf|peer\d/i.test([name, image, ...Object.values(labels)].join(' '));

const podOf = ({ name }: Container): string | undefined => name.split('/').at(-2);

function isAt({ workload, labels }: Container, address: string | undefined): boolean {
  // The workload of a pod is `NAME/CONTAINER` or `NAME.NAMESPACE/CONTAINER`.
  return (
    address !== undefined &&
    [workload.split('/')[0], workload.replace(/\..*\/.*/, ''), labels['com.docker.compose.service']].includes(
      hostOf(address),
    )
  );
}

/** A peer names its containers `NETWORK-PEERID-LABEL-HASH`, Fablo `ccaas_PEER_…`, and the test network `peer0org1_NAME_ccaas`. */
function isNamedAfter({ name }: Container, peer: ContainerNode): boolean {
  const [id = ''] = peer.name.split('@');
  return name.includes(`-${id}-`) || name.includes(`_${id}_`) || name.startsWith(`${id.split('.', 2).join('')}_`);
}

/** The values of these variables are removed from raw logs. */
export const SECRET_VARIABLES = [
  'COUCHDB_PASSWORD',
  'COUCHDB_SECRET',
  'CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD',
  'CORE_PEER_BCCSP_PKCS11_PIN',
  'ORDERER_GENERAL_BCCSP_PKCS11_PIN',
  'ORDERER_KAFKA_SASLPLAIN_PASSWORD',
  'FABRIC_CA_SERVER_BCCSP_PKCS11_PIN',
  'FABRIC_CA_SERVER_DB_DATASOURCE',
  'AWS_SECRET_ACCESS_KEY',
];
