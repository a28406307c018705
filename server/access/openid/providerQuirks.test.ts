import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { CookieBrowser } from '#test/kit/server/cookieBrowser.ts';
import { type OpenIdRegistration, type OpenIdServer, openIdServer } from '#test/kit/server/openIdServer.ts';
import { type PrefixProxy, prefixProxy } from '#test/kit/server/prefixProxy.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { OpenIdProvider, RightsRule } from '#base/settings/openIdProvider.ts';

const folder = temporaryFolder();
const ALL = { organizations: null, channels: null, networks: null } as const;
const BOSS = 'boss@example.com';
const BY_EMAIL: RightsRule = { claim: 'email', value: BOSS, role: 'administrator', ...ALL };
const BY_GROUP: RightsRule = { claim: 'groups', value: 'auditors', role: 'reader', ...ALL };
const EVERYBODY: RightsRule = { claim: null, value: null, role: 'operator', ...ALL };
const PEOPLE = {
  ann: { preferred_username: 'ann', groups: ['auditors'] },
  boss: { email: BOSS, email_verified: true },
  impostor: { email: BOSS, email_verified: false },
  textImpostor: { email: BOSS, email_verified: 'false' },
  readingImpostor: { email: BOSS, email_verified: false, groups: ['auditors'] },
  unknown: { email: BOSS },
  member: { groups: ['auditors', ...Array.from({ length: 60 }, () => randomUUID())] },
  busy: {
    _claim_names: { groups: 'src1' },
    _claim_sources: { src1: { endpoint: 'http://127.0.0.1:1/getMemberObjects' } },
  },
};
/** FTL knows the same provider under these names, with different settings. */
const SETTINGS: Readonly<Record<string, Partial<OpenIdProvider>>> = {
  company: {},
  trusting: { assumesVerified: true },
  generous: { rights: [BY_GROUP, EVERYBODY] },
  learning: {},
  post: { clientAuthentication: 'client_secret_post' },
  'wrong-secret': { clientSecret: 'wrong' },
  'wrong-scope': { scopes: ['openid', 'phone'] },
};

let provider: OpenIdServer;
let proxy: PrefixProxy;
let server: TestServer;
const register = (how: Partial<OpenIdRegistration> = {}): void =>
  provider.start({ id: 'ftl', secret: 'secret', ftl: proxy.url, names: Object.keys(SETTINGS), ...how });
const usual = () => ({
  title: 'Example Inc.',
  issuer: provider.issuer,
  clientId: 'ftl',
  clientSecret: 'secret',
  scopes: ['openid', 'profile', 'email', 'groups'],
  nameClaim: null,
  rights: [BY_EMAIL, BY_GROUP],
  sessionMs: 3_600_000,
  endsProviderSession: true,
});

beforeAll(async () => {
  [provider, proxy] = await Promise.all([openIdServer(PEOPLE), prefixProxy('/tools/ftl')]);
  register();
  const openid = Object.entries(SETTINGS).map(([name, own]) => Object.assign({ name }, usual(), own));
  server = await testServer(
    { access: { file: join(folder.path, 'accounts.db') }, openid, publicUrl: `${proxy.url}/` },
    [],
  );
  proxy.target = server.url;
});
beforeEach(() => {
  register();
  provider.quirks = {};
  provider.tokenRequests.length = 0;
  proxy.keepsPrefix = false;
});
afterAll(async () => {
  proxy.stop();
  await server.stop();
  await provider.stop();
  folder.remove();
});

async function signIn(person: keyof typeof PEOPLE, via = 'company', query = '') {
  provider.person = person;
  const browser = new CookieBrowser();
  const page = await (await browser.open(`${proxy.url}/sign-in/openid/${via}${query}`)).text();
  const { address } = browser;
  const session = await browser.open(`${proxy.url}/api/v1/session`);
  const { name, role } = (await session.json()) as { name: string | null; role: string | null };
  return { browser, page, address, name, role };
}

const refusedWith = (text: string) => ({ role: null, page: expect.stringContaining(text) });
const warnings = (): unknown[] => server.log.filter(({ level }) => level === 40).map(({ msg }) => msg);

