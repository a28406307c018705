import { PAGE_PROBLEMS } from '../model/problemWords.ts';
import { BASE_PATH } from '../model/basePath.ts';
import { networkAddress } from '../fleet/networkAddress.ts';
import { checkSession } from '../session/sessionCheck.ts';
import { requestEarly, takeEarlyResponse } from './earlyResponses.ts';
import { nodeParams } from './inputs.ts';
import { ROUTES } from './routes.ts';
import type { Answer, Exact, Input, OperationId, Problem } from './types.ts';

/** A failed request, with the server's problem document (RFC 9457), or a message if there is none. */
export class ApiError extends Error {
  readonly status: number;
  readonly problem: Problem;
  /** When the server allows the next attempt, in milliseconds since 1970; null if it does not say. */
  readonly retryAt: number | null;

  constructor(problem: Problem, { retryAt = null, ...options }: ErrorOptions & { retryAt?: number | null } = {}) {
    super(problem.title, options);
    this.name = 'ApiError';
    this.status = problem.status;
    this.problem = problem;
    this.retryAt = retryAt;
  }
}

interface Route {
  readonly path: string;
  readonly method?: string;
  /** The operation exists once, and not for each network. */
  readonly isOfServer?: true;
}

/** The address of an operation with this input, in the network whose pages are shown. */
export function addressOf<Id extends OperationId, const Given extends Input<Id>>(
  id: Id,
  input: Exact<Given, Input<Id>>,
): string {
  const { path, isOfServer }: Route = ROUTES[id];
  const given = Object.entries(input as Query).filter(([name]) => name !== 'body' && !path.includes(`{${name}}`));
  const filled = path.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(String((input as Query)[name])));
  return BASE_PATH + (isOfServer ? '' : networkAddress()) + filled + search(Object.fromEntries(given));
}

/** Asks an operation of the API. Rejects only with `ApiError`, or with the abort reason. */
export function ask<Id extends OperationId, const Given extends Input<Id>>(
  id: Id,
  input: Exact<Given, Input<Id>>,
  signal?: AbortSignal,
): Promise<Answer<Id>> {
  const { method }: Route = ROUTES[id];
  const { body } = input as { readonly body?: unknown };
  return receive(addressOf<Id, Given>(id, input), {
    ...(method && { method }),
    ...(body !== undefined && { body: JSON.stringify(body) }),
    ...(signal && { signal }),
  });
}

/** Sends a request whose response a later `ask` with the same address takes. The answer's fields are missing if the server refuses. */
export async function askEarly<Id extends OperationId, const Given extends Input<Id>>(
  id: Id,
  input: Exact<Given, Input<Id>>,
): Promise<Partial<Answer<Id>>> {
  return (await requestEarly(addressOf<Id, Given>(id, input))).json();
}

/** Unlike `ask`, it accepts every status, because an unhealthy server sends its health with status 503. */
export async function askHealth(signal: AbortSignal): Promise<Answer<'healthz'>> {
  return (await fetch(addressOf('healthz', {}), { signal })).json();
}

/** Downloads the file of an operation. Rejects like `ask`. */
export async function getFile<Id extends OperationId, const Given extends Input<Id>>(
  id: Id,
  input: Exact<Given, Input<Id>>,
): Promise<Blob> {
  const path = addressOf<Id, Given>(id, input);
  const response = await send(path, {});
  if (response.ok) {
    return response.blob().catch((cause: unknown) => {
      throw unreadable(response, cause);
    });
  }
  throw failureOf(response, await response.json().catch(() => null), path);
}

async function receive<T>(path: string, how: RequestInit): Promise<T> {
  const response =
    (how.method === undefined && (await takeEarlyResponse(path)?.catch(() => null))) || (await send(path, how));
  const body: unknown = await response.json().catch(() => null);
  if (response.ok && body !== null) {
    return body as T;
  }
  throw failureOf(response, body, path);
}

async function send(path: string, how: RequestInit): Promise<Response> {
  try {
    const headers = {
      accept: 'application/json',
      ...(how.body === undefined ? {} : { 'content-type': 'application/json' }),
    };
    return await fetch(path, { ...how, headers });
  } catch (cause) {
    if (how.signal?.aborted) {
      throw cause;
    }
    const { title, detail } = PAGE_PROBLEMS.no_connection;
    throw new ApiError(
      { type: 'about:blank', title: title[0], status: 0, detail: detail[0], code: 'no_connection' },
      { cause },
    );
  }
}

function failureOf(response: Response, body: unknown, path: string): ApiError {
  if (isProblem(body)) {
    if (body.code === 'unauthenticated' && path !== addressOf('getSession', {})) {
      checkSession();
    }
    const wait = Number(response.headers.get('retry-after'));
    return new ApiError(body, { retryAt: wait > 0 ? Date.now() + wait * 1000 : null });
  }
  return unreadable(response);
}

function unreadable({ ok, status }: Response, cause?: unknown): ApiError {
  const title = ok ? PAGE_PROBLEMS.unreadable_answer.title[0] : `The server responded with ${status}`;
  return new ApiError({ type: 'about:blank', title, status, code: 'unreadable_answer' }, { cause });
}

function isProblem(body: unknown): body is Problem {
  return typeof body === 'object' && body !== null && 'title' in body && 'status' in body;
}

type Value = string | number | boolean;
type Query = Readonly<Record<string, Value | readonly string[] | null | undefined>>;

/** Several values of a parameter are repeated, because some names contain commas. */
function search(query: Query): string {
  const params = new URLSearchParams();
  for (const [key, value] of Object.entries(query)) {
    for (const one of [value ?? []].flat()) {
      params.append(key, String(one));
    }
  }
  const text = params.toString();
  return text === '' ? '' : `?${text}`;
}

/** The page of a node, `/nodes/Org1MSP/peer0.org1.example.com`. */
export function nodePath(id: string): string {
  const { msp, name } = nodeParams(id);
  return `/nodes/${encodeURIComponent(msp)}/${encodeURIComponent(name)}`;
}

/** The node's ID, from its page's URL. */
export function nodeIdOf(msp: string, name: string): string {
  return msp === '-' ? name : `${msp}/${name}`;
}

export { tracePath } from '../../../../trace/pagePaths.ts';
