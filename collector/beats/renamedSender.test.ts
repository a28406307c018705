import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { BeatsRig, LOG } from '#test/kit/collector/beatsRig.ts';
import { filebeatEvents } from '#test/kit/collector/lumberjackClient.ts';

const OLD_CONTAINER = '3f2a9c1d7b40';
const NEW_CONTAINER = '91c07e5ab2d8';

interface Sender {
  readonly host: string;
  readonly agent?: string;
  readonly inode?: string;
  readonly path?: string;
}

function eventsOf(content: Buffer, { host, agent, inode, path = LOG }: Sender): object[] {
  const events = filebeatEvents(content, path, host) as { agent: object; log: { file: object } }[];
  for (const event of events) {
    Object.assign(event.agent, { id: agent });
    Object.assign(event.log.file, inode === undefined ? {} : { inode, device_id: '2049' });
  }
  return events;
}

let rig: BeatsRig;
beforeEach(() => {
  rig = new BeatsRig();
});
afterEach(() => rig.remove());

/** Sends the events to a newly started collector, which knows earlier events only from the store. */
async function ship(to: BeatsRig, ...windows: object[][]): Promise<void> {
  const client = await to.connected({ orderMs: 1 });
  for (const window of windows) {
    await client.send(window);
  }
  client.cut();
  await to.stop();
}

describe('a recorded log whose Filebeat gets a new host name halfway', () => {
  const log = gunzipSync(readFileSync(new URL('../../localnet/recording/logs/orderer1.log.gz', import.meta.url)));
  const before = eventsOf(log, { host: OLD_CONTAINER });
  const half = before.length >> 1;
  const [first, second] = [before.slice(0, half), eventsOf(log, { host: NEW_CONTAINER }).slice(half)];
  let expected: unknown[];
  beforeAll(async () => {
    const unchanged = new BeatsRig();
    await ship(unchanged, before);
    expected = [...unchanged.store.records.values()];
    await unchanged.remove();
  });

  it('gives the same records whether or not the host name changes', async () => {
    await ship(rig, first, second);
    expect(expected.length).toBeGreaterThan(100);
    expect([...rig.store.records.values()]).toEqual(expected);
  });

  it('continues a checkpoint that has no agent ID and no first lines, and keeps the new host name across a restart', async () => {
    await ship(rig, first);
    const key = `beats:lines:${OLD_CONTAINER}:${LOG}`;
    const { v, name, file, next, lines, sent, decoder } = JSON.parse(rig.store.saved.get(key)!);
    rig.store.saved.set(key, JSON.stringify({ v, name, file, next, lines, sent, decoder }));
    await ship(rig, second.slice(0, 100));
    await ship(rig, second.slice(100));
    expect([...rig.store.records.values()]).toEqual(expected);
  });
});

/** Console lines of Go Fabric, all of the same length, from the entry with this number on. */
function consoleLog(firstEntry: number, second = 0): Buffer {
  const entries = Array.from({ length: 10 }, (_, index) => (firstEntry + index).toString(16).padStart(4, '0'));
  return Buffer.from(
    entries.map((entry) => `2026-01-01 00:00:0${second}.000 UTC ${entry} INFO [nodeCmd] serve -> text\n`).join(''),
  );
}

/** The number of checkpoints that are not aliases. */
const streams = () => [...rig.store.saved.values()].filter((text) => 'decoder' in JSON.parse(text)).length;

describe('lines at a known path from a new host name', () => {
  const [started, rotated, another] = [consoleLog(1), consoleLog(0x100), consoleLog(0x100, 1)];
  const docker = `/var/lib/docker/containers/${'ab'.repeat(32)}/${'ab'.repeat(32)}-json.log`;
  const pod = '/var/log/pods/org1_peer0-0_0b1c2d3e-0b1c-0b1c-0b1c-0b1c2d3e4f50/peer/0.log';

  /** In each case, the first sender has shipped five lines of its log, and the second sender begins at line `from` of its log. */
  type Case = [
    title: string,
    first: Omit<Sender, 'host'> & { host?: string; log?: Buffer },
    second: Omit<Sender, 'host'> & { log?: Buffer; from: number },
  ];
  async function shipBoth(...[, first, second]: Case): Promise<void> {
    const log = first.log ?? rotated;
    await ship(rig, eventsOf(log, { host: 'host1', ...first }).slice(0, 5));
    await ship(rig, eventsOf(second.log ?? log, { host: 'host2', ...second }).slice(second.from));
  }

  it.each<Case>([
    ['they begin at the next line of the same file', { inode: '7' }, { inode: '7', from: 5 }],
    ['they repeat unacknowledged lines', {}, { from: 3 }],
    [
      'a Filebeat without its data folder reads the same file again',
      { agent: 'a', inode: '7' },
      { agent: 'b', inode: '7', from: 0 },
    ],
    [
      'the same Filebeat in a new container finds a rotated file',
      { host: OLD_CONTAINER, agent: 'a', inode: '7' },
      { agent: 'a', inode: '8', log: another, from: 0 },
    ],
    ['the same Filebeat in a new pod filters lines', { host: 'filebeat-x7k2p', agent: 'a' }, { agent: 'a', from: 8 }],
    ["the path has the ID of Docker's container", { path: docker }, { path: docker, from: 8 }],
    ['the path has the ID of a pod', { path: pod }, { path: pod, from: 8 }],
  ])('continues the stream with lines from a new host name if %s', async (...given) => {
    await shipBoth(...given);
    expect(streams()).toBe(1);
  });

  it.each<Case>([
    ['they begin another log', {}, { log: another, from: 0 }],
    ['they begin within another log', {}, { log: another, from: 3 }],
    ['they begin after a gap', { inode: '7' }, { inode: '7', log: another, from: 8 }],
    ['another Filebeat happens to begin at the next offset', { agent: 'a' }, { agent: 'b', log: another, from: 5 }],
    ['another file happens to begin at the next offset', { inode: '7' }, { inode: '8', log: another, from: 5 }],
    [
      'a cloned machine has the same agent ID and inode',
      { agent: 'a', inode: '7' },
      { agent: 'a', inode: '7', log: another, from: 0 },
    ],
    [
      'two containers on two hosts have the same inode',
      { host: OLD_CONTAINER, agent: 'a', inode: '7' },
      { agent: 'b', inode: '7', log: another, from: 0 },
    ],
    ['two nodes started in the same millisecond', { log: started, inode: '7' }, { inode: '7', from: 0 }],
    [
      'two logs begin with the same line without a time',
      { log: Buffer.from('starting\n'), inode: '7' },
      { inode: '7', from: 0 },
    ],
  ])('starts a new stream for lines from a new host name if %s', async (...given) => {
    await shipBoth(...given);
    expect(streams()).toBe(2);
  });

  it('starts a new stream if the lines could continue either of two hosts', async () => {
    await ship(
      rig,
      eventsOf(rotated, { host: 'host1' }).slice(0, 5),
      eventsOf(another, { host: 'host2' }).slice(0, 5),
      eventsOf(another, { host: 'host3' }).slice(5),
    );
    expect(streams()).toBe(3);
  });

  it('continues the stream across several changes of the host name', async () => {
    const parts = ['host1', 'host2', 'host3'].map((host, index) =>
      eventsOf(rotated, { host }).slice(3 * index, 3 * index + 3),
    );
    await ship(rig, ...parts);
    expect(streams()).toBe(1);
  });
});
