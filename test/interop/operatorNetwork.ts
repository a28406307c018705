import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, credentials } from '@grpc/grpc-js';
import { connect, type Contract, hash } from '@hyperledger/fabric-gateway';
import { stringify } from 'yaml';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import type { RealCluster } from '../kit/kubernetes/realCluster.ts';
import { BUILDER } from './clusterImages.ts';
import { capabilities, meta, metaPolicies } from './goMaterial.ts';
import type { GoTools } from './goTools.ts';
import { until } from './until.ts';

export const PEERS = ['org1-peer0', 'org1-peer1', 'org2-peer0'] as const;
export const ORDERERS = ['ord-node1', 'ord-node2', 'ord-node3'] as const;
export const NODES = [...PEERS, ...ORDERERS];
export const CHANNEL = 'demo';
export type Release = (typeof NODES)[number];

const ORGANIZATIONS = { org1: 'Org1MSP', org2: 'Org2MSP', ord: 'OrdererMSP' } as const;
type Organization = keyof typeof ORGANIZATIONS;
const organizationOf = (node: Release) => node.split('-')[0] as Organization;
export const mspOf = (node: Release): string => ORGANIZATIONS[organizationOf(node)];
const kindOf = (organization: Organization) => (organization === 'ord' ? 'orderer' : 'peer');
const STEP_MS = 300_000;
/** Without a CPU request, a pod fails its probes on a busy machine. */
const RESOURCES = { requests: { cpu: '150m' } };

/**
 * Three peers and three orderers from the unchanged charts of BEVEL_OPERATOR_FABRIC, with the values that the operator fills in. As in its
 * README, every peer's certificate has the common name `peer`, and every orderer's `orderer`. The chaincode `assets` is `localnet/sample`.
 */
export class OperatorNetwork implements Disposable {
  readonly namespace: string;
  readonly #cluster: RealCluster;
  readonly #tools: GoTools;
  /** Keys and blocks. The pod `admin` has them as its working folder. */
  readonly #material: ReturnType<RealCluster['sharedFolder']>;
  #client: Client | undefined;

  constructor(cluster: RealCluster, tools: GoTools, namespace: string) {
    this.#cluster = cluster;
    this.#tools = tools;
    this.namespace = namespace;
    this.#material = cluster.sharedFolder(`${namespace}-material`);
  }

  /** Starts the nodes, and waits until they are ready. */
  async up(): Promise<void> {
    await this.#enrol();
    await this.kubectl('create', 'namespace', this.namespace);
    const charts = join(process.env['BEVEL_OPERATOR_FABRIC']!, 'charts');
    await this.#cluster.apply(
      this.namespace,
      ...NODES.map((node) => this.#cluster.volumeFor(this.namespace, node)),
      ...PEERS.map((peer) => service(peer, { app: 'hlf-peer', release: peer }, 7051)),
    );
    for (const orderer of ORDERERS) {
      await this.#cluster.install(this.namespace, orderer, join(charts, 'hlf-ordnode'), this.#ordererValues(orderer));
    }
    for (const peer of PEERS) {
      await this.#cluster.install(this.namespace, peer, join(charts, 'hlf-peer'), this.#peerValues(peer));
    }
    await this.#cluster.apply(this.namespace, this.#adminPod());
    await this.kubectl('wait', '--for=condition=Ready', 'pod', '--all', '--timeout=300s');
  }

