import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { importAll } from '../importAll.ts';
import { CollectorRig, range } from '#test/kit/collector/collectorRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';

const VECTORS = fileURLToPath(new URL('../../test/vectors/', import.meta.url));
const linesIn = (text: Buffer) => text.toString().trimEnd().split('\n');
const recorded = (node: string) => linesIn(gunzipSync(readFileSync(`${VECTORS}fabric-v2.5.9/logs/${node}.log.gz`)));
const PEER = recorded('peer0.org1');
const OTHER = recorded('peer0.org2');

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

/** Imports the files, and returns the node that the report names for each file, and the records' IDs. */
async function imported(files: Readonly<Record<string, readonly string[]>>) {
  for (const [name, lines] of Object.entries(files)) {
    writeFileSync(rig.path(name), `${lines.join('\n')}\n`);
  }
  const store = new MemoryRecords();
  const modules = { store, registry: new Registry(), logger: pino({ level: 'silent' }) };
  const { reports } = await importAll({ paths: Object.keys(files).map((name) => rig.path(name)) }, modules);
  const writers = reports.map(({ file, summary }) => [
    basename(file),
    /^written by (\S+(?: \(1\))?)/.exec(summary)?.[1],
  ]);
  return { writers: Object.fromEntries(writers) as Record<string, string>, ids: [...store.records.keys()].toSorted() };
}

/** A log that does not reveal which node wrote it. */
const commits = (from: number, to: number, wait = 2) =>
  range(from, to).map((block) => {
    const time = new Date(Date.UTC(2026, 10, 21) + block * 1000 + wait).toISOString().replace('T', ' ').slice(0, -1);
    const number = (block + 4096).toString(16);
    return `${time} UTC ${number} INFO [kvledger] commit -> [c] Committed block [${block}] with 1 transaction(s) in ${wait}ms (state_validation=0ms block_and_pvtdata_commit=${wait}ms state_commit=0ms) commitHash=[aa]`;
  });

describe('pieces of one log that overlap', () => {
  it('assigns all parts of a log to the node that one part names, in any order', async () => {
    const [monday, tuesday] = [PEER.slice(0, -20), PEER.slice(-40)];
    const expected = { 'monday.log': 'peer0.org1.example.com', 'tuesday.log': 'peer0.org1.example.com' };
    expect((await imported({ 'monday.log': monday, 'tuesday.log': tuesday })).writers).toEqual(expected);
    expect((await imported({ 'tuesday.log': tuesday, 'monday.log': monday })).writers).toEqual(expected);
  });

  it('attributes overlapping parts of a log to one node even if no part names the node, whatever the size of the overlap', async () => {
    const { writers, ids } = await imported({
      'c.log': commits(2500, 4000),
      'b.log': commits(500, 3000),
      'a.log': commits(0, 2000),
      'part.log': commits(700, 720),
    });
    expect(writers).toEqual({ 'a.log': 'a', 'b.log': 'a', 'c.log': 'a', 'part.log': 'a' });
    expect(ids).toEqual((await imported({ 'a.log': commits(0, 4000) })).ids);
  });

  it('recognises complete and truncated copies of a log', async () => {
    const lines = commits(0, 30);
    const { writers, ids } = await imported({
      'peer (1).log': lines,
      'peer (2).log': lines.slice(0, 9),
      'peer.log': lines,
    });
    expect(new Set(Object.values(writers))).toEqual(new Set(['peer']));
    expect(ids).toHaveLength(30);
  });

  it('recognises a copy among any number of logs', async () => {
    const others = range(0, 70).map((wait) => [`node${wait}x.log`, commits(0, 10, wait + 10)] as const);
    const copies = { 'peer.log': commits(0, 10), 'peer (1).log': commits(0, 10) };
    const { writers } = await imported({ ...Object.fromEntries(others), ...copies });
    expect(new Set(Object.values(writers)).size).toBe(71);
  });
});

describe('logs of several nodes', () => {
  it('keeps the logs of different nodes apart even if some of their entries are equal', async () => {
    const real = { 'a.log': PEER.slice(-40), 'b.log': OTHER.slice(-40) };
    expect((await imported(real)).writers).toEqual({ 'a.log': 'a', 'b.log': 'b' });
    const alike = ['peer0-kaiser.log', 'peer0-nordfracht.log'].map((name) =>
      linesIn(readFileSync(`${VECTORS}field-cases/couchdb-down/${name}`)),
    );
    expect((await imported({ 'a.log': alike[0]!, 'b.log': alike[1]! })).writers).toEqual({
      'a.log': 'a',
      'b.log': 'b',
    });
    const shared = commits(0, 20);
    const apart = { 'a.log': [...shared, ...commits(20, 30)], 'b.log': [...shared, ...commits(20, 30, 3)] };
    expect((await imported(apart)).writers).toEqual({ 'a.log': 'a', 'b.log': 'b' });
  });

  it('keeps the logs of different nodes apart even if another file contains them all', async () => {
    const [a, b] = [commits(0, 20), commits(0, 20, 3)];
    const { writers } = await imported({ 'a.log': a, 'all.log': [...a, ...b], 'b.log': b });
    expect([writers['a.log'], writers['b.log']]).toEqual(['a', 'b']);
    const later = commits(20, 40, 3);
    const joined = await imported({ 'a.log': a, 'all.log': [...a, ...later], 'b.log': later });
    expect(joined.writers['b.log']).toBe('b');
  });

  it('keeps logs apart if their overlap is too short to prove that they belong to one node', async () => {
    const files = { 'a.log': commits(0, 3), 'b.log': commits(0, 3) };
    expect((await imported(files)).writers).toEqual({ 'a.log': 'a', 'b.log': 'b' });
  });
});

it("uses a node's configured name for a file that overlaps the node's log", async () => {
  mkdirSync(rig.path('logs'));
  writeFileSync(rig.path('logs/one.log'), commits(0, 20).join('\n'));
  writeFileSync(rig.path('logs/two.log'), commits(10, 30).join('\n'));
  const nodes = [
    { name: 'peer0', msp: 'Org1MSP', kind: 'peer' as const, addresses: [], logs: [rig.path('logs/one.log')] },
  ];
  const store = new MemoryRecords();
  const modules = { store, registry: new Registry(), logger: pino({ level: 'silent' }) };
  const { reports } = await importAll({ paths: [rig.path('logs')], nodes }, modules);
  expect(reports.map(({ summary }) => /^written by (\S+)/.exec(summary)?.[1])).toEqual(['peer0', 'peer0']);
});
