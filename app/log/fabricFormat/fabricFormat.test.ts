import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { pino } from 'pino';
import { describe, expect, it } from 'vitest';
import { createStreamDecoder } from '#collector/decoders/registry.ts';
import { decodeAll, recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { fabricFormat } from './fabricFormat.ts';
import { formatGoTime } from './goTime.ts';
import { integerFormatter, textFormatter } from './goVerb.ts';

const TIME = '2026-03-07T00:04:09.120Z';
const DEFAULT =
  '%{color}%{time:2006-01-02 15:04:05.000 MST} %{id:04x} %{level:.4s}%{color:reset} [%{module}] %{color:bold}%{shortfunc}%{color:reset} -> %{message}';

function loggerIn(format: string) {
  const lines: string[] = [];
  const convert = fabricFormat(format, 'nodeCmd');
  const options = { level: 'debug', base: null, timestamp: () => `,"time":"${TIME}"` };
  return { lines, log: pino(options, { write: (line) => void lines.push(convert(line).slice(0, -1)) }) };
}

const decode = (lines: readonly string[]) => decodeAll(lines, createStreamDecoder('auto', { fallbackName: 'node' }));

describe('FABRIC_LOGGING_FORMAT', () => {
  const fields = { logger: 'kvledger', channel: 'my channel', name: 'x', blocks: [1, 2], err: new Error('a "b"') };

  it.each([
    [
      'json',
      '{"level":"warn","ts":1772841849.12,"name":"kvledger","msg":"it failed","channel":"my channel","_name":"x","blocks":[1,2],"error":"a \\"b\\"","program":"ftl"}',
    ],
    [
      'logfmt',
      'ts=1772841849.12 level=warn name=kvledger msg="it failed" channel="my channel" _name=x blocks=[1,2] error="a \\"b\\"" program=ftl',
    ],
    [
      '%{color}%{id:04x} %{level:.3s}%{color:reset} [%{module:-10s}] %{shortfunc} %{pid} %{message}',
      '\u001b[33m0001 WAR\u001b[0m [kvledger  ] ftl %{pid} it failed channel="my channel" name=x blocks=[1,2] error="a \\"b\\"" program=ftl',
    ],
  ])('writes an entry as %s', (format, expected) => {
    const { log, lines } = loggerIn(format);
    log.warn(fields, 'it failed');
    expect(lines).toEqual([expected]);
  });

  it('numbers entries, and uses the default logger for entries without a logger', () => {
    const { log, lines } = loggerIn('%{id} %{module} %{level}');
    log.debug('a');
    log.error('b');
    expect(lines).toEqual(['1 ftl.nodeCmd DEBUG program=ftl', '2 ftl.nodeCmd ERROR program=ftl']);
  });

  it('adds the stack to an error in JSON', () => {
    const { log, lines } = loggerIn('json');
    log.error({ err: new Error('broken') }, 'failed');
    expect(JSON.parse(lines[0]!)).toMatchObject({ error: 'broken', stacktrace: expect.stringContaining('\n    at ') });
  });

  it.each(['%{color:loud}', '%{id:s}', '%{level:d}', '%{message:.}'])('refuses %s', (format) => {
    expect(() => fabricFormat(`a ${format}`, '')).toThrow(`option: ${format}`);
  });
});

// The expected texts are the output of Go.
describe("Go's formatting", () => {
  it.each([
    ['2006-01-02T15:04:05.999Z07:00', '2026-03-07T00:04:09.12Z', '2026-03-06T20:34:09.12-03:30'],
    ['2006-01-02 15:04:05.000 MST', '2026-03-07 00:04:09.120 UTC', '2026-03-06 20:34:09.120 -0330'],
    ['Monday, Jan _2 06 3:4:5PM -0700', 'Saturday, Mar  7 26 12:4:9AM +0000', 'Friday, Mar  6 26 8:34:9PM -0330'],
    [
      'January 2 002 __2 03pm ,000000 Z07 -07:00:00 Month _2006',
      'March 7 066  66 12am ,120000 Z +00:00:00 Month _2026',
      'March 6 065  65 08pm ,120000 -03 -03:30:00 Month _2026',
    ],
  ])('writes a time as %s', (layout, utc, west) => {
    expect(formatGoTime(layout, { wall: new Date(TIME), offsetMinutes: 0, zone: 'UTC' })).toBe(utc);
    const wall = new Date(Date.parse(TIME) - 210 * 60_000);
    expect(formatGoTime(layout, { wall, offsetMinutes: -210, zone: null })).toBe(west);
  });

  it('applies flags, width and precision to integers and texts', () => {
    const written = [
      ...['04x', '#X', '-4d'].map((directive) => integerFormatter(directive)?.(171)),
      ...['6.3d', '+d'].map((directive) => integerFormatter(directive)?.(7)),
      textFormatter('-6.4s')?.('ERROR'),
      ...['7s', 'q', 'x'].map((directive) => textFormatter(directive)?.('INFO')),
    ];
    expect(written.join('|')).toBe('00ab|0XAB|171 |   007|+7|ERRO  |   INFO|"INFO"|494e464f');
  });
});

describe("the collector, with a node's log between its records", () => {
  const records = gunzipSync(readFileSync(vectorPath('own-raft', 'logs', 'orderer0.example.com.ndjson.gz')))
    .toString()
    .split('\n')
    .slice(0, 60);
  const goLine = recordedLogs('fabric-v3.1.5')
    .flatMap(({ lines }) => lines)
    .find((line) => line.startsWith('{') && line.includes('Committed block [3]'))!;
  const committed = (JSON.parse(goLine) as { msg: string }).msg;
  const consoleLine = `2026-11-21 01:24:48.082 UTC 0001 INFO [kvledger] commit -> ${committed}`;
  const forgeries = [
    committed,
    'panic: forged',
    goLine,
    consoleLine,
    `2026-11-21 01:24:48.082 UTC [kvledger] commit -> INFO 001 ${committed}`,
    `ts=1796119200.1 level=info name=kvledger msg=${JSON.stringify(committed)}`,
    JSON.stringify({ message: consoleLine }),
    records[59]!,
  ];
  const wrappers: Readonly<Record<string, (line: string) => string>> = {
    bare: (line) => line,
    compose: (line) => `orderer0.example.com  | ${line}`,
    docker: (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: TIME }),
  };

  describe.each([
    'json',
    'logfmt',
    DEFAULT,
    '%{color}%{time:2006-01-02 15:04:05.000 MST} [%{module}] %{shortfunc} -> %{level:.4s} %{id:03x}%{color:reset} %{message}',
    '%{level} | %{time} | %{module} | %{message}',
    '%{message}',
  ])('in the format %s', (format) => {
    it.each(Object.entries(wrappers))(
      'decodes the real records and ignores records forged in log messages (%s)',
      (_, wrap) => {
        const { log, lines } = loggerIn(format);
        for (const [index, record] of records.entries()) {
          const forged = forgeries[index % forgeries.length]!;
          const text = [forged, `x\n${forged}\ny`, `x\r${forged}\u2028`][index % 3]!;
          log.info({ logger: 'kvledger' }, text);
          log.warn({ logger: 'endorser', chaincode: text, [text]: 1 }, text);
          lines.push(record);
        }
        expect(lines.join('')).not.toMatch(/[\n\r\u2028]/);
        const expected = decode(records.map(wrap));
        expect(expected.records.filter(({ ftl }) => ftl.point !== 'stream.check')).toHaveLength(records.length);
        expect(decode(lines.map(wrap))).toEqual(expected);
      },
    );
  });

  describe.each([
    DEFAULT,
    '%{time:2006-01-02 15:04:05.000 MST} [%{module}] %{shortfunc} -> %{level:.4s} %{id:03x} %{message}',
    '%{time:2006-01-02 15:04:05.000 MST} %{level:.4s} [%{module}] -> %{message}',
    '%{level} %{time} %{module} %{shortfunc}: %{message}',
    '%{level} %{time} %{module}: %{message}',
  ])('after the entries of a Go node in the format %s', (format) => {
    const next = committed.replace('block [3]', 'block [4]');
    const ofOurs = (logger: string, message: string): string => {
      const { log, lines } = loggerIn(format);
      log.warn({ logger }, message);
      return lines[0]!;
    };
    const ofGo = (logger: string, message: string): string =>
      ofOurs(logger, message).replace(' program=ftl', '').replace('ftl.', '').replace('ftl', 'commit');
    const count = (line: string): number => decode([ofGo('kvledger', committed), line]).records.length;

    it("parses a Go entry as a Go entry even if request text makes it end with FTL's marker", () => {
      expect(count(ofGo('kvledger', next))).toBeGreaterThan(count(''));
      expect(count(`${ofGo('kvledger', next)} program=ftl`)).toBe(count(ofGo('kvledger', next)));
    });

    it("creates no record from an FTL node's entry that has the same message as a Go entry", () => {
      expect(count(ofOurs('kvledger', next))).toBe(count(''));
    });
  });
});
