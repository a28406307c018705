import type { Request, RequestHandler } from 'express';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ServerMetrics } from '../metrics.ts';
import { ApiProblem } from '../problems.ts';
import { hostName } from './hostCheck.ts';

const TEXTS = defineTexts('originCheck', {
  otherSite: ['Pages of other sites cannot change anything.', '其他网站的页面不能进行任何更改。'],
});

const READING = new Set(['GET', 'HEAD', 'OPTIONS']);

/**
 * Prevents cross-site request forgery: a page of another site must not change anything with the user's permissions. Browsers send the
 * origin of a request in headers that a page cannot forge. Other programs do not send them and are accepted.
 *
 * @param allowedHosts host names of the server. Behind a proxy, only `Origin` may contain them.
 */
export function originCheck(allowedHosts: readonly string[], metrics: ServerMetrics): RequestHandler {
  const names = new Set(allowedHosts.map((name) => hostName(name)));
  return (request, _response, next) => {
    if (READING.has(request.method) || isOwn(request, names)) {
      return next();
    }
    metrics.refused.inc({ reason: 'forbidden' });
    throw new ApiProblem('forbidden', {
      detail: TEXTS.otherSite(),
    });
  };
}

function isOwn(request: Request, names: ReadonlySet<string | null>): boolean {
  const site = request.get('Sec-Fetch-Site');
  // Accept `none`, which is the user's own action. Refuse `same-site`, which may be another port or another host of the domain.
  if (site !== undefined) {
    return site === 'same-origin' || site === 'none';
  }
  const origin = request.get('Origin');
  if (origin === undefined) {
    return true;
  }
  const url = URL.parse(origin);
  if (url === null || !url.protocol.startsWith('http')) {
    return false;
  }
  return url.host === withoutDefaultPort(request.get('Host'), url.protocol) || names.has(hostName(url.host));
}

/** Like `URL`, which omits the scheme's default port. */
function withoutDefaultPort(host: string | undefined, protocol: string): string | undefined {
  return URL.parse(`${protocol}//${host ?? ''}`)?.host;
}
