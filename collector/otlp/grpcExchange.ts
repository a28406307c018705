import { encodeError, encodeResponse, type Encoding, type PartialSuccess } from './encoding.ts';
import type { AnyRequest, AnyResponse, Exchange, Message } from './exchange.ts';
import { OtlpError } from './otlpError.ts';

/** Size of a message's prefix: whether it is compressed, and its length. */
const PREFIX_BYTES = 5;

export function isGrpc({ httpVersionMajor, headers }: AnyRequest): boolean {
  return httpVersionMajor === 2 && (headers['content-type'] ?? '').startsWith('application/grpc');
}

/** A unary call of gRPC (https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md). */
export class GrpcExchange implements Exchange {
  readonly protocol = 'grpc';
  readonly #request: AnyRequest;
  readonly #response: AnyResponse;

  constructor(request: AnyRequest, response: AnyResponse) {
    this.#request = request;
    this.#response = response;
  }

  encoding(): Encoding {
    return 'protobuf';
  }

  messageIn(body: Buffer): Message {
    if (body.length < PREFIX_BYTES || body.length !== PREFIX_BYTES + body.readUInt32BE(1)) {
      throw new OtlpError('bad_data', 'The call must contain exactly one message');
    }
    const compression = body[0] === 1 ? String(this.#request.headers['grpc-encoding'] ?? '') : '';
    return { bytes: body.subarray(PREFIX_BYTES), compression };
  }

  accept(partial: PartialSuccess | null): void {
    const message = encodeResponse(partial, 'protobuf');
    const prefix = Buffer.alloc(PREFIX_BYTES);
    prefix.writeUInt32BE(message.length, 1);
    this.#setHeaders();
    this.#response.addTrailers({ 'grpc-status': '0' });
    this.#response.end(Buffer.concat([prefix, message]));
  }

  /** A response without a message carries its gRPC status in the headers. */
  refuse(error: OtlpError): void {
    this.#setHeaders();
    this.#response.setHeader('grpc-status', String(error.grpcStatus));
    this.#response.setHeader('grpc-message', encodeURIComponent(error.message.toWellFormed()));
    this.#response.setHeader('grpc-status-details-bin', encodeError(error, 'protobuf').toString('base64'));
    this.#response.end();
  }

  #setHeaders(): void {
    this.#response.setHeader('content-type', 'application/grpc');
    this.#response.setHeader('grpc-accept-encoding', 'identity,gzip');
  }
}
