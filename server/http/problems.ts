import type { Response } from 'express';
import type { z } from 'zod';
import { CodedError } from '#base/codedError.ts';
import { joined, SEMICOLON, verbatim } from '#trace/texts/phrases.ts';
import { english, render, translationsOf } from '#trace/texts/render.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import type { InputIssue } from './parseInput.ts';
import type { Problem } from './schemas.ts';

/** All errors of the API by their stable codes. The API documentation lists them. */
export const PROBLEMS = {
  invalid_request: { status: 400, title: 'Invalid request' },
  https_required: { status: 400, title: 'This port accepts only HTTPS' },
  unauthenticated: { status: 401, title: 'Authentication required' },
  wrong_password: { status: 401, title: 'Wrong name or password' },
  forbidden: { status: 403, title: 'Not permitted' },
  not_found: { status: 404, title: 'Address not found' },
  network_not_found: { status: 404, title: 'Network not found' },
  trace_not_found: { status: 404, title: 'Transaction not found' },
  node_not_found: { status: 404, title: 'Node not found' },
  node_not_monitored: { status: 404, title: 'Node not monitored' },
  finding_not_found: { status: 404, title: 'Finding not found' },
  incident_not_found: { status: 404, title: 'Incident not found' },
  silence_not_found: { status: 404, title: 'Silence not found' },
  rule_not_found: { status: 404, title: 'Rule not found' },
  channel_not_found: { status: 404, title: 'Channel not found' },
  block_not_found: { status: 404, title: 'Block not found' },
  key_not_found: { status: 404, title: 'Key not found' },
  account_not_found: { status: 404, title: 'Account not found' },
  token_not_found: { status: 404, title: 'Token not found' },
  log_spec_refused: { status: 400, title: 'The node rejected the log specification' },
  method_not_allowed: { status: 405, title: 'Method not allowed' },
  request_timeout: { status: 408, title: 'Request timeout' },
  decided_meanwhile: { status: 409, title: 'Somebody else has decided meanwhile' },
  nothing_acknowledged: { status: 409, title: 'The finding is not acknowledged' },
  account_exists: { status: 409, title: 'The account exists already' },
  last_administrator: { status: 409, title: 'This is the only administrator' },
  ambiguous_trace: { status: 409, title: 'Several transactions match' },
  body_not_allowed: { status: 413, title: 'GET and HEAD requests must not have a body' },
  body_too_large: { status: 413, title: 'The request body is too large' },
  evidence_too_large: { status: 413, title: 'Too many transactions for one evidence file' },
  uri_too_long: { status: 414, title: 'The URL is too long' },
  body_not_json: { status: 415, title: 'The request body is not JSON' },
  host_not_served: { status: 421, title: 'Unknown host name' },
  too_many_requests: { status: 429, title: 'Too many requests of this client' },
  too_many_attempts: { status: 429, title: 'Too many failed attempts' },
  headers_too_large: { status: 431, title: 'The request headers are too large' },
  internal: { status: 500, title: 'Internal server error' },
  monitoring_unavailable: { status: 502, title: 'Invalid or no response from a node, Prometheus or Alertmanager' },
  log_spec_not_kept: { status: 503, title: 'The previous log specification cannot be saved' },
  decision_not_saved: { status: 503, title: 'The decision cannot be saved' },
  store_unavailable: { status: 503, title: 'The store cannot be read' },
  accounts_unavailable: { status: 503, title: 'The accounts cannot be read or changed' },
  audit_trail_unavailable: { status: 503, title: 'The audit trail cannot be written' },
  evidence_unavailable: { status: 503, title: 'This server cannot export evidence' },
  network_unavailable: { status: 503, title: 'The network has not started' },
  busy: { status: 503, title: 'Too many concurrent requests' },
  too_many_listeners: { status: 503, title: 'Too many live streams' },
  shutting_down: { status: 503, title: 'The server is shutting down' },
} as const satisfies Record<string, { readonly status: number; readonly title: string }>;

export type ProblemCode = keyof typeof PROBLEMS;
export type ProblemDocument = z.infer<typeof Problem>;
export const PROBLEM_TYPE = 'application/problem+json';

export interface ProblemDetails {
  /** A sentence about this occurrence. Clients receive it, so it must not contain paths or stack traces. */
  readonly detail?: string | Text;
  /** The detail says what the user may not see. */
  readonly isAboutVisibility?: true;
  readonly candidates?: ProblemDocument['candidates'];
  readonly issues?: readonly InputIssue[];
  readonly headers?: Readonly<Record<string, string>>;
  readonly cause?: unknown;
}

const englishOf = (detail: string | Text | undefined) => (typeof detail === 'object' ? english(detail) : detail);

/** An error response. Handlers and middleware throw it, and the last middleware sends it as a problem document (RFC 9457). */
export class ApiProblem extends CodedError<ProblemCode> {
  override readonly name = 'ApiProblem';
  readonly details: ProblemDetails;

  constructor(code: ProblemCode, details: ProblemDetails = {}) {
    super(code, englishOf(details.detail) ?? PROBLEMS[code].title, { cause: details.cause });
    this.details = details;
  }

  get status(): number {
    return PROBLEMS[this.code].status;
  }
}

/** @param where the part of the request with the invalid input */
export function invalidInput(issues: readonly InputIssue[], where: 'path' | 'query' | 'body'): ApiProblem {
  const text = render(verbatim(joined(issues.map(inOneLine), SEMICOLON)));
  const detail = { en: `${text.en.slice(0, 2048)} (${where})`, zh: `${text.zh.slice(0, 2048)} (${where})` };
  const isTranslated = issues.every(({ translations }) => translations !== undefined);
  return new ApiProblem('invalid_request', { detail: isTranslated ? verbatim(detail) : detail.en, issues });
}

const inOneLine = ({ path, message, translations }: InputIssue): TextValue => ({
  en: `${path}: ${message}`,
  zh: `${path}：${translations?.['zh-CN'] ?? message}`,
});

/** The problem document. `type` is the URL of the entry in the API documentation. */
export function problemDocument(problem: ApiProblem): ProblemDocument {
  const { detail, candidates, issues } = problem.details;
  return {
    type: `/api/docs#${problem.code}`,
    title: PROBLEMS[problem.code].title,
    status: problem.status,
    code: problem.code,
    ...(detail === undefined ? {} : { detail: englishOf(detail) }),
    ...(typeof detail === 'object' && { translations: translationsOf(detail) }),
    ...(candidates === undefined ? {} : { candidates }),
    ...(issues === undefined ? {} : { issues: [...issues] }),
  };
}

export function sendProblem(response: Response, problem: ApiProblem): void {
  for (const [name, value] of Object.entries(problem.details.headers ?? {})) {
    response.setHeader(name, value);
  }
  response.removeHeader('ETag');
  response.removeHeader('Content-Disposition');
  response.setHeader('Cache-Control', 'no-store');
  response
    .status(problem.status)
    .type(PROBLEM_TYPE)
    .send(JSON.stringify(problemDocument(problem)));
}
