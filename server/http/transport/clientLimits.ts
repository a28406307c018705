import type { Request, RequestHandler } from 'express';
import { ipKeyGenerator, rateLimit } from 'express-rate-limit';
import { isLoopback } from '#base/address.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { ServerMetrics } from '../metrics.ts';
import type { ServerLimits } from '../limits.ts';
import { ApiProblem } from '../problems.ts';

const TEXTS = defineTexts('clientLimits', {
  rate: ['The limit is {count} requests per second for each client.', '每个客户端每秒最多 {count} 个请求。'],
  concurrency: ['The limit is {most} requests at the same time for each client.', '每个客户端最多同时 {most} 个请求。'],
});

const WINDOW_MS = 1000;

/** Clients on this machine have no per-client limits. Otherwise, all users behind an unknown local proxy would share one limit. */
const isLocal = ({ ip = '' }: Request): boolean => isLoopback(ip.replace('::ffff:', ''));

/** Providers give each customer a whole IPv6 subnet, so a subnet counts as one client. */
const clientOf = ({ ip = '' }: Request): string => ipKeyGenerator(ip);

/** Limits the requests of each client per second. */
export function clientRateLimit({ clientRequestRate }: ServerLimits, metrics: ServerMetrics): RequestHandler {
  if (clientRequestRate === 0) {
    return (_request, _response, next) => next();
  }
  return rateLimit({
    windowMs: WINDOW_MS,
    limit: clientRequestRate,
    // `/livez` is exempt, because a liveness probe can share its address with other clients, and its failure kills FTL.
    skip: (request) => isLocal(request) || request.path === '/livez',
    keyGenerator: clientOf,
    standardHeaders: false,
    legacyHeaders: false,
    // Validation is off, because it would write advice for developers to the console.
    validate: false,
    handler: (_request, _response, next) => next(refused(TEXTS.rate({ count: clientRequestRate }), metrics)),
  });
}

/** Limits the requests of each client that are in progress at the same time. */
export function clientConcurrencyLimit(
  { clientConcurrentRequests: most }: ServerLimits,
  metrics: ServerMetrics,
): RequestHandler {
  const running = new Map<string, number>();
  return (request, response, next) => {
    if (most === 0 || isLocal(request)) {
      return next();
    }
    const client = clientOf(request);
    const count = running.get(client) ?? 0;
    if (count >= most) {
      throw refused(TEXTS.concurrency({ most }), metrics);
    }
    running.set(client, count + 1);
    response.once('close', () => {
      const left = (running.get(client) ?? 1) - 1;
      if (left === 0) {
        running.delete(client);
      } else {
        running.set(client, left);
      }
    });
    next();
  };
}

function refused(detail: Text, metrics: ServerMetrics): ApiProblem {
  metrics.refused.inc({ reason: 'too_many_requests' });
  return new ApiProblem('too_many_requests', { detail, headers: { 'Retry-After': '1' } });
}
