import { describe, expect, it } from 'vitest';
import { asConsole } from '#test/kit/logs/consoleFormat.ts';
import { entries } from '#test/kit/logs/entries.ts';
import { consoleHead, isFatalConsole, isLevel, locateConsole, parseConsole } from './consoleLine.ts';

const HEAD = '2026-11-21 01:24:48.082';
const REST = ' [endorser] callChaincode -> finished n=1';

function readEntry(line: string) {
  const head = consoleHead(line);
  const located = head < 0 ? undefined : locateConsole(line, head);
  if (located === undefined) {
    return undefined;
  }
  if ('code' in located) {
    return located.code;
  }
  const entry = parseConsole(line, head, located);
  if ('code' in entry) {
    return entry.code;
  }
  const { time, zone, level, logger, text, caller } = entry;
  return { time, zone, level, logger, text, caller, n: entry.field('n'), isFatal: isFatalConsole(line, located) };
}

const usual = {
  time: '2026-11-21T01:24:48.082000Z',
  zone: undefined,
  level: 'info',
  logger: 'endorser',
  text: 'finished',
  caller: 'callChaincode',
  n: '1',
  isFatal: false,
};

/** The lines follow the defaults of FABRIC_LOGGING_FORMAT in common/flogging/global.go (2.2 and 2.5), with parts left out. */
describe('a console log line', () => {
  it.each<readonly [line: string, entry: ReturnType<typeof readEntry>]>([
    [`${HEAD} UTC 0001 INFO${REST}`, usual],
    [`${HEAD} UTC fffff INFO${REST}`, usual],
    [`${HEAD} UTC [endorser] callChaincode -> INFO 001 finished n=1`, usual],
    [`${HEAD} UTC [endorser] callChaincode -> INFO 001`, { ...usual, text: '', n: undefined }],
    [`${HEAD} CST 0001 WARN${REST}`, { ...usual, zone: 'CST', level: 'warn' }],
    [`${HEAD} +01:00 0001 DEBU${REST}`, { ...usual, time: '2026-11-21T00:24:48.082000Z', level: 'debug' }],
    [`${HEAD} UTC 0001 PANI${REST}`, { ...usual, level: 'panic', isFatal: true }],
    [`${HEAD} UTC 0001 FATA${REST}`, { ...usual, level: 'fatal', isFatal: true }],
    [`${HEAD} UTC 0001 DPAN${REST}`, { ...usual, level: 'dpanic' }],
    [`${HEAD} UTC 0001 LEVE${REST}`, { ...usual, level: 'debug' }],
    [`${HEAD} UTC [endorser] callChaincode -> FATA 001 finished n=1`, { ...usual, level: 'fatal', isFatal: true }],
    [`${HEAD} UTC INFO 0001${REST}`, usual],
    [`${HEAD} UTC [endorser] callChaincode -> INFO 001\u001b[0m finished n=1`, usual],
    [
      `${HEAD} UTC [endorser] callChaincode -> INFO 00g finished n=1`,
      { ...usual, level: '', text: 'INFO 00g finished' },
    ],
    [
      `${HEAD} UTC [endorser] callChaincode -> NOTE 001 finished n=1`,
      { ...usual, level: '', text: 'NOTE 001 finished' },
    ],
    [`${HEAD} UTC 0001 INFO [endorser] callChaincode -> WARN 001 n=1`, { ...usual, text: 'WARN 001' }],
    [
      `${HEAD} +05:30 [endorser] f -> WARN 001 x`,
      { ...usual, time: '2026-11-20T19:54:48.082000Z', level: 'warn', text: 'x', caller: 'f', n: undefined },
    ],
    [`${HEAD} UTC 0001 INFO [endorser] -> finished n=1`, { ...usual, caller: '' }],
    [`${HEAD} UTC 0001 INFO [endorser] ${'f'.repeat(198)} -> finished n=1`, { ...usual, caller: 'f'.repeat(198) }],
    [`${HEAD} UTC 0001 INFO [endorser] ${'f'.repeat(199)} -> finished n=1`, 'bad_console'],
    [`${HEAD} UTC 0001 INFO [endorser callChaincode -> finished n=1`, 'bad_console'],
    [
      `\u001b[34m${HEAD} UTC 0001 PANI\u001b[0m [endorser] \u001b[34;1mcallChaincode\u001b[0m -> finished n=1`,
      { ...usual, level: 'panic', isFatal: true },
    ],
    [`${HEAD} UTC ${HEAD} UTC 0001 INFO${REST}`, undefined],
    [`${HEAD} INFO${REST}`, usual],
    [`${HEAD}${REST}`, { ...usual, level: '' }],
    [`2026-11-21 01:24:48 UTC 0001 INFO${REST}`, { ...usual, time: '2026-11-21T01:24:48.000000Z' }],
    [`2026-13-21 01:24:48.082 UTC 0001 INFO${REST}`, 'bad_time'],
    [`${HEAD} UTC 0001 INFO [endorser] callCh`, 'bad_console'],
    [`${HEAD} UTC 0001 INFO [endo`, 'bad_console'],
    ['2026-11-21 01:24:48 [pod/peer0/peer] x -> y', undefined],
    ['2026-11-21 01:24:48 [pod/peer0/peer] x', undefined],
    [`${HEAD} UTC 0001 INFO [%{module}] x -> y`, undefined],
    [`${HEAD} some words of another program${REST}`, undefined],
    [`${HEAD} UTC 0001 INFO endorser`, undefined],
    [`x${HEAD} UTC 0001 INFO${REST}`, undefined],
    ['Version: 2.5.9', undefined],
    [`\u001b[K${HEAD} UTC 0001 INFO${REST}`, undefined],
  ])('%s', (line, entry) => {
    expect(readEntry(line)).toEqual(entry);
  });

  it.each(['2.2', '2.5'] as const)(
    'parses a console line of Fabric %s the same way with and without colour, at every level',
    (order) => {
      const [line] = entries('endorser', [['finished', { n: 1 }, 'a/b.go:1']]);
      const levels = ['debug', 'info', 'warn', 'error'];
      const read = levels.map((level) => {
        const one = line!.replace('"warn"', `"${level}"`);
        const [coloured, plain] = [true, false].map((colour) => readEntry(asConsole(one, order, colour)));
        expect(coloured).toEqual(plain);
        return plain;
      });
      const shared = { logger: 'endorser', text: 'finished', n: '1', isFatal: false };
      expect(read).toMatchObject(levels.map((level) => Object.assign({ level }, shared)));
    },
  );

  it('recognises a level by any upper-case prefix of its name', () => {
    expect(['I', 'INF', 'INFO', 'ERRO', 'PANIC', 'D'].map(isLevel)).toEqual(Array(6).fill(true));
    expect(['', 'info', 'INFOS', 'X', 'NFO'].map(isLevel)).toEqual(Array(5).fill(false));
  });
});
