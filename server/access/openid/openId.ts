import { type NextFunction, type Request, type Response, Router } from 'express';
import type { Logger } from 'pino';
import { defineTexts } from '#trace/texts/templates.ts';
import { basePathOf } from '../../http/middleware/basePath.ts';
import type { Access, OtherSignIn } from '../access.ts';
import { pageAfterSignIn, refuseSignIn } from '../externalSignIn.ts';
import type { NoteKind } from '../notes.ts';
import type { Rights } from '../rights.ts';
import { newSecret } from '../secret.ts';
import { LONGEST_SESSION_MS } from '../sessions.ts';
import type { SignedIn } from '../signedIn.ts';
import { isSecure } from '../sessionCookie.ts';
import { SignInRefused } from '../signInRefused.ts';
import { claimedRights, claimValues } from './claimedRights.ts';
import { OpenIdClient, type ProviderAnswer } from './openIdClient.ts';
import type { OpenIdProvider } from '#base/settings/openIdProvider.ts';
import { PendingSignIns } from './pendingSignIns.ts';
import { isVerified } from './verifiedClaims.ts';

const TEXTS = defineTexts('openId', {
  expired: [
    'This sign-in has expired, or began in another browser. Sign in again.',
    '此次登录已过期，或者是在另一个浏览器中开始的。请重新登录。',
  ],
});

const PATH = '/sign-in/openid';
const LONGEST_NAME = 80;
/** ID tokens by the session's hash. */
const ID_TOKENS: NoteKind<string> = { name: 'id-token', keptMs: LONGEST_SESSION_MS };

/** The entries for the page's list of ways to sign in. */
export function openIdSignIns(providers: readonly OpenIdProvider[]): OtherSignIn[] {
  return providers.map(({ name, title }) => ({ method: 'openid', title, path: `${PATH}/${name}` }));
}

interface Modules {
  readonly access: Access;
  readonly logger: Logger;
  /** The public URL of the web page; null to derive it from the request. */
  readonly publicUrl: string | null;
}

/** Sign-in with OpenID Connect providers: authorization code flow with PKCE. */
export class OpenId {
  readonly clients: readonly OpenIdClient[];
  readonly #modules: Modules;
  readonly #basePath: string;
  readonly #pending: PendingSignIns;

  constructor(providers: readonly OpenIdProvider[], modules: Modules) {
    this.#modules = modules;
    this.#basePath = basePathOf(modules.publicUrl ?? undefined);
    this.#pending = new PendingSignIns(modules.access);
    this.clients = providers.map((provider) => new OpenIdClient(provider, modules.logger));
  }

  start(): void {
    for (const client of this.clients) {
      client.start();
    }
  }

  close(): void {
    for (const client of this.clients) {
      client.close();
    }
  }

  /**
   * Returns where the browser has to go after signing out, so that the provider's session ends too. Null if it need not. Without an ID token,
   * which a server with an accounts file forgets when it stops, the provider asks the person to confirm.
   */
  async endAddress({ issuer, session }: SignedIn, request: Request): Promise<string | null> {
    const client = this.clients.find(({ provider }) => provider.issuer === issuer);
    if (client === undefined) {
      return null;
    }
    const idToken = await this.#replaceIdToken(session, null);
    return client.endAddress(idToken ?? undefined, `${this.#addressFor(request)}/sign-in`);
  }

