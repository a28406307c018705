import { describe, expect, it } from 'vitest';
import { createStreamDecoder } from '../registry.ts';
import { printed } from '#test/kit/logs/loggingFormat.ts';
import { decodeAll, recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { CustomFormat } from './customFormat.ts';

const entries = recordedLogs('fabric-v3.1.5')
  .find(({ node }) => node === 'peer0.org3')!
  .lines.filter((line) => line.startsWith('{"'))
  .slice(0, 420);
const decode = (lines: readonly string[]) => decodeAll(lines, createStreamDecoder('auto', { fallbackName: 'peer0' }));

/** Returns the records without the parts that a format may omit: the level, warnings that only it reveals, and fractions of a second. */
function told(lines: readonly string[]) {
  return decode(lines)
    .records.filter(({ ftl }) => ftl.event !== 'unrecognised')
    .map(({ 'log.level': _level, '@timestamp': time, ...rest }) => [time.slice(0, 19), rest]);
}

const levels = (lines: readonly string[]) =>
  decode(lines).records.map((record) => [record['service.node.name'], record['log.level']]);

describe('a custom log format', () => {
  it.each([
    '%{time} %{level} [%{module}] %{message}',
    '%{time} %{module} %{message}',
    '[%{module}] %{time} %{message}',
    '%{level} %{time:2006-01-02 15:04:05} %{module}: %{message}',
    '%{color}%{level}%{color:reset} %{time:2006-01-02 15:04:05.000 MST} %{id} [%{module}] %{message}',
    '%{time:2006/01/02 15:04:05}|%{level}|%{module}|%{shortfunc}|%{message}',
    '%{time:2006-01-02 15:04:05.000} %{level} | %{module} | %{message}',
    '%{time:2006-01-02 15:04:05.000 MST} | %{level} | %{module} | %{message}',
    '%{time:2006-01-02 15:04:05.000 MST} %{module}: %{message}',
    '%{time:02 Jan 2006 15:04:05.000} %{module} - %{message}',
    '%{level:.1s} %{time:Jan 02 2006 15:04:05.000} [%{module}] -> %{message}',
    '%{level:.1s} %{time:2006-01-02 15:04:05.000 MST} [%{module}] %{shortfunc} -> %{message}',
    '%{level:.3s} %{time} %{module} %{message}',
    '%{level:.1s}%{time:2006-01-02 15:04:05.000} %{module}] %{message}',
    '[%{level}] %{time} %{module}: %{message}',
    '[%{level:.4s} %{id}] %{time} %{module}: %{message}',
    '%{level}|%{time}|%{module}|%{message}',
    '%{level:.1s} | %{time} | %{module} | %{message}',
    '%{level}: %{time} %{module} %{message}',
    '%{id} %{time} %{level} %{module} %{message}',
    '%{shortfunc} %{time} %{module} %{message}',
    '%{time:2006-01-02 15:04:05.000 MST} %{id} %{module} %{message}',
    '%{time:2006-01-02 15:04:05.000 MST} [%{level}] [%{module}] %{shortfunc} -> %{message}',
    '%{time:2006-01-02 15:04:05.000 MST} [%{module}] %{level} %{message}',
    '%{time}\t%{level}\t%{module}\t%{message}',
    '%{time},%{level},%{module},%{message}',
    'time=%{time} severity=%{level} logger=%{module} %{message}',
  ])('gives the same records as JSON: %s', (format) => {
    expect(told(entries.flatMap((line) => printed(format, line)))).toEqual(told(entries));
  });

  it.each([
    '%{level:.1s} %{time:Jan 02 2006 15:04:05.000} [%{module}] -> %{message}',
    '%{level:.1s} %{time:2006-01-02 15:04:05.000 MST} [%{module}] %{shortfunc} -> %{message}',
    '[%{level}] %{time} %{module}: %{message}',
  ])('keeps a level at the start, and takes no node name from it: %s', (format) => {
    // The rest of a log does not name its node.
    const rest = entries.slice(200);
    expect(levels(rest.flatMap((line) => printed(format, line)))).toEqual(levels(rest));
  });

  it('keeps the whole message of the first line if it contains a comma', () => {
    const line = '2026/11/21 01:24:48 INFO endorser finished chaincode: a,b duration: 5ms channel=c txID=aaaa0001';
    expect(decode([line]).records[0]?.ftl.chaincode).toBe('a,b');
  });

  it('reads the lines before the first known message, also after a checkpoint', () => {
    const options = { fallbackName: 'peer0' };
    const first = createStreamDecoder('auto', options);
    first.line('2026/11/21 01:24:47|PANIC|somewhere|f|out of luck');
    expect(first.strayLines?.count).toBe(1);
    const second = createStreamDecoder('auto', options, JSON.parse(JSON.stringify(first.snapshot())));
    const line = '2026/11/21 01:24:48|INFO|endorser|f|finished chaincode: a duration: 5ms channel=c txID=aaaa0001';
    for (const decoder of [first, second]) {
      const { records } = decodeAll([line], decoder);
      expect(records.map(({ ftl }) => ftl.point)).toEqual(['node.event', 'chaincode.invoke']);
      expect(decoder.strayLines?.count).toBe(0);
    }
  });

  it.each(['%{module} %{message} %{time}', '%{message} (%{module} %{time})'])(
    'reads a format that has the time after the message, for single-line messages: %s',
    (format) => {
      const short = entries.filter((line) => !line.includes('\\n'));
      expect(told(short.flatMap((line) => printed(format, line)))).toEqual(told(short));
    },
  );

  it.each([
    ['%{time:15:04:05.000} [%{module}] %{message}', 'the time with its date'],
    ['%{module} %{message}', 'the time with its date'],
    ['%{time} %{message}', 'the name of the logger'],
    ['%{message}', 'the name of the logger'],
  ])('reports a format that lacks a required part: %s', (format, missing) => {
    const { records, dead } = decode(entries.flatMap((line) => printed(format, line)));
    expect(records).toEqual([]);
    expect(dead.find(({ code }) => code === 'bad_format')?.reason).toContain(missing);
  });
});

const CALL = 'finished chaincode: a duration: 5ms';
const TIME = '2026-11-21 01:24:48.082';

describe('learning a custom format from a line', () => {
  it.each([
    [
      `2026/11/21 01:24:48|INFO|endorser|f|${CALL}`,
      '2026/12/22 11:04:08|WARN|a.b|callMe|x, y',
      '2026-12-22 11:04:08 WARN [a.b] -> x, y',
    ],
    [`[endorser] ${TIME} UTC ${CALL}`, '[a] 2026-12-22 11:04:08 CET x', '2026-12-22 11:04:08 CET [a] -> x'],
    [`${CALL} (endorser ${TIME})`, 'x (y) (a 2026-12-22 11:04:08) n=1', '2026-12-22 11:04:08 [a] -> x (y) n=1'],
    [`INFO endorser: ${CALL} ${TIME}`, 'ERRO a: x 2026-12-22 11:04:08', '2026-12-22 11:04:08 ERRO [a] -> x'],
    [`${TIME} ${CALL} <endorser>`, '2026-12-22 11:04:08 x <a>', '2026-12-22 11:04:08 [a] -> x'],
    [`21 Nov 2026 01:24:48,082 endorser - ${CALL}`, '1 Dec 2026 11:04:08 a - x', '2026-12-01 11:04:08 [a] -> x'],
    [`${TIME} endorser ${CALL}`, 'goroutine 1 [running]:', undefined],
    [`${TIME} endorser ${CALL}`, 'a 2026-12-22 11:04:08 x', undefined],
  ])('gives the same records as the default format: %s', (sample, line, expected) => {
    const format = CustomFormat.learn(sample);
    expect(format instanceof CustomFormat && format.rewrite(line)).toBe(expected);
  });

  it.each([
    [
      'the text before the message is short',
      `${TIME} endorser ${'x'.repeat(266)} ${CALL}`,
      `${TIME} endorser ${'x'.repeat(267)} ${CALL}`,
    ],
    ['the line is short', `${TIME} endorser ${CALL}`.padEnd(4000), `${TIME} endorser ${CALL}`.padEnd(4001)],
    ['the message begins at a word boundary', `${TIME} endorser -${CALL}`, `${TIME} endorser un${CALL}`],
    ['the logger is a separate word', `${TIME} endorser ${CALL}`, `${CALL} {"ts":1}`],
    ['the message is known', `${TIME} endorser ${CALL}`, `${TIME} endorser hello`],
    [
      'the line has the required parts, or later lines may supply them',
      `${TIME} nodeCmd Starting peer:`,
      'nodeCmd Starting peer:',
    ],
  ])('learns the format if %s', (_, sample, other) => {
    expect(CustomFormat.learn(sample)).toBeInstanceOf(CustomFormat);
    expect(CustomFormat.learn(other)).toBeUndefined();
  });

  it.each([
    [`endorsers ${TIME} ${CALL}`, 'the name of the logger'],
    [`my.endorser ${TIME} ${CALL}`, 'the name of the logger'],
    [`01:24:48 endorser ${CALL}`, 'the time with its date'],
  ])('does not learn a format from %s', (line, missing) => {
    expect(CustomFormat.learn(line)).toMatchObject({
      code: 'bad_format',
      reason: expect.stringContaining(missing) as string,
    });
  });
});
