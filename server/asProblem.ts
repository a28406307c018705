import type { Logger } from 'pino';
import { INDEX_ERRORS, StoreError } from '#store/errors.ts';
import { ENGINE_ENDED, hasEngineEnded } from '#store/questions/engineEnded.ts';
import { sentenceOf } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { AccountsError } from './access/accountsError.ts';
import { diskTrouble } from './diskTrouble.ts';
import { ApiProblem } from './http/problems.ts';
import { MonitoringError } from './monitoring/monitoringError.ts';

const TEXTS = defineTexts('problems', {
  undecodable: ['The URL cannot be decoded.', '无法解码该 URL。'],
  withRemedy: ['{detail} {remedy}', '{detail}{remedy}'],
});

/** Converts an error, notes it in the `locals` of its request, and logs the cause of a server error. */
export function loggedProblem(error: unknown, logger: Logger, locals: Record<string, unknown> = {}): ApiProblem {
  const problem = withDiskTrouble(asProblem(error));
  locals['problem'] = problem.code;
  if (problem.status >= 500 && problem.details.cause !== undefined) {
    logger.error({ err: problem.details.cause, 'http.request.id': locals['requestId'] }, 'request failed');
  }
  return problem;
}

/** Names a full or read-only disk, whichever write it has failed. A problem that programs know keeps its code. */
function withDiskTrouble(problem: ApiProblem): ApiProblem {
  const { code, status, details } = problem;
  const { detail, cause } = details;
  // The ledger index has its own remedy.
  const remedy = status < 500 || detail === INDEX_ERRORS.index_too_large ? null : diskTrouble(cause);
  if (remedy === null) {
    return problem;
  }
  return new ApiProblem(code === 'internal' ? 'disk_not_writable' : code, {
    ...details,
    detail: detail === undefined ? remedy : TEXTS.withRemedy({ detail, remedy }),
  });
}

/**
 * Converts any error to a problem. Unexpected errors become `internal`, and only the log contains their text.
 */
function asProblem(error: unknown): ApiProblem {
  if (error instanceof ApiProblem) {
    return error;
  }
  const { status } = (error ?? {}) as { status?: unknown };
  if (status === 404) {
    return new ApiProblem('not_found', { cause: error });
  }
  if (typeof status === 'number' && status >= 400 && status < 500) {
    return new ApiProblem('invalid_request', {
      detail: TEXTS.undecodable(),
      cause: error,
    });
  }
  if (hasEngineEnded(error)) {
    return new ApiProblem('interrupted', { detail: ENGINE_ENDED, cause: error, headers: { 'Retry-After': '1' } });
  }
  if (error instanceof AccountsError) {
    return new ApiProblem('accounts_unavailable', { cause: error, headers: { 'Retry-After': '5' } });
  }
  if (error instanceof StoreError && (error.code === 'index_changed' || error.code === 'index_too_large')) {
    const detail = INDEX_ERRORS[error.code];
    return new ApiProblem('store_unavailable', { detail, cause: error, headers: { 'Retry-After': '5' } });
  }
  if (error instanceof StoreError) {
    return error.code === 'invalid_query'
      ? new ApiProblem('invalid_request', { detail: error.message, cause: error })
      : new ApiProblem('store_unavailable', { cause: error, headers: { 'Retry-After': '5' } });
  }
  if (error instanceof MonitoringError) {
    if (error.code === 'refused') {
      return new ApiProblem('log_spec_refused', { detail: error.message, cause: error });
    }
    const detail = error.text === undefined ? `${error.message}.` : sentenceOf([error.text]);
    const code = error.code === 'not_kept' ? 'log_spec_not_kept' : 'monitoring_unavailable';
    return new ApiProblem(code, { detail, headers: { 'Retry-After': '5' } });
  }
  return new ApiProblem('internal', { cause: error });
}