describe('sign-in rules that test the email claim', () => {
  it('matches an email address that the provider has verified', async () => {
    expect(await signIn('boss')).toMatchObject({ name: `${BOSS} (company)`, role: 'administrator' });
  });

  it.each([
    ['impostor', 'company'],
    ['textImpostor', 'company'],
    ['impostor', 'trusting'],
  ] as const)('does not match if email_verified is false: %s at %s', async (person, via) => {
    expect(await signIn(person, via)).toMatchObject(refusedWith('in the claim “email”, verified by the provider'));
  });

  it('applies later rules to an unverified email address, and does not use it as the user name', async () => {
    expect(await signIn('readingImpostor')).toMatchObject({ name: 'readingImpostor (company)', role: 'reader' });
  });

  it('needs assumeVerified if the provider sends no email_verified', async () => {
    expect(await signIn('unknown')).toMatchObject(refusedWith('set assumeVerified'));
    expect(await signIn('unknown', 'trusting')).toMatchObject({ role: 'administrator' });
  });
});

describe('the client secret', () => {
  it('sends the client secret in the body once the provider has refused the Basic header', async () => {
    provider.quirks = { refusesBasic: true };
    expect([(await signIn('ann', 'learning')).role, (await signIn('ann', 'learning')).role]).toEqual([
      'reader',
      'reader',
    ]);
    expect(provider.tokenRequests).toEqual(['basic', 'post', 'post']);
  });

  it('sends the client secret only in the body with client_secret_post', async () => {
    expect(await signIn('ann', 'post')).toMatchObject({ role: 'reader' });
    expect(provider.tokenRequests).toEqual(['post']);
  });

  it('reports a wrong client ID or secret when the provider rejects both authentication methods', async () => {
    expect(await signIn('ann', 'wrong-secret')).toMatchObject(refusedWith('client ID or secret. Contact'));
  });
});

describe('the userinfo endpoint', () => {
  it.each([
    ['with a challenge', { status: 401, challenge: 'Bearer error="invalid_token", error_description="MSIS9921"' }],
    ['without a challenge', { status: 401 }],
  ])('falls back to the claims of the ID token when userinfo returns 401 %s', async (_name, userinfo) => {
    register({ hasClaimsInIdToken: true });
    provider.quirks = { userinfo };
    expect(await signIn('ann')).toMatchObject({ name: 'ann (company)', role: 'reader' });
    expect(warnings()).toContainEqual(expect.stringContaining('its userinfo endpoint returned 401'));
  });

  it('fails the sign-in when userinfo returns 500, so that missing claims cannot match a later rule', async () => {
    provider.quirks = { userinfo: { status: 500 } };
    expect(await signIn('ann', 'generous')).toMatchObject(refusedWith('does not settle the claim “groups”'));
  });

  it.each([401, 403])('does not let missing claims match a later rule when userinfo returns %i', async (status) => {
    provider.quirks = { userinfo: { status } };
    expect(await signIn('ann', 'generous')).toMatchObject(refusedWith('does not settle the claim “groups”'));
  });

  it.each([{ userinfo: { status: 429 } }, { userinfo: { status: 503 } }, { dropsUserinfo: true }])(
    'signs in with the claims of the ID token when userinfo is busy or unreachable: %j',
    async (quirks) => {
      register({ hasClaimsInIdToken: true });
      provider.quirks = quirks;
      expect(await signIn('ann', 'generous')).toMatchObject({ name: 'ann (generous)', role: 'reader' });
      expect(await signIn('boss')).toMatchObject({ role: 'administrator' });
      expect(warnings()).toContainEqual(expect.stringContaining(`Check that FTL can reach ${provider.issuer}/me`));
    },
  );

  it.each([{ msgraph_host: 'graph.example' }, { microsoft_multi_refresh_token: true }])(
    'takes the ID token for all claims, and does not call userinfo, at a provider of Microsoft: %j',
    async (metadata) => {
      provider.quirks = { metadata, dropsUserinfo: true };
      register({ hasClaimsInIdToken: true });
      const openid = [{ ...usual(), name: 'generous', rights: [BY_GROUP, EVERYBODY] }];
      const own = await testServer(
        { access: { file: join(folder.path, `${randomUUID()}.db`) }, openid, publicUrl: `${proxy.url}/` },
        [],
      );
      onTestFinished(async () => {
        proxy.target = server.url;
        await own.stop();
      });
      proxy.target = own.url;
      expect(await signIn('boss', 'generous')).toMatchObject({ role: 'operator' });
      expect(JSON.stringify(own.log)).not.toContain('userinfo');
    },
  );
});

