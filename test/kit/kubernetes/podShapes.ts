import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { V1Container, V1ObjectMeta, V1Volume } from '@kubernetes/client-node';
import type { MemberPaths } from '#localnet/material/materialPaths.ts';

export interface PodShape {
  readonly metadata: V1ObjectMeta & { readonly name: string };
  readonly spec: { readonly containers: V1Container[]; readonly volumes: V1Volume[] };
  /** Its ConfigMaps and Secrets. */
  readonly objects: readonly object[];
}

export interface ShapedNode {
  /** Begins with `peer` or `orderer`. */
  readonly host: string;
  readonly mspId: string;
  readonly material?: MemberPaths;
}

export const COUCHDB_PASSWORD = 'couch-not-a-real-secret';
const HASH = '7d9c6b5f4';

/** Bevel: a StatefulSet, a shell script, and keys that an init container copies. */
export function bevel(node: ShapedNode): PodShape {
  const { name, kind, start } = describe(node);
  const crypto = '/etc/hyperledger/fabric/crypto';
  const container = {
    name: kind === 'peer' ? name : 'fabric-orderer',
    command: ['sh', '-c', `echo starting && ${start}`],
  };
  return {
    metadata: {
      name: `${name}-0`,
      labels: { 'app.kubernetes.io/component': 'fabric', app: name },
      ownerReferences: [owner('StatefulSet', name)],
    },
    ...podOf(node, container, {
      msp: `${crypto}/msp`,
      roots: `${crypto}/msp/tlscacerts/tlsca.crt`,
      certificate: `${crypto}/tls/server.crt`,
    }),
  };
}

export function bevelOperator(node: ShapedNode): PodShape {
  const { name, kind, start } = describe(node);
  const tls = '/var/hyperledger/tls/server';
  const container = { name: kind, command: ['sh', '-c', `#!/bin/sh\necho starting\n${start}\n`] };
  return {
    metadata: ofDeployment(name, { app: kind === 'peer' ? 'hlf-peer' : 'hlf-ordnode', release: name }),
    ...podOf(node, container, {
      msp: '/var/hyperledger/msp',
      roots: `${tls}/cert/cacert.pem`,
      certificate: `${tls}/pair/tls.crt`,
    }),
  };
}

/** The command comes from the image, so the pod's spec does not show it. */
export function fabricOperator(node: ShapedNode): PodShape {
  const { name, kind } = describe(node);
  return {
    metadata: ofDeployment(name, { 'app.kubernetes.io/instance': `fabric${kind}`, app: name }),
    ...podOf(
      node,
      { name: kind },
      { msp: '/certs/msp', roots: '/certs/msp/tlscacerts/cacert-0.pem', certificate: '/certs/tls/signcerts/cert.pem' },
    ),
  };
}

function describe({ host }: ShapedNode) {
  const kind = host.startsWith('peer') ? 'peer' : 'orderer';
  return {
    name: host.replace('.example.com', '').replaceAll('.', '-'),
    kind,
    start: kind === 'peer' ? 'peer node start' : 'orderer',
  };
}

const owner = (kind: string, name: string) => ({
  apiVersion: 'apps/v1',
  kind,
  name,
  uid: randomUUID(),
  controller: true,
});

const ofDeployment = (name: string, labels: Record<string, string>) => ({
  name: `${name}-${HASH}-x2k4q`,
  labels: { ...labels, 'pod-template-hash': HASH },
  ownerReferences: [owner('ReplicaSet', `${name}-${HASH}`)],
});

type Paths = Readonly<Record<'msp' | 'roots' | 'certificate', string>>;

function podOf(
  node: ShapedNode,
  container: { name: string; command?: string[] },
  paths: Paths,
): Omit<PodShape, 'metadata'> {
  const { name, kind } = describe(node);
  const secrets = mountedFiles(node, paths).map(([path, file], index) => ({ name: `${name}-${index}`, path, file }));
  const password = (variable: string) => ({ name: variable, valueFrom: { secretKeyRef: { name, key: 'password' } } });
  const main = {
    ...container,
    image: `hyperledger/fabric-${kind}:2.5.9`,
    envFrom: [{ configMapRef: { name } }],
    env: [password('CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD')],
    resources: { limits: { memory: '512Mi' } },
    volumeMounts: secrets.map((one) => ({ name: one.name, mountPath: join(one.path, '..') })),
  };
  const couchdb = { name: 'couchdb', image: 'couchdb:3.3', env: [password('COUCHDB_PASSWORD')] };
  const proxy = { name: 'proxy', image: 'ghcr.io/hyperledger-labs/grpc-web', env: [password('PASSWORD')] };
  return {
    spec: {
      containers: [main, proxy, ...(kind === 'peer' ? [couchdb] : [])],
      volumes: secrets.map((one) => ({ name: one.name, secret: { secretName: one.name } })),
    },
    objects: [
      { kind: 'ConfigMap', metadata: { name }, data: settingsOf(node, paths) },
      { kind: 'Secret', metadata: { name }, stringData: { password: COUCHDB_PASSWORD } },
      ...secrets.map((one) => ({
        kind: 'Secret',
        metadata: { name: one.name },
        stringData: { [one.path.split('/').at(-1)!]: readFileSync(one.file, 'utf8') },
      })),
    ],
  };
}

function settingsOf(node: ShapedNode, { msp, roots, certificate }: Paths): Record<string, string> {
  if (describe(node).kind === 'orderer') {
    return {
      ORDERER_GENERAL_LOCALMSPID: node.mspId,
      ORDERER_GENERAL_LOCALMSPDIR: msp,
      ORDERER_OPERATIONS_LISTENADDRESS: '0.0.0.0:9443',
    };
  }
  return {
    CORE_PEER_ID: node.host,
    CORE_PEER_LOCALMSPID: node.mspId,
    CORE_PEER_LISTENADDRESS: '0.0.0.0:7051',
    CORE_PEER_MSPCONFIGPATH: msp,
    CORE_PEER_TLS_ENABLED: 'true',
    CORE_PEER_TLS_ROOTCERT_FILE: roots,
    CORE_PEER_TLS_CERT_FILE: certificate,
    CORE_OPERATIONS_LISTENADDRESS: '0.0.0.0:9443',
    CORE_METRICS_PROVIDER: 'prometheus',
  };
}

function mountedFiles({ material }: ShapedNode, { msp, roots, certificate }: Paths): [inPod: string, here: string][] {
  if (material === undefined) {
    return [];
  }
  const onlyIn = (folder: string) => join(material.msp, folder, readdirSync(join(material.msp, folder))[0]!);
  return [
    [`${msp}/signcerts/cert.pem`, onlyIn('signcerts')],
    [`${msp}/keystore/key.pem`, onlyIn('keystore')],
    [roots, material.tls.ca],
    [certificate, material.tls.certificate],
  ];
}
