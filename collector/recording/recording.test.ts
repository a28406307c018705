import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { expiryNotice, shiftLine, timeOf } from './recording.ts';

test("shifts only a JSON line's own timestamp", () => {
  const line = '{"level":"info","ts":1795220443.0055852,"name":"x","grpc.request_deadline":1795220462.996947}';
  expect(timeOf(line)).toBeCloseTo(1795220443005.5852, 3);
  expect(shiftLine(line, 60_000)).toBe(
    '{"level":"info","ts":1795220503.005585,"name":"x","grpc.request_deadline":1795220462.996947}',
  );
});

test("shifts a console line's timestamp, and keeps its colours", () => {
  const line = '\u001b[34m2026-11-21 01:24:48.082 UTC 0001 INFO\u001b[0m [nodeCmd] serve -> Starting peer:';
  expect(shiftLine(line, 86_400_000)).toBe(
    '\u001b[34m2026-11-22 01:24:48.082 UTC 0001 INFO\u001b[0m [nodeCmd] serve -> Starting peer:',
  );
  expect(timeOf(' Version: 2.5.9')).toBeNull();
});

test('explains the warnings about certificates once the replay causes them', () => {
  const blocks = new Map([[0, gunzipSync(readFileSync(vectorPath('fabric-v3.1.5', 'blocks', 'mychannel_0.pb.gz')))]]);
  const notices = ['2036-08-01', '2036-09-01', '2040-01-01'].map((day) => expiryNotice({ blocks }, Date.parse(day)));
  const notice: unknown = expect.stringContaining('valid only until 2036-11-17');
  expect(notices).toEqual([null, notice, notice]);
});
