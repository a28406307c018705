import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { inCheckout } from '../kit/setup/vectorPath.ts';
import type { Measurement } from '../kit/week/driveService.ts';

test('keeps the live heap after day seven within 10 % of that after day two', async ({ signal }) => {
  const { stdout } = await promisify(execFile)(process.execPath, [inCheckout('test/perf/week.ts')], { signal });
  const days = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Measurement);
  expect(days).toHaveLength(7);
  const [second, sixth, seventh] = [days[1]!, days[5]!, days[6]!];
  expect(seventh).toMatchObject({
    written: 9436,
    stored: 9436,
    clients: 94,
    faults: 28,
    incidents: 28,
    requests: 1176,
  });
  for (const total of ['liveBytes', 'scrapes', 'alerts'] as const) {
    expect(seventh[total], total).toBeGreaterThan(sixth[total]);
  }
  expect(seventh.heapMb, stdout).toBeLessThanOrEqual(1.1 * second.heapMb);
});
