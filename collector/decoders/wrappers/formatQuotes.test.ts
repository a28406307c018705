import { describe, expect, it } from 'vitest';
import { createStreamDecoder } from '../registry.ts';
import { asConsole } from '#test/kit/logs/consoleFormat.ts';
import { printed } from '#test/kit/logs/loggingFormat.ts';
import { decodeAll, recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { linesInDocument } from './documents.ts';
import { formatQuoteOf } from './formatQuotes.ts';

const entries = recordedLogs('fabric-v3.1.5')
  .find(({ node }) => node === 'peer0.org3')!
  .lines.filter((line) => line.startsWith('{"'))
  .slice(0, 420);
const logOf = (format: string) => entries.flatMap((line) => printed(format, line));
const decoder = (snapshot?: unknown) => createStreamDecoder('auto', { fallbackName: 'peer0' }, snapshot);
const decode = (lines: readonly string[]) => decodeAll(lines, decoder());

const TIME = '%{time:2006-01-02 15:04:05.000 MST}';
const DEFAULT = `${TIME} %{id} %{level:.4s} [%{module}] %{shortfunc} -> %{message}`;

describe('quotation marks around FABRIC_LOGGING_FORMAT', () => {
  const formats = [
    DEFAULT,
    `\u001b[34m${TIME} [%{module}] %{shortfunc} -> %{level:.4s} %{id}\u001b[0m %{message}`,
    '%{time} %{level} %{module}: %{message}',
  ];
  it.each(formats.flatMap((format) => ['"', "'"].map((mark) => [mark, format])))(
    'quotation marks change no record: %s around %j',
    (mark, format) => {
      const plain = decode(logOf(format));
      const quoted = logOf(`${mark}${format}${mark}`);
      expect(plain.records.length).toBeGreaterThan(10);
      expect(decode(quoted)).toEqual(plain);
      expect(decode(quoted.map((line) => `peer0  | ${line}`))).toEqual(plain);
      expect(linesInDocument(quoted.join('\n'))).toBeUndefined();
    },
  );

  it('remembers the quotation marks in a checkpoint, so that a multi-line entry loses its closing mark', () => {
    const [first = '', ...rest] = asConsole(entries[0]!, '2.5', false).split('\n');
    const before = decoder();
    before.line(`"${first}`);
    const after = decoder(JSON.parse(JSON.stringify(before.snapshot())));
    expect(decodeAll([`${rest[0]}"`], after).records).toEqual(decode([first, rest[0]!]).records);
  });

  it.each([
    ['"a" k=v', '"'],
    ['"a" k="v w"', '"'],
    ['"a "b" c"', '"'],
    ['"a', '"'],
    ["'it isn't' k=v", "'"],
    ['"a"', undefined],
    ['"a \\"b\\" k=v",', undefined],
    ['"a ""b"""', undefined],
    ['"a","b"', undefined],
    ['"a";1', undefined],
    ["'a 'b' k=v'", undefined],
  ])('distinguishes a quoted format from a string and from a table row: %s', (line, mark) => {
    expect(formatQuoteOf(line)).toBe(mark);
  });
});
