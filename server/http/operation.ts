import type { Request, Response } from 'express';
import { z } from 'zod';
import type { UserStore } from '#store/traceStore.ts';
import type { Frozen } from '#base/frozen.ts';
import { type LongRead, rememberIfLong } from './longRead.ts';
import type { Principal } from './principal.ts';
import type { ProblemCode } from './problems.ts';
import type { Download } from './sendExport.ts';
import type { InputFor, Signature } from './signature.ts';

/** The context of every handler of a network. A handler that needs more declares it in the type of its second parameter. */
export interface RequestContext {
  /** The store contains only data that the user of the request may see. */
  readonly store: UserStore;
}

export interface Reply<T> {
  readonly body: Frozen<T>;
  /**
   * `revalidate`: the response has an ETag, and clients may cache it. `store` (default): not cached, because the next record may change
   * it.
   */
  readonly cache?: 'revalidate' | 'store';
  /** Makes the response a download, and so an export for the audit trail. */
  readonly fileName?: string;
  /** Defaults to 200. */
  readonly status?: number;
}

export interface Input<P, Q, B = unknown> {
  readonly params: P;
  readonly query: Q;
  /** The request body, if the operation has one. */
  readonly body: B;
  readonly request: Request;
  readonly principal: Principal;
}

/** The input of an operation that is called outside its HTTP request. */
export const inputWithoutRequest = (
  { id }: Handler,
  input: Omit<Input<unknown, unknown>, 'request' | 'body'> & { readonly body?: unknown },
): Input<unknown, unknown> => ({
  body: undefined,
  ...input,
  get request(): never {
    throw new TypeError(`${id} needs an HTTP request`);
  },
});

export const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
export type Method = (typeof METHODS)[number];

/**
 * What the answers of an operation show. Its handler enforces this, and the tests in `server/visibility/` hold it to the declaration.
 * - `records`: data of a network, within the account's visibility.
 * - `recordsAndContents`: also contents, or what is derived from them, for an account that has the right to see them.
 * - `onlyContents`: an account without that right is refused.
 * - `wholeNetwork`: data that cannot be divided, so an account with a limited visibility is refused.
 * - `rawLogs`: an account without the right to read them is refused.
 * - `accounts`: accounts, with their sessions, tokens and audit trail.
 * - `nothing`: neither of a network nor of accounts.
 */
export type Shown =
  | 'records'
  | 'recordsAndContents'
  | 'onlyContents'
  | 'wholeNetwork'
  | 'rawLogs'
  | 'accounts'
  | 'nothing';

interface Described {
  /** `operationId`, and with it the name of a generated client's method. */
  readonly id: string;
  readonly shows: Shown;
  /** In OpenAPI's format: `/api/v1/traces/{txId}`. */
  readonly path: string;
  readonly tag: 'incidents' | 'traces' | 'network' | 'decisions' | 'monitoring' | 'live' | 'access' | 'service';
  readonly summary: string;
  readonly description?: string;
  /** In addition to the problems of invalid input, and to those that any operation can return. */
  readonly problems?: readonly ProblemCode[];
  /** `server`: the operation covers the whole server, so it exists once and gets no store. Otherwise it exists for each network. */
  readonly scope?: 'server';
  /** The handler gets all networks unfiltered, and must itself limit what it returns to users with limited visibility. */
  readonly coversEverything?: true;
  /** Answers without sign-in. The principal is then `VISITOR`. Only for paths without parameters. */
  readonly isPublic?: true;
  readonly long?: LongRead;
  /** Example path parameters and query for the documentation. */
  readonly exampleParams?: Readonly<Record<string, string>>;
  readonly exampleQuery?: string;
}

/** An operation that returns JSON. `answer.name` is the name of its schema in the OpenAPI document. */
export interface JsonOperation<
  C = RequestContext,
  P extends z.ZodType = z.ZodType,
  Q extends z.ZodType = z.ZodType,
  R extends z.ZodType = z.ZodType,
  B extends z.ZodType = z.ZodType,
