import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Provider } from 'oidc-provider';

/** Ways in which products deviate from the provider's defaults. */
export interface Quirks {
  /** The token endpoint lists `client_secret_basic` but refuses it, like Google does with an encoded client ID. */
  readonly refusesBasic?: boolean;
  /** The status with which the userinfo endpoint answers everything. */
  readonly userinfo?: { readonly status: number; readonly challenge?: string };
  /** The userinfo endpoint closes each connection without a response. */
  readonly dropsUserinfo?: boolean;
  /** Further entries of the discovery document. FTL reads it only until it has it. */
  readonly metadata?: Readonly<Record<string, unknown>>;
  /** Seconds by which its clock is ahead. Its ID tokens then have `nbf`, like those of Microsoft Entra ID. */
  readonly clockAheadS?: number;
}

export interface OpenIdRegistration {
  readonly id: string;
  readonly secret: string;
  /** The address of the page, without a slash at the end. */
  readonly ftl: string;
  /** The names that FTL has for this provider (`company`). */
  readonly names?: readonly string[];
  /** Whether FTL's post-logout redirect URI is registered (true). */
  readonly hasWayBack?: boolean;
  /** Whether ID tokens contain all claims, and not only the userinfo endpoint. */
  readonly hasClaimsInIdToken?: boolean;
}

export interface OpenIdServer {
  readonly issuer: string;
  /** The person who signs in next, without a prompt. With null, the person cancels. With undefined, the provider's page asks for a name. */
  person: string | null | undefined;
  /** Changes to the quirks apply from the next request. */
  quirks: Quirks;
  /** How the client sent its secret in each request to the token endpoint. */
  readonly tokenRequests: ('basic' | 'post')[];
  /** Starts the provider. Until this is called, the address answers every request with 503. */
  start(client: OpenIdRegistration): void;
  stop(): Promise<void>;
}

const SIGN_IN_PAGE = `<!doctype html>
<html lang="en">
  <title>Example Inc.</title>
  <link rel="icon" href="data:," />
  <form method="post">
    <label>User name <input name="name" /></label>
    <button>Continue</button>
  </form>
</html>`;

const signOutPage = (form: string): string => `<!doctype html>
<html lang="en">
  <title>Example Inc.</title>
  <link rel="icon" href="data:," />
  ${form}
  <button form="op.logoutForm" name="logout" value="yes">Yes, sign me out</button>
</html>`;

const SCOPES = 'openid profile email groups';

const unavailable: RequestListener = (_request, response) => void response.writeHead(503).end();

/** A real OpenID Connect provider on this machine. Its people have these claims. */
export async function openIdServer(
  people: Readonly<Record<string, Readonly<Record<string, unknown>>>>,
): Promise<OpenIdServer> {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  let answer = unavailable;
  const server = createServer((request, response) => answer(request, response));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const self: OpenIdServer = {
    issuer,
    person: undefined,
    quirks: {},
    tokenRequests: [],
    start({ id, secret, ftl, names = ['company'], hasWayBack = true, hasClaimsInIdToken = false }) {
      const provider = new Provider(issuer, {
        clients: [
          {
            client_id: id,
            client_secret: secret,
            redirect_uris: names.map((name) => `${ftl}/sign-in/openid/${name}/callback`),
            post_logout_redirect_uris: hasWayBack ? [`${ftl}/sign-in`] : [],
            scope: SCOPES,
          },
        ],
        claims: {
          openid: ['sub'],
          profile: ['preferred_username'],
          email: ['email', 'email_verified'],
          phone: ['phone_number'],
          groups: ['groups'],
        },
        conformIdTokenClaims: !hasClaimsInIdToken,
        findAccount: (_context, accountId) => ({
          accountId,
          claims: async () => ({ sub: accountId, ...people[accountId] }),
        }),
        cookies: { keys: ['test'] },
        jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }) }] },
        features: {
          devInteractions: { enabled: false },
          // Replace the provider's sign-out page, because it loads a font from another host.
          rpInitiatedLogout: { logoutSource: (context, form) => void (context.body = signOutPage(form)) },
        },
        interactions: { url: (_context, { uid }) => `/login/${uid}` },
        // Skip the consent prompt.
        async loadExistingGrant(context) {
          const { client, session, provider: own } = context.oidc;
          const grant = new own.Grant({ clientId: client?.clientId ?? '', accountId: session?.accountId ?? '' });
          grant.addOIDCScope(SCOPES);
          await grant.save();
          return grant;
        },
      });
      provider.use(async (context, next) => {
        const { refusesBasic = false, userinfo, dropsUserinfo = false, metadata, clockAheadS } = self.quirks;
        const isBasic = context.get('Authorization').startsWith('Basic ');
        if (context.path === '/token') {
          self.tokenRequests.push(isBasic ? 'basic' : 'post');
        }
        if (context.path === '/token' && isBasic && refusesBasic) {
          context.status = 401;
          context.body = { error: 'invalid_client', error_description: 'The OAuth client was not found.' };
        } else if (context.path === '/me' && userinfo !== undefined) {
          context.status = userinfo.status;
          context.set(userinfo.challenge === undefined ? {} : { 'WWW-Authenticate': userinfo.challenge });
        } else if (context.path === '/me' && dropsUserinfo) {
          context.respond = false;
          context.socket.destroy();
        } else if (context.path === '/.well-known/openid-configuration') {
          await next();
          context.body = { ...(context.body as object), ...metadata };
        } else {
          await next();
          const body = context.body as { id_token?: string } | undefined;
          if (body?.id_token !== undefined && clockAheadS !== undefined) {
            body.id_token = issuedLater(body.id_token, clockAheadS, privateKey);
          }
        }
      });
      const callback = provider.callback();
      answer = (request, response) => {
        if (request.url?.startsWith('/login/') !== true) {
          void callback(request, response);
        } else if (self.person === undefined && request.method === 'GET') {
          response.writeHead(200, { 'Content-Type': 'text/html' }).end(SIGN_IN_PAGE);
        } else {
          void signIn(request, response);
        }
      };

      async function signIn(request: IncomingMessage, response: ServerResponse): Promise<void> {
        const accountId = self.person === undefined ? await nameIn(request) : self.person;
        const result =
          accountId === null
            ? { error: 'access_denied', error_description: 'The person cancelled.' }
            : { login: { accountId } };
        await provider.interactionFinished(request, response, result);
      }
    },
    async stop() {
      server.closeAllConnections();
      server.close();
    },
  };
  return self;
}

/** Returns the name that was typed into the sign-in page. */
async function nameIn(request: IncomingMessage): Promise<string> {
  return new URLSearchParams(await text(request)).get('name') ?? '';
}

/** The provider shares this process's clock, so its token is signed again with other times. */
function issuedLater(token: string, seconds: number, key: KeyObject): string {
  const [header, payload = ''] = token.split('.');
  const claims = JSON.parse(Buffer.from(payload, 'base64url').toString()) as { iat: number; exp: number };
  const later = { ...claims, iat: claims.iat + seconds, nbf: claims.iat + seconds, exp: claims.exp + seconds };
  const signed = `${header}.${Buffer.from(JSON.stringify(later)).toString('base64url')}`;
  return `${signed}.${sign('sha256', Buffer.from(signed), key).toString('base64url')}`;
}
