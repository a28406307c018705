import { z } from 'zod';
import { getOrMake } from '#base/getOrMake.ts';
import type { ServerContext } from '../context.ts';
import { basePathOf } from '../http/middleware/basePath.ts';
import { sendRevalidated } from '../http/mount.ts';
import { buildOpenApi } from './openapi.ts';
import { renderOpenApiPage } from './openapiPage.ts';
import { jsonOperation, type Operation, rawOperation } from '../http/operation.ts';

/** The OpenAPI document and its HTML page. Both are built on the first request. */
export function contractOperations(operations: () => readonly Operation[]): readonly Operation<ServerContext>[] {
  const documentOf = cached((basePath) => buildOpenApi(operations(), basePath));
  const pageOf = cached((basePath) => renderOpenApiPage(documentOf(basePath), basePath));
  return [
    jsonOperation({
      id: 'openapi',
      shows: 'nothing',
      path: '/api/v1/openapi.json',
      tag: 'service',
      scope: 'server',
      isPublic: true,
      summary: 'This OpenAPI document',
      answer: {
        name: 'OpenApiDocument',
        schema: z.looseObject({ openapi: z.string() }),
        description: 'OpenAPI 3.1',
        example: { openapi: '3.1.1' },
      },
      async handle(_input, { options }: ServerContext) {
        return { body: { ...documentOf(basePathOf(options.publicUrl)) }, cache: 'revalidate' };
      },
    }),
    rawOperation({
      id: 'docs',
      shows: 'nothing',
      path: '/api/docs',
      tag: 'service',
      scope: 'server',
      isPublic: true,
      summary: 'This document as an HTML page',
      answer: { mediaType: 'text/html', description: 'The page' },
      async handle({ request }, { options }: ServerContext, response) {
        sendRevalidated(request, response.type('html'), pageOf(basePathOf(options.publicUrl)));
      },
    }),
  ];
}

/** Several servers in one process can have different base paths. */
function cached<T>(make: (basePath: string) => T): (basePath: string) => T {
  const values = new Map<string, T>();
  return (basePath) => {
    return getOrMake(values, basePath, () => make(basePath));
  };
}
