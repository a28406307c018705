import { describe, expect, it } from 'vitest';
import { asConsole } from '#test/kit/logs/consoleFormat.ts';
import { recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { isKnownLine } from '../registry.ts';
import { withoutColour } from '../fabricLog/consoleLine.ts';
import { unbrokenLines } from './brokenLines.ts';

const recorded = recordedLogs('fabric-v3.1.5').map(({ lines }) => lines);
const json = recorded[0]!.slice(0, 300);
const plain = json.map((line) => asConsole(line, '2.5', false).replace(/\n[^]*/, ''));
const logs = { json, console: plain, 'behind a name': plain.map((line) => `peer0.org1  | ${line}`) };

/** Wraps a line like a terminal of this width. With `trims`, trailing spaces are lost, as in a copy. */
function columns(line: string, width: number, trims: boolean): string[] {
  const pieces = line.match(new RegExp(`.{1,${width}}`, 'g')) ?? [];
  return trims ? pieces.map((piece) => piece.trimEnd()) : pieces;
}

/** Wraps a line between words, as a mail program does. */
function words(line: string, width: number): string[] {
  const pieces = [''];
  for (const word of line.split(' ')) {
    const last = pieces.at(-1)!;
    if (last !== '' && last.length + 1 + word.length > width) {
      pieces.push(word);
    } else {
      pieces[pieces.length - 1] = last === '' ? word : `${last} ${word}`;
    }
  }
  return pieces;
}

const entry = (length: number) => '2026-11-21 01:24:48.082 UTC 0001 INFO [a] b -> '.padEnd(length, 'word');
const at80 = (lines: readonly string[]) => lines.flatMap((line) => columns(line, 80, false)).join('\n');

describe('a log whose lines were wrapped', () => {
  it.each(Object.entries(logs))("restores a line that was wrapped at the terminal's width: %s", (_kind, lines) => {
    for (const width of [72, 80, 100, 120, 132]) {
      const broken = lines.flatMap((line) => columns(line, width, false));
      expect(unbrokenLines(broken.join('\n'), isKnownLine)).toEqual(lines);
    }
  });

  it('restores a wrapped line even if the copy lost its trailing spaces', () => {
    const lines = plain.filter((line) => !/ {2}| $/.test(line));
    const broken = lines.flatMap((line) => columns(line, 100, true));
    expect(unbrokenLines(broken.join('\r\n'), isKnownLine)).toEqual(lines);
  });

  it('restores a line that a mail program has wrapped', () => {
    const lines = plain
      .map((line) => line.replaceAll(/ +/g, ' ').trimEnd())
      .filter((line) => words(line, 78).every((part) => part.length <= 78));
    expect(lines.length).toBeGreaterThan(30);
    expect(unbrokenLines(lines.flatMap((line) => words(line, 78)).join('\n'), isKnownLine)).toEqual(lines);
  });

  it.each([
    ['as it is', '', ''],
    ['in an answer', '> ', ''],
    ['as flowed text', '', ' '],
  ])('restores a line that a mail program has wrapped without breaking long words: %s', (_how, before, after) => {
    const peer = recordedLogs('fabric-v2.5.9').find(({ node }) => node === 'peer0.org1')!.lines;
    const lines = peer.slice(-80).map((line) => withoutColour(line).replaceAll(/ +/g, ' ').trimEnd());
    const broken = lines.flatMap((line) =>
      words(line, 72).map((part, at, all) => `${before}${part}${at < all.length - 1 ? after : ''}`),
    );
    expect(broken.some((line) => line.length > 80)).toBe(true);
    expect(unbrokenLines(['On Monday Anna wrote:', ...broken].join('\n'), isKnownLine)?.slice(1)).toEqual(lines);
  });

  it('detects wrapping in a short log if half of its entries are wrapped', () => {
    const short = entry(60);
    const broken = [entry(100), entry(110)];
    const half = [...broken, short, short];
    expect(unbrokenLines(at80(half), isKnownLine)).toEqual(half);
    expect(unbrokenLines(at80([...half, short]), isKnownLine)).toBeUndefined();
  });

  it.each<readonly [what: string, width: number, broken: number, whole: readonly string[], isKnown: boolean]>([
    ['40 columns', 40, 5, [], true],
    ['39 columns', 39, 5, [], false],
    ['one line in ten that continues another way', 80, 9, [entry(60), 'more'], true],
    ['one line in nine', 80, 8, [entry(60), 'more'], false],
    ['five entries of many', 80, 5, Array<string>(20).fill(entry(60)), true],
    ['four of many', 80, 4, Array<string>(20).fill(entry(60)), false],
  ])('detects wrapping with %s: %#', (_, width, broken, whole, isKnown) => {
    const lines = [...whole, ...Array<string>(broken).fill(entry(width + 20))];
    const text = lines.flatMap((line) => columns(line, width, false)).join('\n');
    expect(unbrokenLines(text, isKnownLine)).toEqual(isKnown ? lines : undefined);
  });

  it('does not mistake an unwrapped log for a wrapped one, wherever it begins', () => {
    const consoles = recordedLogs('fabric-v2.5.9').map(({ lines }) => lines);
    for (const lines of [...recorded, ...consoles]) {
      for (let from = 0; from < lines.length; from += Math.ceil(lines.length / 20)) {
        for (const count of [2, 5, 20, 200]) {
          const some = lines.slice(from, from + count);
          expect(unbrokenLines(some.join('\n'), isKnownLine)).toBeUndefined();
        }
      }
    }
  });
});
