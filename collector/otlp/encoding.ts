import protobuf from 'protobufjs';
import { DEFINITIONS } from './definitions.ts';
import type { OtlpError } from './otlpError.ts';

export type Encoding = 'protobuf' | 'json';

export const CONTENT_TYPES: Readonly<Record<Encoding, string>> = {
  protobuf: 'application/x-protobuf',
  json: 'application/json',
};

/** Seconds after which a sender may retry a request. SDKs give up after ten seconds, including all retries. */
export const RETRY_SECONDS = 1;

const { root } = protobuf.parse(DEFINITIONS);
const ExportResponse = root.lookupType('ExportServiceResponse');
const RpcStatus = root.lookupType('RpcStatus');
const RetryInfo = root.lookupType('RetryInfo');

/** Tells the sender of an accepted request how many items were rejected, and why. */
export interface PartialSuccess {
  readonly of: keyof typeof REJECTED_FIELDS;
  /** Number of spans or log records that are not stored. */
  readonly rejected: number;
  readonly message: string;
}

const REJECTED_FIELDS = { spans: 'rejectedSpans', 'log records': 'rejectedLogRecords' } as const;

/**
 * Null if nothing was rejected.
 * @param reasons each completes a text such as "3 with …"
 */
export function partialSuccessOf<Reason extends string>(
  of: PartialSuccess['of'],
  rejected: ReadonlyMap<Reason, number>,
  reasons: Readonly<Record<Reason, string>>,
): PartialSuccess | null {
  const parts = [...rejected].map(([reason, count]) => `${count} with ${reasons[reason]}`);
  const sum = rejected.values().reduce((all, count) => all + count, 0);
  return sum === 0 ? null : { of, rejected: sum, message: `FTL does not store these ${of}: ${parts.join('; ')}` };
}

export function encodeResponse(partial: PartialSuccess | null, encoding: Encoding): Buffer {
  if (encoding === 'protobuf') {
    const partialSuccess = partial && { rejected: partial.rejected, errorMessage: partial.message };
    return encode(ExportResponse, partialSuccess === null ? {} : { partialSuccess });
  }
  const partialSuccess = partial && {
    [REJECTED_FIELDS[partial.of]]: String(partial.rejected),
    errorMessage: partial.message,
  };
  return Buffer.from(JSON.stringify(partial === null ? {} : { partialSuccess }));
}

/** Encodes a `google.rpc.Status`, which says when to repeat the request if that can help. */
export function encodeError({ grpcStatus: code, message, isRetryable }: OtlpError, encoding: Encoding): Buffer {
  if (encoding === 'json') {
    return Buffer.from(JSON.stringify({ code, message }));
  }
  const value = encode(RetryInfo, { retryDelay: { seconds: RETRY_SECONDS } });
  const details = isRetryable ? [{ typeUrl: 'type.googleapis.com/google.rpc.RetryInfo', value }] : [];
  return encode(RpcStatus, { code, message, details });
}

function encode(type: protobuf.Type, message: Record<string, unknown>): Buffer {
  return Buffer.from(type.encode(type.fromObject(message)).finish());
}
