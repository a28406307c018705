import { expect, onTestFinished, test } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { at, exampleRecords } from '#store/conformance/exampleRecords.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { Statistics } from './schemas.ts';

const CUT = new Date(at(10 * DAY_MS)).toISOString();

async function afterRetention(sumsTime?: string) {
  const server = await testServer({}, exampleRecords());
  onTestFinished(() => server.stop());
  const fromDay = async (day: number) =>
    Statistics.parse(await (await server.get(`/api/v1/statistics?from=${at(day * DAY_MS)}`)).json());
  const before = await fromDay(-1);
  await applyRetention(server.store, CUT, sumsTime);
  return { before, fromDay };
}

test('says that the figures of a period are unknown if retention has deleted it without its counts', async () => {
  const { before, fromDay } = await afterRetention();
  expect(before).not.toHaveProperty('uncountedBefore');
  expect(await fromDay(-1)).toMatchObject({ states: {}, uncountedBefore: CUT });
  expect(await fromDay(10)).not.toHaveProperty('uncountedBefore');
});

test('knows the figures from the first kept count on, also of a quiet time', async () => {
  const { before, fromDay } = await afterRetention(at(-DAY_MS));
  const { states, expired, uncountedBefore } = await fromDay(-1);
  expect([states, Date.parse(uncountedBefore!)]).toEqual([before.states, Date.parse(expired!.from)]);
  expect(await fromDay(5)).not.toHaveProperty('uncountedBefore');
});
