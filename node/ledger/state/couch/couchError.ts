import { StateError } from '#fabric/state/stateError.ts';

/** FTL's own error name, not CouchDB's: the response exceeds the request's `maxAnswerBytes`. */
export const ANSWER_TOO_LARGE = 'answer_too_large';

/** CouchDB's error (status 503) for a text index on a server without a search service. All other requests still work. */
const NO_INDEX_SERVICE = 'required index service unavailable';

/** Error names (status 500) of a server that is overloaded or lacks a node. A bad index file also gives 500, but with other names. */
const OVERLOADED = new Set(['timeout', 'nodedown', 'all_dbs_active', 'internal_server_error']);

/** A request to CouchDB failed. The messages begin as Go's do, because chaincodes and clients receive them. */
export class CouchError extends StateError {
  /** 0 if CouchDB did not answer. */
  readonly status: number;
  /** CouchDB's name for the error, such as `not_found`. */
  readonly error: string;

  private constructor(message: string, status: number, error: string) {
    super('io', message);
    this.status = status;
    this.error = error;
  }

  static answered(status: number, error: string, reason: string): CouchError {
    const message = `error handling CouchDB request. Error:${error},  Status Code:${status},  Reason:${reason}`;
    return new CouchError(message, status, error);
  }

  static unanswered(address: string, reason: string): CouchError {
    return new CouchError(`http error calling couchdb at ${address}: ${reason}`, 0, '');
  }

  static answerTooLarge(): CouchError {
    return new CouchError('the answer of CouchDB is too large', 413, ANSWER_TOO_LARGE);
  }

  /** Whether the error affects every request: the server is unreachable, or refuses the peer's account. */
  get isOutage(): boolean {
    const { status, error } = this;
    return status === 0 || status === 401 || status === 403 || (status > 500 && error !== NO_INDEX_SERVICE);
  }

  /** Whether the request itself is not at fault, so that it may work later. */
  get isTransient(): boolean {
    const { status, error } = this;
    return this.isOutage || status === 408 || status === 429 || (status === 500 && OVERLOADED.has(error));
  }

  /** A user who only lacks a permission also gets status 401. */
  get isWrongPassword(): boolean {
    return this.status === 401 && this.message.includes('Name or password is incorrect');
  }
}
