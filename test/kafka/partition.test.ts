import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { inspect } from 'node:util';
import { describe, expect, inject, it, onTestFinished } from 'vitest';
import { AclOperations, AclPermissionTypes, loggers, ResourcePatternTypes, ResourceTypes } from '@platformatic/kafka';
import type { KafkaSettings } from '#node/settings/kafkaSettings.ts';
import { freePorts } from '#localnet/ports.ts';
import { BrokerConnection } from '#node/orderer/consensus/kafka/client/brokerConnection.ts';
import { IdempotentProducer } from '#node/orderer/consensus/kafka/client/idempotentProducer.ts';
import { kafkaPartitions } from '#node/orderer/consensus/kafka/client/kafkaPartitions.ts';
import {
  BATCH_OVERHEAD_BYTES,
  type Partition,
  type PartitionError,
  RECORD_OVERHEAD_BYTES,
} from '#node/orderer/consensus/kafka/partition.ts';
import type { SecuredListeners } from '../kit/kafka/kafkaBroker.ts';
import {
  administer,
  brokerSettings,
  deleteRecordsBefore,
  deleteTopic,
  setTopicConfig,
  uniqueTopic,
} from '../kit/kafka/kafkaClient.ts';
import { tlsMaterial } from '../kit/organization/tlsMaterial.ts';

const broker = inject('kafkaBroker');
const MAX_BYTES = 100_000;

async function open(topic: string, more: Partial<KafkaSettings> = {}, brokers = [broker]): Promise<Partition> {
  const partition = await kafkaPartitions(brokerSettings(more))({ brokers, topic, absoluteMaxBytes: MAX_BYTES });
  onTestFinished(() => partition.close());
  return partition;
}

/** A partition of a new topic. */
async function created(): Promise<{ topic: string; partition: Partition }> {
  const topic = uniqueTopic();
  const partition = await open(topic);
  await partition.describe(true);
  return { topic, partition };
}

const values = (...texts: readonly string[]): Uint8Array[] => texts.map((text) => Buffer.from(text));

async function read(partition: Partition, offset: number): Promise<string[]> {
  const { records } = await partition.fetch(offset);
  return records.map((record) => `${record.offset} ${Buffer.from(record.value).toString()}`);
}

const outcome = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'done',
    ({ code, message }: PartitionError) => `${code}: ${message}`,
  );

