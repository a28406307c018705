import { expect, it, onTestFinished } from 'vitest';
import { replacing, testServer } from '#test/kit/server/runningServer.ts';
import type { Backlog } from '#trace/reader.ts';

async function serve(backlog: () => Promise<Backlog>) {
  const server = await testServer({}, undefined, replacing({ backlog }));
  onTestFinished(() => server.stop());
  return server;
}

it('reports the summary lag in the status and the metrics, and does not report ok during the lag', async () => {
  const server = await serve(async () => ({
    transactions: 1234,
    oldestAt: new Date(Date.now() - 90_000).toISOString(),
  }));
  expect(await (await server.get('/api/v1/status')).json()).toMatchObject({
    state: expect.not.stringMatching('ok'),
    lag: { summarising: { transactions: 1234, seconds: 90 }, reading: null },
  });
  const metrics = await (await server.get('/metrics')).text();
  expect(metrics).toContain('\nftl_summaries_waiting_transactions 1234\n');
  expect(metrics).toMatch(/^ftl_summaries_lag_seconds 9\d/m);
});

it('leaves the lag out of the metrics when the store cannot be read', async () => {
  const server = await serve(() => Promise.reject(new Error('no connection')));
  const response = await server.get('/metrics');
  expect(response.status).toBe(200);
  expect(await response.text()).not.toMatch(/^ftl_summaries_/m);
});
