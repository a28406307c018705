import { describe, expect, it } from 'vitest';
import { chooseDecoder } from '../registry.ts';
import { LineUnwrapper } from './lineUnwrapper.ts';

const ENTRY = '2026-11-21 01:24:48.082 UTC 0001 INFO [endorser] f -> finished chaincode: a duration: 5ms';
const isEntry = (line: string): boolean => chooseDecoder(line) !== null;
const textOf = (unwrapper: LineUnwrapper, line: string) => unwrapper.open(line)?.text;
const inObjects = (depth: number): string =>
  depth === 0 ? ENTRY : JSON.stringify({ message: inObjects(depth - 1), n: depth });

describe('continuation lines', () => {
  it('quickly recognises a continuation line after an entry without a wrapper', () => {
    const unwrapper = new LineUnwrapper(isEntry);
    const lines = ['goroutine 1 [running]:', 'spec {', 'at 12:30:00', '"msg"'];
    const known = () => lines.map((line) => unwrapper.isPlainlyMore(line));
    expect(known()).toEqual([false, false, false, false]);
    unwrapper.sawBare();
    expect(known()).toEqual([true, false, false, false]);
    unwrapper.open('{');
    expect(known()).toEqual([false, false, false, false]);
    unwrapper.open('x');
    expect(known()).toEqual([true, false, false, false]);
    unwrapper.open(`p0  | ${ENTRY}`);
    expect(known()).toEqual([false, false, false, false]);
    unwrapper.sawBare();
    expect(known()).toEqual([true, false, false, false]);
  });

  it('gives a continuation line a source only if that source has had an entry', () => {
    const unwrapper = new LineUnwrapper(isEntry);
    const first = '{"message":"more","pod_name":"p0"}';
    expect(unwrapper.open(first)).toEqual({ source: '', text: first });
    unwrapper.open(`{"message":${JSON.stringify(ENTRY)},"pod_name":"p0"}`);
    expect(unwrapper.open(first)).toEqual({ source: 'p0', text: 'more' });
    expect(unwrapper.open('{"message":"more","pod_name":"p1"}')).toBeUndefined();
  });

  it('remembers up to 4096 sources', () => {
    const unwrapper = new LineUnwrapper(isEntry);
    for (let source = 0; source < 4097; source++) {
      unwrapper.open(`p${source}  | ${ENTRY}`);
    }
    expect([textOf(unwrapper, 'p0  | more'), textOf(unwrapper, 'p1  | more')]).toEqual([undefined, 'more']);
  });
});

describe('nested wrappers', () => {
  it('finds an entry inside four wrappers', () => {
    expect(textOf(new LineUnwrapper(isEntry), inObjects(4))).toBe(ENTRY);
    expect(textOf(new LineUnwrapper(isEntry), inObjects(5))).not.toBe(ENTRY);
  });

  it('takes the source from the same row of a table', () => {
    const json = '{"level":"info","ts":1795220418.1,"name":"endorser","caller":"a.go:1","msg":"x"}';
    const line = `| Nov 21 01:24:48 node7 peer[1]: ${json} |`;
    expect(new LineUnwrapper(isEntry).open(line)).toEqual({ source: 'peer@node7', text: json });
  });

  it('limits the search for an entry', () => {
    let looks = 0;
    const unwrapper = new LineUnwrapper(() => {
      looks += 1;
      return false;
    });
    // Nearly every part of this line could be a wrapper.
    const day = 'Nov 21 01:24:48 h p[1]: ';
    unwrapper.open(`${day}a b a b &gt;f.log-3-1  \u001b[K\u001b[K,${day};\\"\u001b[Kx 12:30:00`);
    expect(looks).toBeGreaterThan(50);
    expect(looks).toBeLessThan(200);
  });
});

describe('a checkpoint', () => {
  const CUSTOM = '2026/11/21 01:24:48|INFO|endorser|f|finished chaincode: a duration: 5ms';

  it.each([
    [
      'reads a checkpoint of an early version, which has only sources',
      { pieces: [], containers: ['p0'] },
      'p0  | more',
      'more',
    ],
    [
      'accepts a checkpoint that names a wrapper which no longer exists',
      { pieces: [], containers: [], wrappers: ['gone'] },
      'more',
      'more',
    ],
    ['tolerates a damaged checkpoint', { pieces: 1 }, 'more', 'more'],
  ])('%s', (_, snapshot, line, text) => {
    expect(textOf(new LineUnwrapper(isEntry, snapshot), line)).toBe(text);
  });

  it('keeps a custom format and an open object in its snapshot', () => {
    const first = new LineUnwrapper(isEntry);
    const text = textOf(first, CUSTOM);
    expect(text).toContain('[endorser] -> finished chaincode: a duration: 5ms');
    first.open('{');
    const second = new LineUnwrapper(isEntry, JSON.parse(JSON.stringify(first.snapshot())));
    expect(second.snapshot()).toEqual(first.snapshot());
    expect(second.open(`  "message": ${JSON.stringify(ENTRY)}`)).toEqual(
      first.open(`  "message": ${JSON.stringify(ENTRY)}`),
    );
    expect(textOf(second, '}')).toBe(ENTRY);
    expect(textOf(second, CUSTOM.replace('|a|', '|b|'))).toBe(text);
  });

  it('has an empty snapshot at the start', () => {
    expect(new LineUnwrapper(isEntry).snapshot()).toStrictEqual({ pieces: [], containers: [] });
  });
});
