import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

test('keeps the name and search of a rule, and notes on its findings, out of the audit trail', async () => {
  const folder = temporaryFolder();
  const server = await testServer({ access: { file: join(folder.path, 'accounts.db'), signIn: 'required' } });
  onTestFinished(async () => {
    await server.stop();
    folder.remove();
  });
  const ann = new BrowserSession(server.url);
  const code = server.firstAccountUrl?.split('=')[1];
  await ann.send('POST', 'first-account', { code, name: 'ann', password: 'kiwi garden lamp' });
  await ann.send('POST', 'rules', { name: 'About Zoe', search: 'Owner:Zoe since:1h', severity: 'info' });
  await ann.send('POST', 'rules', { name: 'For Zoe', search: 'state:valid', severity: 'info', includesPast: true });
  const [id] = /[\da-f]{12}-[\da-f]{16}/.exec(await (await ann.get('rules')).text()) ?? [];
  await ann.send('POST', 'follow-ups', { subject: { type: 'rule_finding', id }, note: 'Zoe' });
  const trail = async () => (await ann.send('GET', 'audit-trail')).text();
  await expect.poll(trail, { timeout: 20_000 }).toContain(id);
  expect(await trail()).not.toContain('Zoe');
});
