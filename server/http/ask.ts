import type { Response } from 'express';
import type { z } from 'zod';
import type { OperationFields } from '#trace/auditTopics.ts';
import { type Answer, scheduledAnswerOf, type SchedulingContext } from './answer.ts';
import { COMPLETE_FROM, completenessFor, withCompleteness } from './completeFrom.ts';
import { errorSeenBy } from './limitedProblem.ts';
import {
  type Input,
  inputWithoutRequest,
  type JsonOperation,
  methodOf,
  type Operation,
  type RequestContext,
} from './operation.ts';
import { parseInput } from './parseInput.ts';
import type { Principal } from './principal.ts';
import { invalidInput } from './problems.ts';
import type { AnswerOf, Exact, InputOf, Signature } from './signature.ts';

/** Calls an operation without HTTP, with the same validation and errors. It takes only operations for which the context `C` is enough. */
export type Ask<C> = <O extends JsonOperation<C> & Signature, const Given extends InputOf<O>>(
  operation: O,
  input: Exact<Given, InputOf<O>>,
) => Promise<AnswerOf<O>>;

/** The entrance for commands and assistants. The page's is `ask` in `web/src/shared/api/client.ts`. */
export function askerFor<C extends RequestContext>(principal: Principal, context: C): Ask<C> {
  return async (operation, given) => {
    const input = inputWithoutRequest(operation, { ...parseGiven(operation, given), principal });
    return JSON.parse((await runOperation<C>(operation, input, context, null))!.json);
  };
}

/**
 * Validates the input of a call as if it had come in a request.
 * @throws ApiProblem `invalid_request`
 */
export function parseGiven(operation: Operation, { body, ...parameters }: { readonly body?: unknown }) {
  const texts = Object.entries<unknown>(parameters)
    .filter(([, value]) => value != null && !(Array.isArray(value) && value.length === 0))
    .map(([name, value]) => [name, Array.isArray(value) ? value.map(String) : String(value)] as const);
  const { path = [], query = [] } = Object.groupBy(texts, ([name]) =>
    operation.path.includes(`{${name}}`) ? 'path' : 'query',
  );
  const bodySchema = operation.kind === 'json' ? operation.body?.schema : undefined;
  return {
    params: parsePart(operation.params, Object.fromEntries(path), 'path'),
    query: parsePart(operation.query, Object.fromEntries(query), 'query'),
    body: bodySchema && parsePart(bodySchema, body ?? {}, 'body'),
  };
}

/** @throws ApiProblem `invalid_request` with an issue for each invalid parameter */
export function parsePart(schema: z.ZodType, value: object, where: 'path' | 'query' | 'body'): unknown {
  const result = parseInput(schema, value);
  if ('issues' in result) {
    throw invalidInput(result.issues, where);
  }
  return result.data;
}

export interface AuditedContext {
  /** Tells the audit trail what a request is about. A command has no audit trail. */
  readonly noteFields?: (fields: OperationFields) => void;
}

/** Runs an operation with validated input. Returns null if its handler has written the response itself. */
export async function runOperation<C extends RequestContext>(
  operation: Operation<C>,
  input: Input<unknown, unknown>,
  context: C & SchedulingContext & AuditedContext,
  response: Response | null,
): Promise<Answer | null> {
  const note = (fields: unknown) => context.noteFields?.({ path: operation.path, fields });
  [input.params, input.query, input.body].forEach(note);
  // Probes of health and scrapes of metrics would cause rounds that nobody waits for.
  if (operation.tag !== 'service' && operation.tag !== 'access') {
    await context.round?.request();
  }
  const completeness = await completenessFor(operation, context);
  if (completeness !== null) {
    response?.setHeader(COMPLETE_FROM, completeness.from);
  }
  try {
    const answer = await scheduledAnswerOf(operation, input, context, response);
    if (answer !== null && methodOf(operation) !== 'get') {
      // Only the answer has the ID of something new, and says what a removed rule or an ended silence covered.
      const { id, question, changes, match } = JSON.parse(answer.json) as Record<string, unknown>;
      note({ id, question, changes, match });
    }
    return answer;
  } catch (error) {
    throw withCompleteness(errorSeenBy(input.principal, error), completeness);
  }
}
