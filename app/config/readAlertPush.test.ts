import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { loadOptions } from './loadOptions.ts';
import { networksOf } from './networks.ts';
import { readAlertPush } from './readAlertPush.ts';

const PUSH = { FTL_ALERT_PUSH: 'http://127.0.0.1:9093' };

test.each<[what: string, environment: Readonly<Record<string, string>>, message: RegExp]>([
  ['an address without a scheme', { FTL_ALERT_PUSH: '127.0.0.1:9093' }, /http:\/\//],
  ['a password in the address', { FTL_ALERT_PUSH: 'https://me:secret@127.0.0.1' }, /must not contain a user/],
  ['a header that is not ASCII', { ...PUSH, FTL_ALERT_PUSH_AUTHORIZATION: 'secret 密码' }, /ASCII/],
  ['a certificate without a key', { ...PUSH, FTL_ALERT_PUSH_CERTIFICATE: 'a.crt' }, /--alert-push-key must be set/],
])('rejects %s without showing a secret', (_what, environment, message) => {
  const read = () => readAlertPush(loadOptions({ flags: {}, environment }).options);
  expect(read).toThrow(message);
  expect(read).not.toThrow(/secret/);
});

test('gives the top-level credentials only to networks without their own destination', () => {
  using folder = temporaryFolder();
  const configFile = join(folder.path, 'ftl.yaml');
  writeFileSync(configFile, "networks: { trade: {}, food: { alertPush: ['http://127.0.0.1:1'] } }");
  const environment = { ...PUSH, FTL_ALERT_PUSH_AUTHORIZATION: 'Bearer x' };
  const { named } = networksOf(loadOptions({ flags: {}, environment, configFile }));
  expect(named.map(({ options }) => readAlertPush(options))).toEqual([
    { urls: [PUSH.FTL_ALERT_PUSH], format: 'alertmanager', authorization: 'Bearer x', tls: {} },
    { urls: ['http://127.0.0.1:1'], format: 'alertmanager', tls: {} },
  ]);
});

test('gives the heartbeat none of the credentials of alertPush', () => {
  const url = 'http://127.0.0.1:1/ping';
  const environment = { FTL_ALERT_HEARTBEAT: url, FTL_ALERT_PUSH_AUTHORIZATION: 'Bearer x' };
  expect(readAlertPush(loadOptions({ flags: {}, environment }).options)?.heartbeat).toEqual({
    format: 'webhook',
    url,
    flag: '--alert-heartbeat',
    tls: {},
  });
});
