import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { openStore } from '#store/openStore.ts';
import type { Trace } from '#trace/trace.ts';
import { freePort } from '../chaincode/freePort.ts';
import { type Finished, finished, runFtl, spawnFtl } from '../kit/processes/ftlProcess.ts';
import { filebeatEvents, LumberjackClient, lumberjack } from '../kit/collector/lumberjackClient.ts';
import { ship } from '../kit/collector/lumberjackShipper.ts';
import { tlsMaterial } from '../kit/organization/tlsMaterial.ts';
import { sampled } from '../kit/setup/testRuns.ts';
import { allTraces, recordingFolder } from '../truth/measure.ts';

const folder = mkdtempSync(join(tmpdir(), 'ftl-beats-'));
const running = new Set<Collector>();
afterAll(async () => {
  for (const collector of running) {
    await collector.kill();
  }
  rmSync(folder, { recursive: true, force: true });
});

const material = tlsMaterial();
const TRUSTED = { ca: material.ca, ...material.client };
const TLS_FLAGS = [
  ['--beats-certificate', 'server.pem', material.server.cert],
  ['--beats-key', 'server.key', material.server.key],
  ['--beats-client-ca', 'ca.pem', material.ca],
].flatMap(([flag, name, content]) => {
  writeFileSync(join(folder, name!), content!);
  return [flag!, join(folder, name!)];
});

/** A real `ftl collect` that receives Beats events over mutual TLS. */
class Collector {
  readonly #child;
  readonly #finished;

  constructor(store: string, port: number) {
    this.#child = spawnFtl(['collect', '--store', store, '--beats', `127.0.0.1:${port}`, ...TLS_FLAGS]);
    this.#finished = finished(this.#child);
    running.add(this);
  }

  async kill(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#finished;
    running.delete(this);
  }

  async stop(): Promise<Pick<Finished, 'status' | 'stderr'>> {
    this.#child.kill('SIGTERM');
    const { status, stderr } = await this.#finished;
    running.delete(this);
    return { status, stderr };
  }
}

async function contentOf(store: string): Promise<{ records: number; traces: Trace[] }> {
  const open = await openStore(store);
  try {
    return { traces: await allTraces(open), records: (await open.info()).records };
  } finally {
    await open.close();
  }
}

/** Connects as soon as the port is open. */
async function connected(port: number): Promise<LumberjackClient> {
  for (;;) {
    const client = await LumberjackClient.connect({ port, tls: TRUSTED }).catch(() => null);
    if (client !== null) {
      return client;
    }
  }
}

/** Returns the events of all files, interleaved as a Filebeat reads them. Halfway, the Filebeat gets a new container and host name. */
function eventsByContainer(logs: string): object[][] {
  const files = readdirSync(logs).map((name) =>
    filebeatEvents(gunzipSync(readFileSync(join(logs, name))), `/var/log/fabric/${basename(name, '.gz')}`),
  );
  const events: object[] = [];
  for (let at = 0; files.some((file) => at < file.length); at += 300) {
    for (const file of files) {
      events.push(...file.slice(at, at + 300));
    }
  }
  const agent = { id: '7d1f0c52-9a3e-4b6d-8c21-5e4f3a2b1c0d' };
  const sentBy = (name: string, part: object[]) => part.map((event) => Object.assign(event, { host: { name }, agent }));
  const half = Math.ceil(events.length / 2);
  return [sentBy('3f2a9c1d7b40', events.slice(0, half)), sentBy('91c07e5ab2d8', events.slice(half))];
}

describe('logs that are shipped with the Beats protocol', () => {
  it.each(sampled(['fabric-v2.5.9', 'fabric-v3.1.5'] as const, 2))(
    'gives the same traces as an import of %s despite a new host name and repeated kills',
    async (recording) => {
      const logs = join(recordingFolder(recording), 'logs');
      const imported = `sqlite:${join(folder, `${recording}-imported.db`)}`;
      const { status, stderr } = await runFtl(['import', '--quiet', '--store', imported, logs]);
      expect({ status, stderr }).toEqual({ status: 0, stderr: '' });

      const shipped = `sqlite:${join(folder, `${recording}-shipped.db`)}`;
      const port = await freePort();
      const containers = eventsByContainer(logs);
      const events = containers.flat();
      let collector = new Collector(shipped, port);
      const kills = [0.1, 0.25, 0.4, 0.55, 0.7, 0.9].map((share) => Math.floor(share * events.length));
      let restarting = Promise.resolve();
      const killAndRestart = async () => {
        await collector.kill();
        collector = new Collector(shipped, port);
      };
      let earlier = 0;
      const onAcknowledged = (acknowledged: number) => {
        // Kill the collector just after an acknowledgement, while the next windows are in flight.
        if (kills.length === 0 || earlier + acknowledged < kills[0]!) {
          return;
        }
        kills.shift();
        restarting = restarting.then(killAndRestart);
      };
      // The old container has stopped before the new one sends, so their windows cannot overtake each other.
      for (const part of containers) {
        await ship(part, { port, tls: TRUSTED, workers: 3, windowSize: 250, onAcknowledged });
        earlier += part.length;
      }
      await restarting;
      expect(kills).toEqual([]);
      // Send the last events again, to make sure that the collector is back.
      const last = await connected(port);
      await last.send(events.slice(-10));
      last.cut();
      expect(await collector.stop()).toEqual({ status: 0, stderr: '' });

      const [expected, found] = [await contentOf(imported), await contentOf(shipped)];
      expect(expected.traces.length).toBeGreaterThan(10);
      expect(found.records).toBe(expected.records);
      expect(found.traces).toEqual(expected.traces);
    },
  );

  it('refuses senders without a client certificate or without TLS', async () => {
    const port = await freePort();
    const collector = new Collector(`sqlite:${join(folder, 'refused.db')}`, port);
    const first = await connected(port);
    await first.send(filebeatEvents(Buffer.from('one line\n'), '/l'));
    for (const tls of [{ ca: material.ca }, undefined]) {
      const client = await LumberjackClient.connect({ port, ...(tls === undefined ? {} : { tls }) }).catch(() => null);
      client?.write(lumberjack.batch(filebeatEvents(Buffer.from('one line\n'), '/l')));
      await client?.gone;
      expect(client?.acks ?? []).toEqual([]);
    }
    // It still accepts senders that have a certificate.
    await first.send(filebeatEvents(Buffer.from('another line\n'), '/l'));
    first.cut();
    const { status, stderr } = await collector.stop();
    expect([status, stderr]).toEqual([0, expect.stringContaining('the sender has no client certificate')]);
  });
});

describe('ftl collect --beats', () => {
  it.each([
    ['without a certificate', ['--beats', '127.0.0.1:0'], /--beats-certificate and --beats-key are required.*tcp:\/\//],
    ['at no address', ['--beats', 'everywhere'], /"everywhere" is not a valid address/],
    [
      'with a file that is not there',
      ['--beats', '[::1]:0', '--beats-certificate', '/no/such', '--beats-key', 'k'],
      /cannot read \/no\/such/,
    ],
    [
      'with versions that there are not',
      ['--beats', 'tcp://127.0.0.1:0', '--beats-versions', '3'],
      /--beats-versions is/,
    ],
  ])('exits with 1 and an explanation when started %s', async (_, flags, text) => {
    const { status, stderr } = await runFtl(['collect', '--store', `sqlite:${join(folder, 'none.db')}`, ...flags]);
    expect(status).toBe(1);
    expect(stderr).toMatch(text);
  });
});
