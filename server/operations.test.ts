import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { shapeOf } from '#test/kit/server/everyCall.ts';
import type { Operation } from './http/operation.ts';
import { OPERATIONS } from './operations.ts';

const idsOf = (isWanted: (operation: Operation) => boolean) => OPERATIONS.filter(isWanted).map(({ id }) => id);

it('lists every operation that a module declares, once', async () => {
  const files = globSync('**/*.ts', { cwd: import.meta.dirname, exclude: ['**/*.test.ts'] })
    .map((file) => join(import.meta.dirname, file))
    .filter((file) => /\b(?:json|raw)Operation\(/.test(readFileSync(file, 'utf8')));
  const modules = await Promise.all(files.map((file) => import(pathToFileURL(file).href) as Promise<object>));
  const declared = modules
    .flatMap((module) => Object.values(module) as Partial<Operation>[])
    .filter(({ id, shows }) => id && shows);
  // The two operations that describe the others are made from the list.
  expect(idsOf(() => true).toSorted()).toEqual(
    [...new Set(declared.map(({ id }) => id!)), 'docs', 'openapi'].toSorted(),
  );
});

it('describes all parameters as objects, from which the tests take their names', () => {
  expect(idsOf(({ params, query }) => !(params instanceof z.ZodObject && query instanceof z.ZodObject))).toEqual([]);
});

function hasClash({ params, query }: Operation): boolean {
  const names = ['body', ...Object.keys(shapeOf(params)), ...Object.keys(shapeOf(query))];
  return new Set(names).size < names.length;
}

it('gives the path parameters, the query parameters and the body different names, because callers pass them in one object', () => {
  expect(idsOf(hasClash)).toEqual([]);
});

it('gives no store to an operation that declares accounts or nothing', () => {
  expect(idsOf(({ shows, scope }) => ['accounts', 'nothing'].includes(shows) && scope !== 'server')).toEqual([]);
});

it('lets only the operations of access declare accounts, which the sweeps of networks leave out', () => {
  expect(idsOf(({ shows }) => shows === 'accounts')).toEqual(idsOf(({ tag }) => tag === 'access'));
});
