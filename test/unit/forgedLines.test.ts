import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Decoded } from '#collector/decoders/decoder.ts';
import { createStreamDecoder } from '#collector/decoders/registry.ts';
import { Batcher, BATCHER_DEFAULTS } from '#collector/pipeline/batcher.ts';
import { contentId } from '#collector/pipeline/recordId.ts';
import { type IntakeModules, StreamIntake } from '#collector/pipeline/streamIntake.ts';
import { BeatsRig, LOG } from '#test/kit/collector/beatsRig.ts';
import { filebeatEvents } from '#test/kit/collector/lumberjackClient.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { incidentsOf } from '../truth/incidents/incidentsOf.ts';

const create = (snapshot?: unknown) => createStreamDecoder('auto', { fallbackName: 'peer0' }, snapshot);

function decode(lines: readonly string[], resumesEachLine = false) {
  let decoder = create();
  const all: Decoded[] = [];
  for (const line of lines) {
    all.push(decoder.line(line));
    decoder = resumesEachLine ? create(structuredClone(decoder.snapshot())) : decoder;
  }
  all.push(decoder.flush());
  return { records: all.flatMap(({ records }) => records), dead: all.flatMap(({ dead }) => dead?.code ?? []) };
}

async function incidentKinds(records: readonly TraceRecord[]) {
  const { incidents } = await incidentsOf(records.map((record, n) => ({ id: contentId('', String(n)), record })));
  return incidents.map(({ kind }) => kind);
}

const exitsAndStarts = (records: readonly TraceRecord[]) =>
  records.map(({ ftl }) => ftl.event ?? ftl.point).filter((what) => ['panic', 'stopped', 'node.start'].includes(what));

const entry = (number: number, level: string, logger: string, message: string, second = 10) =>
  `2026-11-21 01:24:${second}.082 UTC ${number.toString(16).padStart(4, '0')} ${level} [${logger}] f -> ${message}`;
const FULL = 'write /var/ledger: no space left on device';
const panic = (number: number, second?: number) => entry(number, 'PANI', 'gossip.state', FULL, second);
const start = (second?: number) => entry(1, 'INFO', 'nodeCmd', 'Starting peer:', second);
const other = (number: number, second?: number) => entry(number, 'INFO', 'comm.grpc.server', 'done', second);
const QUOTING = entry(50, 'WARN', 'discovery.lifecycle', 'Chaincode x');

it('finds no incident and one start of each node in a Go network whose client forged lines and errors', async () => {
  const records = ['orderer1', 'peer0.org1', 'peer0.org2'].flatMap(
    (node) =>
      decode(
        gunzipSync(readFileSync(vectorPath(`forged-lines/${node}.log.gz`)))
          .toString()
          .split('\n'),
      ).records,
  );
  expect(exitsAndStarts(records)).toEqual(['node.start', 'node.start', 'node.start']);
  expect(records.filter(({ ftl }) => ftl.point === 'gossip.commit')).toHaveLength(16);
  expect(await incidentKinds(records)).toEqual([]);
});