  /** Joins all nodes, and commits the chaincode, which runs from the image of this tag. */
  async createChannel(tag: string): Promise<void> {
    writeFileSync(this.#path('configtx.yaml'), stringify(this.#configtx(), { aliasDuplicateObjects: false }));
    const profile = ['-configPath', this.#path(), '-profile', CHANNEL, '-channelID', CHANNEL];
    await this.#tools.run('configtxgen', [...profile, '-outputBlock', this.#path('genesis.block')]);
    const connection = { address: `assets.${this.namespace}:9999`, dial_timeout: '10s' };
    const archive = await createPackage({ label: 'assets', type: 'ccaas', connection });
    const id = `assets:${createHash('sha256').update(archive).digest('hex')}`;
    writeFileSync(this.#path('assets.tgz'), archive);
    execFileSync('chmod', ['-R', 'a+rX', this.#path()]);
    await this.#cluster.apply(this.namespace, chaincodePod(tag, id), service('assets', { app: 'assets' }, 9999));
    for (const orderer of ORDERERS) {
      const tls = `--ca-file=${orderer}/tls/ca.crt --client-cert=${orderer}/tls/server.crt --client-key=${orderer}/tls/server.key`;
      await this.#admin(`osnadmin channel join -c ${CHANNEL} -b genesis.block -o ${this.#hostOf(orderer)}:7053 ${tls}`);
    }
    await this.kubectl('wait', '--for=condition=Ready', 'pod/assets', '--timeout=300s');
    for (const peer of PEERS) {
      await this.peer(peer, 'lifecycle chaincode install assets.tgz');
      await this.peer(peer, 'channel join -b genesis.block');
    }
    const orderer = `-o ${this.#hostOf(ORDERERS[0])}:7050 --tls --cafile=/material/${ORDERERS[0]}/tls/ca.crt`;
    const definition = `${orderer} -C ${CHANNEL} --name=assets --version=1 --sequence=1 --waitForEventTimeout=120s`;
    const endorsers = [PEERS[0], PEERS[2]];
    for (const peer of endorsers) {
      await this.peer(peer, `lifecycle chaincode approveformyorg ${definition} --package-id=${id}`);
    }
    const addresses = endorsers.map(
      (peer) => `--peerAddresses=${this.#hostOf(peer)}:7051 --tlsRootCertFiles=${peer}/tls/ca.crt`,
    );
    const approvedBy = (peer: Release) =>
      this.peer(peer, `lifecycle chaincode checkcommitreadiness -C ${CHANNEL} --name=assets --version=1 --sequence=1`);
    await until('the peers have both approvals', async () => !(await approvedBy(PEERS[0])).includes('false'), STEP_MS);
    await this.peer(PEERS[0], `lifecycle chaincode commit ${definition} ${addresses.join(' ')}`);
  }

  /** Through the gateway of the first peer, as a user of Org1. */
  async connect(tag: string): Promise<Contract> {
    const [peer] = PEERS;
    this.#client = new Client(
      await this.#cluster.publish(this.#hostOf(peer), 7051, `fabric-ftl:${tag}`),
      credentials.createSsl(readFileSync(this.#path(peer, 'tls/ca.crt'))),
      { 'grpc.ssl_target_name_override': this.#hostOf(peer) },
    );
    const signer = readSigner(this.#path(userMsp('org1', 'User1')), mspOf(peer));
    const identity = { mspId: signer.mspId, credentials: IdentityView.fromBytes(signer.identity).idBytes };
    const gateway = connect({
      client: this.#client,
      identity,
      signer: (message) => signer.sign(message),
      hash: hash.none,
    });
    return gateway.getNetwork(CHANNEL).getContract('assets');
  }

  kubectl(...args: readonly string[]): Promise<string> {
    return this.#cluster.kubectl('--namespace', this.namespace, ...args);
  }

  /** The command `peer`, as the administrator of a peer's organisation. */
  peer(peer: Release, command: string): Promise<string> {
    const variables = [
      `CORE_PEER_ADDRESS=${this.#hostOf(peer)}:7051`,
      `CORE_PEER_LOCALMSPID=${mspOf(peer)}`,
      `CORE_PEER_MSPCONFIGPATH=/material/${userMsp(organizationOf(peer), 'Admin')}`,
      `CORE_PEER_TLS_ENABLED=true CORE_PEER_TLS_ROOTCERT_FILE=/material/${peer}/tls/ca.crt`,
    ];
    return this.#admin(`${variables.join(' ')} peer ${command}`);
  }

  /** Waits until the node's only pod is ready and of the latest revision. */
  async rolledOut(node: Release): Promise<void> {
    await this.kubectl('rollout', 'status', `deployment/${node}`, '--timeout=300s');
  }

  /** Restarts the nodes by a rollout. The cluster is cordoned until all old pods have been gone for `awayMs`. */
  async rollOutSlowly(nodes: readonly Release[], awayMs: number): Promise<void> {
    const namesOf = async (...args: readonly string[]) =>
      (await this.kubectl('get', ...args, '-o=name')).trim().split('\n');
    const machines = await namesOf('node');
    const pods = await namesOf('pod', `--selector=release in (${nodes.join()})`);
    await this.kubectl('cordon', ...machines);
    try {
      await this.kubectl('rollout', 'restart', ...nodes.map((node) => `deployment/${node}`));
      await this.kubectl('wait', '--for=delete', ...pods, '--timeout=300s');
      await sleep(awayMs);
    } finally {
      await this.kubectl('uncordon', ...machines);
    }
    for (const node of nodes) {
      await this.rolledOut(node);
    }
  }

  /** Writes more than the peer's limit of ephemeral storage, and waits for the pod that replaces it. */
  async evict(peer: Release): Promise<void> {
    const pod = await this.kubectl(
      'get',
      'pod',
      `--selector=release=${peer}`,
      '--field-selector=status.phase=Running',
      '-o=name',
    );
    await this.kubectl('exec', pod, '--', 'dd', 'if=/dev/zero', 'of=/tmp/large', 'bs=1M', 'count=60');
    await this.kubectl('wait', pod, '--for=jsonpath={.status.reason}=Evicted', '--timeout=300s');
    await this.rolledOut(peer);
    // The evicted pod would block the next rollout.
    await this.kubectl('delete', pod);
  }

  /** Names a TLS certificate that does not exist, and waits for the second restart. */
  async startCrashLoop(peer: Release): Promise<void> {
    await this.kubectl('set', 'env', `deployment/${peer}`, 'CORE_PEER_TLS_CERT_FILE=/missing/tls.crt');
    const restarts = ['get', 'pod', `--selector=release=${peer}`, '-o=jsonpath={..restartCount}'];
    const isLooping = async () => (await this.kubectl(...restarts)).split(' ').some((count) => Number(count) >= 2);
    await until(`${peer} restarts twice`, isLooping, STEP_MS, 2000);
  }

  async endCrashLoop(peer: Release): Promise<void> {
    await this.kubectl('set', 'env', `deployment/${peer}`, 'CORE_PEER_TLS_CERT_FILE-');
    await this.rolledOut(peer);
  }

  /** Waits until the pods are gone, or ready. */
  async scale(replicas: 0 | 1, ...nodes: readonly Release[]): Promise<void> {
    await this.kubectl('scale', `--replicas=${replicas}`, ...nodes.map((node) => `deployment/${node}`));
    for (const node of nodes) {
      await (replicas === 0
        ? this.kubectl('wait', '--for=delete', 'pod', `--selector=release=${node}`, '--timeout=300s')
        : this.rolledOut(node));
    }
  }

  /** The orderer that reports itself as the leader. */
  async leader(): Promise<Release> {
    for (const orderer of ORDERERS) {
      const metrics = await this.#admin(`wget -q -O - http://${this.#hostOf(orderer)}:9443/metrics`);
      if (/^consensus_etcdraft_is_leader\S* 1$/m.test(metrics)) {
        return orderer;
      }
    }
    throw new Error('no orderer is the leader');
  }

  /** The leaders that other orderers have logged as lost since a time. */
  async lostLeaders(since: Date): Promise<Release[]> {
    const selector = `--selector=release in (${ORDERERS.join()})`;
    const logs = await this.kubectl('logs', selector, '--tail=-1', `--since-time=${since.toISOString()}`);
    return ORDERERS.filter((_, index) => logs.includes(`lost leader ${index + 1} `));
  }

  /** Removes the network from a cluster that keeps running. */
  async down(): Promise<void> {
    await this.kubectl('delete', 'namespace', this.namespace, '--ignore-not-found', '--wait=false');
  }

  [Symbol.dispose](): void {
    this.#client?.close();
  }

  #hostOf(node: Release): string {
    return `${node}.${this.namespace}`;
  }

  #path(...names: readonly string[]): string {
    return join(this.#material.path, ...names);
  }

  #admin(command: string): Promise<string> {
    return this.kubectl('exec', 'admin', '--', 'sh', '-c', command);
  }

  /** cryptogen names a node's folder after its common name, so it makes one node at a time. */
  async #enrol(): Promise<void> {
    for (const node of NODES) {
      const organization = organizationOf(node);
      const kind = kindOf(organization);
      const Specs = [{ Hostname: node, CommonName: kind, SANS: [this.#hostOf(node)] }];
      const entry = { Name: organization, Domain: organization, EnableNodeOUs: true, Specs, Users: { Count: 1 } };
      writeFileSync(
        this.#path('cryptogen.yaml'),
        stringify({ [kind === 'peer' ? 'PeerOrgs' : 'OrdererOrgs']: [entry] }),
      );
      await this.#tools.run('cryptogen', ['extend', '--config', this.#path('cryptogen.yaml'), '--input', this.#path()]);
      renameSync(this.#path(folderOf(organization), `${kind}s`, kind), this.#path(node));
    }
    writeFileSync(
      this.#path('core.yaml'),
      stringify({
        peer: { BCCSP: { Default: 'SW', SW: { Hash: 'SHA2', Security: 256 } }, client: { connTimeout: '30s' } },
      }),
    );
  }

  #nodeValues(node: Release) {
    const read = (path: string) => readFileSync(this.#path(node, path), 'utf8');
    const onlyFileOf = (folder: string) => read(join(folder, readdirSync(this.#path(node, folder))[0]!));
    return {
      fullnameOverride: node,
      image: { tag: this.#tools.release },
      cert: onlyFileOf('msp/signcerts'),
      key: onlyFileOf('msp/keystore'),
      cacert: onlyFileOf('msp/cacerts'),
      tls: { cert: read('tls/server.crt'), key: read('tls/server.key') },
      tlsrootcert: read('tls/ca.crt'),
    };
  }

  #peerValues(peer: Release): object {
    const values = this.#nodeValues(peer);
    const endpoint = `${this.#hostOf(peer)}:7051`;
    return {
      ...values,
      opsTLS: values.tls,
      externalHost: endpoint,
      rbac: { ns: this.namespace },
      peer: {
        mspID: mspOf(peer),
        gossip: {
          endpoint,
          externalEndpoint: endpoint,
          bootstrap: endpoint,
          orgLeader: true,
          useLeaderElection: false,
        },
      },
      externalBuilders: [{ name: 'ccaas_builder', path: BUILDER }],
      dockerSocketPath: '',
      logging: { level: 'info' },
      resources: { peer: { ...RESOURCES, limits: { 'ephemeral-storage': '50Mi' } } },
    };
  }

  #ordererValues(orderer: Release): object {
    const values = this.#nodeValues(orderer);
    return {
      ...values,
      channelParticipationEnabled: true,
      admin: { ...values.tls, rootCAs: values.tlsrootcert, clientRootCAs: values.tlsrootcert },
      ord: { type: 'etcdraft', mspID: mspOf(orderer), tls: { server: { enabled: true }, client: { enabled: false } } },
      clientcerts: { 'cert.pem': values.tlsrootcert },
      persistence: { enabled: true, accessMode: 'ReadWriteOnce', size: '1Gi' },
      service: { type: 'ClusterIP', port: 7050, portOperations: 9443 },
      traefik: { hosts: [] },
      adminTraefik: { hosts: [] },
      resources: RESOURCES,
    };
  }

  #adminPod(): object {
    return podOf(
      'admin',
      {
        image: `hyperledger/fabric-tools:${this.#tools.release}`,
        command: ['sleep', '2147483647'],
        workingDir: '/material',
        volumeMounts: [{ name: 'material', mountPath: '/material' }],
      },
      [{ name: 'material', hostPath: { path: this.#material.hostPath } }],
    );
  }

  #configtx(): object {
    const entry = (organization: Organization, more: object) => {
      const mspId = ORGANIZATIONS[organization];
      const signed = (role: string) => ({ Type: 'Signature', Rule: `OR('${mspId}.${role}')` });
      const Policies = {
        Readers: signed('member'),
        Writers: signed('member'),
        Admins: signed('admin'),
        Endorsement: signed('peer'),
      };
      return { Name: mspId, ID: mspId, MSPDir: this.#path(folderOf(organization), 'msp'), Policies, ...more };
    };
    const Consenters = ORDERERS.map((orderer) => {
      const certificate = this.#path(orderer, 'tls/server.crt');
      return { Host: this.#hostOf(orderer), Port: 7050, ClientTLSCert: certificate, ServerTLSCert: certificate };
    });
    const Policies = metaPolicies('MAJORITY Admins');
    const Orderer = {
      ...capabilities('V2_0'),
      OrdererType: 'etcdraft',
      EtcdRaft: { Consenters },
      BatchTimeout: '500ms',
      Organizations: [entry('ord', { OrdererEndpoints: ORDERERS.map((orderer) => `${this.#hostOf(orderer)}:7050`) })],
      Policies: { ...Policies, BlockValidation: meta('ANY Writers') },
    };
    const majority = meta('MAJORITY Endorsement');
    const Application = {
      ...capabilities('V2_5'),
      Organizations: [PEERS[0], PEERS[2]].map((peer) =>
        entry(organizationOf(peer), { AnchorPeers: [{ Host: this.#hostOf(peer), Port: 7051 }] }),
      ),
      Policies: { ...Policies, LifecycleEndorsement: majority, Endorsement: majority },
    };
    return { Profiles: { [CHANNEL]: { ...capabilities('V2_0'), Policies, Orderer, Application } } };
  }
}

const folderOf = (organization: Organization) => `${kindOf(organization)}Organizations/${organization}`;
const userMsp = (organization: Organization, user: string) =>
  `${folderOf(organization)}/users/${user}@${organization}/msp`;

function service(name: string, selector: object, port: number): object {
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector, ports: [{ port }] } };
}

function podOf(name: string, container: object, volumes: readonly object[] = []): object {
  const containers = [{ name, resources: { requests: { cpu: '100m' } }, ...container }];
  const spec = { containers, volumes, terminationGracePeriodSeconds: 1 };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } }, spec };
}

function chaincodePod(tag: string, id: string): object {
  return podOf('assets', {
    image: `fabric-ftl:${tag}`,
    workingDir: '/app/localnet/sample',
    command: ['node', '/app/node_modules/fabric-shim/cli.js', 'server'],
    args: ['--chaincode-address=0.0.0.0:9999', `--chaincode-id=${id}`],
    env: [
      { name: 'CHAINCODE_SERVER_ADDRESS', value: '0.0.0.0:9999' },
      { name: 'CHAINCODE_ID', value: id },
    ],
    readinessProbe: { tcpSocket: { port: 9999 }, periodSeconds: 3 },
  });
}
