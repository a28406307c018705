import type { Response } from 'express';
import { withLowPriority, withNormalPriority } from '#base/priority.ts';
import type { Rounds } from '#base/round.ts';
import { type Handler, type Input, inputWithoutRequest, type Reply } from './operation.ts';
import { plainPrincipal } from './principal.ts';

/** A reply whose body is already JSON, so that the thread which computed it has also written it. */
export interface Answer extends Omit<Reply<unknown>, 'body'> {
  readonly json: string;
}

/**
 * Calls an operation's handler. Returns null if the handler has written the response itself.
 * @param response only an operation that returns JSON can do without it
 */
export async function answerOf<C>(
  operation: Handler<C>,
  input: Input<unknown, unknown>,
  context: C,
  response: Response | null,
): Promise<Answer | null> {
  if (operation.kind === 'raw') {
    await operation.handle(input, context, response!);
    return null;
  }
  const { body, ...reply } = await operation.handle(input, context);
  return { ...reply, json: JSON.stringify(body) };
}

/** One call of an operation, with validated input. */
export interface Call {
  readonly operation: Handler;
  readonly input: Input<unknown, unknown>;
  /** Answers in this thread. @param signal ends the work early */
  readonly answerHere: (signal?: AbortSignal) => Promise<Answer | null>;
}

/** The context of a request to a network. Without `schedule`, as in a command, an operation runs at once in this thread. */
export interface SchedulingContext {
  readonly round?: Rounds | undefined;
  readonly schedule?: (call: Call) => Promise<Answer | null>;
}

/** The part of an input that can pass between threads. */
export type PlainInput = Omit<Input<unknown, unknown>, 'request'>;

export const plainInput = ({ params, query, body, principal }: PlainInput): PlainInput => ({
  params,
  query,
  body,
  principal: plainPrincipal(principal),
});

/** `FitsWorker` ensures that the handler declares no more than this. */
function workerContext<C>(context: C): C {
  const { store, contents } = context as { readonly store?: unknown; readonly contents?: unknown };
  return { store, contents } as C;
}

/** Like `answerOf`, at the time and in the thread that the context chooses. */
export function scheduledAnswerOf<C>(
  operation: Handler<C>,
  given: Input<unknown, unknown>,
  context: C & SchedulingContext,
  response: Response | null,
): Promise<Answer | null> {
  // A long read has here only what it would have in a worker. Otherwise it could work on a small store, and fail on a large one.
  const isLong = operation.long !== undefined;
  const input = isLong ? inputWithoutRequest(operation, structuredClone(plainInput(given))) : given;
  const handle = () => answerOf(operation, input, isLong ? workerContext(context) : context, response);
  // Queries about transactions run at low priority, because they may cover the whole history.
  const answerHere = (signal?: AbortSignal) =>
    operation.tag === 'traces' ? withLowPriority(handle, signal) : withNormalPriority(handle);
  return context.schedule?.({ operation, input, answerHere }) ?? answerHere();
}