> extends Described {
  readonly kind: 'json';
  /** Defaults to `get`. */
  readonly method?: Method;
  /** The request body. */
  readonly body?: {
    readonly name: string;
    readonly schema: B;
    readonly example: unknown;
    /** Defaults to 16 KiB. */
    readonly maxBytes?: number;
  };
  readonly params: P;
  readonly query: Q;
  readonly answer: {
    readonly name: string;
    readonly schema: R;
    readonly description: string;
    readonly example: unknown;
  };
  /** Other statuses that carry the same schema, e.g. 503 of a health check. */
  readonly otherStatuses?: Readonly<Record<number, string>>;
  readonly handle: (input: Input<z.output<P>, z.output<Q>, z.output<B>>, context: C) => Promise<Reply<z.output<R>>>;
}

/**
 * An operation that writes another format: a file, HTML, an event stream or metrics. `response.attachment()` records a file in the audit
 * trail, and throws if it cannot.
 */
export interface RawOperation<
  C = RequestContext,
  P extends z.ZodType = z.ZodType,
  Q extends z.ZodType = z.ZodType,
  Output = Response,
> extends Described {
  readonly kind: 'raw';
  readonly params: P;
  readonly query: Q;
  readonly answer: { readonly mediaType: string; readonly description: string; readonly example?: string };
  /** Request headers that the operation reads. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly handle: (input: Input<z.output<P>, z.output<Q>>, context: C, response: Output) => Promise<void>;
}

/** Without `C`, any operation, for code that does not call its handler. */
export type Operation<C = never> = JsonOperation<C> | RawOperation<C>;

/** The part of an operation that is needed to run it. */
export type Handler<C = never> = Pick<JsonOperation<C>, HandlerField> | Pick<RawOperation<C>, HandlerField>;
type HandlerField = 'id' | 'kind' | 'tag' | 'long' | 'handle';

/** Forbids `long` for a handler that needs more context than a worker thread has. */
export type FitsWorker<C> = NoInfer<
  [keyof C] extends [keyof RequestContext | 'contents'] ? unknown : { readonly long?: never }
>;

export function methodOf(operation: Operation): Method {
  return operation.kind === 'json' ? (operation.method ?? 'get') : 'get';
}

const NoInput = z.strictObject({});
type NoInput = typeof NoInput;

/** An operation that omits `params` or `query` accepts no such parameters. */
type Declared<O extends { params: unknown; query: unknown }> = Omit<O, 'kind' | 'params' | 'query'> &
  Partial<Pick<O, 'params' | 'query'>>;

/** Checks the handler's types against the schemas. The result fits in one list with all operations, and keeps the types for its callers. */
export function jsonOperation<
  Id extends string,
  R extends z.ZodType,
  P extends z.ZodType = NoInput,
  Q extends z.ZodType = NoInput,
  B extends z.ZodType = z.ZodUndefined,
  C = RequestContext,
>(
  operation: Declared<JsonOperation<C, P, Q, R, B>> & { readonly id: Id } & FitsWorker<C>,
): JsonOperation<C> & Signature<Id, InputFor<P, Q, B>, z.output<R>, z.output<Q>> {
  return rememberIfLong({ params: NoInput, query: NoInput, ...operation, kind: 'json' }) as never;
}

/** The handler of a long read gets only the part of the response that a worker thread has. */
export function rawOperation<
  Id extends string,
  P extends z.ZodType = NoInput,
  Q extends z.ZodType = NoInput,
  C = RequestContext,
  Long extends LongRead = never,
>(
  operation: Declared<RawOperation<C, P, Q, [Long] extends [never] ? Response : Download>> & {
    readonly id: Id;
    readonly long?: Long;
  } & FitsWorker<C>,
): RawOperation<C> & Signature<Id, InputFor<P, Q>, never, z.output<Q>> {
  return rememberIfLong({ params: NoInput, query: NoInput, ...operation, kind: 'raw' }) as never;
}
