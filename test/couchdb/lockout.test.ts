import { randomUUID } from 'node:crypto';
import { expect, inject, it, onTestFinished, vi } from 'vitest';
import type { CouchSettings } from '#node/settings/couchSettings.ts';
import { CouchClient } from '#node/ledger/state/couch/couchClient.ts';
import { CouchProxy } from '../kit/couchdb/couchProxy.ts';
import { couchSettings } from '../kit/couchdb/testSettings.ts';
import { until } from '../kit/until.ts';

const ADDRESS = inject('couchDbAddress');
const PING = { operation: 'test', method: 'GET', database: '', retries: 0 } as const;

function clientOf(address: string, more: Partial<CouchSettings> = {}): CouchClient {
  const client = new CouchClient(couchSettings(address, more));
  onTestFinished(() => client.close());
  return client;
}

it('sends a wrong password three times in five minutes, and resumes when CouchDB accepts it', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  using proxy = await CouchProxy.start(ADDRESS);
  const [name, password] = [randomUUID(), 'not-set-yet'];
  const client = clientOf(proxy.address, { username: name, password });
  const pings = () => Array.from({ length: 6 }, () => client.request(PING));
  for (let second = 0; second <= 300; second++) {
    await Promise.all(pings().map((ping) => expect(ping).rejects.toThrow('Name or password is incorrect')));
    vi.advanceTimersByTime(1000);
  }
  expect(proxy.paths.length).toBe(3);

  const body = JSON.stringify({ name, password, type: 'user', roles: [] });
  await clientOf(ADDRESS).request({
    ...PING,
    method: 'PUT',
    database: '_users',
    path: `org.couchdb.user:${name}`,
    body,
  });
  // Poll until the new user works, because CouchDB caches that it has no such user.
  await expect.poll(() => clientOf(ADDRESS, { username: name, password }).request(PING)).toBeDefined();
  vi.advanceTimersByTime(10_000);
  await Promise.all(pings());
  expect(proxy.paths.length).toBe(9);
});

it('times out a request that is queued behind the first authentication attempt', async () => {
  using proxy = await CouchProxy.start(ADDRESS);
  proxy.fault = () => 'hang';
  const client = clientOf(proxy.address);
  client.request({ ...PING, timeoutMs: 0 }).catch(() => {});
  await until(() => proxy.paths.length === 1);
  await expect(client.request({ ...PING, timeoutMs: 20 })).rejects.toThrow('no answer within 0.02 s');
  expect(proxy.paths.length).toBe(1);
});
