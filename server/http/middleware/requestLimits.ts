import { once } from 'node:events';
import type { RequestHandler } from 'express';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ServerMetrics } from '../metrics.ts';
import type { ServerLimits } from '../limits.ts';
import { ApiProblem } from '../problems.ts';
import { untilDoneOrSlow } from '../transport/slowClients.ts';

const TEXTS = defineTexts('requestLimits', {
  limit: ['The limit is {count} characters.', '上限为 {count} 个字符。'],
});

/** Rejects long URLs, and GET and HEAD requests with a body. Node itself limits header sizes and times. */
export function requestLimits(limits: ServerLimits, metrics: ServerMetrics): RequestHandler {
  return (request, response, next) => {
    if (request.originalUrl.length > limits.urlLength) {
      metrics.refused.inc({ reason: 'uri_too_long' });
      throw new ApiProblem('uri_too_long', {
        detail: TEXTS.limit({ count: limits.urlLength }),
      });
    }
    const length = request.headers['content-length'];
    const reads = request.method === 'GET' || request.method === 'HEAD';
    if (reads && (request.headers['transfer-encoding'] !== undefined || (length !== undefined && length !== '0'))) {
      metrics.refused.inc({ reason: 'body_not_allowed' });
      // The body is not read, so the connection cannot be reused.
      response.setHeader('Connection', 'close');
      throw new ApiProblem('body_not_allowed');
    }
    // A route may reject the request without reading its body, so the connection cannot be reused.
    if (!reads) {
      response.setHeader('Connection', 'close');
    }
    next();
  };
}

/** Limits concurrent requests. Rejects further ones immediately with `Retry-After`. */
export function concurrencyLimit(limits: ServerLimits, metrics: ServerMetrics): RequestHandler {
  let running = 0;
  return (_request, response, next) => {
    if (running >= limits.concurrentRequests) {
      metrics.refused.inc({ reason: 'busy' });
      throw new ApiProblem('busy', { headers: { 'Retry-After': '1' } });
    }
    metrics.inFlight.set(++running);
    void untilDoneOrSlow(response, once(response, 'close')).then(() => metrics.inFlight.set(--running));
    next();
  };
}
