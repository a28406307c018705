import { describe, expect, it } from 'vitest';
import type { Decoded } from '../decoder.ts';
import { fabricLogs } from './concatenatedLogs.ts';

/** A time in seconds and the block committed then (or another line), written `10:1` in the tables. The last part is the entry number. */
type Line = readonly [second: number, block: string, id?: string | undefined];

const linesOf = (text: string): Line[] =>
  text.split(' ').map((line) => {
    const [second = '', block = '', id] = line.split(':');
    return [Number(second), block, id];
  });

const START = Date.parse('2026-11-21T01:20:00Z') / 1000;

function messageOf([, block]: Line): readonly [logger: string, message: string] {
  switch (block) {
    case 'start':
      return ['orderer.common.server', 'Starting orderer:'];
    case 'call':
      return ['gossip.service', 'Elected as a leader, starting delivery service for channel c'];
    case 'other':
      return ['policies', 'x'];
    default:
      return ['kvledger', `[c] Committed block [${block}] with 1 transaction(s) in 1ms () commitHash=[]`];
  }
}

const FORMS = {
  console: (line: Line) => {
    const time = new Date((START + line[0]) * 1000).toISOString().slice(0, 23).replace('T', ' ');
    const [logger, message] = messageOf(line);
    return `${time} UTC ${line[2] ?? 'ffff'} INFO [${logger}] f -> ${message}`;
  },
  json: (line: Line) => {
    const [name, msg] = messageOf(line);
    return JSON.stringify({ level: 'info', ts: START + line[0], name, caller: 'a.go:1', msg });
  },
  logfmt: (line: Line) => {
    const [name, msg] = messageOf(line);
    return `ts=${START + line[0]} level=info name=${name} caller=a.go:1 msg=${JSON.stringify(msg)}`;
  },
};

const create = (snapshot?: unknown) => fabricLogs({ fallbackName: 'file' }, snapshot);
const SHORT: Readonly<Record<string, string>> = {
  file: 'one',
  'unknown node 2 in file': 'two',
  'unknown node 3 in file': 'three',
  'several nodes in file': 'mixed',
};

const namesIn = ({ records }: Decoded) => records.map((record) => SHORT[record['service.node.name'] ?? '']).join(' ');

/** Returns the node to which the records of each line are attributed, and likewise for the end of the log. */
function told(lines: readonly string[], isResumed: boolean, then: readonly string[] = []): string[] {
  let decoder = create();
  const each = (line: string): string => {
    const names = namesIn(decoder.line(line));
    if (isResumed) {
      decoder = create(JSON.parse(JSON.stringify(decoder.snapshot())));
    }
    return names;
  };
  return [...lines.map(each), namesIn(decoder.flush()), ...then.map(each)];
}

