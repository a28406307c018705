import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { filebeatEvent, filebeatEvents, lumberjack } from '#test/kit/collector/lumberjackClient.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { importAll } from '../importAll.ts';
import { BeatsRig, events, LOG, turns } from '#test/kit/collector/beatsRig.ts';
import { ownLine, ownLines, range } from '#test/kit/collector/collectorRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';

let rig: BeatsRig;
beforeEach(() => {
  rig = new BeatsRig();
});
afterEach(() => rig.remove());

/** Returns the record IDs, without the end-of-file records that only an import creates. */
function idsOf(store: MemoryRecords): string[] {
  return [...store.records.values()].filter(({ record }) => record.ftl.stage !== 'read').map(({ id }) => id);
}

describe('resent events', () => {
  it('skips events that are resent after a dropped connection, without decoding them again', async () => {
    const first = await rig.connected();
    const gate = Promise.withResolvers<void>();
    rig.store.before = () => gate.promise;
    first.write(lumberjack.batch(events(0, 50)));
    await rig.untilWaiting(50);
    first.cut();
    await first.gone;
    gate.resolve();
    const second = await rig.connect();
    await second.send(events(0, 60));
    expect(rig.store.sequence).toEqual(range(0, 60));
    expect(await rig.metric('ftl_collector_beats_events_repeated_total')).toBe(50);
    expect(await rig.metric('ftl_collector_records_known_total')).toBe(0);
  });

  it('recognises resent events by the checkpoint after a restart', async () => {
    await (await rig.connected()).send(events(0, 50));
    await rig.stop();
    await rig.listen();
    await (await rig.connect()).send(events(20, 80));
    expect(rig.store.sequence).toEqual(range(0, 80));
    expect(await rig.metric('ftl_collector_beats_events_repeated_total')).toBe(30);
  });

  it('gives the same record IDs to lines that are sent again under another file path', async () => {
    const client = await rig.connected();
    await client.send(events(0, 20));
    await client.send(events(0, 20, '/elsewhere/peer.log'));
    expect(rig.store.records.size).toBe(20);
    expect(await rig.metric('ftl_collector_records_known_total')).toBe(20);
  });

  it('does not treat the lines of a rewritten file as resent', async () => {
    const client = await rig.connected();
    await client.send(events(0, 20));
    const anew = filebeatEvents(Buffer.from(ownLines(100, 110)), LOG);
    await client.send(anew);
    expect(rig.store.sequence).toEqual([...range(0, 20), ...range(100, 110)]);
    expect(await rig.metric('ftl_collector_beats_events_repeated_total')).toBe(0);
  });
});

