import { assert, constantFrom, integer, pre, property } from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { TraceRecord } from '#trace/record/record.ts';
import type { Decoded } from '../decoder.ts';
import { chooseDecoder, createStreamDecoder } from '../registry.ts';
import { asConsole } from '#test/kit/logs/consoleFormat.ts';
import { recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { wrap } from '#test/kit/logs/wrapping.ts';
import { IS_LONG, runs } from '#test/kit/setup/testRuns.ts';
import { FLUENT_BIT } from './objects.ts';
import { WRAPPERS } from './table.ts';
import { TERMINAL } from './terminal.ts';

/** A record and the line that its ID depends on; undefined if the ID depends only on the record. */
type Told = readonly [record: TraceRecord, on: string | undefined];

/** Returns all records of a log. `name` is the node's name until the log reveals it. */
function told(lines: readonly string[], name: string): Told[] {
  const decoder = createStreamDecoder('auto', { fallbackName: name });
  const all: Told[] = [];
  const take = (decoded: Decoded, raw: string | undefined): void => {
    if (decoded.parts !== undefined) {
      for (const part of decoded.parts) {
        take(part, raw);
      }
      return;
    }
    const { records, earlier = 0 } = decoded;
    for (const [at, record] of records.entries()) {
      all.push([record, at < earlier ? undefined : (decoded.line ?? raw)]);
    }
  };
  for (const line of lines) {
    take(decoder.line(line), line);
  }
  take(decoder.flush(), undefined);
  return all;
}

const json = recordedLogs('fabric-v3.1.5').find(({ node }) => node === 'peer0.org3')!.lines;
const console25 = recordedLogs('fabric-v2.5.9').find(({ node }) => node === 'peer0.org1')!.lines;
const own = told(json.slice(0, 3000), 'peer0')
  .slice(0, 60)
  .map(([record]) => JSON.stringify({ 'log.level': 'info', ...record }));
const logs: Readonly<Record<string, readonly string[]>> = {
  json: json.slice(0, 400),
  console: console25,
  'console, coloured': json.slice(0, 400).flatMap((line) => asConsole(line, '2.5', true).split('\n')),
  'console of 2.2, coloured': json.slice(0, 400).flatMap((line) => asConsole(line, '2.2', true).split('\n')),
  'our own': own,
};

const cases = WRAPPERS.flatMap((wrapper) => wrapper.examples.map((example) => ({ wrapper, example })));

const known = (text: string): boolean => text.startsWith('2026');

/** Returns the source that the wrapper names, which is the node's name until the log reveals it. */
function nameBy({ wrapper, example }: (typeof cases)[number], otherwise: string): string {
  return wrapper.open(wrap(wrapper, example, '2026-11-21 01:24:48.082 UTC'), known)?.source ?? otherwise;
}

describe('a wrapped log gives the same records as the plain log', () => {
  it.each(cases.map((one) => [one.wrapper.name, one.example, one] as const))('%s: %s', (_name, example, one) => {
    for (const [kind, all] of Object.entries(logs)) {
      // To save time, only a wrapper's first example gets the whole log. The other examples get its beginning.
      const lines = IS_LONG || example === one.wrapper.examples[0] ? all : all.slice(0, 100);
      const wrapped = lines.map((line) => wrap(one.wrapper, example, line));
      expect({ kind, told: told(wrapped, 'file') }).toEqual({ kind, told: told(lines, nameBy(one, 'file')) });
    }
  });
});

/** Removes the names that come from wrappers or from the file, because this test is not about their precedence. */
const nameless = (all: readonly Told[]) =>
  all.map(([record, on]) => {
    const name = JSON.stringify(record['service.node.name']);
    return [
      JSON.stringify(record).replaceAll(`"name":${name}`, '""').replaceAll(`"service.node.name":${name}`, '""'),
      on,
    ];
  });

describe('a log in two wrappers', () => {
  /** Leaves out ambiguous wrappers: Markdown rows have bars like `docker compose logs`, and HTML escapes contain other escapes. */
  const nested = cases.filter(({ wrapper, example }) => wrapper.writing !== 'html' && !example.startsWith('|'));
  it('gives the same records for a log in two wrappers as for the plain log', () => {
    assert(
      property(
        constantFrom(...nested),
        constantFrom(...nested),
        constantFrom(...Object.keys(logs)),
        integer({ min: 0, max: 10_000 }),
        (outer, inner, kind, from) => {
          const all = logs[kind]!;
          const start = from % all.length;
          // Start at an entry, because earlier lines continue an entry from before the cut.
          const lines = all.slice(start, start + 40);
          const first = lines.findIndex((line) => chooseDecoder(line) !== null);
          const some = first < 0 ? [] : lines.slice(first);
          // Skip terminal marks with spelled-out escape characters, which look the same as the node's own colours.
          pre(outer.wrapper.writing !== 'colours' || inner.wrapper !== TERMINAL);
          // The end of a name's colour, followed by the node's own colour, looks like a match of `rg`.
          pre(outer.wrapper !== TERMINAL || !inner.example.endsWith('[0m…'));
          // Skip Fluent Bit inside Fluent Bit. It escapes nothing, so the inner wrapper's end looks like the outer wrapper's end.
          pre(outer.wrapper !== FLUENT_BIT || inner.wrapper !== FLUENT_BIT);
          const wrapped = some.map((line) =>
            wrap(outer.wrapper, outer.example, wrap(inner.wrapper, inner.example, line)),
          );
          expect(nameless(told(wrapped, 'file'))).toEqual(nameless(told(some, 'file')));
        },
      ),
      { numRuns: runs(1000) },
    );
  });
});

describe('a line that only looks wrapped', () => {
  const entry =
    '2026-11-21 01:24:48.082 UTC 0001 INFO [endorser] callChaincode -> finished chaincode: a|b duration: 5ms channel=c txID=aaaa0001';

  it('leaves a line unchanged that only looks wrapped', () => {
    const lines = [
      entry,
      'peer0 | not an entry',
      'Nov 21 01:24:48 node7 cron[1]: session opened',
      '{"log":"not an entry","container_name":"x"}',
      '12:30 and 12:31',
      '> quoted',
    ];
    expect(told(lines, 'file')).toEqual(told([entry], 'file'));
    expect(told([entry], 'file')[0]?.[0].ftl.chaincode).toBe('a|b');
  });

  it('treats a line that only looks wrapped as a continuation of the previous entry', () => {
    const start = entry.replace(/\[endorser\].*/, '[nodeCmd] serve -> Starting peer:');
    const lines = [start, 'note  | text', '12: x', ' Version: 2.5.9', ' Go version: go1.23'];
    expect(told(lines, 'file')[0]?.[0].ftl.node_version).toBe('2.5.9');
  });
});
