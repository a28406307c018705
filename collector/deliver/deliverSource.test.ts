import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { sleep } from '#base/clock.ts';
import { StarvationWatch } from '#base/starvation.ts';
import { Signer } from '#fabric/crypto/sign.ts';
import { DeliverService } from '#node/deliver/deliverService.ts';
import { peerDeliver } from '#node/deliver/peerDeliver.ts';
import { MemoryChain } from '#test/kit/orderer/memoryChain.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { mspConfigOf } from '#fabric/msp/mspDefinition.ts';
import { authority, definition, type Holder, issue, setup } from '#test/kit/organization/authority.ts';
import { issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { AccessControl } from '#node/peer/accessControl.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { rehashedChain } from '#test/kit/blocks/rehashedBlocks.ts';
import { BlockMaker, readWriteSet, signedTransaction } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { until } from '#test/kit/until.ts';
import { backfillPercent } from '#trace/checkpoints/contentsMarks.ts';
import { joinHistory } from '#trace/checkpoints/history.ts';
import { contentsOf } from '#trace/contents/contentsRecord.ts';
import { decodeBlock } from '../blocks/blockSource.ts';
import { type CollectorOptions, type RunningCollector, startCollector } from '../collector.ts';
import { comparable, oldestFirst, recordedLedger, SMALL_LIMITS } from '#test/kit/collector/historyRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';
import { sourceCompliance } from '../source.compliance.ts';
import { DELIVER_DEFAULTS } from './deliverSource.ts';
import { beginPause, setPaused } from './pause.ts';
import { probeTarget } from './probe.ts';
import { type DeliverTarget, parseTargets } from './targets.ts';

const CHANNEL = 'mychannel';
const MSP = 'Org1MSP';
const ca = authority('ca.org1');
const user = issue(ca, { name: 'user1', units: ['client'] });
const stranger = issue(authority('ca.elsewhere'), { name: 'user1', units: ['client'] });
const orderers = makeOrganization('OrdererMSP', 'orderer');
const signer = signerOf(user);
const org1 = {
  mspId: MSP,
  config: mspConfigOf(definition([ca], { mspId: MSP })).serializeBinary(),
  client: signer,
  node: signer,
  other: signer,
};
const access = new AccessControl({ localMsp: setup([ca], { mspId: MSP }) });
const tlsAuthority = issueAuthority('tlsca', 'org1', new Date());
const tls = issueTls(tlsAuthority, 'peer0', ['localhost', '127.0.0.1'], new Date());
const pem = ({ certificatePem, keyPem }: typeof tls) => ({ certificate: certificatePem, key: keyPem });

function signerOf({ pem: certificatePem, privateKey }: Holder): Signer {
  const keyPem = privateKey.export({ format: 'pem', type: 'pkcs8' });
  return new Signer({ mspId: MSP, keyPem, certificatePem });
}

let folder: string;
let store: MemoryRecords;
const open: (() => Promise<unknown>)[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-deliver-'));
  store = new MemoryRecords();
});
afterEach(async () => {
  for (const close of open.splice(0).toReversed()) {
    await close();
  }
  rmSync(folder, { recursive: true, force: true });
});

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

function mspFolder(name: string, holder: Holder): string {
  for (const part of ['signcerts', 'keystore']) {
    mkdirSync(join(folder, name, part), { recursive: true });
  }
  writeFileSync(join(folder, name, 'signcerts', 'cert.pem'), holder.pem);
  writeFileSync(join(folder, name, 'keystore', 'key.pem'), holder.privateKey.export({ format: 'pem', type: 'pkcs8' }));
  return join(folder, name);
}

function ledger(count: number) {
  const maker = new BlockMaker(orderers.node);
  const blocks = [maker.next([genesisEnvelope(CHANNEL, channelConfig([org1], orderers))])];
  const next = () => {
    const results = readWriteSet([]);
    const block = maker.next([
      signedTransaction({ channelId: CHANNEL, creator: signer, endorsers: [signer], chaincode: 'basic', results }),
    ]);
    blocks.push(block);
    return block;
  };
  while (blocks.length < count) {
    next();
  }
  return { blocks, next, chain: new MemoryChain(CHANNEL, blocks) };
}

async function peer(
  chain: MemoryChain,
  address = '127.0.0.1:0',
  requireClientCertificate = false,
): Promise<GrpcServer> {
  const service = new DeliverService(
    {},
    { chains: { chain: (id) => (id === chain.channelId ? chain : null) }, tracer: NO_TRACER },
  );
  const server = await GrpcServer.listen(
    { address, tls: { ...pem(tls), clientRoots: [tlsAuthority.certificatePem], requireClientCertificate } },
    [peerDeliver(service, { access, ledger: () => null })],
  );
  open.push(() => server.stop(100));
  return server;
}