describe('a partition on a real broker', () => {
  it('creates the topic only on request, and only once when three orderers request it', async () => {
    const topic = uniqueTopic();
    const partitions = await Promise.all([open(topic), open(topic), open(topic)]);
    expect(await outcome(partitions[0].describe(false))).toMatch(/^no_topic: .*the topic does not exist/);
    const [first, ...others] = await Promise.all(partitions.map((one) => one.describe(true)));
    expect(first).toMatchObject({ topicId: expect.stringMatching(/^[\w-]{22}$/), firstOffset: 0, endOffset: 0 });
    expect(others).toEqual([first, first]);
  });

  it('creates no topic if Kafka.Topic.Create is false, and uses one that exists', async () => {
    const topic = uniqueTopic();
    const partition = await open(topic, { createsTopics: false });
    expect(await outcome(partition.describe(true))).toMatch(/^refused: .*Kafka.Topic.Create is false/);
    await (await open(topic)).describe(true);
    expect(await partition.describe(true)).toMatchObject({ endOffset: 0 });
  });

  it('uses Kafka.ExtraBrokers when no broker of the channel answers', async () => {
    const [port] = await freePorts(1);
    const partition = await open(uniqueTopic(), { extraBrokers: [broker] }, [`127.0.0.1:${port}`]);
    expect(await partition.describe(true)).toMatchObject({ endOffset: 0 });
  });

  it('returns the records of all producers in order, from an offset within a batch', async () => {
    const { topic, partition } = await created();
    const other = await open(topic);
    await other.describe(false);
    await partition.produce(values('a', 'b'));
    await other.produce(values('c'));
    await partition.produce(values('d', 'e'));
    expect(await read(other, 1)).toEqual(['1 b', '2 c', '3 d', '4 e']);
    expect(await other.fetch(5)).toEqual({ records: [], endOffset: 5 });
  });

  it('deduplicates a batch that is resent on a new connection, and writes the next batch after a batch with an unknown outcome', async () => {
    const { topic, partition } = await created();
    const producer = new IdempotentProducer(topic, 30_000);
    const send = async (texts: readonly string[], isAnswered: boolean): Promise<void> => {
      const connection = new BrokerConnection(broker, topic, brokerSettings());
      await connection.connect();
      const confirm = () => (isAnswered ? Promise.resolve() : Promise.reject(new Error('the response is lost')));
      expect((await outcome(producer.send(connection, values(...texts), confirm))) === 'done').toBe(isAnswered);
      connection.close();
    };
    await send(['a', 'b'], false);
    await send(['a', 'b'], true);
    await send(['c'], false);
    await send(['d'], true);
    await send(['d'], true);
    expect(await read(partition, 0)).toEqual(['0 a', '1 b', '2 c', '3 d', '4 d']);
  });

  it("takes a message of the channel's largest size, refuses one above the topic's limit, and continues", async () => {
    const { partition } = await created();
    const { maxMessageBytes } = await partition.describe(false);
    const largest = maxMessageBytes - BATCH_OVERHEAD_BYTES - RECORD_OVERHEAD_BYTES;
    expect(largest).toBe(MAX_BYTES + 1024);
    await partition.produce([new Uint8Array(largest)]);
    expect(await outcome(partition.produce([new Uint8Array(maxMessageBytes)]))).toMatch(
      /^too_large: .*larger than the topic's max.message.bytes/,
    );
    await partition.produce(values('next'));
    expect(await read(partition, 1)).toEqual(['1 next']);
  });

  it.each([
    ['retention.ms', '604800000', '-1'],
    ['retention.bytes', '1000000000', '-1'],
    ['cleanup.policy', 'compact,delete', 'delete'],
    ['unclean.leader.election.enable', 'true', 'false'],
    ['flush.messages', '1000', '1'],
  ])('refuses a topic whose %s is %s until it is %s', async (name, unsafe, safe) => {
    const { topic, partition } = await created();
    await setTopicConfig(broker, topic, name, unsafe);
    await expect
      .poll(() => outcome(partition.describe(true)))
      .toMatch(
        new RegExp(`^unsafe_topic: Kafka topic ${topic} is not safe: ${name} is ${unsafe}, so .*: set it to ${safe}$`),
      );
    await setTopicConfig(broker, topic, name, safe);
    await expect.poll(() => outcome(partition.describe(true))).toBe('done');
  });

  it("refuses a topic with two partitions and Kafka's default settings", async () => {
    const topic = uniqueTopic();
    await administer(broker, (admin) => admin.createTopics({ topics: [topic], partitions: 2, replicas: 1 }));
    expect(await outcome((await open(topic)).describe(true))).toMatch(
      /^unsafe_topic: .*retention.ms is 604800000.*flush.messages.*it has 2 partitions/,
    );
  });

  it('names the setting when the cluster has fewer brokers than a new topic has replicas', async () => {
    const partition = await open(uniqueTopic(), { replicationFactor: 3 });
    expect(await outcome(partition.describe(true))).toMatch(/^refused: .*lower Kafka.Topic.ReplicationFactor$/);
  });

  it('distinguishes an expired offset from an offset beyond the end', async () => {
    const { topic, partition } = await created();
    await partition.produce(values('a', 'b', 'c'));
    await deleteRecordsBefore(broker, topic, 2);
    expect(await partition.describe(false)).toMatchObject({ firstOffset: 2, endOffset: 3 });
    expect(await outcome(partition.fetch(1))).toMatch(/^out_of_range: .*before offset 2 have expired/);
    expect(await outcome(partition.fetch(9))).toMatch(/^out_of_range: .*ends before offset 3, so it has lost records/);
    expect(await read(partition, 2)).toEqual(['2 c']);
  });

  it('neither reads from nor confirms a write to a recreated topic until it has described the topic again', async () => {
    const { topic, partition } = await created();
    const before = await partition.describe(false);
    await partition.produce(values('old'));
    await partition.fetch(0);
    await deleteTopic(broker, topic);
    const other = await open(topic);
    await expect.poll(() => outcome(other.describe(false))).toMatch(/^no_topic/);
    await other.describe(true);
    await other.produce(values('new', 'new'));
    // The calls fail first on the open connections, then on new connections.
    expect(await outcome(partition.fetch(1))).toMatch(/^no_topic: /);
    expect(await outcome(partition.produce(values('lost')))).not.toBe('done');
    for (const call of [partition.fetch(1), partition.produce(values('lost'))].map(outcome)) {
      expect(await call).toMatch(/^no_topic: .*was deleted and created again/);
    }
    expect((await partition.describe(false)).topicId).not.toBe(before.topicId);
    expect(await read(partition, 0)).toContain('1 new');
  });

  it('names each broker when none is reachable, and uses the one that is', async () => {
    const dead = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    const failure = await outcome((await open(uniqueTopic(), {}, dead)).describe(true));
    expect(failure).toMatch(/^unreachable: /);
    for (const address of dead) {
      expect(failure).toMatch(new RegExp(`Kafka broker ${address}, topic \\S+ connection refused`));
    }
    expect(await outcome((await open(uniqueTopic(), {}, [...dead, broker])).describe(true))).toBe('done');
  });

  it('gives up on a broker that does not respond, and ends a waiting call when it is closed', async () => {
    const sockets: Socket[] = [];
    const silent = createServer((socket) => sockets.push(socket.on('error', () => {}).resume())).listen(0, '127.0.0.1');
    onTestFinished(() => void silent.close());
    await once(silent, 'listening');
    const brokers = [`127.0.0.1:${(silent.address() as { port: number }).port}`];
    const impatient = await open(uniqueTopic(), { requestTimeoutMs: 50 }, brokers);
    expect(await outcome(impatient.describe(true))).toMatch(/^unreachable: .*timed out/);
    const patient = await open(uniqueTopic(), { requestTimeoutMs: 3_600_000 }, brokers);
    const waiting = outcome(patient.describe(true));
    await expect.poll(() => sockets.length).toBe(2);
    await patient.close();
    expect(await waiting).toMatch(/^unreachable: .*is closed$/);
    expect(await outcome(patient.fetch(0))).toMatch(/^unreachable: .*is closed$/);
    await expect.poll(() => sockets.every((socket) => socket.destroyed)).toBe(true);
  });
});

