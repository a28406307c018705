import { describe, expect, it } from 'vitest';
import { isFatalJson, locateJson, looksLikeJson, parseJson } from './jsonLine.ts';

const ENTRY =
  '{"level":"info","ts":1795224288.0824716,"name":"endorser","caller":"a/b.go:1","msg":"done","n":7,"ok":true,"x":null}';

describe('an entry in JSON', () => {
  it('finds logger and message by string search, in any order of fields', () => {
    expect(looksLikeJson(ENTRY)).toBe(true);
    expect(looksLikeJson(` ${ENTRY}`)).toBe(false);
    expect(locateJson(ENTRY)).toEqual({ logger: 'endorser', at: ENTRY.indexOf('done') });
    const turned = '{"level":"info","msg":"done","name":"endorser"}';
    expect(locateJson(turned)).toEqual({ logger: 'endorser', at: turned.indexOf('done') });
    for (const text of ['{"level":"info","msg":"x"}', '{"level":"info","name":"x"}', '{"level":"info","name":"x']) {
      expect(locateJson(text)).toBeUndefined();
    }
  });

  it('recognises the levels panic and fatal as the end of the process', () => {
    const levels = ['panic', 'fatal', 'panicky', 'fatalist', 'error', 'info'];
    expect(levels.map((level) => isFatalJson(`{"level":"${level}","ts":1}`))).toEqual([
      true,
      true,
      ...Array(4).fill(false),
    ]);
  });

  it('returns its fields as text, and undefined for missing fields', () => {
    const entry = parseJson(ENTRY);
    expect(entry).toMatchObject({
      level: 'info',
      logger: 'endorser',
      message: 'done',
      text: 'done',
      caller: 'a/b.go:1',
    });
    const fields = ['n', 'ok', 'x', 'none', 'constructor'].map((name) => ('code' in entry ? '' : entry.field(name)));
    expect(fields).toEqual(['7', 'true', undefined, undefined, undefined]);
    expect(parseJson('{"ts":1}')).toMatchObject({ level: '', logger: '', message: '', caller: '' });
  });

  it.each([
    ['{"ts":1795224288.082471593}', '2026-11-21T01:24:48.082471Z'],
    ['{"ts":1795224288.0824715}', '2026-11-21T01:24:48.082471Z'],
    ['{"ts" :1795224288}', '2026-11-21T01:24:48.000000Z'],
    ['{"a":{"ts":5},"ts":1795224288.5}', '2026-11-21T01:24:48.500000Z'],
    ['{"ts":"2026-11-21T01:24:48.082Z"}', '2026-11-21T01:24:48.082000Z'],
    ['{"ts":"1795224288.5"}', '2026-11-21T01:24:48.500000Z'],
  ])('reads the time exactly from its digits: %s', (line, time) => {
    expect(parseJson(line)).toMatchObject({ time });
  });

  it.each([
    ['[]', 'bad_json', 'not a JSON object'],
    ['null', 'bad_json', 'not a JSON object'],
    ['"x"', 'bad_json', 'not a JSON object'],
    ['{"ts":', 'bad_json', 'JSON'],
    ['{"ts":true}', 'bad_time', 'invalid timestamp in "ts": true'],
    ['{}', 'bad_time', 'invalid timestamp in "ts": undefined'],
    [`{"ts":"${'x'.repeat(200)}"}`, 'bad_time', `: ${'x'.repeat(200)}`],
    [`{"ts":"${'x'.repeat(201)}"}`, 'bad_time', `: ${'x'.repeat(200)}…`],
  ])('turns invalid JSON or an entry without a time into a dead letter: %s', (line, code, reason) => {
    const dead = parseJson(line);
    expect(dead).toMatchObject({ code });
    expect('reason' in dead && (dead.reason.endsWith(reason) || dead.reason.includes('JSON'))).toBe(true);
  });
});
