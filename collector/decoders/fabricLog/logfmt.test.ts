import { array, assert, constantFrom, dictionary, property, string, stringMatching } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { plainField, plainFieldsAt, splitFields } from './logfmt.ts';
import { isFatalLogfmt, locateLogfmt, looksLikeLogfmt, parseLogfmt } from './logfmtLine.ts';

const fields = (message: string) => Object.fromEntries(fieldsOf(message));

/** Quotes a value as zap's logfmt encoder does. */
const quote = (value: string) => (/[\s="]/.test(value) ? JSON.stringify(value) : JSON.stringify(value).slice(1, -1));

const fieldsOf = (message: string) => splitFields(message).fields;

describe('fields of a console line', () => {
  it('reads plain, empty and quoted values', () => {
    expect(fields('finished chaincode: basic duration: 15ms channel=mychannel txID=e353a131')).toEqual({
      channel: 'mychannel',
      txID: 'e353a131',
    });
    expect(fields('creator is valid channel= txID=59a1f0fd')).toEqual({ channel: '', txID: '59a1f0fd' });
    expect(fields('failed error="chaincode response 500, \\"x\\" = 1\\n" n=1')).toEqual({
      error: 'chaincode response 500, "x" = 1\n',
      n: '1',
    });
  });

  it('does not mistake message text for fields', () => {
    expect(fields('value a=b is odd channel=c')).toEqual({ channel: 'c' });
    expect(fields('no fields here')).toEqual({});
    expect(fields('x = y')).toEqual({});
    expect(fields('open quote a="b')).toEqual({});
  });

  it.each([
    ['a=1', '', { a: '1' }],
    ['text a=1 ', 'text', { a: '1' }],
    ['text a=1\nb=2', 'text a=1\n', { b: '2' }],
    ['a=1\ntext b=2', 'a=1\ntext', { b: '2' }],
    ['text a= b=2', 'text', { a: '', b: '2' }],
    ['text a="b c" d=e\\tf', 'text', { a: 'b c', d: 'e\tf' }],
    ['text a="b"c d=e', 'text a="b"c', { d: 'e' }],
    ['text =b c=d', 'text =b', { c: 'd' }],
    ['text "a=b c=d', 'text "a=b', { c: 'd' }],
    ['text a="b\\" c=d', 'text a="b\\"', { c: 'd' }],
    ['a=1 text', 'a=1 text', {}],
    // Each of these pairs costs the parser one failed attempt.
    [`${'a=b=c '.repeat(31)}d=e`, 'a=b=c '.repeat(31).trim(), { d: 'e' }],
    [`${'a=b=c '.repeat(32)}d=e`, `${'a=b=c '.repeat(32)}d=e`, {}],
  ])('splits the trailing fields from the message: %j', (line, message, expected) => {
    const { fields: found, at } = splitFields(line);
    expect([line.slice(0, at), Object.fromEntries(found)]).toEqual([message, expected]);
  });

  it("prefers the encoder's field to one of the same name in the message", () => {
    expect(fields('chaincode says txID=forged channel=mychannel txID=real')).toMatchObject({ txID: 'real' });
  });

  it('reads back whatever the encoder wrote', () => {
    const key = stringMatching(/^[A-Za-z_.-]{1,12}$/).filter((name) => name !== '__proto__');
    assert(
      property(dictionary(key, string({ maxLength: 40 }), { minKeys: 1, noNullPrototype: true }), (object) => {
        const tail = Object.entries(object)
          .map(([name, value]) => `${name}=${quote(value)}`)
          .join(' ');
        expect(fields(`Some message -> with: [things] ${tail}`)).toEqual(object);
      }),
    );
  });

  it('takes bounded time for hostile text', () => {
    expect(fields(`${'a=b '.repeat(200_000)}"`)).toEqual({});
  });
});

describe('logfmt lines', () => {
  const rest = 'name=gateway caller=a.go:1 msg=done txID=aa';

  it.each([
    [`ts=1795220418.5 level=info ${rest}`, 'done'],
    [`level=info ts=1795220418.5 ${rest}`, 'done'],
    ['ts=1795220418.5 level=info name=gateway caller=a.go:1 msg="all done" txID=aa', 'all done'],
    [`ts=${'1'.padEnd(77, '0')} ${rest}`, 'done'],
  ])('locates the logger and the message in %s', (line, message) => {
    expect(looksLikeLogfmt(line)).toBe(true);
    expect(locateLogfmt(line)).toEqual({ logger: 'gateway', at: line.indexOf(message) });
  });

  it.each([
    ` ts=1795220418.5 ${rest}`,
    rest,
    'ts=1795220418.5 level=info msg=done',
    'ts=1795220418.5 level=info name=gateway',
    `ts=${'1'.padEnd(78, '0')} ${rest}`,
  ])('does not recognise a line as logfmt: %s', (line) => {
    expect(looksLikeLogfmt(line)).toBe(false);
  });

  it('parses time, level, logger, message, caller and fields', () => {
    const entry = parseLogfmt(`ts=1795220418.5 level=warn ${rest}`);
    const [logger, message, caller, time] = ['gateway', 'done', 'a.go:1', '2026-11-21T00:20:18.500000Z'];
    expect(entry).toMatchObject({ time, level: 'warn', logger, message, text: message, caller });
    expect('field' in entry && [entry.field('txID'), entry.field('none')]).toEqual(['aa', undefined]);
    expect(parseLogfmt('ts=1795220418.5')).toMatchObject({ level: '', logger: '', message: '', text: '', caller: '' });
  });

  it.each([
    ['level=info msg=x', 'bad_time', 'invalid timestamp in ts='],
    [`ts=${'x'.repeat(61)}`, 'bad_time', `invalid timestamp in ts=${'x'.repeat(60)}`],
    ['ts=1795220418.5 msg="x', 'bad_logfmt', 'incomplete log entry'],
  ])('returns an error for a line that is truncated or has no valid timestamp: %s', (line, code, reason) => {
    expect(parseLogfmt(line)).toEqual({ code, reason });
  });

  it('recognises a fatal line by a leading level of panic or fatal', () => {
    const lines = [
      'ts=1 level=panic name=a',
      'level=fatal ts=1',
      'ts=1 level=error name=a',
      'ts=1 name=a level=panic ',
    ];
    expect(lines.map(isFatalLogfmt)).toEqual([true, true, false, false]);
  });
});

describe('fields without quotes and escapes', () => {
  it('reads the same values as the complete parser whenever it accepts a message', () => {
    const part = constantFrom(' a=1', ' a=', ' aa=a', ' b=a', ' b.a=2', 'a', ' ', '=', '"', '\n', '\\t');
    assert(
      property(array(part, { maxLength: 6 }), (parts) => {
        const message = `text${parts.join('')}`;
        const at = plainFieldsAt(message);
        const names = at === -1 ? [] : ['a', 'aa', 'b', 'b.a'];
        expect(names.map((name) => plainField(message, at, name))).toEqual(
          names.map((name) => fieldsOf(message).get(name)),
        );
      }),
      { numRuns: 2000 },
    );
  });
});
