import { afterEach, expect, test, vi } from 'vitest';
import type { Signer } from '#fabric/crypto/sign.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { broadcast, CALLER } from '#test/kit/orderer/openOrderer.ts';
import { Broadcast } from './broadcast.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { Orderer } from './orderer.ts';
import { Throttle } from './throttle.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

/** The names under which a message of the client is counted: its own, and its organisation's. */
async function countedAs(client: Signer | null, isThrottled = true): Promise<readonly string[]> {
  const limit = vi.spyOn(Throttle.prototype, 'limit').mockResolvedValue();
  const { method } = new Broadcast(
    { pipeline: 1, throttling: isThrottled ? { rate: 5, inactivityTimeoutMs: 1000 } : null },
    {
      chains: {
        chain: () => null,
        openChain: () => {
          throw new OrdererError('channel_not_found', 'channel does not exist');
        },
      },
      tracer: NO_TRACER,
      metrics: null,
    },
  );
  const raw = client?.certificate.raw;
  const certificate = raw === undefined ? null : { der: raw, hash: raw.subarray(-32) };
  expect(
    await broadcast({ broadcast: method } as Orderer, [new Uint8Array(0)], { ...CALLER, certificate }),
  ).toHaveLength(1);
  const names = limit.mock.calls.map(([name]) => name);
  // The client and the organisation each have a separate throttle.
  expect(new Set(limit.mock.contexts).size).toBe(names.length);
  limit.mockRestore();
  return names;
}

// Fabric, orderer/common/server/util.go, ThrottlingAtomicBroadcast.
test('messages are counted by client and by organisation, if the client has a certificate', async () => {
  const [one, other] = [makeOrganization('Org1MSP', 'peer'), makeOrganization('Org2MSP', 'peer')];
  const [client, organization] = await countedAs(one.client);
  const [neighbour, same] = await countedAs(one.node);
  const [stranger, different] = await countedAs(other.client);
  expect(same).toBe(organization);
  expect(new Set([client, neighbour, stranger, organization, different]).size).toBe(5);
  expect([await countedAs(null), await countedAs(one.client, false)]).toEqual([[], []]);
});
