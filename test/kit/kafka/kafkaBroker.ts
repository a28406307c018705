import { execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, mkdtempSync, openSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { freePorts, HOST } from '#localnet/ports.ts';
import { type TlsMaterial, tlsMaterial } from '../organization/tlsMaterial.ts';
import { findJdk, OLDEST_JAVA, QUICK_JAVA } from '../processes/javaPrograms.ts';
import { OrphanGuard } from '../processes/orphanGuard.ts';
import { kafkaJars } from './kafkaDistribution.ts';

/** The listeners that authenticate clients. Addresses are `host:port`. */
export interface SecuredListeners {
  /** TLS with a client certificate. */
  readonly mutualTls: string;
  /** TLS, then SASL with PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512. */
  readonly sasl: string;
  readonly material: TlsMaterial;
  readonly user: string;
  readonly password: string;
}

export interface KafkaBrokerOptions {
  /** Whether it also has the `secured` listeners. */
  readonly secured?: boolean;
  /** Runs it with all of Java's compilers, for measurements. By default, it is tuned to use little CPU in a short run. */
  readonly optimising?: boolean;
  /** After this long without a heartbeat, a broker loses its partitions. A restart after a kill waits as long. Default: 4 seconds. */
  readonly sessionMs?: number;
}

const LONGEST_START_MS = 180_000;
const LISTENERS = 4;
const STARTED = 'Kafka Server started';
const SCRAM = ['SCRAM-SHA-256', 'SCRAM-SHA-512'];
/** Skipping bytecode verification is safe, because the checksum of the jars is pinned. */
const QUICK = [...QUICK_JAVA, '-XX:+UnlockDiagnosticVMOptions', '-XX:-BytecodeVerificationRemote'];
const LOGGING = ['defaultLogLevel=warn', 'log.kafka.server.KafkaRaftServer=info', 'showDateTime=true'].map(
  (setting) => `-Dorg.slf4j.simpleLogger.${setting}`,
);
const SETTINGS = {
  'process.roles': 'broker,controller',
  'controller.listener.names': 'CONTROLLER',
  'inter.broker.listener.name': 'PLAIN',
  'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAIN:PLAINTEXT,MUTUAL:SSL,SASL:SASL_SSL',
  // Use a short interval, because a start takes several heartbeats.
  'broker.heartbeat.interval.ms': 250,
  'num.network.threads': 1,
  'num.io.threads': 4,
  'background.threads': 2,
  'log.cleaner.dedupe.buffer.size': 2 ** 21,
  'log.index.size.max.bytes': 2 ** 20,
  'offsets.topic.replication.factor': 1,
};

/** A node of a real Kafka on free ports of 127.0.0.1, with its data in a temporary folder. It opens no port for JMX. */
export class KafkaBroker {
  /** `host:port` of the listener without TLS and SASL. */
  readonly address: string;
  /** Null unless the option `secured` was set. */
  readonly secured: SecuredListeners | null;
  readonly #folder: string;
  readonly #java: string;
  readonly #javaOptions: readonly string[];
  readonly #controller: string;
  readonly #sessionMs: number;
  #guard: OrphanGuard | null = null;

  private constructor(
    paths: { readonly java: string; readonly jars: string; readonly folder: string },
    ports: readonly number[],
    options: KafkaBrokerOptions,
  ) {
    const [address = '', controller = '', mutualTls = '', sasl = ''] = ports.map((port) => `${HOST}:${port}`);
    this.address = address;
    this.#controller = controller;
    this.#sessionMs = options.sessionMs ?? 4000;
    this.secured =
      options.secured === true
        ? { mutualTls, sasl, material: tlsMaterial(), user: 'orderer', password: randomBytes(12).toString('hex') }
        : null;
    this.#folder = paths.folder;
    this.#java = paths.java;
    this.#javaOptions = [
      '-Xms256m',
      '-Xmx512m',
      '-XX:+UseSerialGC',
      '-XX:MetaspaceSize=128m',
      ...(options.optimising === true ? ['-XX:-UsePerfData'] : QUICK),
      '-Djava.net.preferIPv4Stack=true',
      `-Djava.io.tmpdir=${paths.folder}`,
      ...LOGGING,
      '-cp',
      join(paths.jars, '*'),
    ];
  }

  /** Starts a broker, and resolves when it is ready for clients. @throws Error with the end of its log if it does not start */
  static async start(options: KafkaBrokerOptions = {}): Promise<KafkaBroker> {
    return (await KafkaBroker.startCluster(1, options))[0] as KafkaBroker;
  }

  /** Each node is a broker and a controller. Their IDs start at 1. */
  static async startCluster(count: number, options: KafkaBrokerOptions = {}): Promise<readonly KafkaBroker[]> {
    const javaHome = findJdk();
    if (javaHome === null) {
      throw new Error(`Kafka cannot be started: no JDK ${OLDEST_JAVA} or newer. Run .ci/install kafka`);
    }
    const programs = { java: join(javaHome, 'bin', 'java'), jars: await kafkaJars() };
    const ports = await freePorts(LISTENERS * count);
    const brokers = Array.from({ length: count }, () => {
      const folder = mkdtempSync(join(tmpdir(), 'ftl-kafka-'));
      return new KafkaBroker({ ...programs, folder }, ports.splice(0, LISTENERS), options);
    });
    const cluster = {
      id: randomBytes(16).toString('base64url'),
      voters: brokers.map((broker, index) => `${index + 1}@${broker.#controller}`).join(','),
    };
    try {
      for (const [index, broker] of brokers.entries()) {
        await broker.#format(index + 1, cluster);
      }
      await Promise.all(brokers.map((broker) => broker.restart()));
    } catch (error) {
      await Promise.all(brokers.map((broker) => broker.stop()));
      throw error;
    }
    return brokers;
  }

  /** Starts the stopped broker again, with the same data and ports. */
  async restart(): Promise<void> {
    const log = join(this.#folder, 'output.log');
    const output = openSync(log, 'w');
    const child = spawn(this.#java, [...this.#javaOptions, 'kafka.Kafka', this.#properties], {
      cwd: this.#folder,
      detached: true,
      stdio: ['ignore', output, output],
    });
    closeSync(output);
    if (child.pid !== undefined) {
      this.#guard = new OrphanGuard(child.pid, this.#folder);
    }
    const deadline = Date.now() + LONGEST_START_MS;
    for (let text = ''; !text.includes(STARTED); text = await readFile(log, 'utf8')) {
      if (child.exitCode !== null || child.signalCode !== null || Date.now() > deadline) {
        throw new Error(`Kafka did not start:\n${(await readFile(log, 'utf8')).slice(-4000)}`);
      }
      await delay(100);
    }
  }

  /** Kills it with SIGKILL, and keeps its data. */
  async kill(): Promise<void> {
    await this.#guard?.kill();
    this.#guard = null;
  }

  /** Stops the broker and removes its data. */
  async stop(): Promise<void> {
    await this.kill();
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** The folder of its partitions. */
  get dataFolder(): string {
    return join(this.#folder, 'data');
  }

  get #properties(): string {
    return join(this.#folder, 'server.properties');
  }

  async #format(nodeId: number, cluster: { readonly id: string; readonly voters: string }): Promise<void> {
    const { secured } = this;
    const listeners = [
      `PLAIN://${this.address}`,
      ...(secured === null ? [] : [`MUTUAL://${secured.mutualTls}`, `SASL://${secured.sasl}`]),
      `CONTROLLER://${this.#controller}`,
    ].join(',');
    const settings = {
      ...SETTINGS,
      'node.id': nodeId,
      'broker.session.timeout.ms': this.#sessionMs,
      listeners,
      'advertised.listeners': listeners,
      'controller.quorum.voters': cluster.voters,
      'log.dirs': this.dataFolder,
      ...(secured !== null && securitySettings(secured)),
    };
    const lines = Object.entries(settings).map(([key, value]) => `${key}=${String(value).replaceAll('\n', '\\n')}\n`);
    await writeFile(this.#properties, lines.join(''));
    const users =
      secured === null
        ? []
        : SCRAM.map((one) => `--add-scram=${one}=[name=${secured.user},password=${secured.password}]`);
    const clusterId = `--cluster-id=${cluster.id}`;
    const format = ['kafka.tools.StorageTool', 'format', '--config', this.#properties, clusterId, ...users];
    await promisify(execFile)(this.#java, [...this.#javaOptions, ...format], { timeout: LONGEST_START_MS });
  }
}

function securitySettings({ material, user, password }: SecuredListeners): Record<string, string> {
  const modules = 'org.apache.kafka.common.security';
  return {
    // A topic is open to everybody until it has an ACL.
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'allow.everyone.if.no.acl.found': 'true',
    'super.users': 'User:ANONYMOUS',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.key': material.server.key,
    'ssl.keystore.certificate.chain': material.server.cert,
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.certificates': material.ca,
    'listener.name.mutual.ssl.client.auth': 'required',
    'sasl.enabled.mechanisms': ['PLAIN', ...SCRAM].join(','),
    'listener.name.sasl.plain.sasl.jaas.config': `${modules}.plain.PlainLoginModule required user_${user}="${password}";`,
    ...Object.fromEntries(
      SCRAM.map((one) => [
        `listener.name.sasl.${one.toLowerCase()}.sasl.jaas.config`,
        `${modules}.scram.ScramLoginModule required;`,
      ]),
    ),
  };
}
