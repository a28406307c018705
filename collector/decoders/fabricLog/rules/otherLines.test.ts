import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decodeFabric } from '#test/kit/logs/recordedLogs.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { LogFacts } from '../../../report/logFacts.ts';
import { fabricLog } from '../fabricLog.ts';

const vector = (path: string) => readFileSync(vectorPath(`broken-networks/${path}`), 'utf8').split('\n');
const eventsOf = (lines: readonly string[]) =>
  decodeFabric(lines).records.flatMap(({ ftl }) => (ftl.point === 'node.event' ? [ftl] : []));
const kindsOf = (lines: readonly string[]) => eventsOf(lines).map(({ event, stage }) => `${event} ${stage}`);

function line(second: number, level: string, logger: string, message: string): string {
  const time = new Date(Date.UTC(2026, 2, 1, 8) + second * 1000).toISOString().slice(0, -1).replace('T', ' ');
  return `${time} UTC 0001 ${level} [${logger}] f -> ${message}`;
}
const failed = (second: number, reason: string) =>
  line(second, 'WARN', 'peer.blocksprovider', `Could not connect to ordering service: ${reason}`);
const starting = (second: number) => [line(second, 'INFO', 'nodeCmd', 'Starting peer:'), ' Version: v2.5.9'];

describe('exits of a node', () => {
  it.each(['peer0.bakery.example.log', 'orderer1.harbour.example.log'])('reports the failed start in %s', (file) => {
    expect(kindsOf(vector(`node-does-not-start/${file}`))).toEqual(['start_failed began']);
  });

  it('quotes and explains an error without any timestamp in the report of its file', () => {
    const [facts, decoder] = [new LogFacts(), fabricLog.create({ fallbackName: 'p0' })];
    const crash = 'panic: Error opening leveldb: resource temporarily unavailable';
    facts.add(crash, decoder.line(crash), decoder);
    expect(facts.report('p0.log').summary).toContain(`“${crash}”. Another process holds the lock`);
  });

  it('reports each panic of a crash loop, and no recovery', () => {
    expect(kindsOf(vector('raft-log-lost/crash-loop.txt'))).toEqual(['panic began', 'panic began', 'panic began']);
  });

  it('reports the error of `peer node start` each time, but not such a line of a running peer', () => {
    const error = 'Error: failed to create peer server';
    const running = [
      ...starting(9),
      line(9, 'INFO', 'nodeCmd', 'Started peer with ID=[p], network ID=[d], address=[p:1]'),
    ];
    const events = eventsOf([...starting(0), error, ...starting(1), error, ...running, error]);
    expect(events).toMatchObject([0, 1].map(() => ({ event: 'start_failed', error })));
  });
});

describe('problems in the broken networks', () => {
  it('distinguishes a CouchDB error and a missing index from an outage', () => {
    const lines = vector('microfab-couchdb-query/microfab.log').map((one) => one.replace(/^\[ *\w+\] /, ''));
    expect(kindsOf(lines)).toEqual(['state_database_error began', 'unrecognised counted', 'query_without_index began']);
  });

  it('keeps the address that was called and the names of a wrong TLS certificate', () => {
    expect(eventsOf(vector('raft-tls-wrong-name/orderer1.harbour.example.log'))).toContainEqual(
      expect.objectContaining({
        receiver: { address: 'orderer2-svc:7050' },
        error: expect.stringContaining('valid for orderer2.harbour.example, orderer2, not'),
      }),
    );
  });

  it('reports missing anchor peers only where the gateway found no endorsers', () => {
    expect(kindsOf(vector('no-anchor-peers/peer0.mill.example.log'))).toContain('no_anchor_peers began');
    expect(kindsOf(vector('no-anchor-peers/peer0.bakery.example.log'))).toEqual([]);
  });
});

describe('warnings and errors without a rule', () => {
  const flood = Array.from({ length: 1000 }, (_, n) => line(n / 100, 'WARN', 'x', `item ${n} is odd`));

  it('merges repeated warnings into one event with few records', () => {
    const { records } = decodeFabric(flood);
    expect(records).toHaveLength(14);
    expect(buildNetwork(records.map((record, id) => ({ id: `${id}`, record }))).events).toMatchObject([
      { kind: 'unrecognised', count: 512, message: 'WARN [x] item 511 is odd' },
    ]);
  });

  it('limits the records for distinct warnings, and still records a later error', () => {
    const different = flood.map((one) =>
      one.replace(/item \d+/, (item) => item.replaceAll(/\d/g, (n) => 'abcdefghij'[+n]!)),
    );
    const events = eventsOf([...different, line(11, 'ERRO', 'y', 'the end')]);
    expect(events).toHaveLength(10);
    expect(events.at(-1)?.error).toBe('ERRO [y] the end');
  });

  it('makes room for a new warning once the earlier ones have been silent for a minute', () => {
    const early = 'abcdefghi'.split('').map((word) => line(0, 'WARN', 'x', word));
    const countsAt = (second: number) =>
      eventsOf([...early, ...[0, 1].map(() => line(second, 'WARN', 'x', 'new'))]).length;
    expect([countsAt(59), countsAt(60)]).toEqual([9, 11]);
  });

  it('counts the repetitions and other wordings of a known problem, without further events', () => {
    const lines = [failed(0, 'EOF'), ...Array.from({ length: 70 }, (_, n) => failed(n + 1, 'no such host'))];
    expect(
      eventsOf(lines)
        .map(({ stage, duplicates = 0 }) => `${stage} ${duplicates + 1}`)
        .join(', '),
    ).toBe('began 1, counted 1, counted 4, counted 16, lasts 60, counted 64');
    const { records } = decodeFabric(lines);
    expect(buildNetwork(records.map((record, id) => ({ id: `${id}`, record }))).events).toHaveLength(1);
  });

  it('counts warnings exactly in the report of a file, and lists the last error first', () => {
    const [facts, decoder] = [new LogFacts(), fabricLog.create({ fallbackName: 'p0' })];
    for (const one of [line(0, 'ERRO', 'y', 'the reason'), ...flood]) {
      facts.add(one, decoder.line(one), decoder);
    }
    expect(facts.report('p0.log').unrecognised).toEqual([
      expect.stringMatching(/^p0 logged at .*: ERRO \[y\] the reason$/),
      expect.stringMatching(/^p0 logged 1000 times .*: WARN \[x\] item 999 is odd$/),
    ]);
  });

  it('ignores the warning about a stream that a client closed', () => {
    const closed = 'Error reading from 172.20.0.1:37766: rpc error: code = Canceled desc = context canceled';
    expect(eventsOf([line(0, 'WARN', 'orderer.common.broadcast', closed)])).toEqual([]);
  });
});
