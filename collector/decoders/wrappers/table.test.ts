import { describe, expect, it } from 'vitest';
import { prefixOf } from './prefix.ts';
import { WRAPPERS, wrapperNamed } from './table.ts';

const isEntry = (text: string): boolean => text.startsWith('2026-11-21 01:24:48.082 UTC');
const ENTRY = '2026-11-21 01:24:48.082 UTC [endorser] x';

/** Unwraps a line with the wrapper whose name contains `words`, and returns the inner text and its source. */
function inside(words: string, line: string): string | undefined {
  const opened = WRAPPERS.find(({ name }) => name.includes(words))!.open(line, isEntry);
  return opened && [opened.text, ...(Object.hasOwn(opened, 'source') ? [opened.source] : [])].join(' @');
}

describe('a wrapper', () => {
  it.each<readonly [words: string, line: string, expected: string | undefined]>([
    ['Runtime Interface', '2026-11-21T01:24:48.1Z stdout F a', 'a'],
    ['Runtime Interface', '2026-11-21 01:24:48.1Z stdout F a', undefined],
    ['json-file', '{"log":"a\\n","stream":"stdout","time":"t"}', 'a'],
    ['json-file', '{"log":"a\\n","time":"t","more":1}', undefined],
    ['json-file', '{"log":"a\\n"}', undefined],
    ['standard output', '[0] a: [1, {"log"=>"b c"}]', 'b c'],
    ['standard output', '[0] a: [1, {"log"=>"b", "pod_name"=>"p0"}]', 'b @p0'],
    ['standard output', '[0] a: [1, {"x"=>"b"}]', undefined],
    ['text around JSON', 'data: {"a":1}', '{"a":1}'],
    ['text around JSON', 'docker.p0: [1, {"a":1}]', '{"a":1} @docker.p0'],
    ['text around JSON', '{"a":1}', undefined],
    ['text around JSON', `${' '.repeat(400)}{"a":1}`, '{"a":1}'],
    ['text around JSON', `${' '.repeat(401)}{"a":1}`, undefined],
    ['text around JSON', 'a {"a":1} 1234567', '{"a":1}'],
    ['text around JSON', 'a {"a":1} 12345678', undefined],
    ['Markdown', '`a`', 'a'],
    ['Markdown', '| a | b |', 'a | b'],
    ['Markdown', '||', ''],
    ['Markdown', 'a', undefined],
    ['quotation marks', '"a\\tb",', 'a\tb'],
    ['quotation marks', "'it''s'", "it's"],
    ['quotation marks', "b'a\\x21\\041\\u0021\\e\\q\\n'", 'a!!!\u001bq'],
    ['quotation marks', '"a ""b"""', undefined],
    ['quotation marks', '{\\"a\\":1}', '{"a":1}'],
    ['quotation marks', 'a', undefined],
    ['quotation, list', '> > a', 'a'],
    ['quotation, list', 'a', undefined],
    ['web page', '<b>a &lt;&amp;&#39;&unknown;</b>', "a <&'&unknown;"],
    ['web page', '{"a":"&lt;"}', undefined],
    ['web page', 'a', undefined],
    ['line numbers', '  12 a', 'a'],
    ['line numbers', 'a', undefined],
    ['file names', 'logs/p0.log:12:a', 'a @p0'],
    ['file names', 'a b', undefined],
    ['around a match', 'logs/p0.log.gz-12-a', 'a @p0'],
    ['by its name', 'message: "a b"', 'a b'],
    ['by its name', 'message: a b', 'a b'],
    ['by its name', 'a', undefined],
    ['docker compose', 'p0  | a', 'a @p0'],
    ['docker compose', '| a', undefined],
    ['docker compose', 'a b | c', undefined],
    ['kubectl logs --prefix', '[pod/p0/peer] a', 'a @p0'],
    ['kubectl logs --prefix', 'ns/p0[peer]: a', 'a @p0'],
    ['kubectl logs --prefix', 'a', undefined],
    ['stern', 'p0 peer a', 'a @p0'],
    ['of all namespaces', 'ns p0 peer a', 'a @p0'],
    ['podman logs --names', 'p0 a', 'a @p0'],
    ['podman logs --names', 'INFO a', undefined],
    ['RFC 3164', 'Nov 21 01:24:48 node7 peer[8]: a', 'a @peer@node7'],
    ['RFC 3164', 'a', undefined],
    ['RFC 5424', '<30>1 2026-11-21T01:24:48Z node7 peer 8 - - a', 'a @peer@node7'],
    ['RFC 5424', 'a', undefined],
    ['-o export', 'MESSAGE=a', 'a'],
    ['-o export', 'x\u0000\u0000\u0000a', 'a'],
    ['-o export', 'a', undefined],
    ['docker logs --timestamps', '2026-11-21T01:24:48.1Z a', 'a'],
    ['docker logs --timestamps', 'a', undefined],
    ['logcli', '2026-11-21T01:24:48Z {app="peer", pod="p0"} a', 'a @p0'],
    ['logcli', '{container="c0"} a', 'a @c0'],
    ['logcli', '{app="peer"} a', 'a'],
    ['logcli', 'a', undefined],
    ['colour codes', '^[[34mINFO^[[0m [a] f -> b ^[[1m', '\u001b[34mINFO\u001b[0m [a] f -> b ^[[1m'],
    ['colour codes', '^[[34m[a] f -> INFO 001^[[0m b ^[[1m', '\u001b[34m[a] f -> INFO 001\u001b[0m b ^[[1m'],
    ['colour codes', '^[[34ma', '\u001b[34ma'],
    ['colour codes', 'a', undefined],
    ['control codes', '\u001b[?2004l\ra', 'a'],
    ['control codes', '\u001b[34ma', undefined],
    ['control codes', 'a', undefined],
    [
      'reformatted',
      '{"msg":"m","name":"n","ts":1,"level":"info","caller":"a.go:1"}',
      '{"level":"info","ts":1,"name":"n","caller":"a.go:1","msg":"m"}',
    ],
    ['reformatted', '{"level":"info","ts":1,"name":"n","caller":"a.go:1","msg":"m"}', undefined],
    ['reformatted', '{"severity":"info","time":1,"logger":"n","message":"m"}', undefined],
    ['reformatted', 'a', undefined],
  ])('%s: %j', (words, line, expected) => {
    expect(inside(words, line)).toBe(expected);
  });

  it.each([
    ['logs/p0.log:12:', 'logs/p0.log-13-'],
    ['message: ', 'message: '],
    ['  12 ', '  13 '],
    ['> ', '> '],
    ['1,', '2,'],
  ])('finds a wrapper again by the name in a checkpoint: %j', (before, next) => {
    const line = `${before}${ENTRY}`;
    const found = WRAPPERS.map((wrapper) => wrapper.open(line, isEntry)).find((opened) => opened?.text === ENTRY);
    const onward = wrapperNamed(found?.onward?.saved ?? '');
    expect(onward?.open(`${next}more`, isEntry)?.text).toBe('more');
    expect(onward?.open('more', isEntry)).toBeUndefined();
  });

  it('finds each wrapper only by its own name', () => {
    expect(WRAPPERS.map(({ name }) => wrapperNamed(name))).toEqual(
      WRAPPERS.map(({ name }) => WRAPPERS.find((one) => one.name === name)),
    );
    expect(wrapperNamed('none')).toBeUndefined();
  });
});

describe('any other text before an entry', () => {
  it("removes the prefix, keeps the entry's colour, and takes the prefix's last name as the source", () => {
    const line = `Step 3 of p0.one at p1.two: \u001b[34m${ENTRY}`;
    const wrapper = prefixOf(line, (text) => text.startsWith('\u001b[34m2026'));
    expect(wrapper?.open(line, isEntry)).toEqual({ text: `\u001b[34m${ENTRY}`, source: 'p1.two' });
    expect(wrapper?.open('Step 14 of p0.one at p1.two: more', isEntry)?.text).toBe('more');
  });

  it('accepts a prefix with up to seven timestamps', () => {
    const times = (count: number) => `${'2026-11-21 00:00:00 '.repeat(count)}${ENTRY}`;
    expect(prefixOf(times(7), isEntry)).toBeDefined();
    expect(prefixOf(times(8), isEntry)).toBeUndefined();
    expect(prefixOf(ENTRY, isEntry)).toBeUndefined();
  });
});