function targetOf(server: Pick<GrpcServer, 'port'>, more: Partial<DeliverTarget> = {}): DeliverTarget {
  return {
    address: `127.0.0.1:${server.port}`,
    service: 'peer',
    tlsRoots: file('tlsca.pem', tlsAuthority.certificatePem),
    mspId: MSP,
    msp: mspFolder('user', user),
    channels: [CHANNEL],
    from: 0,
    ...more,
  };
}

async function collect(target: DeliverTarget, more: Partial<CollectorOptions> = {}): Promise<RunningCollector> {
  const running = await startCollector(
    { logs: [], deliver: [target], pollMs: 5, ...more },
    { store, registry: new Registry(), logger: pino({ level: 'silent' }) },
  );
  open.push(() => running.stop());
  return running;
}

const recorded = (network: string, count: number) =>
  Array.from({ length: count }, (_, n) => readFileSync(vectorPath(network, 'blocks', `trade_${n}.block`)));

const fault = (content: unknown) => () => parseTargets(content, '.');

const headersOf = ({ records }: MemoryRecords) =>
  [...records.values()]
    .filter(({ record }) => record.ftl.point === 'block.header')
    .map(({ record }) => record.ftl.block?.number);
const headers = () => headersOf(store);

function copyOf(from: MemoryRecords): MemoryRecords {
  const copy = new MemoryRecords();
  for (const [id, one] of from.records) {
    copy.records.set(id, one);
  }
  for (const [key, value] of from.saved) {
    copy.saved.set(key, value);
  }
  return copy;
}

sourceCompliance('a Deliver service', async (rig) => {
  const { blocks } = ledger(6);
  // A channel always has its genesis block.
  const chain = new MemoryChain(CHANNEL, blocks.slice(0, 1));
  rig.options = { deliver: [targetOf(await peer(chain))] };
  return {
    offer: (from, to) => chain.add(...blocks.slice(Math.max(1, from), to)),
    stored: () => headersOf(rig.store).map(Number),
  };
});

sourceCompliance('a folder of block files', (rig) => {
  const { blocks } = ledger(6);
  rig.options = { blocks: [rig.folder] };
  return {
    offer: (from, to) =>
      blocks.slice(from, to).forEach((block, at) => writeFileSync(rig.path(`${from + at}.block`), block)),
    stored: () => headersOf(rig.store).map(Number),
  };
});

