import compression from 'compression';
import express, { type ErrorRequestHandler, type Express, type RequestHandler, Router } from 'express';
import type { Logger } from 'pino';
import { isLoopback } from '#base/address.ts';
import { beganOnThisMachine } from '#base/proxiedRequest.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { certificateRoutes } from './access/certificate/certificateSignIn.ts';
import { accessControl } from './access/accessControl.ts';
import { recordRequests } from './access/recordRequests.ts';
import { needsLength } from './http/transport/wholeBody.ts';
import { operationsRouter, refuseMethods } from './http/mount.ts';
import type { ApiContext, ServerContext } from './context.ts';
import { OPERATIONS } from './operations.ts';
import { healthz, healthzOfNetworks } from './service/routes.ts';
import { announceEnd } from './http/middleware/announceEnd.ts';
import { basePathOf, removeBasePath } from './http/middleware/basePath.ts';
import { hostCheck } from './http/middleware/hostCheck.ts';
import { originCheck } from './http/middleware/originCheck.ts';
import { concurrencyLimit, requestLimits } from './http/middleware/requestLimits.ts';
import { requestLog } from './http/middleware/requestLog.ts';
import { securityHeaders } from './http/middleware/securityHeaders.ts';
import { requestContext } from './fleet/requestContext.ts';
import { addressOf, type ServedNetworks } from './fleet/servedNetworks.ts';
import { webPage } from './page/webPage.ts';
import { authorization, type Authorize, everybody, principalOf, VISITOR } from './http/principal.ts';
import { clientConcurrencyLimit, clientRateLimit } from './http/transport/clientLimits.ts';
import { watchSlowClients } from './http/transport/slowClients.ts';
import { ApiProblem, sendProblem } from './http/problems.ts';
import { loggedProblem } from './asProblem.ts';
import { MCP_PATH } from './http/mcpPath.ts';
import { mcpEndpoint } from './mcpEndpoint.ts';

const TEXTS = defineTexts('app', {
  seeDocs: ['/api/docs lists all addresses.', '所有地址见 /api/docs。'],
});

const A_YEAR = 365 * 24 * 60 * 60;
/** The pattern ignores case, because Express ignores the case of the first path segment. */
const LIVE = /^(\/networks\/[^/]+)?\/api\/v1\/live\/?$/i;

/** Paths of the API that answer without sign-in, for all their methods. */
export const PUBLIC_PATHS: ReadonlySet<string> = new Set(
  OPERATIONS.filter((one) => one.isPublic).map(({ path }) => path),
);
const ACCESS_ROUTES: ReadonlySet<string> = new Set(
  OPERATIONS.filter(({ tag }) => tag === 'access').map(({ path }) => path),
);

/**
 * Builds the Express application. The middleware runs in this order.
 *
 * @param bound the address that the server listens on, for the host check
 */
