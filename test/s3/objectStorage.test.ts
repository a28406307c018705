import { hash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ArchiveSettings } from '#node/settings/archiveSettings.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { nodeHealth } from '#localnet/nodeHealth.ts';
import { S3Store } from '#node/ledger/archive/s3Store.ts';
import { ensureCopy, readVerified } from '#node/ledger/archive/verifiedCopy.ts';
import { tlsMaterial } from '../kit/organization/tlsMaterial.ts';
import { finished, runFtl, spawnFtl } from '../kit/processes/ftlProcess.ts';
import { CHANNEL, LiveNetwork } from '../kit/processes/liveNetwork.ts';
import { SteadyClient } from '../kit/processes/steadyClient.ts';
import { BUCKET, CREDENTIALS, S3Server } from '../kit/s3/s3Server.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const running = new AsyncDisposableStack();
let s3: S3Server;
let network: LiveNetwork;
beforeAll(async () => {
  s3 = running.use(await S3Server.start());
  // The network starts while the object store warms up.
  const archive = s3.peerSettings({ prefix: 'net', fileSize: '16 KB', localSize: 0, timeout: '1m' });
  const peers = { ...archive, 'peer.gossip.useLeaderElection': false, 'peer.gossip.orgLeader': true };
  network = running.use(await LiveNetwork.start({ steady: true, peers }));
});
afterAll(() => running.disposeAsync());

function storeWith(changes: Partial<ArchiveSettings> = {}) {
  const store = new S3Store({
    endpoint: s3.endpoint,
    region: 'us-east-1',
    bucket: BUCKET,
    prefix: '',
    pathStyle: true,
    credentials: CREDENTIALS,
    tlsRoots: [],
    localBytes: 0,
    fileBytes: 0,
    timeoutMs: 60_000,
    catchUp: true,
    ...changes,
  });
  return Object.assign(store, { [Symbol.dispose]: () => store.close() });
}

describe('the client of a real store', () => {
  it('uploads a file, reads a range, and never replaces an object', async () => {
    using store = storeWith();
    using folder = temporaryFolder();
    const fileOf = (bytes: Buffer) => {
      const sha256 = hash('sha256', bytes);
      writeFileSync(join(folder.path, sha256), bytes);
      return { path: join(folder.path, sha256), size: bytes.length, sha256 };
    };
    const bytes = Buffer.alloc(5_000_000, 'abcdefg');
    await ensureCopy(store, 'client/a', fileOf(bytes));
    const part = fileOf(bytes.subarray(4_000_001, 4_500_000));
    expect(await readVerified(store, 'client/a', part, 4_000_001)).toHaveLength(part.size);

    const other = fileOf(Buffer.from('other'));
    await store.create('client/a', other);
    await expect(ensureCopy(store, 'client/a', other)).rejects.toMatchObject({ code: 'mismatch' });
    expect((await s3.get('client/a')).equals(bytes)).toBe(true);
    expect(await store.list('client/')).toEqual([{ key: 'client/a', size: bytes.length }]);
  });

  it('trusts a TLS server only with its CA', async () => {
    const { ca, server: pair } = tlsMaterial();
    await using server = createTlsServer(pair, (_, response) => response.end('<ListBucketResult/>'));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    using trusting = storeWith({ endpoint, tlsRoots: [Buffer.from(ca)] });
    using other = storeWith({ endpoint });
    expect(await trusting.list('')).toEqual([]);
    await expect(other.list('')).rejects.toThrow(/certificate/);
  });

  it('names wrong credentials without showing them', async () => {
    using store = storeWith({ credentials: { ...CREDENTIALS, secretAccessKey: 'wrong-secret' } });
    const shown = inspect(await store.probe('').catch((error: unknown) => error));
    expect(shown).toContain('SignatureDoesNotMatch');
    expect(shown).not.toMatch(new RegExp(`wrong-secret|${CREDENTIALS.accessKeyId}\\b`));
  });

  it.each(['', 'HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nabc'])(
    'gives up on a server that stalls after %j',
    async (sent) => {
      await using server = createServer((socket) =>
        socket.on('error', () => {}).once('data', () => socket.write(sent)),
      );
      await once(server.listen(0, '127.0.0.1'), 'listening');
      using store = storeWith({
        endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
        timeoutMs: 300,
      });
      await expect(Array.fromAsync(store.get('a'))).rejects.toThrow('no response for 0.3 s');
    },
  );
});