describe('the blocks of a peer', () => {
  it('streams new blocks into the same records as block files give', async () => {
    const { chain, blocks, next } = ledger(4);
    const running = await collect(targetOf(await peer(chain)));
    await running.untilCaughtUp();
    expect(headers()).toEqual([0, 1, 2, 3]);
    chain.add(next(), next());
    await until(() => running.status().deliver[0]?.block === 5);
    await running.stop();
    const expected = blocks.flatMap((block) => decodeBlock(block)).map(({ id }) => id);
    expect([...store.records.keys()].toSorted()).toEqual([...new Set(expected)].toSorted());
    expect(headers()).toEqual([0, 1, 2, 3, 4, 5]);
  });

  it('reads earlier blocks again for their contents, while it streams new blocks', async () => {
    const { chain, next } = ledger(4);
    const target = targetOf(await peer(chain));
    const first = await collect(target);
    await first.untilCaughtUp();
    await first.stop();
    chain.add(next());
    const second = await collect(target, { contents: { chaincodes: ['basic'] } });
    await second.untilCaughtUp();
    const blocks = [...store.records.values()].flatMap(({ record }) => contentsOf(record)?.block ?? []);
    expect(blocks.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4]);
    expect(backfillPercent(store.saved)).toBeNull();
  });

  it('follows an SM3 chain, also after a restart', async () => {
    const blocks = rehashedChain(ledger(5).blocks, 'sm3');
    const chain = new MemoryChain(CHANNEL, blocks.slice(0, 3));
    const target = targetOf(await peer(chain));
    const first = await collect(target);
    await first.untilCaughtUp();
    await first.stop();
    chain.add(...blocks.slice(3));
    await (await collect(target, { contents: { chaincodes: ['basic'] } })).untilCaughtUp();
    expect(headers()).toEqual([0, 1, 2, 3, 4]);
    expect([...store.records.values()].flatMap(({ record }) => contentsOf(record) ?? [])).toHaveLength(4);
  });

  it('resumes after the last stored block, without duplicates', async () => {
    const { chain, next } = ledger(4);
    const server = await peer(chain);
    const first = await collect(targetOf(server));
    await first.untilCaughtUp();
    await first.stop();
    chain.add(next(), next());
    const batches = store.batches.length;
    const second = await collect(targetOf(server));
    await second.untilCaughtUp();
    await second.stop();
    expect(headers()).toEqual([0, 1, 2, 3, 4, 5]);
    // The last four records are from two blocks, each with a header and a transaction.
    const added = [...store.records.values()].slice(-4).map(({ record }) => record.ftl.block?.number);
    expect(new Set(added)).toEqual(new Set([4, 5]));
    expect(store.batches.slice(batches).reduce((sum, size) => sum + size, 0)).toBeLessThan(10);
  });

  it('resumes after a kill at any write, without losing or repeating a block', async () => {
    const { chain, blocks } = ledger(7);
    const target = targetOf(await peer(chain));
    const moments: MemoryRecords[] = [];
    // A kill leaves the records appended so far, with the checkpoints of that step.
    store.before = () => {
      moments.push(copyOf(store));
    };
    const running = await startCollector(
      { logs: [], deliver: [target], pollMs: 1, batchRecords: 1 },
      { store, registry: new Registry(), logger: pino({ level: 'silent' }) },
    );
    await running.untilCaughtUp();
    await running.stop();
    expect(moments.length).toBeGreaterThan(3);
    for (const moment of moments) {
      const appended: unknown[] = [];
      moment.before = (records) => {
        appended.push(...records.filter(({ record }) => record.ftl.point === 'block.header').map(({ id }) => id));
      };
      const before = headersOf(moment).length;
      store = moment;
      const next = await collect(target);
      await next.untilCaughtUp();
      await next.stop();
      expect(headersOf(moment)).toEqual(blocks.map((_, number) => number));
      expect(appended).toHaveLength(blocks.length - before);
    }
  });

  it('stores all blocks after temporary write failures', async () => {
    const { chain } = ledger(8);
    let failures = 3;
    store.before = (records) => {
      if (records.length > 0 && failures-- > 0) {
        throw new Error('no room');
      }
    };
    const running = await collect(targetOf(await peer(chain)));
    await running.untilCaughtUp();
    expect(headers()).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  it('reports an unreachable peer, and resumes when it is back', async () => {
    const { chain, next } = ledger(3);
    const server = await peer(chain);
    const running = await collect(targetOf(server));
    await running.untilCaughtUp();
    await server.stop(0);
    await until(() => running.status().deliver[0]?.fault != null);
    expect(running.status().deliver[0]?.fault?.code).toMatch(/unreachable|no_answer/);
    chain.add(next());
    await peer(chain, `127.0.0.1:${server.port}`);
    await until(() => running.status().deliver[0]?.block === 3);
    expect(running.status().deliver[0]?.fault).toBeNull();
    await running.stop();
    expect(headers()).toEqual([0, 1, 2, 3]);
  });

  it('reports no fault for a peer that starts or stops during a pause', async () => {
    const { chain, next } = ledger(3);
    const first = await peer(chain);
    const target = targetOf(first);
    await first.stop(0);
    const deliverPause = beginPause();
    const running = await collect(target, { deliverPause });
    const afterSomeRetries = () => sleep(2 * DELIVER_DEFAULTS.retryMs).then(() => running.status().deliver[0]);
    expect(await afterSomeRetries()).toMatchObject({ block: null, fault: null });
    const server = await peer(chain, target.address);
    setPaused(deliverPause, false);
    await until(() => running.status().deliver[0]?.block === 2);
    setPaused(deliverPause, true);
    chain.add(next());
    await until(() => running.status().deliver[0]?.block === 3);
    await server.stop(0);
    expect(await afterSomeRetries()).toMatchObject({ block: 3, fault: null });
    setPaused(deliverPause, false);
    await until(() => running.status().deliver[0]?.fault != null);
  });

  it('reads each block once from a fallback while the peer is down', async () => {
    const { chain, next } = ledger(3);
    const [first, second] = [await peer(chain), await peer(chain)];
    const { address, tlsRoots } = targetOf(second);
    const running = await collect(targetOf(first, { fallbacks: [{ address, ...(tlsRoots && { tlsRoots }) }] }));
    await running.untilCaughtUp();
    expect(running.status().deliver[0]?.address).toBe(`127.0.0.1:${first.port}`);
    await first.stop(0);
    chain.add(next());
    await until(() => running.status().deliver[0]?.block === 3);
    expect(running.status().deliver[0]).toMatchObject({ address, fault: null });
    await peer(chain, `127.0.0.1:${first.port}`);
    await second.stop(0);
    chain.add(next());
    await until(() => running.status().deliver[0]?.block === 4);
    await running.stop();
    expect(headers()).toEqual([0, 1, 2, 3, 4]);
  });

  it('pulls through a tunnel, and names the pod that failed, but neither the tunnel nor the fallback', async () => {
    const server = await peer(ledger(3).chain);
    const direct = targetOf(server);
    const tunnel = { via: direct.address, tlsRoots: direct.tlsRoots, serverName: 'localhost' };
    const fallbacks = [{ ...tunnel, address: 'pod-b:7051' }];
    const running = await collect({ ...direct, ...tunnel, address: 'pod-a:7051', fallbacks });
    await running.untilCaughtUp();
    expect(headers()).toEqual([0, 1, 2]);
    await server.stop(0);
    await until(() => running.status().deliver[0]?.fault?.message.includes('ECONNREFUSED') === true);
    const status = running.status().deliver[0]!;
    expect(status.fault?.message).toContain(`cannot connect to ${status.address} `);
    expect(status.fault?.message).not.toContain('127.0.0.1');
  });

  it('catches up from a fallback if the peer is down at the start', async () => {
    const { chain } = ledger(3);
    const { address } = targetOf(await peer(chain));
    const gone = await peer(chain);
    await gone.stop(0);
    const target = targetOf(gone);
    const running = await collect({ ...target, fallbacks: [{ address, tlsRoots: target.tlsRoots! }] });
    await running.untilCaughtUp();
    expect(headers()).toEqual([0, 1, 2]);
  });

  it('refuses the blocks of another ledger at the same address', async () => {
    const one = ledger(3);
    const server = await peer(one.chain);
    const target = targetOf(server);
    const first = await collect(target);
    await first.untilCaughtUp();
    await first.stop();
    await server.stop(0);
    const size = store.records.size;
    await peer(ledger(5).chain, `127.0.0.1:${server.port}`);
    const second = await collect(target);
    await until(() => second.status().deliver[0]?.fault != null);
    expect(second.status().deliver[0]?.fault?.code).toBe('other_ledger');
    expect(store.records.size).toBe(size);
  });

  it('starts over at a genesis block that is newer than the last block, unless a fallback continues the chain', async () => {
    const { bundle } = ledger(1).chain;
    const old = new MemoryChain(CHANNEL, recorded('fabric-incidents', 4), { bundle });
    const [server, fallback] = [await peer(old), await peer(old)];
    const target = targetOf(server);
    const { address } = targetOf(fallback);
    const running = await collect({ ...target, fallbacks: [{ address, tlsRoots: target.tlsRoots! }] });
    await running.untilCaughtUp();
    await server.stop(0);
    await peer(new MemoryChain(CHANNEL, recorded('fabric-incidents-v2.5', 2), { bundle }), `127.0.0.1:${server.port}`);
    old.add(recorded('fabric-incidents', 5)[4]!);
    await until(() => running.status().deliver[0]?.block === 4);
    await fallback.stop(0);
    await until(() => running.status().deliver[0]?.block === 1);
    await running.stop();
    expect(headers().join(' ')).toBe('0 1 2 3 4 0 1');
  });

  it('connects to a peer that requires a TLS client certificate', async () => {
    const { chain } = ledger(2);
    const shown = issueTls(tlsAuthority, 'collector', ['collector'], new Date());
    const clientCertificate = {
      certificate: file('client.pem', shown.certificatePem),
      key: file('client.key', shown.keyPem),
    };
    const server = await peer(chain, undefined, true);
    expect(await probeTarget(targetOf(server, { clientCertificate }))).toEqual([
      { ok: true, text: expect.stringMatching(/0 to 1 available/) },
    ]);
  });
});

describe('misconfigured deliver targets', () => {
  it.each<[string, (target: DeliverTarget) => Partial<DeliverTarget>, RegExp]>([
    [
      'no access',
      () => ({ msp: mspFolder('stranger', stranger) }),
      /denied the identity in .*stranger .* access to channel mychannel/,
    ],
    ['an unknown channel', () => ({ channels: ['other'] }), /does not have channel other/],
    [
      'a wrong TLS root',
      () => ({ tlsRoots: file('wrong.pem', issueAuthority('tlsca', 'org2', new Date()).certificatePem) }),
      /because of a certificate\. Set `tlsRoots`/,
    ],
    ['another server name', () => ({ serverName: 'peer9' }), /is not valid for peer9\. Set `serverName`/],
    ['nobody there', () => ({ address: '127.0.0.1:1' }), /cannot connect to/],
    ['an orderer', () => ({ service: 'orderer' }), /has no Deliver service of type `orderer`/],
    ['no identity', () => ({ msp: '/nowhere' }), /no certificate found in/],
    ['no TLS root', () => ({ tlsRoots: '/nowhere.pem' }), /tlsRoots: cannot read \/nowhere\.pem/],
    ['TLS material that is none', () => ({ tlsRoots: file('nothing.pem', 'nothing') }), /tls|TLS/],
  ])('explains the failed probe of a target with %s', async (_, change, message) => {
    const target = targetOf(await peer(ledger(2).chain));
    const [probe] = await probeTarget({ ...target, ...change(target) });
    expect(probe).toEqual({ ok: false, text: expect.stringMatching(message) });
  });

  it('neither passes nor fails a probe that timed out while FTL was starved of CPU', async () => {
    const target = targetOf(await peer(ledger(2).chain));
    using starved = vi.spyOn(StarvationWatch.prototype, 'isStarved', 'get');
    starved.mockReturnValue(true);
    expect(await probeTarget(target, 0)).toEqual([{ ok: null, text: expect.stringContaining('not checked') }]);
  });

  it('suggests `tlsRoots` when a TLS peer is called without TLS', async () => {
    const { tlsRoots: _root, ...plain } = targetOf(await peer(ledger(2).chain));
    const [probe] = await probeTarget(plain);
    expect(probe?.text).toMatch(/without TLS \(set `tlsRoots` if the node uses TLS\)/);
  });

  it('resolves paths in the target list, and rejects invalid and duplicate entries', () => {
    const good = { address: 'peer0:7051', mspId: MSP, msp: 'user', channels: [CHANNEL], tlsRoots: 'ca.pem' };
    expect(parseTargets([good], '/etc/ftl')).toEqual([
      { ...good, service: 'peer', from: 0, msp: '/etc/ftl/user', tlsRoots: '/etc/ftl/ca.pem' },
    ]);
    const fallbacks = [{ address: 'peer1:7051', tlsRoots: 'ca1.pem' }, { address: 'peer2:7051' }];
    expect(parseTargets([{ ...good, fallbacks }], '/etc/ftl')[0]?.fallbacks).toEqual([
      { address: 'peer1:7051', tlsRoots: '/etc/ftl/ca1.pem' },
      { address: 'peer2:7051' },
    ]);
    expect(fault([{ ...good, address: 'peer0' }])).toThrow(/entry 1, address: must be host:port/);
    expect(fault([good, { ...good, colour: 'red' }])).toThrow(/entry 2.*colour/);
    expect(fault([good, good])).toThrow(/duplicate entry for mychannel at peer0:7051/);
  });
});

const chainOf = (firstBlock: number, height: number) =>
  new MemoryChain('trade', recorded('fabric-incidents', height).slice(firstBlock), {
    firstBlock,
    bundle: ledger(1).chain.bundle,
  });

describe('a long ledger', () => {
  const blocks = recordedLedger('fabric-incidents');

  it('pulls a long ledger newest first, also after an outage, and gives the same records as oldest first', async () => {
    const server = await peer(chainOf(0, 60));
    const target = targetOf(server, { channels: ['trade'] });
    const running = await collect(target, { history: SMALL_LIMITS });
    await until(() => headers().length > 15);
    await server.stop(0);
    await peer(chainOf(0, blocks.length), target.address);
    await until(() => headers().length === blocks.length);
    await running.untilCaughtUp();
    expect(headers()[0]).toBeGreaterThan(40);
    expect(headers().indexOf(120)).toBeLessThan(headers().indexOf(60));
    expect(comparable(store.records.values())).toEqual(oldestFirst(blocks));
    expect(joinHistory(store.saved, 0)).toEqual([]);
  });

  it('pulls a long ledger back to the snapshot from which the peer joined', async () => {
    const target = targetOf(await peer(chainOf(25, 60)), { channels: ['trade'] });
    await (await collect(target, { history: SMALL_LIMITS })).untilCaughtUp();
    expect(headers()).toHaveLength(35);
    expect(joinHistory(store.saved, 0)[0]?.unread).toMatchObject([{ from: 0, to: 24, leftOut: 'unavailable' }]);
  });
});
