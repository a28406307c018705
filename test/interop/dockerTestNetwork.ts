import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Client, credentials } from '@grpc/grpc-js';
import { connect, type Contract, type Gateway, hash } from '@hyperledger/fabric-gateway';
import { stringify } from 'yaml';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import type { DockerEngine } from '../kit/container/dockerEngine.ts';
import { CHECKOUT, HOST_MOUNTS, importHostImage, importPrograms } from '../kit/container/hostImage.ts';
import { requireProgram } from '../kit/setup/needs.ts';
import { writeBuilder } from './goPeerConfig.ts';
import { type GoTools, PROGRAMS } from './goTools.ts';
import { goService } from './replaySamples.ts';
import { until } from './until.ts';

export const [ORDERER, PEER1, PEER2] = [
  'orderer.example.com',
  'peer0.org1.example.com',
  'peer0.org2.example.com',
] as const;
export const NODES = [ORDERER, PEER1, PEER2];
const ORGS = [1, 2] as const;
type Org = (typeof ORGS)[number];
const PORTS = { 1: 7051, 2: 9051 };
const chaincodeOf = (org: Org) => `peer0org${org}_basic_ccaas`;
const STEP_MS = 300_000;
const HOST_IMAGE = 'host';

/** The settings that the official image's `orderer.yaml` has in addition to the environment variables. */
const ORDERER_YAML = {
  // These sections must exist, because environment variables override only the sections that the file has.
  General: { TLS: { Enabled: false }, Cluster: { SendBufferSize: 100 } },
  Operations: { ListenAddress: '127.0.0.1:8443' },
  Metrics: { Provider: 'disabled' },
  FileLedger: { Location: '/var/hyperledger/production/orderer' },
  Admin: { TLS: { ClientAuthRequired: true } },
  ChannelParticipation: { MaxRequestBodySize: '1 MB' },
  Consensus: {
    WALDir: '/var/hyperledger/production/orderer/etcdraft/wal',
    SnapDir: '/var/hyperledger/production/orderer/etcdraft/snapshot',
  },
};

/**
 * The unchanged test network of FABRIC_SAMPLES, run by its own scripts. Its images are made of the given programs.
 *
 * Its chaincode `basic` is either the tutorial's (`deployCCAAS`), or `localnet/sample` for a client of the gateway (`upWithSample`).
 */
export class DockerTestNetwork implements Disposable {
  readonly #engine: DockerEngine;
  readonly #tools: GoTools;
  readonly #packageIds = new Map<Org, string>();
  #connection: { readonly client: Client; readonly gateway: Gateway } | undefined;

  private constructor(engine: DockerEngine, tools: GoTools) {
    this.#engine = engine;
    this.#tools = tools;
  }

  /** Does what Fabric's `install-fabric.sh` does. No container runs yet. */
  static async install(engine: DockerEngine, tools: GoTools): Promise<DockerTestNetwork> {
    const network = new DockerTestNetwork(engine, tools);
    cpSync(join(process.env['FABRIC_SAMPLES']!, 'test-network'), network.path(), { recursive: true });
    cpSync(network.path('compose/docker/peercfg'), network.path('../config'), { recursive: true });
    mkdirSync(network.path('../bin'));
    for (const program of [
      ...PROGRAMS.map((one) => tools.path(one)),
      ...['docker-compose', 'jq'].map((one) => requireProgram(one)),
    ]) {
      symlinkSync(program, network.path('../bin', basename(program)));
    }
    const root = engine.path('image');
    const changes = ['ENV FABRIC_CFG_PATH=/etc/hyperledger/fabric', 'VOLUME /etc/hyperledger/fabric /var/hyperledger'];
    writeBuilder(join(root, 'opt/hyperledger/ccaas_builder'));
    await importPrograms(engine, 'hyperledger/fabric-peer', { root, programs: [tools.path('peer')], changes });
    mkdirSync(join(root, 'etc/hyperledger/fabric'), { recursive: true });
    writeFileSync(join(root, 'etc/hyperledger/fabric/orderer.yaml'), stringify(ORDERER_YAML));
    await importPrograms(engine, 'hyperledger/fabric-orderer', { root, programs: [tools.path('orderer')], changes });
    await importPrograms(engine, 'busybox', { root });
    await importHostImage(engine, engine.folder, HOST_IMAGE);
    return network;
  }

