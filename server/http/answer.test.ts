import type { Request } from 'express';
import { expect, it } from 'vitest';
import { scheduledAnswerOf } from './answer.ts';
import type { Handler, Input } from './operation.ts';

const CONTEXT = { store: 'store', contents: 'contents', journal: 'journal' };
const LONG = { long: { reads: 'store', module: import.meta.url } } as const;

/** Returns what `read` finds in the main thread. */
async function seen(declared: object, read: (input: Input<unknown, unknown>, context: object) => unknown, query = {}) {
  const handle = async (input: Input<unknown, unknown>, context: object) => ({ body: read(input, context) });
  const handler: Handler<object> = { id: 'example', kind: 'json', tag: 'traces', handle, ...declared };
  const input = { params: {}, query, body: 7, request: { ip: '::1' } as Request, principal: { name: 'ann' } };
  return JSON.parse((await scheduledAnswerOf(handler, input, CONTEXT, null))!.json) as unknown;
}

it('gives a long read in the main thread only the context that a worker has', async () => {
  expect(await seen({}, (_, context) => context)).toEqual(CONTEXT);
  expect(await seen(LONG, (_, context) => context)).toEqual({ store: 'store', contents: 'contents' });
});

it('gives a long read in the main thread the body, but no request', async () => {
  expect(await seen({}, ({ request }) => request.ip)).toBe('::1');
  expect(await seen(LONG, ({ body }) => body)).toBe(7);
  await expect(seen(LONG, ({ request }) => request.ip)).rejects.toThrow('example needs an HTTP request');
});

it('refuses in the main thread an input that could not pass to a worker', async () => {
  await expect(seen(LONG, () => 1, { isWanted: () => true })).rejects.toThrow('could not be cloned');
});