const secured = (): SecuredListeners => {
  const listeners = inject('kafkaSecured');
  if (listeners === null) {
    throw new Error('These tests need the broker that the suite starts. Unset KAFKA_BROKER');
  }
  return listeners;
};
const tlsOf = ({ material }: SecuredListeners, client = material.client): KafkaSettings['tls'] => ({
  rootCas: [material.ca],
  client: { certificate: client.cert, key: client.key },
});
const roundTrip = async (address: string, settings: Partial<KafkaSettings>): Promise<string[]> => {
  const partition = await open(uniqueTopic(), settings, [address]);
  await partition.describe(true);
  await partition.produce(values('secured'));
  return read(partition, 0);
};

describe('a partition on a secured listener', () => {
  it('writes and reads with a client certificate', async () => {
    expect(await roundTrip(secured().mutualTls, { tls: tlsOf(secured()) })).toEqual(['0 secured']);
  });

  it.each(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)(
    'writes and reads with SASL %s, and reports a wrong password without showing it',
    async (mechanism) => {
      const { sasl: address, user, password, material } = secured();
      const tls = { rootCas: [material.ca], client: null };
      expect(await roundTrip(address, { tls, sasl: { mechanism, user, password } })).toEqual(['0 secured']);
      const wrong = roundTrip(address, { tls, sasl: { mechanism, user, password: 'wrong-secret' } });
      expect(await outcome(wrong)).toMatch(/^refused: .*SASL authentication failed. Check Kafka.SASLPlain.User/);
      expect(inspect(await wrong.catch((error: unknown) => error), { depth: null })).not.toContain('wrong-secret');
    },
  );

  it("prints no request, and so no password, when DEBUG enables the Kafka library's log", async () => {
    const { sasl: address, user, password, material } = secured();
    const printed: unknown[] = [];
    Object.assign(loggers['protocol'] as object, { enabled: true, log: (...line: unknown[]) => printed.push(line) });
    const tls = { rootCas: [material.ca], client: null };
    await roundTrip(address, { tls, sasl: { mechanism: 'PLAIN', user, password } });
    expect(printed).toEqual([]);
  });

  it('names the ACLs that it lacks, and needs no others', async () => {
    const { sasl: address, user, password, material } = secured();
    const topic = uniqueTopic();
    const resource = {
      resourceType: ResourceTypes.TOPIC,
      resourceName: topic,
      resourcePatternType: ResourcePatternTypes.LITERAL,
    };
    const grant = { ...resource, principal: `User:${user}`, host: '*', permissionType: AclPermissionTypes.ALLOW };
    const aclOf = (name: keyof typeof AclOperations) => ({ ...grant, operation: AclOperations[name] });
    const allow = (...names: readonly (keyof typeof AclOperations)[]) =>
      administer(broker, (admin) => admin.createAcls({ creations: names.map((name) => aclOf(name)) }));
    const settings = {
      tls: { rootCas: [material.ca], client: null },
      sasl: { mechanism: 'PLAIN', user, password },
    } as const;
    const partition = await open(topic, settings, [address]);
    await allow('ALTER_CONFIGS');
    await expect
      .poll(() => outcome(partition.describe(false)))
      .toMatch(/^refused: .*needs Read, Write, DescribeConfigs and.*Create/);
    await allow('READ', 'WRITE', 'DESCRIBE_CONFIGS', 'CREATE');
    await expect.poll(() => outcome(partition.describe(true))).toBe('done');
    await partition.produce(values('allowed'));
    expect(await read(partition, 0)).toEqual(['0 allowed']);
  });

  it('refuses a broker whose certificate is from another CA', async () => {
    const tls = { rootCas: [tlsMaterial().ca], client: null };
    expect(await outcome(roundTrip(secured().sasl, { tls }))).toMatch(/^refused: .*TLS failed: .*Kafka.TLS.RootCAs/);
  });

  it('points to the settings of TLS and SASL when they do not match the listener', async () => {
    const { mutualTls, sasl, material, user, password } = secured();
    const tls = { rootCas: [material.ca], client: null };
    const mismatches: readonly (readonly [string, Partial<KafkaSettings>])[] = [
      [mutualTls, {}],
      [mutualTls, { tls }],
      [mutualTls, { tls: tlsOf(secured(), tlsMaterial().client) }],
      [sasl, { tls }],
      [broker, { tls }],
      [broker, { sasl: { mechanism: 'PLAIN', user, password } }],
    ];
    for (const [address, settings] of mismatches) {
      expect(await outcome(roundTrip(address, settings))).toMatch(
        /^(?:refused|unreachable): .*Kafka\.(?:TLS|SASLPlain)/,
      );
    }
  });
});
