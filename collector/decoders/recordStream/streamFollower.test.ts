import { describe, expect, it } from 'vitest';
import { chainStart } from '#trace/record/recordChain.ts';
import { chainAfter } from './chain.ts';
import { type ChainedLine, StreamFollower } from './streamFollower.ts';

const owner = { node: 'peer0' };
const LINES: ChainedLine[] = [];
for (let seq = 0; seq < 60; seq++) {
  const body = `{"n":${seq},"ftl":{"version":1`;
  const chain = chainAfter(LINES.at(-1)?.chain ?? chainStart('peer0', 's'), body + '.'.repeat(77));
  const at = `2026-11-21T00:20:${String(seq).padStart(2, '0')}Z`;
  LINES.push({ seq, chain, at, text: `${body},"chain":"${chain}"}}`, asWritten: true, damaged: false, dropped: 0 });
}

const CHANGES: Readonly<Record<string, (line: ChainedLine) => Partial<ChainedLine>>> = {
  altered: ({ text }) => ({ text: text.replace('version', 'verzion') }),
  forged: () => ({ chain: 'f'.repeat(64) }),
  damaged: () => ({ damaged: true, asWritten: false }),
  rewritten: () => ({ asWritten: false }),
  dropped: () => ({ dropped: 3, asWritten: false }),
};

/**
 * Returns the findings for a list of steps. A step is a line's number or a range such as `5-9`, with an optional change. `file` starts a
 * new file, `read` ends it, `end 5` is the node's own end marker, and `stray` is a line without a number.
 */
function told(steps: string): string[] {
  const found: string[] = [];
  let file = 0;
  let follower: StreamFollower | undefined;
  const read = (seq: number, change = ''): void => {
    const line = { ...LINES[seq]!, ...CHANGES[change]?.(LINES[seq]!) };
    if (follower === undefined) {
      follower = StreamFollower.begin(owner, 's', line, file, (_owner, stage, { from, to, fault, told: isTold }) => {
        found.push([stage, `${from}-${to}`, fault, isTold === true ? 'told' : undefined].filter(Boolean).join(' '));
      });
    } else {
      follower.line(line, file);
    }
  };
  for (const step of steps.split(', ')) {
    const [what = '', how = '', more] = step.split(' ');
    if (what === 'file') {
      file += 1;
    } else if (what === 'read') {
      follower?.tellRead();
    } else if (what === 'stray') {
      follower?.stray(LINES.at(-1)!.at);
    } else if (what === 'end') {
      follower?.endsAt(Number(how), more ?? LINES[Number(how)]!.chain, LINES.at(-1)!.at);
    } else {
      const [from, to = from] = what.split('-').map(Number);
      for (let seq = from!; seq <= to!; seq++) {
        read(seq, how);
      }
    }
  }
  return found;
}

