import { scheduledAnswerOf } from './answer.ts';
import { type LongRead, rememberIfLong } from './longRead.ts';
import { type FitsWorker, type Handler, inputWithoutRequest, type RequestContext } from './operation.ts';
import type { Principal } from './principal.ts';

interface Declared<Question, Result, C> {
  readonly id: string;
  readonly long: LongRead;
  /** The question and the result must be plain data, because they may pass between threads. */
  readonly read: (question: Question, context: C, principal: Principal) => Promise<Result>;
}

/** The long part of an operation that must otherwise stay in the main thread. It is scheduled like a long operation, but has no address. */
export function longPart<Question extends object, Result extends object, C extends RequestContext>(
  declared: Declared<Question, Result, C> & FitsWorker<C>,
) {
  const { id, long, read }: Declared<Question, Result, C> = declared;
  const handler = rememberIfLong<Handler<C>>({
    id,
    long,
    kind: 'json',
    tag: 'traces',
    handle: async ({ query, principal }, context) => ({ body: await read(query as Question, context, principal) }),
  });
  return {
    async ask(query: Question, principal: Principal, context: C): Promise<Result> {
      const input = inputWithoutRequest(handler, { params: {}, query, principal });
      return JSON.parse((await scheduledAnswerOf(handler, input, context, null))!.json) as Result;
    },
  };
}
