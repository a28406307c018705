import { describe, expect, it } from 'vitest';
import { insideObject, memberNamed } from './objects.ts';
import type { Json } from './entryFields.ts';

const ENTRY = '2026-11-21 01:24:48.082 UTC [endorser] x';
const isEntry = (text: string): boolean => text === ENTRY;
const nested = (depth: number): Json => (depth === 0 ? { text: ENTRY } : { a: nested(depth - 1) });
const members = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`m${at}`, '']));

describe('finding the log line in a JSON object', () => {
  it.each<readonly [what: string, value: Json, text: string | undefined]>([
    ['the member that holds an entry', { message: 'longer than the entry of the log by some words', x: ENTRY }, ENTRY],
    ['an entry where lines usually are', { x: ENTRY, log: ENTRY }, ENTRY],
    ['a member that usually is it', { x: 'a longer text', message: 'a' }, 'a'],
    ['the longest text', { a: 'a', b: 'bbb', c: 'cc' }, 'bbb'],
    ['in a list of one', { fields: { message: [ENTRY] } }, ENTRY],
    ['in bytes', { MESSAGE: [...Buffer.from(ENTRY), 'x'] }, ENTRY],
    ['with a line end', { message: 'a\r\n' }, 'a'],
    ['five levels down', nested(4), ENTRY],
    ['not six', nested(5), undefined],
    ['among the first 256 members', { ...members(255), z: ENTRY }, ENTRY],
    ['not behind them', { ...members(256), z: ENTRY }, ''],
    ['none', { a: 1 }, undefined],
  ])('picks %s', (_, value, text) => {
    expect(insideObject(value, isEntry)?.text).toBe(text);
  });

  it('picks the field that held the previous entry, if no field holds an entry now', () => {
    const value = { message: 'a', other: 'b' };
    expect(insideObject(value, isEntry, 'other')?.text).toBe('b');
    expect(insideObject(value, isEntry, 'gone')?.text).toBe('a');
    const onward = insideObject({ x: ENTRY }, isEntry)?.onward;
    for (const wrapper of [onward, memberNamed(onward?.saved ?? '')]) {
      expect(wrapper?.open('{"message":"a","x":"b"}', isEntry)?.text).toBe('b');
      expect(wrapper?.open('x', isEntry)).toBeUndefined();
    }
    expect(memberNamed('x')).toBeUndefined();
  });

  it('accepts a nested object with the fields of an entry', () => {
    const entry = { level: 'info', ts: 1, name: 'endorser', caller: 'a.go:1', msg: 'x' };
    const inside = insideObject({ jsonPayload: entry, stream: 'stdout' }, isEntry);
    expect(inside).toMatchObject({ text: JSON.stringify(entry) });
    expect(inside).not.toHaveProperty('onward');
  });

  it("recognises Docker's wrapper with any order of fields", () => {
    const value = { time: '2026-11-21T01:24:48Z', stream: 'stdout', log: 'a' };
    expect(insideObject(value, isEntry)).toEqual({ text: 'a', piece: { of: 'stdout', more: true } });
    expect(insideObject({ ...value, log: 'a\n' }, isEntry)).toEqual({
      text: 'a',
      piece: { of: 'stdout', more: false },
    });
  });

  it.each<readonly [value: Json, source: string | undefined]>([
    [{ container_name: '/peer0.one', pod_name: 'one-peer0-0' }, 'one-peer0-0'],
    [{ container_name: '/peer0.one' }, 'peer0.one'],
    [{ pod_name: '-', container_name: '' }, undefined],
    [{ pod_name: 'x'.repeat(256) }, 'x'.repeat(256)],
    [{ pod_name: 'x'.repeat(257) }, undefined],
    [{ source: '/var/log/peer0.log' }, 'peer0'],
    [{ source: 'stdout' }, undefined],
    [{ _HOSTNAME: 'node7', SYSLOG_IDENTIFIER: 'peer' }, 'peer@node7'],
    [{ _HOSTNAME: 'node7' }, undefined],
    [{ SYSLOG_IDENTIFIER: 'peer' }, undefined],
  ])("reads the line's source: %j", (value, source) => {
    expect(insideObject({ ...value, log: ENTRY }, isEntry)?.source).toBe(source);
  });

  it.each<readonly [value: Json, of: string, more: boolean]>([
    [{}, '', false],
    [{ stream: 'stderr', source: 'x' }, 'stderr', false],
    [{ source: 'stdout', partial_message: 'true' }, 'stdout', true],
    [{ partial_message: 'true', partial_last: 'false' }, '', true],
    [{ partial_message: 'true', partial_last: 'true' }, '', false],
    [{ CONTAINER_PARTIAL_MESSAGE: 'true' }, '', true],
    [{ CONTAINER_PARTIAL_MESSAGE: 'true', CONTAINER_PARTIAL_LAST: 'true' }, '', false],
    [{ logtag: 'P' }, '', true],
    [{ logtag: 'F' }, '', false],
    [{ _p: 'P' }, '', true],
    [{ _LINE_BREAK: 'line-max' }, '', true],
    [{ _LINE_BREAK: 'eof' }, '', false],
  ])('recognises a piece of a longer line: %j', (value, of, more) => {
    expect(insideObject({ ...value, log: ENTRY }, isEntry)?.piece).toEqual({ of, more });
  });
});