describe('a stream', () => {
  it.each([
    ['0-9, read', 'read 0-9'],
    ['5-9, read', 'read 5-9'],
    ['0-4, 8-9, read', 'missing 5-7; read 8-9'],
    // The next start of the node reveals the end of the stream.
    ['0-5, end 5', ''],
    ['0-5, end 3', 'altered 5-5 end'],
    ['0-5, end 5 f', 'altered 5-5 end'],
    ['0-5, end 7, 8', 'missing 6-7'],
    // Altered lines.
    ['0-4, 5 altered, 6-9', 'altered 5-5 hash'],
    ['0-4, 5-7 altered, 8-9', 'altered 5-5 hash; altered 6-7 hash'],
    ['0-4, 5 altered, 6, 7 altered, 8', 'altered 5-5 hash; altered 7-7 hash'],
    ['0-4, 5-6 altered, read', 'altered 5-5 hash; altered 6-6 hash; read 0-6'],
    ['0-4, 5 damaged, 6-9', ''],
    ['0-4, 5 rewritten, 6-7', 'altered 5-5 hash; altered 6-6 hash'],
    ['0-4 rewritten, 5-9 rewritten', ''],
    // If a line between two others is lost, the second line may report it.
    ['0-4 rewritten, 8 dropped', 'missing 5-7 told'],
    ['0-4 rewritten, 9 dropped', 'missing 5-8'],
    ['0-4, 8 damaged', 'missing 5-7'],
    // Lines without a number.
    ['0-4, stray, stray, 5, stray', 'altered 4-4 inserted; altered 5-5 inserted'],
    ['0-4 rewritten, stray', ''],
    ['0, stray', 'altered 0-0 inserted'],
    ['0 rewritten, 1 damaged, 2 rewritten, 3', 'altered 3-3 hash'],
  ])('%s: %s', (steps, expected) => {
    expect(told(steps).join('; ')).toBe(expected);
  });

  it.each([
    ['0-9, file, 0-9, file', 'read 0-9'],
    // Parts of a gap are closed one by one, by lines of other files.
    [
      '0-4, 15, file, 7-9, file, 5-6, file, 12-14, file, 10, file, 11, read',
      'missing 5-14; read 15-15; read 7-9; read 5-6; read 12-14; read 10-10; read 11-11',
    ],
    ['0-4, 10, file, 5-9, file, 5-9, read', 'missing 5-9; read 10-10; read 5-9'],
    ['0-4, 8, 10, file, 3-9, read', 'missing 5-7; missing 9-9; read 10-10; read 5-7; read 9-9'],
    // Late lines are checked, too.
    ['0-4, 15, file, 5-6, 7 altered, 8, read', 'missing 5-14; read 15-15; altered 7-7 hash; read 5-8'],
    ['0-4, 15, file, 5 altered, 6, read', 'missing 5-14; read 15-15; altered 5-5 hash; read 5-6'],
    ['0-9, file, 3 forged', 'read 0-9; altered 3-3 inserted'],
    ['0-9, file, 3 altered', 'read 0-9; altered 3-3 inserted'],
    ['0-9, file, 0 altered', 'read 0-9; altered 0-0 inserted'],
    ['0-9, file, 2, 3 altered, 4', 'read 0-9; altered 3-3 inserted'],
    ['0-9, file, 3 rewritten', 'read 0-9'],
    // Within one file, a missing line that appears later counts as moved.
    ['0-4, 8, 6', 'missing 5-7; altered 6-6 order'],
    ['0-4, 8, 3-8', 'missing 5-7'],
  ])('in several files, %s: %s', (steps, expected) => {
    expect(told(steps).join('; ')).toBe(expected);
  });

  it('remembers sixteen gaps', () => {
    const odd = Array.from({ length: 18 }, (_, at) => 2 * at).join(', ');
    expect(told(`${odd}, file, 1, file, 3, read`).filter((text) => text.startsWith('read'))).toEqual([
      'read 34-34',
      'read 3-3',
    ]);
  });

  it('finds the record with a given chain value among the records read', () => {
    const follower = StreamFollower.begin(owner, 's', LINES[3]!, 0, () => undefined);
    follower.line(LINES[4]!, 0);
    follower.line(LINES[6]!, 0);
    const holds = [3, 4, 5, 6, 7, 2].map((seq) => [follower.holds(seq, LINES[seq]!.chain), follower.holds(seq, 'x')]);
    expect(holds).toEqual([
      [true, false],
      [true, false],
      [null, null],
      [true, false],
      [false, false],
      [null, null],
    ]);
  });

  it("reports the earlier time first, even if the lines' times are reversed", () => {
    const times: string[][] = [];
    const follower = StreamFollower.begin(owner, 's', LINES[3]!, 0, (_owner, _stage, { since, until }) => {
      times.push([since, until]);
    });
    follower.line({ ...LINES[5]!, at: LINES[0]!.at }, 0);
    expect(times).toEqual([[LINES[0]!.at, LINES[3]!.at]]);
  });
});
