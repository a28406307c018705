import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

test('keeps the name, search and conditions of a rule, notes on its findings, and saved questions out of the audit trail', async () => {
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
  const rights = { role: 'administrator', organizations: null, channels: null, networks: null, contents: true };
  await ann.send('PUT', 'accounts/ann', { ...rights, isDisabled: false });
  await ann.send('POST', 'session', { name: 'ann', password: 'kiwi garden lamp' });
  const where = [{ column: 'Owner', is: 'equals', value: 'Zoe' }];
  const question = { from: { chaincode: 'basic', of: 'records', name: 'asset' }, where };
  expect((await ann.send('POST', 'saved-questions', { question })).status).toBe(200);
  await ann.send('POST', 'rules', { name: 'Of Zoe', question, severity: 'info' });
  const [id] = /[\da-f]{12}-[\da-f]{16}/.exec(await (await ann.get('rules')).text()) ?? [];
  await ann.send('POST', 'follow-ups', { subject: { type: 'rule_finding', id }, note: 'Zoe' });
  const trail = async () => (await ann.send('GET', 'audit-trail')).text();
  await expect.poll(trail, { timeout: 20_000 }).toContain(id);
  expect(await trail()).not.toContain('Zoe');
});
