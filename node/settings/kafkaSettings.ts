import { createSecureContext } from 'node:tls';
import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';

const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
const MAX_REPLICAS = 32_767;

/** `Kafka`: how an orderer reaches the brokers that its channels name. Durations are in milliseconds. */
export interface KafkaSettings {
  readonly dialTimeoutMs: number;
  readonly requestTimeoutMs: number;
  /** Whether the orderer may create the topic of a channel of which it has only the genesis block. */
  readonly createsTopics: boolean;
  /** Applies to the topics that the orderer creates. */
  readonly replicationFactor: number;
  /** IDs of topics that the operator accepts in the place of lost ones. */
  readonly adoptedTopicIds: readonly string[];
  /** `host:port` of brokers to try in addition to the channel's. No update can repair the channel's list once all its brokers are down. */
  readonly extraBrokers: readonly string[];
  /** PEM. Null: no TLS. */
  readonly tls: {
    readonly rootCas: readonly string[];
    readonly client: { readonly certificate: string; readonly key: string } | null;
  } | null;
  readonly sasl: {
    readonly mechanism: (typeof MECHANISMS)[number];
    readonly user: string;
    readonly password: string;
  } | null;
}

/** Errors never contain a password or key. @throws FabricConfigError */
export function kafkaSettings(config: FabricConfig): KafkaSettings {
  const duration = (key: string): number => config.positive(`Kafka.Retry.${key}`, 'duration') as number;
  const replicationFactor = config.positive('Kafka.Topic.ReplicationFactor', 'count') as number;
  if (replicationFactor > MAX_REPLICAS) {
    throw badValue(`Kafka.Topic.ReplicationFactor must be at most ${MAX_REPLICAS}`);
  }
  return {
    dialTimeoutMs: duration('NetworkTimeouts.DialTimeout'),
    requestTimeoutMs: duration('NetworkTimeouts.ReadTimeout'),
    createsTopics: config.value('Kafka.Topic.Create', 'switch'),
    replicationFactor,
    adoptedTopicIds: config.value('Kafka.AdoptTopicIDs', 'texts'),
    extraBrokers: config.value('Kafka.ExtraBrokers', 'texts'),
    tls: config.value('Kafka.TLS.Enabled', 'switch') ? tls(config) : null,
    sasl: config.value('Kafka.SASLPlain.Enabled', 'switch') ? sasl(config) : null,
  };
}

function tls(config: FabricConfig): KafkaSettings['tls'] {
  const rootCas = [fileText(config, 'Kafka.TLS.RootCAs') ?? config.get('Kafka.TLS.RootCAs', 'structure') ?? []].flat();
  if (rootCas.length === 0 || !rootCas.every(isCertificate)) {
    throw badValue(
      'Kafka.TLS.RootCAs needs certificates in PEM if Kafka.TLS.Enabled is true. Name their file in Kafka.TLS.RootCAs.File',
    );
  }
  const certificate = textOrFile(config, 'Kafka.TLS.Certificate');
  const key = textOrFile(config, 'Kafka.TLS.PrivateKey');
  if (certificate === null && key === null) {
    return { rootCas, client: null };
  }
  if (certificate === null || key === null) {
    throw badValue('set both Kafka.TLS.Certificate and Kafka.TLS.PrivateKey, or neither');
  }
  try {
    createSecureContext({ cert: certificate, key });
  } catch (error) {
    throw badValue(
      `Kafka.TLS.Certificate and Kafka.TLS.PrivateKey are not a certificate and its key in PEM (${(error as Error).message}). Paths belong in Kafka.TLS.Certificate.File and Kafka.TLS.PrivateKey.File`,
    );
  }
  return { rootCas, client: { certificate, key } };
}

function isCertificate(value: unknown): value is string {
  return typeof value === 'string' && /-----BEGIN CERTIFICATE-----\r?\n/.test(value);
}

function sasl(config: FabricConfig): KafkaSettings['sasl'] {
  const name = config.value('Kafka.SASLPlain.Mechanism', 'text');
  const mechanism = MECHANISMS.find((one) => one === name.toUpperCase());
  if (mechanism === undefined) {
    throw badValue(`Kafka.SASLPlain.Mechanism is ${JSON.stringify(name)}. Choose from ${MECHANISMS.join(', ')}`);
  }
  return {
    mechanism,
    user: config.value('Kafka.SASLPlain.User', 'text'),
    password:
      fileText(config, 'Kafka.SASLPlain.Password')?.replace(/\r?\n$/, '') ??
      config.value('Kafka.SASLPlain.Password', 'text'),
  };
}

/** As in Fabric, a key holds either its value, or in `File` the path of a file that contains the value. */
function textOrFile(config: FabricConfig, key: string): string | null {
  return fileText(config, key) ?? config.get(key, 'text');
}

function fileText(config: FabricConfig, key: string): string | null {
  return config.get(`${key}.File`, 'path') === null ? null : Buffer.from(config.read(`${key}.File`)).toString();
}
