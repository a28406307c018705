import { CodedError } from '#base/codedError.ts';

/** HTTP and gRPC status of each refusal. Senders repeat a request only after `busy`. */
const STATUS = {
  bad_data: { http: 400, grpc: 3 },
  unauthenticated: { http: 401, grpc: 16 },
  forbidden: { http: 403, grpc: 7 },
  foreign_origin: { http: 403, grpc: 7 },
  unknown_path: { http: 404, grpc: 12 },
  wrong_method: { http: 405, grpc: 12 },
  too_large: { http: 413, grpc: 8 },
  unsupported_type: { http: 415, grpc: 3 },
  unsupported_encoding: { http: 415, grpc: 12 },
  internal: { http: 500, grpc: 13 },
  busy: { http: 503, grpc: 14 },
} as const;

export type OtlpErrorCode = keyof typeof STATUS;

/** Why a request was refused. The message goes to the sender. */
export class OtlpError extends CodedError<OtlpErrorCode> {
  override readonly name = 'OtlpError';

  get httpStatus(): number {
    return STATUS[this.code].http;
  }

  get grpcStatus(): number {
    return STATUS[this.code].grpc;
  }

  get isRetryable(): boolean {
    return this.code === 'busy';
  }
}
