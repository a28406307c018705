import { readFileSync } from 'node:fs';
import type { IRouter } from 'express';
import pino from 'pino';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MCP_PATH } from '../http/mcpPath.ts';
import { buildApp } from '../app.ts';
import { Warnings } from '../http/warnings.ts';
import { createMetrics } from '../http/metrics.ts';
import { ServedNetworks } from '../fleet/servedNetworks.ts';
import { LIMITS } from '../http/limits.ts';
import { PROBLEMS } from '#trace/apiProblems.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { rawRequest, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import type { OpenApiDocument } from './openapi.ts';
import { LongReads } from '../longReads/longReads.ts';
import { OPERATIONS } from '../operations.ts';
import { parseInput } from '../http/parseInput.ts';
import { OPENAPI_FILE, openApiText } from '../../build/openApiPage.ts';
import { IDLE_DEMONSTRATION } from '#test/kit/server/idleDemonstration.ts';

let server: TestServer;
let document: OpenApiDocument;
beforeAll(async () => {
  server = await testServer({ demonstration: IDLE_DEMONSTRATION });
  document = (await (await server.get('/api/v1/openapi.json')).json()) as OpenApiDocument;
});
afterAll(() => server.stop());

/** Returns a documented path with its parameters replaced by their examples, or by placeholder words if they have none. */
function filled(path: string): string {
  const { parameters = [] } = document.paths[path]?.get ?? {};
  return path.replaceAll(/\{(\w+)\}/g, (_match, name: string) =>
    String(parameters.find((parameter) => parameter.name === name)?.example ?? name),
  );
}

/** Some paths can only be posted to. */
const readable = () => Object.keys(document.paths).filter((path) => document.paths[path]?.get !== undefined);

