import { expect, it, onTestFinished } from 'vitest';
import { testServer } from '#test/kit/server/runningServer.ts';

const register = (name: string) => JSON.stringify({ items: [{ kind: 'organization', name }], by: 'Ann' });

it('refuses a register in Windows-1251, and accepts one in UTF-8 with a byte-order mark', async () => {
  const server = await testServer();
  onTestFinished(() => server.stop());
  const post = (body: Buffer<ArrayBuffer>) =>
    fetch(`${server.url}/api/v1/register`, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
  const refused = await post(Buffer.from(register('\xc1\xe0\xed\xea'), 'latin1'));
  expect(await refused.json()).toMatchObject({ code: 'body_not_json', detail: expect.stringContaining('as UTF-8') });
  await post(Buffer.from(`\ufeff${register('Банк')}`));
  expect(await (await server.get('/api/v1/register')).json()).toMatchObject({ items: [{ name: 'Банк' }] });
});
