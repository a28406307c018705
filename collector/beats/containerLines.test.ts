import { writeFileSync } from 'node:fs';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { filebeatEvent } from '#test/kit/collector/lumberjackClient.ts';
import { importAll } from '../importAll.ts';
import { BeatsRig } from '#test/kit/collector/beatsRig.ts';
import { ownLine } from '#test/kit/collector/collectorRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';

let rig: BeatsRig;
beforeEach(() => {
  rig = new BeatsRig();
});
afterEach(() => rig.remove());

const TIME = '2026-01-01T00:00:00.123456789Z';
/** The length at which Docker splits a line. */
const PIECE = 16 * 1024;

/** Lines of an FTL node: a short line, a long line, and a line with characters that JSON escapes. */
const lines = [
  ownLine(1),
  ownLine(2, 40_000),
  ownLine(3).replace('"message":""', '"message":"Grüße \\u2028 <&> \\"x\\" 🙂"'),
].map((line) => line.trimEnd());

function pieces(line: string): string[] {
  return Array.from({ length: Math.ceil(line.length / PIECE) }, (_, n) => line.slice(n * PIECE, (n + 1) * PIECE));
}

/** Wraps a line as Docker's json-file driver does. `end` is the line ending that the program wrote. */
function docker(line: string, end = '\n'): string {
  return pieces(`${line}${end}`)
    .map((log) => `${JSON.stringify({ log, stream: 'stdout', time: TIME })}\n`)
    .join('');
}

/** Wraps a line as containerd and CRI-O do. */
function cri(line: string): string {
  const parts = pieces(line);
  return parts.map((part, n) => `${TIME} stdout ${n === parts.length - 1 ? 'F' : 'P'} ${part}\n`).join('');
}

/** Builds the event that Filebeat ships for a container's line. */
function shipped(message: string, offset: number): object {
  const path = '/var/lib/docker/containers/0a1b/0a1b-json.log';
  return { ...filebeatEvent({ message, offset, path }), stream: 'stdout' };
}

async function idsOf(name: string, content: string): Promise<string[]> {
  const path = rig.path(name);
  writeFileSync(path, content);
  const store = new MemoryRecords();
  await importAll({ paths: [path] }, { store, logger: pino({ level: 'silent' }), registry: new Registry() });
  return [...store.records.keys()];
}

it("a container's line gives the same record whether Filebeat or FTL unwraps it", async () => {
  const expected = await idsOf('peer.txt', `${lines.join('\n')}\n`);
  expect(expected).toHaveLength(lines.length);
  const ways = {
    docker: await idsOf('0a1b-json.log', lines.map((line) => docker(line)).join('')),
    'docker, a terminal': await idsOf('0a1c-json.log', lines.map((line) => docker(line, '\r\n')).join('')),
    cri: await idsOf('0.log', lines.map(cri).join('')),
    compose: await idsOf('compose.txt', lines.map((line) => `peer0.org1  | ${line}\n`).join('')),
  };
  for (const [way, ids] of Object.entries(ways)) {
    expect({ way, ids }).toEqual({ way, ids: expected });
  }

  const client = await rig.connected();
  // Filebeat keeps the trailing line feed from Docker's JSON in the message.
  await client.send(lines.map((line, n) => shipped(n === 0 ? `${line}\n` : line, n * 1000)));
  expect([...rig.store.records.keys()]).toEqual(expected);
});