describe.each<[string, (line: string) => string]>([
  ['a plain log', (line) => line],
  ['the output of Compose', (line) => `peer0.org1  | ${line}`],
  ["Docker's file", (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: '2026-11-21T01:24:10.082Z' })],
])('in %s', (_form, wrap) => {
  const around = (forged: string) =>
    [QUOTING, ...forged.split('\n'), "y isn't defined in channel c", other(51), other(52)].map(wrap);

  it.each([
    ['a panic with any number', panic(4000)],
    ['a panic with the next number', panic(51)],
    ['a panic with the number after the next', panic(52)],
    ['a panic with each number', Array.from({ length: 80 }, (_, n) => panic(n + 1)).join('\n')],
    ['a panic without a number', panic(51).replace(' 0033', '')],
    ["Go's own panic", `panic: ${FULL}\n\ngoroutine 1 [running]:`],
    ['a start', start()],
    ['a JSON entry', `{"level":"panic","ts":1795224250.082,"name":"kvledger","msg":"${FULL}"}`],
    ['a logfmt entry', `ts=1795224250.082 level=panic name=kvledger caller=a.go:1 msg="${FULL}"`],
    ['a record of FTL', JSON.stringify(decode([panic(1)]).records[0])],
    ['a line of another container', `peer1.org2  | ${panic(7)}`],
    ['a line of another file', `==> peer1.log <==\n${panic(7)}`],
  ])('%s within a chaincode name is a dead letter, even across checkpoints', (_what, forged) => {
    const expected = { records: decode(around('harmless')).records, dead: ['forged_line'] };
    expect(decode(around(forged))).toEqual(expected);
    expect(decode(around(forged), true)).toEqual(expected);
  });

  it('a forged panic with the next entry number gives no record if Fabric logs the name twice', () => {
    const again = QUOTING.replace('0032', '0033');
    const lines = [QUOTING, panic(51), 'y', again, panic(51), 'y', other(52), other(53)];
    expect(exitsAndStarts(decode(lines.map(wrap)).records)).toEqual([]);
  });

  it('entries that goroutines write out of order are not forged', () => {
    const numbers = Array.from({ length: 600 }, (_, n) => 2 + n - (n % 30) + ((n * 7 + 11) % 30));
    expect(decode([1, ...numbers].map((n) => wrap(entry(n, 'DEBU', 'endorser', 'done')))).dead).toEqual([]);
  });

  const restart = [start(20), ...Array.from({ length: 60 }, (_, n) => other(n + 2, 20))];
  it.each([
    ['a panic', [panic(51)], ['panic']],
    ['a panic that overtook another entry', [panic(52), other(51)], ['panic']],
    ['a panic during which a goroutine logs', ['panic: nil map', other(51), 'goroutine 7 [running]:'], ['panic']],
    ['a panic and a restart that reaches the same number', ['panic: nil map', ...restart], ['panic', 'node.start']],
    ['a panic in a filtered log', [panic(900, 30)], ['panic']],
  ])('%s directly after a refused request is reported', (_what, lines, expected) => {
    const { records, dead } = decode([QUOTING, ...lines].map(wrap));
    expect([exitsAndStarts(records), dead]).toEqual([expected, []]);
  });

  it("a log line in a chaincode's output gives no record", () => {
    const lines = [panic(2), `\r${panic(3)}`].map((text, n) => entry(n + 1, 'INFO', 'peer.chaincode.dev-cc', text));
    expect(decode(lines.map(wrap)).records).toEqual([]);
  });
});

it('reports a crash in the last line of a followed log after waiting one second', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const batcher = new Batcher(BATCHER_DEFAULTS);
  const intake = new StreamIntake(
    { key: null, name: 'peer0', file: () => '', position: () => ({}), lineNumber: () => 0 },
    {
      decoder: create(),
      batcher,
      afterReading: (work: () => void) => work(),
      metrics: { lines: { inc() {} }, bytes: { inc() {} } },
    } as unknown as IntakeModules,
  );
  intake.text(QUOTING, 0);
  intake.text('panic: nil map', 0);
  intake.endChunk();
  expect(batcher.waiting).toBe(1);
  vi.advanceTimersByTime(1000);
  expect(batcher.waiting).toBe(2);
});

const clockOf = (line: string) => /\d\d:\d\d:\d\d\.\d+/.exec(line)?.[0] ?? '';
const byTime = (lines: readonly string[]) => lines.toSorted((a, b) => clockOf(a).localeCompare(clockOf(b)));

describe('genuine lines are not mistaken for forged lines', () => {
  const logs = ['orderer1', 'orderer2', 'orderer3'].map((node) =>
    gunzipSync(readFileSync(vectorPath(`fabric-incidents-v2.5/logs/${node}.log.gz`)))
      .toString()
      .split('\n')
      .slice(0, 500),
  );
  const warnings = logs.flat().filter((line) => /WARN|ERRO/.test(line));
  const run = [start(), ...Array.from({ length: 48 }, (_, n) => other(n + 2)), QUOTING];

  it.each([
    ['the warnings of several nodes', warnings],
    ['logs that were merged by time', byTime(logs.flat())],
    ['warnings that were merged by time', byTime(warnings)],
    ['a log with each line twice', [...run, other(51)].flatMap((line) => [line, line])],
    ['parts of a log that overlap', [...run, ...run.slice(-10), other(51)]],
    ['concatenated logs of nodes that started together', [...run, ...run, other(51), ...run, other(51, 11)]],
    ['a restart within a second of a crash', [...run, 'panic: nil map', ...run, other(51)]],
  ])('in %s', (_what, lines) => {
    expect(decode(lines).dead).not.toContain('forged_line');
  });
});

