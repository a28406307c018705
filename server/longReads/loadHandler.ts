import { flushCompileCache } from 'node:module';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { declaredLongReads } from '../http/longRead.ts';
import type { Handler, RequestContext } from '../http/operation.ts';
import type { ReadTask } from './messages.ts';

export type LongHandler = Handler<RequestContext & ContentsContext>;

/** Finds the handler of a task in a worker thread. */
export async function loadHandler({
  module,
  operationId,
}: Pick<ReadTask, 'module' | 'operationId'>): Promise<LongHandler> {
  await import(module);
  // A worker is stopped from outside, so it would not save its compiled code at its end.
  flushCompileCache();
  const handler = declaredLongReads().get(operationId);
  if (handler === undefined) {
    throw new TypeError(`${module} does not declare the long read ${operationId}`);
  }
  return handler as LongHandler;
}