describe('lines whose time jumps back', () => {
  it.each<readonly [what: string, lines: string, told: string, then?: string]>([
    ['treats a jump back of one second as lines out of order', '10:5 9:1', 'one,one,'],
    [
      'holds lines back after a jump back of two seconds until a block identifies the node',
      '10:5 11:6 20:7 18:1',
      'one,one,one,,one',
    ],
    [
      'starts another node if a block is committed again at a different time',
      '10:1 20:2 12:1 13:2',
      'one,one,two,two,',
    ],
    ['keeps the node if a part of the log is repeated', '10:1 20:2 10:1 20:2', 'one,one,one,one,'],
    ['keeps the node if the next block follows a jump back', '10:1 20:2 12:3', 'one,one,one,'],
    ['starts another node if blocks are skipped after a jump back of five seconds', '10:1 17:2 12:9', 'one,one,two,'],
    ['keeps the node if blocks are skipped after a jump back of four seconds', '10:1 16:2 12:9', 'one,one,,one'],
    [
      'attributes held lines to the same node if the next block follows them',
      '10:1 20:2 12:call 13:3',
      'one,one,,one one,',
    ],
    [
      'attributes held lines to another node if a repeated block follows them',
      '10:1 20:2 12:call 13:2',
      'one,one,,two two,',
    ],
    ['attributes held lines to another node if the log ends without a block', '10:1 20:2 12:call', 'one,one,,two'],
    [
      'treats held lines that predate the log as an older part of it when the log ends',
      '10:1 20:2 9:call',
      'one,one,,one',
    ],
    [
      'does not treat held lines from the first second of the log as an older part',
      '10:1 20:2 10:call',
      'one,one,,two',
    ],
    [
      'returns to the first node if the next block follows after a flush',
      '10:1 20:2 12:call',
      'one,one,,two,two,one,one',
      '13:call 14:3 15:4',
    ],
    [
      'stays with the other node if a repeated block follows after a flush',
      '10:1 20:2 12:call',
      'one,one,,two,two,two,two',
      '13:call 14:2 15:call',
    ],
    [
      'holds lines back for two minutes of log time',
      '10:1 20:2 12:call 132:call 132.001:call',
      'one,one,,,two two two,',
    ],
    [
      'holds lines back longer if they may be an older part of the log',
      '500:1 510:2 12:call 400:call',
      'one,one,,,one one',
    ],
    ['starts a third node after a second jump back', '10:1 20:2 12:1 20:2 13:1', 'one,one,two,two,three,'],
  ])('%s', (_, lines = '', expected, then = '') => {
    for (const [form, write] of Object.entries(FORMS)) {
      for (const isResumed of [false, true]) {
        const after = then === '' ? [] : linesOf(then).map(write);
        const result = told(linesOf(lines).map(write), isResumed, after).join();
        expect([form, isResumed, result]).toEqual([form, isResumed, expected]);
      }
    }
  });

  it('returns the first of several dead letters when it is flushed', () => {
    const decoder = create();
    const lines = linesOf('10:1 20:2 12:call 13:x').map(FORMS.console);
    for (const line of [...lines.slice(0, 3), lines[0]!.slice(0, 40), lines[3]!]) {
      expect(decoder.line(line).dead).toBeUndefined();
    }
    expect(decoder.flush().dead?.code).toBe('bad_console');
  });

  it.each([
    ['the numbers of the entries go on', '10:1:0001 20:2:0002 5:9:0003 4:12:0004 9:13', 'one,one,one,one,one,'],
    ['not if they skip one', '10:1:0001 20:2:0002 12:9:0004', 'one,one,two,'],
  ])("treats the jump as one node's clock change if %s", (_, lines, expected) => {
    expect(told(linesOf(lines).map(FORMS.console), false).join()).toBe(expected);
  });
});

const json = (lines: string) => linesOf(lines).map(FORMS.json);

describe('lines in order', () => {
  it('attributes lines to several nodes if one block is committed twice', () => {
    expect(told(json('10:1 11:2 12:1 5:1'), true).join()).toBe('one,one,mixed,mixed,');
  });

  it('lets one node commit a block again after a restart', () => {
    expect(told(json('10:1 11:start 12:call 13:1'), false).join()).toBe('one,,one one,one,');
  });

  it('accepts any timestamp at the start of a new file', () => {
    const decoder = create();
    const [first = '', ...others] = json('20:2 10:9 11:2');
    decoder.line(first);
    decoder.newFile?.();
    expect(others.map((line) => namesIn(decoder.line(line)))).toEqual(['one', 'one']);
  });
});

describe('memory', () => {
  const [other = ''] = json('12:other');

  it.each([
    ['lines', 20_000, other],
    ['characters', 5, `${other}${' '.repeat(999_930)}`],
  ])('holds back a limited number of %s', (_, count, line) => {
    const names = told([...json('10:1 20:2 12:call'), ...Array<string>(count - 1).fill(line)], false);
    expect(names.findLastIndex((name) => name !== '')).toBe(count + 1);
  });

  it('saves at most 64 blocks in its snapshot', () => {
    const decoder = create();
    for (let block = 0; block < 100; block++) {
      decoder.line(FORMS.json([block, `${block}`]));
    }
    expect(decoder.snapshot()).toMatchObject({ logs: { blocks: { length: 64 } } });
  });
});

it('attributes all lines to the configured node', () => {
  const decoder = fabricLogs({ fallbackName: 'file', self: { name: 'peer0' } }, undefined);
  const records = json('10:1 20:2 12:1').flatMap((line) => decoder.line(line).records);
  expect(records.map((record) => record['service.node.name'])).toEqual(['peer0', 'peer0', 'peer0']);
});