export function buildApp(bound: string, context: ServerContext & { readonly networks: ServedNetworks }): Express {
  const { access, limits, logger, metrics, networks, openId, options } = context;
  const app = express();
  // Otherwise `NODE_ENV` would decide whether Express's own error page shows a stack, and tests, checkouts and the image would differ.
  app.set('env', 'production');
  app.disable('x-powered-by');
  // Automatic ETags are off, because cacheable responses set their own.
  app.disable('etag');
  app.set('query parser', 'simple');
  app.set('trust proxy', [...(options.trustedProxies ?? [])]);

  const basePath = basePathOf(options.publicUrl);
  app.use(announceEnd);
  app.use(removeBasePath(basePath));
  app.use(requestLog(logger, metrics));
  if (access !== null) {
    app.use(recordRequests(access, ACCESS_ROUTES));
  }
  app.use(securityHeaders(options.tls === undefined ? null : (options.tls.hstsSeconds ?? A_YEAR)));
  app.use(hostCheck(bound, options.allowedHosts ?? [], metrics));
  app.use(originCheck(options.allowedHosts ?? [], metrics));
  app.use(requestLimits(limits, metrics));
  app.use(clientRateLimit(limits, metrics));
  const everyone: Authorize = (request) => everybody(isLoopback(bound) && beganOnThisMachine(request));
  app.use(
    access === null
      ? authorization(options.authorize ?? everyone)
      : accessControl(access, { everyone, publicPaths: PUBLIC_PATHS, accessRoutes: ACCESS_ROUTES }, logger),
  );
  app.use(
    compression({
      filter: (request, response) =>
        !LIVE.test(request.url ?? '') &&
        // Compression would remove the length, by which an HTTP/1.0 client notices a cut download.
        !(needsLength(request) && response.hasHeader('Content-Disposition')) &&
        compression.filter(request, response),
    }),
  );

  const limited = Router().use(
    clientConcurrencyLimit(limits, metrics),
    concurrencyLimit(limits, metrics),
    watchSlowClients(limits, logger),
  );
  app.use(['/api', '/networks/:network/api'], (request, response, next) => {
    // Live streams bypass these limits, because they stay open and have their own limit.
    if (LIVE.test(request.baseUrl + request.path)) {
      next();
    } else {
      limited(request, response, next);
    }
  });
  app.route(MCP_PATH).post(limited, mcpEndpoint(context, networks)).all(refuseMethods('POST'));
  const operations = OPERATIONS.map((operation) => (operation === healthz ? healthzOfNetworks : operation));
  app.use(
    operationsRouter(operations, ({ scope, coversEverything = false, isPublic = false }, principal, request) => {
      // A visitor's public operation needs no filter, because it reveals nothing about the network.
      const isWhole = coversEverything || (isPublic && principal === VISITOR);
      const seen = isWhole ? networks : networks.seenBy(principal);
      // Handlers of server-wide operations use no other part of the context.
      return {
        ...(scope === 'server' ? (context as unknown as ApiContext) : seen.running(null).context),
        networks: seen,
        ...requestContext(context, principal, request, () => seen.running(null)),
      };
    }),
  );
  if (openId !== null) {
    app.use(openId.routes());
  }
  if (access !== null && options.certificateSignIn !== undefined) {
    app.use(certificateRoutes(options.certificateSignIn, access, basePath));
  }
  app.use('/api', unknownAddress);
  app.use('/networks/:network', networkOperations(networks, context));
  if (networks.unnamed === null) {
    app.use(firstPage(networks, basePath));
  }
  app.use(webPage(options.webRoot ?? options.pageBuild?.folder, basePath, options.pageBuild));

  app.use(answerProblem(logger));
  return app;
}

const unknownAddress: RequestHandler = () => {
  throw new ApiProblem('not_found', { detail: TEXTS.seeDocs() });
};

/** Routes the API operations of a named network. All other paths under the network's prefix are web pages. */
function networkOperations(networks: ServedNetworks, server: ServerContext): RequestHandler<{ network: string }> {
  const here = OPERATIONS.filter(({ scope }) => scope !== 'server');
  const router = operationsRouter(here, ({ coversEverything = false }, principal, request) => {
    const name = networkIn(request.baseUrl);
    const seen = networks.seenBy(principal);
    const visible = seen.running(name);
    const own = requestContext(server, principal, request, () => visible);
    return coversEverything
      ? { ...networks.running(name).context, networks, ...own }
      : { ...visible.context, networks: seen, ...own };
  });
  router.use('/api', (request, response, next) => {
    networks.seenBy(principalOf(response.locals)).running(networkIn(request.baseUrl));
    return unknownAddress(request, response, next);
  });
  return (request, response, next) => {
    response.locals['routePrefix'] = '/networks/{network}';
    router(request, response, next);
  };
}

/** Without an unnamed network, `/` leads to the comparison, or to the only network. */
function firstPage({ all }: ServedNetworks, basePath: string): RequestHandler {
  const [only] = all;
  const target = only !== undefined && all.length === 1 ? `${addressOf(only)}/` : '/networks';
  return ({ method, path, originalUrl }, response, next) => {
    if (path === '/' && (method === 'GET' || method === 'HEAD')) {
      response.redirect(basePath + target + originalUrl.slice(1));
    } else {
      next();
    }
  };
}

const networkIn = (path: string): string => path.split('/')[2] ?? '';

/** Sends an error as a problem document, and logs the cause of server errors. */
function answerProblem(logger: Logger): ErrorRequestHandler {
  return (error: unknown, _request, response, _next) => {
    const problem = loggedProblem(error, logger, response.locals);
    // The response has begun, so closing the connection is the only way to show that it is incomplete.
    if (response.headersSent) {
      response.destroy();
    } else {
      sendProblem(response, problem);
    }
  };
}