  path(...names: readonly string[]): string {
    return this.#engine.path('fabric-samples/test-network', ...names);
  }

  /** Runs a script such as `network.sh` in its folder. */
  script(name: string, ...args: readonly string[]): Promise<string> {
    const path = this.path(name);
    return this.#engine.inside(['env', `--chdir=${dirname(path)}`, path, ...args]);
  }

  /** Deploys the tutorial's chaincode. Its own Dockerfile needs a registry, so it is compiled beforehand. */
  async deployCCAAS(): Promise<void> {
    const folder = this.path('../chaincode-external');
    if (!existsSync(folder)) {
      cpSync(join(process.env['FABRIC_SAMPLES']!, 'asset-transfer-basic/chaincode-external'), folder, {
        recursive: true,
      });
      const { command } = await goService(folder);
      await importPrograms(this.#engine, 'compiled', { root: this.#engine.path('image'), programs: command });
      writeFileSync(join(folder, 'Dockerfile'), `FROM compiled\nCMD ["${basename(command[0])}"]\n`);
      writeFileSync(join(folder, '.dockerignore'), '*\n');
    }
    await this.script('network.sh', 'deployCCAAS', '-ccn', 'basic', '-ccp', folder);
  }

  /** The tutorial's `peer chaincode invoke`, which both organisations endorse. It waits for the commit. */
  invoke(...args: readonly string[]): Promise<string> {
    return this.peer(
      1,
      'chaincode',
      'invoke',
      ...this.#orderer(),
      ...this.#endorsers(),
      '--waitForEvent',
      ...callOf(args),
    );
  }

  query(org: Org, ...args: readonly string[]): Promise<string> {
    return this.peer(org, 'chaincode', 'query', ...callOf(args));
  }

  /** Starts the network with new keys, and deploys the sample chaincode. */
  async upWithSample(): Promise<void> {
    await this.script('network.sh', 'up');
    for (const org of ORGS) {
      await retried(() => this.peer(org, 'channel', 'list'));
      const file = this.path(`basic${org}.tgz`);
      const connection = { address: `${chaincodeOf(org)}:9999`, dial_timeout: '10s' };
      writeFileSync(file, await createPackage({ label: 'basic_1.0', type: 'ccaas', connection }));
      await this.peer(org, 'lifecycle', 'chaincode', 'install', file);
      this.#packageIds.set(org, await this.peer(org, 'lifecycle', 'chaincode', 'calculatepackageid', file));
    }
    await this.startChaincode();
    await this.#connect();
  }

  /** Starts the chaincode containers, which remove themselves when they stop. */
  async startChaincode(): Promise<void> {
    for (const [org, id] of this.#packageIds) {
      const variables = ['CHAINCODE_SERVER_ADDRESS=0.0.0.0:9999', `CHAINCODE_ID=${id}`, `CORE_CHAINCODE_ID_NAME=${id}`];
      const options = [
        '--detach',
        `--name=${chaincodeOf(org)}`,
        '--network=fabric_test',
        '--rm',
        '--init',
        `--workdir=${CHECKOUT}/localnet/sample`,
        ...variables.map((one) => `--env=${one}`),
      ];
      const server = [
        `${CHECKOUT}/node_modules/fabric-shim/cli.js`,
        'server',
        '--chaincode-address=0.0.0.0:9999',
        `--chaincode-id=${id}`,
      ];
      await this.#engine.run('run', ...options, ...HOST_MOUNTS, HOST_IMAGE, 'node', ...server);
    }
  }

  /** Creates a channel, and commits the sample on it. */
  async createChannel(channel: string): Promise<void> {
    await this.script('network.sh', 'createChannel', '-c', channel);
    const definition = [...this.#orderer(), '-C', channel, '--name=basic', '--version=1.0', '--sequence=1'];
    await Promise.all(
      ORGS.map(async (org) => {
        await retried(() =>
          this.peer(
            org,
            'lifecycle',
            'chaincode',
            'approveformyorg',
            ...definition,
            `--package-id=${this.#packageIds.get(org)}`,
          ),
        );
      }),
    );
    await retried(() => this.peer(1, 'lifecycle', 'chaincode', 'commit', ...definition, ...this.#endorsers()));
    await this.untilWorking(channel);
  }

  /** Waits until a transaction succeeds. */
  untilWorking(channel: string): Promise<void> {
    return retried(() => this.contract(channel).submitTransaction('Wait', 'probe', '0'));
  }

  /** Returns the sample contract for User1 of Org1. */
  contract(channel: string): Contract {
    return this.#connection!.gateway.getNetwork(channel).getContract('basic');
  }

  /** The command `peer`, as an organisation's administrator. */
  peer(org: Org, ...args: readonly string[]): Promise<string> {
    return this.#engine.inside([this.#tools.path('peer'), ...args], {
      FABRIC_CFG_PATH: this.path('compose/docker/peercfg'),
      CORE_PEER_ADDRESS: `localhost:${PORTS[org]}`,
      CORE_PEER_LOCALMSPID: `Org${org}MSP`,
      CORE_PEER_MSPCONFIGPATH: this.#mspOf(org, 'Admin'),
      CORE_PEER_TLS_ENABLED: 'true',
      CORE_PEER_TLS_ROOTCERT_FILE: this.#rootsOf(org),
    });
  }

  /** Limits a peer to 64 MiB, and sends it a package that does not fit. */
  async killByMemoryLimit(org: Org): Promise<void> {
    const [host, file] = [`peer0.org${org}.example.com`, this.path('large.tgz')];
    await retried(() => this.#engine.run('update', '--memory=64m', '--memory-swap=64m', host));
    writeFileSync(file, Buffer.alloc(80 << 20));
    await this.peer(org, 'lifecycle', 'chaincode', 'install', file).catch(() => {});
    await this.#engine.run('wait', host);
  }

  /** Deletes containers, volumes and keys. */
  async down(): Promise<void> {
    this[Symbol.dispose]();
    // Remove the chaincode containers first, because `network.sh down` leaves them running.
    await this.#engine.run('rm', '--force', ...ORGS.map(chaincodeOf));
    await this.script('network.sh', 'down');
  }

  [Symbol.dispose](): void {
    this.#connection?.client.close();
  }

  #orderer(): string[] {
    const roots = this.path('organizations/ordererOrganizations/example.com/tlsca/tlsca.example.com-cert.pem');
    return ['-o', 'localhost:7050', '--tls', `--cafile=${roots}`];
  }

  #endorsers(): string[] {
    return ORGS.flatMap((org) => [
      `--peerAddresses=localhost:${PORTS[org]}`,
      `--tlsRootCertFiles=${this.#rootsOf(org)}`,
    ]);
  }

  async #connect(): Promise<void> {
    const client = new Client(
      await this.#engine.forward(PORTS[1]),
      credentials.createSsl(readFileSync(this.#rootsOf(1))),
      {
        'grpc.ssl_target_name_override': PEER1,
        'grpc.max_reconnect_backoff_ms': 1000,
      },
    );
    const signer = readSigner(this.#mspOf(1, 'User1'), 'Org1MSP');
    const identity = { mspId: signer.mspId, credentials: IdentityView.fromBytes(signer.identity).idBytes };
    this.#connection = {
      client,
      gateway: connect({ client, identity, signer: (message) => signer.sign(message), hash: hash.none }),
    };
  }

  #rootsOf(org: Org): string {
    return this.path(
      `organizations/peerOrganizations/org${org}.example.com/tlsca/tlsca.org${org}.example.com-cert.pem`,
    );
  }

  #mspOf(org: Org, user: string): string {
    return this.path(`organizations/peerOrganizations/org${org}.example.com/users/${user}@org${org}.example.com/msp`);
  }
}

const retried = (step: () => Promise<unknown>): Promise<void> =>
  until('a step of the test network succeeds', () => step().then(() => true), STEP_MS);

const callOf = (Args: readonly string[]) => ['-C', 'mychannel', '-n', 'basic', '-c', JSON.stringify({ Args })];
