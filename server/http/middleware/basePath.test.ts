import { expect, it } from 'vitest';
import { testServer } from '#test/kit/server/runningServer.ts';
import { basePathOf, withoutBasePath } from './basePath.ts';

it.each([
  [undefined, ''],
  ['https://example.com/', ''],
  ['https://example.com//tools/ftl/?a=1', '/tools/ftl'],
])('takes the base path from %s', (publicUrl, basePath) => {
  expect(basePathOf(publicUrl)).toBe(basePath);
});

it.each([
  ['/ftl', '/'],
  ['/ftl?a=1', '/?a=1'],
  ['/ftl/ftl/blocks', '/ftl/blocks'],
  ['/ftl-other/blocks', '/ftl-other/blocks'],
])('strips the base path once, and only if it matches whole segments: %s', (address, rest) => {
  expect(withoutBasePath(address, '/ftl')).toBe(rest);
});

it('serves /api routes when the base path is also /api', async () => {
  const server = await testServer({ publicUrl: 'https://example.com/api' }, []);
  const { status } = await server.get('/api/v1/traces');
  await server.stop();
  expect(status).toBe(200);
});
