import {
  allowInsecureRequests,
  authorizationCodeGrant,
  buildAuthorizationUrl,
  buildEndSessionUrl,
  type ClientAuth,
  ClientSecretBasic,
  ClientSecretPost,
  Configuration,
  calculatePKCECodeChallenge,
  clockTolerance,
  discovery,
  enableNonRepudiationChecks,
  fetchUserInfo,
  None,
  randomNonce,
  randomPKCECodeVerifier,
  randomState,
} from 'openid-client';
import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Warning, warningOf } from '../../http/warnings.ts';
import { CLIENT_AUTHENTICATIONS, type OpenIdProvider } from '#base/settings/openIdProvider.ts';
import { hasAllClaimsInIdToken } from './microsoft.ts';
import { isClientRefused, refusalOf, statusOf } from './providerErrors.ts';
import { SignInRefused } from '../signInRefused.ts';
import type { SentClaims } from './undecidedRules.ts';
import { type Claims, mergeClaims } from './verifiedClaims.ts';

const TEXTS = defineTexts('openIdClient', {
  unreachable: [
    'the OpenID provider {name} cannot be reached; see the server log',
    '无法访问 OpenID 提供方 {name}；请查看服务器日志',
  ],
  noResponse: [
    '{title} does not respond. Try again later, or sign in another way.',
    '{title} 没有响应。请稍后重试，或使用其他方式登录。',
  ],
});

const TIMEOUT_S = 10;
/** A generous tolerance is safe: each sign-in has its own nonce, so an old ID token cannot be replayed. */
const CLOCK_TOLERANCE_S = 300;
const RETURN_CHECK_MS = 3000;
/** Microsoft Entra ID refuses longer addresses (AADSTS90015), and an ID token grows with its user's groups. */
const MAX_END_ADDRESS_LENGTH = 2000;
const RETRY = { firstMs: 5000, maxMs: 300_000 };

/** The values that the callback needs to verify the provider's response. */
export interface Checks {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface ProviderAnswer extends SentClaims {
  readonly subject: string;
  /** Tells the provider whose session to end. */
  readonly idToken: string;
}

/** One configuration for each method of sending the client secret, in the order in which they are tried. */
type Configurations = readonly [Configuration, ...Configuration[]];

/** The connection to one provider. Its configuration is requested until the provider responds, so that FTL can start without it. */
export class OpenIdClient {
  readonly provider: OpenIdProvider;
  readonly #logger: Logger;
  #asked: Promise<Configurations> | null = null;
  #known: Configurations | null = null;
  readonly #warned = new Set<string>();
  #isUnreachable = false;
  #retry: NodeJS.Timeout | undefined;

  constructor(provider: OpenIdProvider, logger: Logger) {
    this.provider = provider;
    this.#logger = logger;
  }

