import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import type { Orderer } from './orderer.ts';
import { OrdererNetwork, type TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { allBlocks, blockOf, broadcast, chainOf, openOrderer, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const network = new OrdererNetwork();
let folder: ReturnType<typeof temporaryFolder>;
let orderer: Orderer;

beforeEach(async () => {
  folder = temporaryFolder();
  orderer = await openOrderer(folder.path, network);
});
afterEach(async () => {
  await orderer.close();
  folder.remove();
});

async function join(options: TestChannelOptions = {}): Promise<void> {
  await orderer.registrar.join('mychannel', network.genesis(options));
}

async function answer(envelope: Uint8Array): Promise<{ readonly status: string; readonly info: string } | undefined> {
  return (await broadcast(orderer, [envelope]))[0];
}

const update = (options: TestChannelOptions, parts?: Parameters<OrdererNetwork['update']>[2]): Promise<Uint8Array> =>
  network.update(chainOf(orderer).bundle, options, parts);

describe('an update of the configuration is refused', () => {
  const context = "error applying config update to existing channel 'mychannel'";

  it('refuses an update without the signatures that the mod_policy of its elements requires', async () => {
    await join();
    const found = await answer(await update({ maxMessageCount: 3 }, { signers: [network.org1.client] }));
    expect(found?.status).toBe('BAD_REQUEST');
    expect(found?.info).toBe(
      `${context}: error authorizing update: error validating DeltaSet: policy for [Value]  /Channel/Orderer/BatchSize not satisfied: implicit policy evaluation failed - 0 sub-policies were satisfied, but this policy requires 1 of the 'Admins' sub-policies to be satisfied`,
    );
  });

  it('refuses an update that was computed for an outdated configuration', async () => {
    await join();
    const stale = await update({ maxMessageCount: 4 });
    await answer(await update({ maxMessageCount: 3 }));
    await blockOf(orderer, 1);
    const found = await answer(stale);
    expect(found?.status).toBe('BAD_REQUEST');
    expect(found?.info).toBe(
      `${context}: error authorizing update: error validating DeltaSet: attempt to set key [Value]  /Channel/Orderer/BatchSize to version 1, but key is at version 1`,
    );
    expect(chainOf(orderer).bundle.orderer?.batchSize.maxMessageCount).toBe(3);
  });

  it('refuses an update from a creator that does not satisfy the Writers policy', async () => {
    await join();
    const creator = makeOrganization('Org9MSP', 'peer').client;
    expect(await answer(await update({ maxMessageCount: 3 }, { creator }))).toEqual({
      status: 'FORBIDDEN',
      info: expect.stringMatching(
        /^config update for existing channel did not pass initial checks: .*: permission denied$/u,
      ),
    });
  });

  it('refuses an update when the resulting configuration exceeds the maximum message size', async () => {
    await join({ absoluteMaxBytes: 6500, preferredMaxBytes: 6000 });
    expect(await answer(await update({ maxMessageCount: 3, absoluteMaxBytes: 6500, preferredMaxBytes: 6000 }))).toEqual(
      {
        status: 'BAD_REQUEST',
        info: expect.stringMatching(
          /^config update for existing channel did not pass final checks: message payload is \d+ bytes and exceeds maximum allowed 6500 bytes$/u,
        ),
      },
    );
  });

  it('refuses an invalid update: no timeout, consenters of an unknown CA, or a second consenter without cluster TLS', async () => {
    await join();
    expect(await answer(await update({ batchTimeout: '0s' }))).toEqual({
      status: 'BAD_REQUEST',
      info: `${context}: initializing channelconfig failed: could not create channel Orderer sub-group config: Attempted to set the batch timeout to a non-positive value: 0s`,
    });
    const consensus = `${context}: consensus metadata update for channel config update is invalid: invalid new config metadata`;
    const stranger = new OrdererNetwork().server;
    const other = network.tlsHolder('orderer1');
    for (const [consenters, reason] of [
      [[stranger], 'consenter orderer0.example.com:7050 has invalid certificate: verifying tls client cert'],
      [[network.server, other], 'the channel has 2 consenters'],
      [[], 'empty consenter set'],
    ] as const) {
      const found = await answer(await update({}, { consenters }));
      expect(found).toMatchObject({ status: 'BAD_REQUEST', info: expect.stringContaining(`${consensus}: ${reason}`) });
    }
    expect(chainOf(orderer).height).toBe(1);
  });
});

describe('a consenter', () => {
  it('lets a consenter renew its certificate with the same key', async () => {
    await join();
    const renewed = network.tlsHolder('orderer0.example.com', { key: network.server.privateKey });
    expect(await answer(await update({}, { consenters: [renewed] }))).toMatchObject({ status: 'SUCCESS' });
    await blockOf(orderer, 1);
    await orderer.close();
    orderer = await openOrderer(folder.path, network);
    expect(orderer.registrar.info('mychannel')).toMatchObject({ consensusRelation: 'consenter', height: 2 });
  });
});

describe('messages that were checked before a new configuration took effect', () => {
  it('revalidates pending messages after a configuration change, drops the invalid messages and keeps the rest in order', async () => {
    await join({ maxMessageCount: 1, batchTimeout: '1h' });
    const chain = chainOf(orderer);
    const first = await update({ maxMessageCount: 1, absoluteMaxBytes: 9000, preferredMaxBytes: 9000 });
    const second = await update({ maxMessageCount: 2, batchTimeout: '1h' });
    const [small, large] = [network.transaction(), network.transaction({ bytes: 20_000 })].map((one) =>
      EnvelopeView.fromBytes(one),
    ) as [EnvelopeView, EnvelopeView];
    // All are checked under the first configuration, and handed over one after the other.
    const configs = await Promise.all(
      [first, second].map((one) => chain.processor.processConfigUpdate(EnvelopeView.fromBytes(one))),
    );
    const sequence = await chain.processor.processNormal(large);
    const accepted = [
      ...configs.map((config) => chain.consenter.configure(config.envelope, config.sequence)),
      chain.consenter.order(large, sequence),
      chain.consenter.order(small, sequence),
    ];
    await expect(Promise.all(accepted)).resolves.toHaveLength(4);
    await blockOf(orderer, 2);
    const blocks = await allBlocks(orderer);
    // The second update read the same version as the first, so only one of them can apply.
    expect(chain.bundle.sequence).toBe(1);
    expect(blocks.slice(1).map(({ envelopes }) => envelopes[0]?.channelHeader.typeName)).toEqual([
      'CONFIG',
      'ENDORSER_TRANSACTION',
    ]);
    expect(txIdsOf(blocks)).toEqual([small.channelHeader.txId]);
  });
});

describe('maintenance', () => {
  it('accepts only configuration updates from orderers in maintenance mode, including the update that ends it', async () => {
    await join();
    const into = await update({ maintenance: true });
    expect(await answer(into)).toEqual({ status: 'SUCCESS', info: '' });
    await blockOf(orderer, 1);
    expect(await answer(network.transaction())).toEqual({
      status: 'SERVICE_UNAVAILABLE',
      info: 'normal transactions are rejected: maintenance mode',
    });
    expect(await answer(await update({ maintenance: false }))).toMatchObject({ status: 'FORBIDDEN' });
    const creator = network.ordererOrg.client;
    expect(await answer(await update({ maintenance: true, consensusType: 'solo' }, { creator }))).toMatchObject({
      status: 'BAD_REQUEST',
      info: expect.stringContaining('attempted to change consensus type from etcdraft to solo'),
    });
    expect(await answer(await update({ maintenance: false }, { creator }))).toEqual({ status: 'SUCCESS', info: '' });
    await blockOf(orderer, 2);
    expect(await answer(network.transaction())).toEqual({ status: 'SUCCESS', info: '' });
  });

  it('enters maintenance mode only through an update that changes nothing else', async () => {
    await join();
    const context =
      'config update for existing channel did not pass maintenance checks: config transaction inspection failed';
    expect(await answer(await update({ maintenance: true, maxMessageCount: 3 }))).toEqual({
      status: 'BAD_REQUEST',
      info: `${context}: config update contain more then just the ConsensusType value in the Orderer group`,
    });
    expect(await answer(await update({ maintenance: true, maxInflightBlocks: 7 }))).toEqual({
      status: 'BAD_REQUEST',
      info: `${context}: attempted to change ConsensusType.Metadata, but ConsensusType.State is changing from STATE_NORMAL to STATE_MAINTENANCE`,
    });
  });
});

it('reports each configuration change, and each channel that is joined or removed', async () => {
  await orderer.close();
  let reports = 0;
  orderer = await openOrderer(folder.path, network, {}, { onConfig: () => reports++ });
  const next = async (act: () => Promise<unknown>) => {
    const before = reports;
    await act();
    await expect.poll(() => reports).toBe(before + 1);
  };
  await next(() => join());
  await next(async () => answer(await update({ maxMessageCount: 3 })));
  await next(() => orderer.registrar.remove('mychannel'));
});

it('reports the write time of the first block in seconds', async () => {
  await orderer.close();
  const registry = new Registry();
  orderer = await openOrderer(folder.path, network, {}, { registry });
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1000));
  await join().finally(() => clock.mockRestore());
  const [, seconds] = /^ledger_blockstorage_commit_time_sum\{channel="mychannel"\} (\S+)$/m.exec(
    await registry.metrics(),
  )!;
  // Other code may read the clock in between.
  expect(Number(seconds) % 1).toBe(0);
  expect(Number(seconds)).toBeGreaterThan(0);
  expect(Number(seconds)).toBeLessThan(100);
});