  routes(): Router {
    const router = Router();
    const answered =
      (handle: (request: Request, response: Response, client: OpenIdClient) => Promise<void>) =>
      async (request: Request<{ provider: string }>, response: Response, next: NextFunction): Promise<void> => {
        const client = this.clients.find(({ provider }) => provider.name === request.params.provider);
        if (client === undefined) {
          return next();
        }
        response.setHeader('Cache-Control', 'no-store');
        try {
          await this.#modules.access.refresh();
          await handle(request, response, client);
        } catch (error) {
          await refuseSignIn(this.#modules.access, 'openid', response, error, this.#basePath);
        }
      };
    router.get(
      `${PATH}/:provider`,
      answered((request, response, client) => this.#begin(request, response, client)),
    );
    router.get(
      `${PATH}/:provider/callback`,
      answered((request, response, client) => this.#finish(request, response, client)),
    );
    return router;
  }

  async #begin(request: Request, response: Response, client: OpenIdClient): Promise<void> {
    const { name } = client.provider;
    const { address, checks } = await client.begin(this.#redirectUri(request, name));
    const returnTo = pageAfterSignIn(request, this.#basePath);
    await this.#pending.add({ provider: name, checks, returnTo }, browserSecret(request) ?? setBrowserSecret(response));
    response.redirect(303, address.href);
  }

  async #finish(request: Request, response: Response, client: OpenIdClient): Promise<void> {
    const { access } = this.#modules;
    const { provider } = client;
    const { state } = request.query;
    const pending =
      typeof state === 'string' ? await this.#pending.take(state, browserSecret(request) ?? '', provider.name) : null;
    if (pending === null) {
      throw new SignInRefused(400, TEXTS.expired());
    }
    const address = new URL(this.#redirectUri(request, provider.name));
    address.search = new URL(request.originalUrl, address).search;
    const answer = await client.finish(address, pending.checks);
    const external = {
      issuer: provider.issuer,
      subject: answer.subject,
      name: nameOf(answer, provider),
      ...rightsOf(answer, provider),
    };
    const { session } = await access.startSession(response, external, 'openid', access.now() + provider.sessionMs);
    await this.#replaceIdToken(session, answer.idToken);
    response.redirect(303, pending.returnTo);
  }

  /** Returns the earlier token. A failure is ignored, because the session has already begun or ended. */
  #replaceIdToken(session: Buffer | null, idToken: string | null): Promise<string | null> {
    const key = session?.toString('base64') ?? '';
    return this.#modules.access.notes.update(ID_TOKENS, key, () => idToken).catch(() => null);
  }

  #redirectUri(request: Request, provider: string): string {
    return `${this.#addressFor(request)}${PATH}/${provider}/callback`;
  }

  /** The address of the page, without a slash at the end. */
  #addressFor(request: Request): string {
    const { publicUrl } = this.#modules;
    return publicUrl === null
      ? `${isSecure(request) ? 'https' : 'http'}://${request.get('Host')}`
      : new URL(publicUrl).origin + this.#basePath;
  }
}

/** @throws SignInRefused which names the person */
function rightsOf(answer: ProviderAnswer, provider: OpenIdProvider): Rights {
  try {
    return claimedRights(answer, provider);
  } catch (error) {
    throw error instanceof SignInRefused
      ? new SignInRefused(error.status, error.text, error, `${provider.issuer} ${answer.subject}`)
      : error;
  }
}

/** The name for decisions and the audit trail. It ends with the provider, because another one can have the same name. */
function nameOf({ claims, subject }: ProviderAnswer, { name: provider, nameClaim }: OpenIdProvider): string {
  const names = (nameClaim === null ? ['preferred_username', 'email'] : [nameClaim]).flatMap((claim) =>
    isVerified(claims, claim) === false ? [] : claimValues(claims, claim),
  );
  const name = (names[0] ?? subject).replaceAll(/[\p{C}\s]+/gu, ' ').trim();
  return `${name.slice(0, LONGEST_NAME)} (${provider})`;
}

const COOKIE = 'ftl-openid';

/** Ties a sign-in to the browser that began it. Another FTL on this host can use the same cookie. */
function browserSecret(request: Request): string | null {
  const name = isSecure(request) ? `__Host-${COOKIE}` : COOKIE;
  const cookies = (request.headers.cookie ?? '').split(';').map((pair) => pair.trim().split('='));
  return cookies.find(([given]) => given === name)?.[1] ?? null;
}

function setBrowserSecret(response: Response): string {
  const secret = newSecret();
  const secure = isSecure(response.req);
  // The cookie is `lax`, because the browser would not send a `strict` cookie after the provider's redirect.
  const attributes = { httpOnly: true, sameSite: 'lax', path: '/', secure } as const;
  response.cookie(secure ? `__Host-${COOKIE}` : COOKIE, secret, attributes);
  return secret;
}
