import type { Response } from 'express';
import type { Input, Operation, Reply } from './operation.ts';

/** A reply whose body is already JSON, so that the thread which computed it has also written it. */
export interface Answer extends Omit<Reply<unknown>, 'body'> {
  readonly json: string;
}

/**
 * Calls an operation's handler. Returns null if the handler has written the response itself.
 * @param response only an operation that returns JSON can do without it
 */
export async function answerOf<C>(
  operation: Operation<C>,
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
  readonly operation: Operation;
  readonly input: Input<unknown, unknown>;
  /** Answers in this thread. @param signal ends the work early */
  readonly answerHere: (signal?: AbortSignal) => Promise<Answer | null>;
}

/** The context of a request to a network. Without `schedule`, as in a command, an operation runs at once in this thread. */
export interface SchedulingContext {
  readonly schedule?: (call: Call) => Promise<Answer | null>;
}