  start(retry = 0): void {
    this.#configurations().catch((error: unknown) => {
      if (!this.#isUnreachable) {
        this.#logger.warn({ err: error }, `failed to reach the OpenID provider ${this.provider.issuer}, retrying`);
      }
      this.#isUnreachable = true;
      this.#retry = setTimeout(() => this.start(retry + 1), backoffDelay(retry, RETRY)).unref();
    });
  }

  close(): void {
    clearTimeout(this.#retry);
  }

  warning(): Warning | null {
    const { name } = this.provider;
    return this.#isUnreachable ? warningOf('sign-in', TEXTS.unreachable({ name })) : null;
  }

  /** @throws SignInRefused if the provider does not respond */
  async begin(redirectUri: string): Promise<{ readonly address: URL; readonly checks: Checks }> {
    const [configuration] = await this.#reachable();
    const checks = { state: randomState(), nonce: randomNonce(), verifier: randomPKCECodeVerifier() };
    const address = buildAuthorizationUrl(configuration, {
      redirect_uri: redirectUri,
      scope: this.provider.scopes.join(' '),
      state: checks.state,
      nonce: checks.nonce,
      code_challenge: await calculatePKCECodeChallenge(checks.verifier),
      code_challenge_method: 'S256',
    });
    return { address, checks };
  }

  /**
   * @param address to which the provider has sent the browser, with the code
   * @throws SignInRefused
   */
  async finish(address: URL, checks: Checks): Promise<ProviderAnswer> {
    const configurations = await this.#reachable();
    try {
      const tokens = await this.#redeemCode(configurations, address, checks);
      const claims = tokens.claims();
      if (claims === undefined || tokens.id_token === undefined) {
        throw new Error('no ID token');
      }
      const userinfo = await this.#userinfo(configurations[0], tokens.access_token, claims.sub);
      return {
        subject: claims.sub,
        claims: mergeClaims(claims, userinfo ?? {}),
        isPartial: userinfo === null,
        idToken: tokens.id_token,
      };
    } catch (error) {
      const refusal = refusalOf(error, this.provider);
      if (refusal.status >= 500) {
        this.#logger.error({ err: error }, `sign-in with the OpenID provider ${this.provider.name} failed`);
      }
      throw refusal;
    }
  }

  /**
   * Returns where the browser can end the provider's session; null if the provider has no such address.
   *
   * @param returnTo the page that the provider opens afterwards
   */
  async endAddress(idToken: string | undefined, returnTo: string): Promise<string | null> {
    const configuration = this.#known?.[0];
    if (configuration?.serverMetadata().end_session_endpoint === undefined || !this.provider.endsProviderSession) {
      return null;
    }
    const returns = this.provider.returnsAfterSignOut ?? (await this.#acceptsReturn(configuration, returnTo));
    const parameters = returns ? { post_logout_redirect_uri: returnTo } : {};
    const hinted = idToken && buildEndSessionUrl(configuration, { id_token_hint: idToken, ...parameters }).href;
    // Without the hint, the provider asks the person to confirm.
    return hinted && hinted.length <= MAX_END_ADDRESS_LENGTH
      ? hinted
      : buildEndSessionUrl(configuration, parameters).href;
  }

  /** Tries the second method of sending the secret if the provider lists but refuses the first. The code stays valid meanwhile. */
  async #redeemCode(configurations: Configurations, address: URL, { state, nonce, verifier }: Checks) {
    const expected = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier, idTokenExpected: true };
    const [first, second] = configurations;
    try {
      return await authorizationCodeGrant(first, address, expected);
    } catch (error) {
      if (second === undefined || !isClientRefused(error)) {
        throw error;
      }
      const tokens = await authorizationCodeGrant(second, address, expected);
      this.#asked = Promise.resolve([second, first]);
      return tokens;
    }
  }

  /** Returns null if the endpoint fails. The ID token may still decide the person's rights. */
  async #userinfo(configuration: Configuration, accessToken: string, subject: string): Promise<Claims | null> {
    const server = configuration.serverMetadata();
    if (server.userinfo_endpoint === undefined || hasAllClaimsInIdToken(server)) {
      return {};
    }
    try {
      return await fetchUserInfo(configuration, accessToken, subject);
    } catch (error) {
      // The status is logged without the error, because an error about the response's content holds the person's claims.
      const status = statusOf(error);
      this.#logger.warn(
        `OpenID provider ${this.provider.name}: its userinfo endpoint ${status === null ? `failed (${String(error)})` : `returned ${status}`}, so FTL uses only the ID token's claims. Check that FTL can reach ${server.userinfo_endpoint}`,
      );
      return null;
    }
  }

  /**
   * Tests whether the provider accepts the post-logout redirect URI, because with an unregistered URI it shows an error and does not end
   * its session. The test request has no session, so it signs nobody out.
   */
  async #acceptsReturn(configuration: Configuration, returnTo: string): Promise<boolean> {
    const address = buildEndSessionUrl(configuration, { post_logout_redirect_uri: returnTo });
    try {
      const response = await fetch(address, { redirect: 'manual', signal: AbortSignal.timeout(RETURN_CHECK_MS) });
      await response.body?.cancel();
      if (response.status < 400) {
        return true;
      }
      this.#warnOnce(
        'users do not return to FTL after signing out. Register the address of the page /sign-in as a post-logout redirect URI. If it is registered, set returnAfterSignOut to true',
      );
    } catch (error) {
      this.#logger.warn({ err: error }, `failed to reach the OpenID provider ${this.provider.issuer}`);
    }
    return false;
  }

  #warnOnce(text: string): void {
    if (!this.#warned.has(text)) {
      this.#warned.add(text);
      this.#logger.warn(`OpenID provider ${this.provider.name}: ${text}`);
    }
  }

  async #reachable(): Promise<Configurations> {
    try {
      return await this.#configurations();
    } catch (error) {
      const { title } = this.provider;
      throw new SignInRefused(502, TEXTS.noResponse({ title }), error);
    }
  }

  /** The configuration is cached once it is known. Until then, each call asks the provider again. */
  async #configurations(): Promise<Configurations> {
    this.#asked ??= discover(this.provider);
    const asked = this.#asked;
    try {
      this.#known = await asked;
      this.#isUnreachable = false;
      return this.#known;
    } catch (error) {
      if (this.#asked === asked) {
        this.#asked = null;
      }
      throw error;
    }
  }
}

async function discover({
  issuer,
  clientId,
  clientSecret,
  clientAuthentication,
}: OpenIdProvider): Promise<Configurations> {
  const address = new URL(issuer);
  // Plain HTTP is safe to allow here, because the options accept it only for a provider on this machine.
  const execute = address.protocol === 'http:' ? [allowInsecureRequests] : [];
  const found = await discovery(address, clientId, undefined, None(), { execute, timeout: TIMEOUT_S });
  const server = found.serverMetadata();
  const configure = (authentication: ClientAuth): Configuration => {
    const configuration = new Configuration(server, clientId, { [clockTolerance]: CLOCK_TOLERANCE_S }, authentication);
    configuration.timeout = TIMEOUT_S;
    for (const change of [...execute, enableNonRepudiationChecks]) {
      change(configuration);
    }
    return configuration;
  };
  if (clientSecret === null) {
    return [configure(None())];
  }
  const listed = CLIENT_AUTHENTICATIONS.filter(
    (method) => server.token_endpoint_auth_methods_supported?.includes(method) ?? true,
  );
  const [first = 'client_secret_post', ...others] =
    clientAuthentication === undefined ? listed : [clientAuthentication];
  const ways = { client_secret_basic: ClientSecretBasic, client_secret_post: ClientSecretPost };
  return [configure(ways[first](clientSecret)), ...others.map((method) => configure(ways[method](clientSecret)))];
}