describe('the OpenAPI contract', () => {
  it('serves the same OpenAPI document as the one in docs/', () => {
    expect(readFileSync(OPENAPI_FILE, 'utf8')).toBe(openApiText());
    expect(document).toEqual(JSON.parse(openApiText()));
    expect(document.openapi).toMatch(/^3\.1\./);
  });

  it('responds at every documented path with a documented status and content type', async () => {
    for (const path of readable()) {
      const abort = new AbortController();
      const response = await fetch(server.url + filled(path), { signal: abort.signal });
      // The example's transaction is not in this store. A not-found error that names the transaction shows that the path is served.
      const type = response.headers.get('content-type') ?? '';
      const code = type.includes('problem') ? ((await response.json()) as { code: string }).code : 'ok';
      expect([path, code]).not.toEqual([path, 'not_found']);
      expect(Object.keys(document.paths[path]?.get.responses ?? {})).toContain(String(response.status));
      const types = Object.keys(document.paths[path]?.get.responses[response.status]?.content ?? {});
      expect([path, types.some((known) => type.startsWith(known))]).toEqual([path, true]);
      abort.abort();
    }
  });

  it('documents every path that the application answers', () => {
    const logger = pino({ level: 'silent' });
    const networks = new ServedNetworks([{ name: null, title: null }]);
    const options = { port: 0, version: '1' };
    const metrics = createMetrics();
    const app = buildApp('127.0.0.1', {
      logger,
      metrics,
      longReads: new LongReads(LIMITS, metrics, logger),
      options,
      limits: LIMITS,
      networks,
      access: null,
      openId: null,
      warnings: new Warnings(),
    });
    // The Model Context Protocol is not part of the HTTP API, and describes its tools itself.
    const routes = routesOf(app.router as unknown as IRouter).filter((path: unknown) => path !== MCP_PATH);
    const answeredPaths = routes.map((path) => path.replaceAll(/:(\w+)/g, '{$1}'));
    expect(answeredPaths.toSorted()).toEqual(Object.keys(document.paths).toSorted());
  });

  it('returns 405 with an Allow header for undocumented methods', async () => {
    for (const [path, item] of Object.entries(document.paths)) {
      const possible = Object.keys(item).map((method) => method.toUpperCase());
      const others = ['POST', 'PUT', 'DELETE', 'PATCH', 'OPTIONS'].filter((method) => !possible.includes(method));
      for (const method of others) {
        const response = await fetch(server.url + filled(path), { method });
        expect(response.headers.get('allow')).toBe(possible.join(', ').replace('GET', 'GET, HEAD'));
        await expectProblem(response, 405, 'method_not_allowed');
      }
    }
  });

  it('answers HEAD as GET without a body', async () => {
    for (const path of readable()) {
      const { response, text } = await rawRequest(server.url + filled(path), { method: 'HEAD' });
      // 400: the query has a required parameter. 403: only for administrators.
      expect([200, 400, 403, 404]).toContain(response.statusCode);
      expect(text).toBe('');
    }
  });

  it('returns a 404 problem for undocumented API paths', async () => {
    for (const path of [
      '/api',
      '/api/',
      '/api/v1',
      '/api/v2/traces',
      '/api/v1/nothing',
      '/api/v1/traces/a/b/c',
      '/API/v1/traces',
    ]) {
      await expectProblem(await server.get(path, { Accept: 'application/json' }), 404, 'not_found');
    }
    const posted = await fetch(`${server.url}/api/v1/nothing`, { method: 'POST' });
    expect((await expectProblem(posted, 404, 'not_found')).detail).toContain('/api/docs');
  });

  it('shows examples that fit their schemas', () => {
    for (const operation of OPERATIONS) {
      if (operation.kind !== 'json') {
        continue;
      }
      const { example, schema } = operation.answer;
      expect({ [operation.id]: schema.parse(example) }).toEqual({ [operation.id]: example });
      const query = Object.fromEntries(new URLSearchParams(operation.exampleQuery));
      expect(parseInput(operation.query, query)).toHaveProperty('data');
      expect(operation.params.safeParse(operation.exampleParams ?? {}).success).toBe(true);
      expect(operation.body?.schema.safeParse(operation.body.example).success ?? true).toBe(true);
    }
  });

  it('resolves every schema reference, and has unique operation IDs', () => {
    const references = [...JSON.stringify(document).matchAll(/"\$ref":"#\/components\/schemas\/(\w+)"/g)];
    for (const [, name] of references) {
      expect(Object.keys(document.components.schemas)).toContain(name);
    }
    expect(references.length).toBeGreaterThan(20);
    const ids = Object.values(document.paths).flatMap((path) => Object.values(path).map((one) => one.operationId));
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('returns 304 for the OpenAPI document when its ETag matches', async () => {
    const first = await server.get('/api/v1/openapi.json');
    await first.text();
    const again = await server.get('/api/v1/openapi.json', { 'If-None-Match': first.headers.get('etag') ?? '' });
    expect(again.status).toBe(304);
  });
});

describe('/api/docs', () => {
  it('lists every operation, schema and problem code on a page without scripts', async () => {
    const response = await server.get('/api/docs');
    expect(response.headers.get('content-type')).toBe('text/html; charset=utf-8');
    const page = await response.text();
    expect(page).not.toMatch(/<script|\son\w+=|javascript:|https?:\/\/(?!127\.0\.0\.1)/i);
    for (const { operationId } of Object.values(document.paths).flatMap((path) => Object.values(path))) {
      expect(page).toContain(`id="${operationId}"`);
    }
    for (const name of Object.keys(document.components.schemas)) {
      expect(page).toContain(`id="schema-${name}"`);
    }
    for (const code of Object.keys(PROBLEMS)) {
      expect(page).toContain(`id="${code}"`);
    }
    const ids = [...page.matchAll(/ id="([^"]+)"/g)].map((match) => match[1]);
    expect(new Set(ids).size).toBe(ids.length);
    const targets = [...page.matchAll(/href="#([^"]+)"/g)].map((match) => match[1]);
    for (const target of targets) {
      expect(page).toContain(`id="${target}"`);
    }
    expect((await server.get('/api/docs', { 'If-None-Match': response.headers.get('etag') ?? '' })).status).toBe(304);
  });
});

interface Layer {
  readonly route?: { readonly path: string };
  readonly handle: { readonly stack?: readonly Layer[] };
}

/** Paths of all routes, those of nested routers among them. */
function routesOf(router: { readonly stack: readonly unknown[] }): string[] {
  return (router.stack as readonly Layer[]).flatMap((layer) =>
    layer.route === undefined ? routesOf({ stack: layer.handle.stack ?? [] }) : [layer.route.path],
  );
}