it.each(['company', 'generous'])('reports a groups overage, and applies no later rule: %s', async (via) => {
  register({ hasClaimsInIdToken: true });
  expect(await signIn('busy', via)).toMatchObject(refusedWith('more than 200 groups (groups overage)'));
});

it('tolerates 45 s of clock skew at the provider, and reports a skew of 10 minutes', async () => {
  provider.quirks = { clockAheadS: 45 };
  expect(await signIn('ann')).toMatchObject({ role: 'reader' });
  provider.quirks = { clockAheadS: 600 };
  expect(await signIn('ann')).toMatchObject(refusedWith('The clocks of Example Inc. and FTL differ too much'));
});

it('lists the requested scopes when the provider refuses one', async () => {
  expect(await signIn('ann', 'wrong-scope')).toMatchObject(refusedWith('FTL requests the scopes openid, '));
});

describe('a publicUrl with a path', () => {
  it.each([
    ['removes', false],
    ['keeps', true],
  ])('returns to the page after sign-in behind a proxy that %s the base path', async (_name, keepsPrefix) => {
    proxy.keepsPrefix = keepsPrefix;
    const returnTo = encodeURIComponent('/tools/ftl/blocks?a=1');
    expect(await signIn('ann', 'company', `?returnTo=${returnTo}`)).toMatchObject({
      role: 'reader',
      address: `${proxy.url}/blocks?a=1`,
    });
    expect((await fetch(`${proxy.url}/api/v1/traces`)).status).toBe(401);
  });

  it.each(['//evil.example/', '/tools/ftl//evil.example', '/tools/ftl/sign-in', ''])(
    'redirects to the home page after sign-in when returnTo is “%s”',
    async (target) => {
      const { address } = await signIn('ann', 'company', `?returnTo=${encodeURIComponent(target)}`);
      expect(address).toBe(`${proxy.url}/`);
    },
  );

  it('includes the base path in the link of a refused sign-in and in the API docs', async () => {
    expect((await signIn('impostor')).page).toContain('href="/tools/ftl/sign-in"');
    expect(await (await fetch(`${proxy.url}/api/docs`)).text()).toContain('href="/tools/ftl/api/v1/openapi.json"');
    expect(await (await fetch(`${proxy.url}/api/v1/openapi.json`)).json()).toMatchObject({
      servers: [{ url: '/tools/ftl' }, { url: '/tools/ftl/networks/{network}' }],
      paths: { '/version': { get: { servers: [{ url: '/tools/ftl' }] } } },
    });
  });
});

/** Returns the post-logout redirect URI that is sent to the provider, and the status of the provider's page. */
async function signOut(): Promise<[string | null, number]> {
  const { browser } = await signIn('ann');
  const answer = await browser.open(`${proxy.url}/api/v1/session`, { method: 'DELETE' });
  const { continueAt } = (await answer.json()) as { continueAt: string };
  return [new URL(continueAt).searchParams.get('post_logout_redirect_uri'), (await browser.open(continueAt)).status];
}

it('asks the provider to return to the sign-in page after signing out', async () => {
  expect(await signOut()).toEqual([`${proxy.url}/sign-in`, 200]);
});

it('leaves a long ID token out of the address that signs out of the provider', async () => {
  register({ hasClaimsInIdToken: true });
  const { browser } = await signIn('member');
  const answer = await browser.open(`${proxy.url}/api/v1/session`, { method: 'DELETE' });
  const { continueAt } = (await answer.json()) as { continueAt: string };
  expect(Object.fromEntries(new URL(continueAt).searchParams)).toEqual({
    client_id: 'ftl',
    post_logout_redirect_uri: `${proxy.url}/sign-in`,
  });
  expect(await (await browser.open(continueAt)).text()).toContain('Yes, sign me out');
});

it('signs out without an unregistered post-logout redirect URI, and logs a warning', async () => {
  register({ hasWayBack: false });
  expect(await signOut()).toEqual([null, 200]);
  expect(warnings()).toContainEqual(expect.stringContaining('post-logout redirect URI'));
});
