import type { RequestHandler } from 'express';

/** The first segments of the server's own paths. A base path must not begin with one of them, because it would be ambiguous. */
const OWN = /^\/(api|assets|healthz|livez|metrics|networks|readyz|sign-in|version)(\/|$)/i;

/** The path below which browsers reach this server, without a slash at the end: `/ftl` of `https://example.com/ftl/`. Empty at the root. */
export function basePathOf(publicUrl: string | undefined): string {
  const parts = publicUrl === undefined ? [] : new URL(publicUrl).pathname.split('/');
  return parts.map((part) => (part === '' ? '' : `/${part}`)).join('');
}

/** `/ftl/traces?a=1` → `/traces?a=1`. Other addresses stay as they are. */
export function withoutBasePath(address: string, basePath: string): string {
  const rest = address.slice(basePath.length);
  if (basePath === '' || !address.startsWith(basePath) || !/^([/?#]|$)/.test(rest)) {
    return address;
  }
  return rest.startsWith('/') ? rest : `/${rest}`;
}

/**
 * Removes the base path from requests that still have it, so that it makes no difference whether a proxy does, and the page also works
 * without the proxy. It must run before all checks of paths.
 */
export function removeBasePath(basePath: string): RequestHandler {
  const removed = OWN.test(basePath) ? '' : basePath;
  return (request, _response, next) => {
    request.url = withoutBasePath(request.url, removed);
    request.originalUrl = request.url;
    next();
  };
}
