import { CodedError } from '#base/codedError.ts';

/** Error codes of the collector. Invalid lines are dead letters, not errors. */
export type CollectorErrorCode =
  | 'bad_nodes_file'
  | 'bad_metrics'
  | 'bad_deliver_list'
  | 'bad_beats_address'
  | 'beats_listen'
  | 'bad_otlp_address'
  | 'otlp_listen'
  | 'no_such_file'
  | 'too_many_files'
  | 'torn_gzip'
  | 'torn_zstd'
  | 'unreadable_file'
  | 'bad_archive'
  | 'unknown_format'
  | 'store_failed'
  | 'aborted';

export class CollectorError extends CodedError<CollectorErrorCode> {
  override readonly name = 'CollectorError';
}

/** Returns the error code, such as `ENOENT`; undefined if there is none. */
export function codeOf(error: unknown): string | undefined {
  return typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : undefined;
}
