import { createHash } from 'node:crypto';
import { type Request, type RequestHandler, type Response, Router } from 'express';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Answer } from './answer.ts';
import { parsePart, runOperation } from './ask.ts';
import { confirmAccess, type Principal, principalOf } from './principal.ts';
import { ApiProblem } from './problems.ts';
import { methodOf, type Operation, type RequestContext } from './operation.ts';
import { readJson } from './requestBody.ts';

const TEXTS = defineTexts('mount', {
  method: ['This address does not support {method}.', '此地址不支持 {method}。'],
});

/** Converts OpenAPI's `{name}` to Express' `:name`. */
export function expressPath(path: string): string {
  return path.replaceAll(/\{(\w+)\}/g, ':$1');
}

/** The dependencies of an operation, limited to what the principal of the request may see. */
export type ContextOf<C> = (operation: Operation, principal: Principal, request: Request) => C;

/** Registers the operations with their input validation, and a 405 for other methods. */
export function operationsRouter<C extends RequestContext>(
  operations: readonly Operation<C>[],
  contextOf: ContextOf<C>,
): Router {
  const router = Router({ caseSensitive: true });
  for (const [path, here] of Map.groupBy(operations, (operation) => operation.path)) {
    const route = router.route(expressPath(path));
    for (const operation of here) {
      route[methodOf(operation)](handlerOf(operation, contextOf));
    }
    route.all(refuseMethods(allowed(here)));
  }
  return router;
}

function allowed(operations: readonly Operation[]): string {
  const methods = operations.map((operation) => methodOf(operation).toUpperCase());
  return methods.flatMap((method) => (method === 'GET' ? ['GET', 'HEAD'] : [method])).join(', ');
}

/** @param possible as the header `Allow` lists them */
export function refuseMethods(possible: string): RequestHandler {
  return (request) => {
    throw new ApiProblem('method_not_allowed', {
      detail: TEXTS.method({
        method: request.method.slice(0, 16),
      }),
      headers: { Allow: possible },
    });
  };
}

export const readOnly: RequestHandler = refuseMethods('GET, HEAD');

function handlerOf<C extends RequestContext>(operation: Operation<C>, contextOf: ContextOf<C>): RequestHandler {
  return async (request, response) => {
    response.locals['route'] = ((response.locals['routePrefix'] as string | undefined) ?? '') + operation.path;
    const principal = principalOf(response.locals);
    const context = contextOf(operation, principal, request);
    const input = {
      params: parsePart(operation.params, request.params, 'path'),
      query: parsePart(operation.query, request.query, 'query'),
      body:
        operation.kind === 'json' && operation.body !== undefined
          ? parsePart(operation.body.schema, await readJson(request, operation.body.maxBytes), 'body')
          : undefined,
      request,
      principal,
    };
    if (input.body !== undefined) {
      // A client can hold back its body, and must not make a change with rights that it has lost meanwhile.
      await confirmAccess(response.locals);
    }
    // For the audit trail.
    response.locals['body'] = input.body;
    const answer = await runOperation(operation, input, context, response);
    if (answer !== null) {
      sendJson(request, response, answer);
    }
  };
}

function sendJson(request: Request, response: Response, { json: text, ...reply }: Answer): void {
  response.status(reply.status ?? 200);
  if (reply.fileName !== undefined) {
    response.attachment(reply.fileName);
  }
  response.setHeader('Content-Type', 'application/json; charset=utf-8');
  if (reply.cache === 'revalidate') {
    sendRevalidated(request, response, text);
  } else {
    response.setHeader('Cache-Control', 'no-store');
    response.send(text);
  }
}

/**
 * Sends a response that clients may cache and revalidate. The ETag is weak because the content may be compressed. Express cannot do
 * the comparison: it ignores `If-None-Match` if the request has `Cache-Control: no-cache`, which `fetch` adds to such requests.
 */
export function sendRevalidated(request: Request, response: Response, content: string): void {
  const etag = `W/"${createHash('sha256').update(content).digest('base64url').slice(0, 27)}"`;
  response.setHeader('Cache-Control', 'private, no-cache');
  response.setHeader('ETag', etag);
  if (matches(request.headers['if-none-match'], etag)) {
    response.status(304).end();
  } else {
    response.send(content);
  }
}

/** RFC 9110, 13.1.2: weak comparison, any of a list, or `*`. */
function matches(ifNoneMatch: string | undefined, etag: string): boolean {
  if (ifNoneMatch === undefined) {
    return false;
  }
  const opaque = etag.replace(/^W\//, '');
  return ifNoneMatch.split(',').some((one) => one.trim() === '*' || one.trim().replace(/^W\//, '') === opaque);
}
