import { writeFileSync } from 'node:fs';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { chainStart } from '#trace/record/recordChain.ts';
import { importAll } from '../importAll.ts';
import { chainAfter } from '../decoders/recordStream/chain.ts';
import { CollectorRig, range } from '#test/kit/collector/collectorRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';

/** Container runtimes split a line after a fixed number of bytes, which may be within a character. */

const NODE = 'peer0.org1.example.com';
const STREAM = '0123456789abcdef';
const ZEROS = '0'.repeat(64);
const TIME = '2026-01-01T00:00:00.123456789Z';
const PIECE = 16 * 1024;

/** Chained records of an FTL node, each three pieces long. In each line, the splits fall on a different byte of a character. */
const lines = chained(
  range(0, 24).map(
    (seq) => 'x'.repeat(seq % 12) + ['äöü', '背书策略', '🙂🙃'][seq % 3]!.repeat(seq % 3 === 1 ? 3500 : 6000),
  ),
);

function chained(messages: readonly string[]): string[] {
  let chain = chainStart(NODE, STREAM);
  return messages.map((message, seq) => {
    const line = JSON.stringify({
      '@timestamp': new Date(Date.UTC(2026, 0, 1) + seq).toISOString(),
      message,
      'service.node.name': NODE,
      ftl: { version: 1, point: 'tx.seen', channel: 'c', tx_id: `tx${seq}`, stream: STREAM, seq, chain: ZEROS },
    });
    chain = chainAfter(chain, line);
    return line.replace(ZEROS, chain);
  });
}

function pieces(line: string): Buffer[] {
  const bytes = Buffer.from(line);
  return range(0, Math.ceil(bytes.length / PIECE)).map((part) => bytes.subarray(part * PIECE, (part + 1) * PIECE));
}

/** Splits a line as containerd and CRI-O do, which keep the bytes unchanged. */
function cri(line: string): Buffer {
  const all = pieces(line);
  return Buffer.concat(
    all.flatMap((piece, at) => [
      Buffer.from(`${TIME} stdout ${at === all.length - 1 ? 'F' : 'P'} `),
      piece,
      Buffer.from('\n'),
    ]),
  );
}

/** Splits a line as Docker's json-file driver does, which replaces each byte of a split character with U+FFFD. */
function docker(line: string): Buffer {
  const wrapped = pieces(`${line}\n`).map((piece) => {
    const head = piece.findIndex((byte) => (byte & 0xc0) !== 0x80);
    let end = piece.length - 1;
    while ((piece[end]! & 0xc0) === 0x80) {
      end -= 1;
    }
    const lead = piece[end]!;
    const length = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : lead >= 0xc0 ? 2 : 1;
    const whole = piece.length - end === length ? piece.length : end;
    const log =
      '\ufffd'.repeat(head) + piece.subarray(head, whole).toString('utf8') + '\ufffd'.repeat(piece.length - whole);
    return `${JSON.stringify({ log, stream: 'stdout', time: TIME })}\n`;
  });
  return Buffer.from(wrapped.join(''));
}

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

async function imported(content: Buffer | string): Promise<MemoryRecords> {
  const path = rig.path('peer.txt');
  writeFileSync(path, content);
  const store = new MemoryRecords();
  await importAll({ paths: [path] }, { store, logger: pino({ level: 'silent' }), registry: new Registry() });
  return store;
}

const alterationsIn = (store: MemoryRecords) =>
  [...store.records.values()]
    .filter(({ record }) => record.ftl.stage === 'altered')
    .map(({ record }) => record.ftl.check);

describe('lines that a container runtime has split within a character', () => {
  it('reassembles the lines from their bytes, and gives the same records as without the runtime', async () => {
    const plain = await imported(lines.map((line) => `${line}\n`).join(''));
    const cut = await imported(Buffer.concat(lines.map(cri)));
    expect(plain.records.size).toBeGreaterThan(lines.length);
    expect(alterationsIn(plain)).toEqual([]);
    expect([...cut.records]).toEqual([...plain.records]);
  });

  it('reassembles a line if the collector was stopped between two pieces', async () => {
    const content = cri(lines[1]!);
    const first = content.indexOf('\n') + 1;
    writeFileSync(rig.path('peer.log'), content.subarray(0, first));
    await rig.start();
    await rig.collector.untilCaughtUp();
    await rig.stop();
    writeFileSync(rig.path('peer.log'), content.subarray(first), { flag: 'a' });
    await rig.start();
    expect(await rig.untilSequence(1)).toEqual([1]);
    expect([...rig.store.records.values()][0]?.record.message).toBe(
      (JSON.parse(lines[1]!) as { message: string }).message,
    );
  });

  it('does not report a line as altered if Docker lost the split character, but still reports other changes', async () => {
    const wrapped = lines.map(docker);
    expect(wrapped.some((line) => line.includes('\ufffd'))).toBe(true);
    const store = await imported(Buffer.concat(wrapped));
    expect(store.records.size).toBeGreaterThan(lines.length);
    expect(alterationsIn(store)).toEqual([]);
    const whole = wrapped.findIndex((line) => !line.includes('\ufffd'));
    const forged = lines.map((line, at) =>
      docker(at === whole ? line.replace('"channel":"c"', '"channel":"d"') : line),
    );
    expect(alterationsIn(await imported(Buffer.concat(forged)))).toMatchObject([
      { from: whole, to: whole, fault: 'hash' },
    ]);
  });
});