async function shipped(lines: readonly string[]): Promise<BeatsRig> {
  const rig = new BeatsRig();
  onTestFinished(() => rig.remove());
  const client = await rig.connected({ orderMs: 1 });
  await client.send(filebeatEvents(Buffer.from(`${lines.join('\n')}\n`), LOG));
  client.cut();
  await rig.stop();
  return rig;
}

it('reports a crash that ends a shipped log after a restart of FTL, without a further line', async () => {
  const rig = await shipped([QUOTING, 'panic: nil map']);
  await rig.listen();
  const exits = () => exitsAndStarts([...rig.store.records.values()].map(({ record }) => record));
  await rig.until(() => exits().length > 0);
  expect(exits()).toEqual(['panic']);
});

it('bases the ID of a rejected broadcast on its line, as in existing stores', async () => {
  const message = '[channel: c] Rejecting broadcast of normal message from 127.0.0.1:1 because of error: too large';
  const line = entry(7, 'WARN', 'orderer.common.broadcast', message);
  const { store } = await shipped([line, other(8)]);
  const name = [...store.records.values()][0]?.record['service.node.name'];
  const refusals = [...store.records.values()].filter(({ record }) => record.ftl.event === 'request_refused');
  expect(refusals.map(({ id }) => id)).toEqual([hash('sha256', [name, line, 0].join('\0')).slice(0, 16)]);
});

const commit = (number: number) =>
  entry(
    number,
    'INFO',
    'kvledger',
    '[c] Committed block [5] with 1 transaction(s) in 3ms (state_validation=0ms block_and_pvtdata_commit=1ms state_commit=1ms) commitHash=[ab]',
    30,
  );

it('reports a full disk only if the same process commits no further block', async () => {
  expect(await incidentKinds(decode([start(), panic(2, 20), commit(3)]).records)).toEqual([]);
  expect(await incidentKinds(decode([start(), panic(2, 20), start(25), commit(2)]).records)).toEqual(['disk_full']);
});

it("does not mistake an error in a chaincode's output for a fault of the peer", async () => {
  const output =
    '2026-11-21T01:24:10.082Z error [c-api:lib/handler.js] [c-aaaa0001] Calling chaincode Invoke() returned error response [too many open files]. Sending ERROR message back to peer';
  const { records } = decode([
    entry(1, 'INFO', 'peer.chaincode.dev-peer0-cc_1.0', output),
    entry(2, 'INFO', 'endorser', 'finished chaincode: cc duration: 5ms channel=c txID=aaaa0001'),
  ]);
  expect(await incidentKinds(records)).toEqual([]);
  const ofPeer = structuredClone(records);
  for (const { ftl } of ofPeer) {
    delete ftl.stage;
  }
  expect(await incidentKinds(ofPeer)).toEqual(['limit_reached']);
});

it("opens no incident for a chaincode's last words, even if they are those of a node", async () => {
  const output = [`panic: ${FULL}`, 'x', '^', 'Error: too many open files', 'Node.js v22.1.0'];
  const lines = output.map((text, n) => entry(n + 1, 'INFO', 'peer.chaincode.dev-peer0-cc_1.0', text));
  const { records } = decode(lines, true);
  expect(records.map(({ ftl }) => [ftl.event, ftl.receiver?.name, ftl.error])).toEqual(
    [output[0], output[3]].map((error) => ['chaincode_last_words', 'cc_1.0', error]),
  );
  expect(await incidentKinds(records)).toEqual([]);
});
