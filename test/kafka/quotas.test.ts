import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { kafkaPartitions } from '#node/orderer/consensus/kafka/client/kafkaPartitions.ts';
import { KafkaBroker } from '../kit/kafka/kafkaBroker.ts';
import { administer, brokerSettings, uniqueTopic } from '../kit/kafka/kafkaClient.ts';
import { until } from '../kit/until.ts';

/** This file has its own broker, because a quota applies to all orderers. */
let broker: KafkaBroker;
beforeAll(async () => {
  broker = await KafkaBroker.start();
});
afterAll(() => broker?.stop());

const TIMEOUT_MS = 5000;
/** Brokers measure over 10 seconds, so 100 KB pass at once, and each further 10 KB cost a second. */
const BYTES_PER_SECOND = 10_000;

async function limited(key: 'consumer_byte_rate' | 'producer_byte_rate') {
  const entities = [{ entityType: 'client-id' as const, entityName: 'ftl-orderer' }];
  const setQuota = async (value: number): Promise<void> => {
    const entries = [{ entities, ops: [{ key, value, remove: false as const }] }];
    await administer(broker.address, (admin) => admin.alterClientQuotas({ entries }));
  };
  // Set the quota before creating the topic, because a broker applies changes in order.
  await setQuota(BYTES_PER_SECOND);
  const throttles: number[] = [];
  const partition = await kafkaPartitions(brokerSettings({ requestTimeoutMs: TIMEOUT_MS }))({
    brokers: [broker.address],
    topic: uniqueTopic(),
    absoluteMaxBytes: 1_000_000,
    onThrottle: (ms) => throttles.push(ms),
  });
  const lift = (): Promise<void> => setQuota(1e9);
  onTestFinished(() => partition.close().then(lift));
  // The first requests to a new broker may take longer than the timeout.
  await expect.poll(() => partition.describe(true)).toBeDefined();
  return { partition, throttles, lift };
}

it('acknowledges a write that the broker throttles for longer than the timeout of a request', async () => {
  const { partition, throttles } = await limited('producer_byte_rate');
  await partition.produce([new Uint8Array(170_000)]);
  expect(throttles[0]).toBeGreaterThan(TIMEOUT_MS);
  expect((await partition.fetch(0)).records).toHaveLength(1);
});

it('names the quota when the broker throttles a write for longer than six timeouts', async () => {
  const { partition, throttles } = await limited('producer_byte_rate');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  try {
    const outcome = partition.produce([new Uint8Array(900_000)]).catch((error: unknown) => error);
    await until(() => throttles.length > 0);
    await vi.advanceTimersByTimeAsync(6 * TIMEOUT_MS);
    expect(await outcome).toMatchObject({
      code: 'unreachable',
      message: expect.stringContaining('throttled the orderer for 30 s. Raise the quotas'),
    });
  } finally {
    vi.useRealTimers();
  }
});

it('waits while the broker throttles a fetch, and then returns the records', async () => {
  const { partition, throttles, lift } = await limited('consumer_byte_rate');
  await partition.produce([new Uint8Array(120_000)]);
  const lifted = until(() => throttles.length > 0).then(lift);
  const [{ records }] = await Promise.all([partition.fetch(0), lifted]);
  expect(records.map(({ value }) => value.length)).toEqual([120_000]);
});