describe('shipped lines', () => {
  it('keeps one ordered stream per file when many connections send at once', async () => {
    await rig.listen();
    const paths = range(0, 8).map((index) => `/var/log/fabric/peer${index}.log`);
    await Promise.all(
      paths.map(async (path, index) => {
        const client = await rig.connect();
        const lines = range(0, 300).map((seq) => ownLine(index * 1000 + seq));
        const all = filebeatEvents(Buffer.from(lines.join('')), path, `host${index}`);
        for (let at = 0; at < 300; at += 60) {
          await client.send(all.slice(at, at + 60), { compress: index % 2 === 0 });
        }
      }),
    );
    const { sequence } = rig.store;
    expect(sequence).toHaveLength(2400);
    for (const index of range(0, 8)) {
      const own = sequence.filter((seq) => Math.floor(seq / 1000) === index);
      expect(own).toEqual(range(index * 1000, index * 1000 + 300));
    }
    expect((await rig.store.checkpoints('beats:')).size).toBe(8);
  });

  it('orders the lines of one file that arrive on several connections', async () => {
    await rig.listen({ orderMs: 1e6 });
    const [a, b, c] = [await rig.connect(), await rig.connect(), await rig.connect()];
    c.write(lumberjack.batch(events(60, 90)));
    b.write(lumberjack.batch(events(30, 60)));
    await rig.untilWaiting(60);
    expect(rig.store.records.size).toBe(0);
    a.write(lumberjack.batch(events(0, 30)));
    await Promise.all([a, b, c].map((client) => client.until((acks) => acks.includes(30))));
    expect(rig.store.sequence).toEqual(range(0, 90));
  });

  it.each([0, 10])('waits for a missing window at line %i even if the only connection is old', async (from) => {
    const early = await rig.connected({ orderMs: 1e6 });
    await early.send([filebeatEvent({ message: 'text', offset: 0, path: '/other.log' }), ...events(0, from)]);
    const now = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 60_000);
    onTestFinished(() => clock.mockRestore());
    const overtaking = early.send(events(20, 30));
    await rig.until(() => rig.status.waiting === 10 || early.acks.length === 2);
    await (await rig.connect()).send(events(from, 20));
    await overtaking;
    expect(rig.store.sequence).toEqual(range(0, 30));
  });

  it('keeps the order if the collector stops while a window is missing', async () => {
    const client = await rig.connected({ orderMs: 1e6 });
    await client.send(events(0, 10));
    const other = filebeatEvent({ message: 'text', offset: 0, path: '/other.log' });
    client.write(lumberjack.batch(events(20, 30)));
    // The sender would attribute an acknowledgement of these two windows to the waiting window.
    client.write(Buffer.concat([lumberjack.batch([other]), lumberjack.window(2), lumberjack.json(other, 1)]));
    await rig.untilWaiting(12);
    await rig.stop();
    await client.gone;
    expect(client.acks).toEqual([10]);
    await (await rig.connected()).send(events(10, 30));
    expect(rig.store.sequence).toEqual(range(0, 30));
  });

  it('splits an event into the lines that the sender joined', async () => {
    const client = await rig.connected();
    const message = `${ownLine(1)}${ownLine(2).trimEnd()}\r\n${ownLine(3).trimEnd()}`;
    await client.send([filebeatEvent({ message, offset: 0, path: LOG })]);
    expect(rig.store.sequence).toEqual([1, 2, 3]);
  });

  it('writes a line above the size limit to the dead letters', async () => {
    await rig.listen({ orderMs: 1 }, { maxLineBytes: 1000 });
    const client = await rig.connect();
    await client.send([filebeatEvent({ message: 'x'.repeat(2000), offset: 77, path: LOG })]);
    expect(rig.letters()).toMatchObject([{ code: 'too_long', file: `host1:${LOG}`, offset: 77, length: 2000 }]);
  });

  it('acknowledges malformed lines and events, and writes them to the dead letters', async () => {
    const client = await rig.connected();
    const broken = ownLine(5).slice(0, -20);
    await client.send(['{ no JSON', '{}', filebeatEvent({ message: broken, offset: 4, path: LOG }), ...events(0, 3)]);
    expect(rig.letters().map(({ code }) => code)).toEqual(['bad_json', 'bad_event', 'bad_json']);
    expect(rig.letters()[2]).toMatchObject({ file: `host1:${LOG}`, line: broken });
    expect(rig.store.sequence).toEqual([0, 1, 2]);
  });

  it('attributes lines to the node in nodes.yaml that the sender names', async () => {
    await rig.listen({}, { nodes: [{ name: 'peer9.org1', msp: 'Org1MSP', kind: 'peer', addresses: [], logs: [] }] });
    const client = await rig.connect();
    const line =
      '{"level":"info","ts":1767225600.25,"name":"comm.grpc.server","caller":"a.go:1","msg":"unary call completed","grpc.service":"protos.Endorser","grpc.method":"ProcessProposal","grpc.peer_address":"10.0.0.1:1","grpc.code":"OK","grpc.call_duration":0.01}';
    const stock = gunzipSync(readFileSync(new URL('../../localnet/recording/logs/peer0.org1.log.gz', import.meta.url)));
    // Skip the beginning of the log, which would reveal the node's name.
    const lines = stock.toString('utf8').split('\n').slice(2000, 4000);
    const all = filebeatEvents(Buffer.from(`${[line, ...lines].join('\n')}\n`), LOG);
    await client.send(all.map((event) => Object.assign(event, { service: { node: { name: 'peer9.org1' } } })));
    const told = [...rig.store.records.values()].filter(({ record }) => record.ftl.source === 'log');
    const names = new Set(told.map(({ record }) => record['service.node.name']));
    expect(names).toEqual(new Set(['peer9.org1']));
  });
});

describe('a recorded log', () => {
  it.each(['fabric-v3.1.5', 'fabric-v2.5.9'])(
    '%s gives the records that an import gives, with the same IDs',
    async (network) => {
      const file = vectorPath(network, 'logs/peer0.org1.log.gz');
      const imported = new MemoryRecords();
      await importAll(
        { paths: [file] },
        { store: imported, registry: new Registry(), logger: pino({ level: 'silent' }) },
      );
      const client = await rig.connected();
      const all = filebeatEvents(gunzipSync(readFileSync(file)), '/logs/peer0.org1.log');
      for (let at = 0; at < all.length; at += 2048) {
        await client.send(all.slice(at, at + 2048), { compress: true });
      }
      expect(idsOf(rig.store)).toEqual(idsOf(imported));
      expect(rig.store.records.size).toBeGreaterThan(100);
    },
  );
});

describe("Logstash's lumberjack output", () => {
  it('refuses protocol version 1 when it is disabled', async () => {
    const client = await rig.connected({ versions: [2] });
    client.write(lumberjack.window(1, '1'));
    await client.gone;
    expect(client.acks).toEqual([]);
    expect(await rig.metric('ftl_collector_beats_refused_total')).toBe(1);
  });

  it('acknowledges each window once, with a sequence number that continues across windows', async () => {
    const client = await rig.connected({ keepAliveMs: 2 });
    const gate = Promise.withResolvers<void>();
    rig.store.before = () => gate.promise;
    const pairs = events(0, 4).map((event, index) => lumberjack.pairs({ line: JSON.stringify(event) }, index + 1));
    const window = (from: number) =>
      Buffer.concat([
        lumberjack.window(2, '1'),
        lumberjack.compressed(Buffer.concat(pairs.slice(from, from + 2)), '1'),
      ]);
    client.write(window(0));
    await rig.untilWaiting(2);
    await turns(10);
    expect(client.acks).toEqual([]);
    gate.resolve();
    await client.until((acks) => acks.length === 1);
    client.write(window(2));
    await client.until((acks) => acks.length === 2);
    expect({ acks: client.acks, versions: client.versions }).toEqual({ acks: [2, 4], versions: '11' });
    expect(rig.store.sequence).toEqual(range(0, 4));
  });
});
