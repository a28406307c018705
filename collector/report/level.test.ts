import { expect, it } from 'vitest';
import { LevelFinder } from './level.ts';

const levelOf = (...lines: readonly string[]) => {
  const finder = new LevelFinder();
  for (const line of lines) {
    finder.add(line);
  }
  return finder.level;
};
const CONSOLE = '2026-11-21 01:24:48.082 UTC 0001';

it.each([
  ['error', '{"level":"error","ts":1,"name":"grpc","msg":"GoAway with debug data, level=info"}'],
  ['info', '{"log":"{\\"level\\":\\"info\\",\\"name\\":\\"x\\",\\"msg\\":\\"a debug call\\"}\\n"}'],
  ['warning', `${CONSOLE} WARN [x] f -> DEBUG is off, debug too`],
  ['debug', `\u001b[36m${CONSOLE} DEBU\u001b[0m [x] \u001b[1mf\u001b[0m -> no INFO`],
  ['info', 'ts=1 level=info name=x msg="level=debug"'],
  ['info', '{"@timestamp":"x","log.level":"info","message":"debug"}'],
  [undefined, 'a debug line of no known form'],
])("a line's own level is %s: %s", (level, line) => {
  expect(levelOf(line)).toBe(level);
});

it("a log's level is the lowest level of its lines", () => {
  expect(levelOf(`${CONSOLE} WARN [x] f -> a`, `${CONSOLE} INFO [x] f -> b`, `${CONSOLE} ERRO [x] f -> c`)).toBe(
    'info',
  );
});