const paths = ({ host }: PeerLayout) => network.folder.node(host);
const files = (of: PeerLayout) => readdirSync(join(paths(of).data, 'ledgersData/chains/chains', CHANNEL));
const ledger = (of: PeerLayout, ...args: string[]) =>
  runFtl(['ledger', ...args, '--ledger', paths(of).data], { environment: { FABRIC_CFG_PATH: paths(of).folder } });

/** Starts one peer without the rest of the network. */
function startPeer(of: PeerLayout) {
  const child = spawnFtl(['peer', 'node', 'start'], { environment: { FABRIC_CFG_PATH: paths(of).folder } });
  const ended = finished(child);
  const stop = (signal: NodeJS.Signals = 'SIGTERM') => {
    child.kill(signal);
    return ended;
  };
  return { stop, [Symbol.asyncDispose]: async () => void (await stop('SIGKILL')) };
}

describe('a peer with object storage', () => {
  let peer: PeerLayout;
  let other: PeerLayout;
  const localFiles = () => files(peer).filter((name) => /\d$/.test(name));
  const health = () => nodeHealth(`127.0.0.1:${peer.operationsPort}`, 10_000);

  beforeAll(() => {
    [peer, other] = [network.org1.peers[0] as PeerLayout, network.org2.peers[0] as PeerLayout];
  });

  it('loses nothing when the server and the peer are killed under load, and delivers dropped blocks', async () => {
    await network.kill(other.host);
    const client = new SteadyClient(network, { prefix: 'key' });
    await client.more(10);
    await expect.poll(localFiles).not.toContain('blockfile_000000');

    await s3.kill();
    const before = localFiles().length;
    await expect.poll(health).toEqual([expect.stringMatching(/^object storage: .*connection refused/)]);
    await expect.poll(() => localFiles().length).toBeGreaterThan(before + 3);
    expect(client.failures).toEqual([]);
    await network.kill(peer.host);
    await client.stop();

    await using restarted = startPeer(peer);
    await expect.poll(() => network.blocks().catch(String)).toContain('SERVICE_UNAVAILABLE');
    await s3.restart();
    await expect.poll(health).toEqual([]);
    await expect.poll(localFiles).toHaveLength(1);
    const { acknowledged } = client;
    const delivered = async () =>
      (await network.blocks()).flatMap(({ envelopes }) => envelopes.map((one) => one.channelHeader.txId));
    await expect.poll(delivered).toEqual(expect.arrayContaining(acknowledged));

    const query = network.request(['GetTransactionByID', CHANNEL, acknowledged[0] as string], { chaincode: 'qscc' });
    const { answers } = await network.propose(query, { endorsers: [network.peers[0]] });
    expect(answers[0]?.response.status).toBe(200);
    const log = readFileSync(paths(peer).log, 'utf8') + (await restarted.stop()).stderr;
    expect(log).toContain('object storage failed');
    expect(log).not.toContain(CREDENTIALS.secretAccessKey);
  });

  it('catches up from the bucket alone, and its records name the bucket as the source', async () => {
    await network.down();
    const listed = await runFtl(['ledger', 'archive', 'list', '--channel', CHANNEL], { cwd: paths(other).folder });
    const last = Math.max(...Array.from(listed.stdout.matchAll(/"last":(\d+)/g), ([, number]) => Number(number)));
    expect(last).toBeGreaterThan(10);
    await using started = startPeer(other);
    const metrics = async () => (await fetch(`http://127.0.0.1:${other.operationsPort}/metrics`)).text();
    const height = async () => Number(/^ledger_blockchain_height\S* (\d+)/m.exec(await metrics())?.[1]);
    await expect.poll(height).toBe(last + 1);
    const { stdout } = await started.stop();
    expect(stdout.split('\n').findLast((line) => line.includes('"gossip.commit"'))).toContain(
      '"stage":"object_storage"',
    );
  });

  it('verifies a ledger through the object store, and names the needed settings if they are missing', async () => {
    const [verified, refused] = await Promise.all([
      ledger(peer, 'verify', '--quiet'),
      runFtl(['ledger', 'verify', '--quiet', '--ledger', paths(peer).data]),
    ]);
    expect(verified).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('state keys match; the ledger is valid'),
    });
    expect(refused).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/only in object storage.*FABRIC_CFG_PATH/),
    });
    expect(await ledger(peer, 'archive', 'restore')).toMatchObject({ status: 0 });
    expect(localFiles()).toContain('blockfile_000000');
  });
});
