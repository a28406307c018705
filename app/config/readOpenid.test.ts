import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { readOpenid } from './readOpenid.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);

const BASE = { name: 'company', issuer: 'https://login.example.com', clientId: 'ftl', rights: [{ role: 'reader' }] };

it('reads a list from a file, with secrets beside it', () => {
  writeFileSync(join(folder, 'secret'), 'from a file\n');
  const file = join(folder, 'openid.yaml');
  writeFileSync(
    file,
    `openid:
  - name: company
    issuer: https://login.example.com
    clientId: ftl
    clientSecretFile: secret
    session: 30m
    rights:
      - { claim: groups, value: 7, role: reader, organizations: { claim: msp }, networks: ['-', trade] }
      - { claim: groups, value: auditors, role: reader, contents: true }
`,
  );
  expect(readOpenid(file, {})).toMatchObject([
    {
      title: 'company',
      clientSecret: 'from a file',
      scopes: ['openid', 'profile', 'email'],
      sessionMs: 1_800_000,
      rights: [
        { claim: 'groups', value: '7', organizations: { claim: 'msp' }, channels: null, networks: [null, 'trade'] },
        { value: 'auditors', contents: true },
      ],
    },
  ]);
});

it('reads a secret from the environment', () => {
  const [provider] = readOpenid([{ ...BASE, clientSecretEnvironment: 'SECRET' }], { SECRET: 'hidden' });
  expect(provider?.clientSecret).toBe('hidden');
});

it('reads the settings for non-standard providers', () => {
  const settings = { clientAuthentication: 'client_secret_post', assumeVerified: true, returnAfterSignOut: false };
  expect(readOpenid([{ ...BASE, ...settings }], {})).toMatchObject([
    { clientAuthentication: 'client_secret_post', assumesVerified: true, returnsAfterSignOut: false },
  ]);
});

it('splits limits at Chinese separators, but does not split a claim value at commas', () => {
  const rights = [{ claim: 'groups', value: 'cn=a,ou=b', role: 'reader', channels: ['a，b'], networks: ['-、food'] }];
  expect(readOpenid([{ ...BASE, rights }], {})[0]?.rights).toMatchObject([
    { value: 'cn=a,ou=b', channels: ['a', 'b'], networks: [null, 'food'] },
  ]);
});

it.each([
  [{ clientAuthentication: 'post' }, 'client_secret_post'],
  [{ issuer: 'http://login.example.com' }, 'entry 1, issuer: must begin with https://'],
  [{ issuer: 'https://login.microsoftonline.com/common/v2.0' }, "with your tenant's ID"],
  [{ issuer: 'https://login.partner.microsoftonline.cn/organizations/v2.0' }, "with your tenant's ID"],
  [{ rights: [] }, 'entry 1, rights: '],
  [{ rights: [{ role: 'reader', channels: 'trade' }] }, 'channels: must be a list, or {claim: NAME}'],
  [{ rights: [{ role: 'boss' }] }, 'entry 1, rights, entry 1, role: '],
  [{ rights: [{ role: 'administrator', channels: ['trade'] }] }, 'administrators see everything'],
  [{ rights: [{ role: 'reader', claim: 'groups', value: ['a', 'b'] }] }, 'value: must be one value'],
  [{ rights: [{ role: 'reader', claim: 'groups', value: null }] }, 'value: must be one value'],
  [{ rights: [{ role: 'reader', claim: 'sub', value: 1e20 }] }, 'a long number in quotes'],
  [{ rights: [{ role: 'reader', claim: 'groups，value：guests' }] }, 'claim: contains another key'],
  [{ rights: [{ role: 'reader', claim: 'groups', value: 'a，channels：【b】' }] }, 'value: contains another key'],
  [{ rights: [{ role: 'reader', channels: ['，'] }] }, 'channels: '],
  [
    { rights: [{ role: 'reader' }, { role: 'reader', claim: 'guest', channels: ['a'] }] },
    'entry 2: its limits never apply',
  ],
  [{ scopes: ['profile'] }, 'must contain openid'],
  [{ clientSecretEnvironment: 'NONE' }, 'company: the environment variable NONE is not set'],
  [{ clientSecretFile: '/none/secret' }, 'company: clientSecretFile: cannot read the file'],
  [{ secret: 'in the file' }, 'Unrecognized key'],
])('names the key that is wrong: %j', (wrong, message) => {
  expect(() => readOpenid([{ ...BASE, ...wrong }], {})).toThrow(message);
});
