import {
  CONTENT_TYPES,
  encodeError,
  encodeResponse,
  type Encoding,
  type PartialSuccess,
  RETRY_SECONDS,
} from './encoding.ts';
import type { AnyRequest, AnyResponse, Exchange, Message } from './exchange.ts';
import { OtlpError } from './otlpError.ts';

/** OTLP/HTTP, over HTTP/1.1 or HTTP/2. */
export class HttpExchange implements Exchange {
  readonly protocol = 'http';
  readonly #request: AnyRequest;
  readonly #response: AnyResponse;

  constructor(request: AnyRequest, response: AnyResponse) {
    this.#request = request;
    this.#response = response;
  }

  encoding(): Encoding {
    const encoding = this.#sentEncoding();
    if (encoding === null) {
      const types = Object.values(CONTENT_TYPES).join(' or ');
      throw new OtlpError('unsupported_type', `The content type must be ${types}`);
    }
    return encoding;
  }

  messageIn(body: Buffer): Message {
    return { bytes: body, compression: this.#request.headers['content-encoding'] ?? '' };
  }

  accept(partial: PartialSuccess | null): void {
    const encoding = this.encoding();
    this.#end(200, encoding, encodeResponse(partial, encoding));
  }

  refuse(error: OtlpError): void {
    // Default to JSON, so that people who try the port with a browser or curl can read the error.
    const encoding = this.#sentEncoding() ?? 'json';
    if (error.isRetryable) {
      this.#response.setHeader('retry-after', String(RETRY_SECONDS));
    }
    if (error.code === 'unauthenticated') {
      this.#response.setHeader('www-authenticate', 'Bearer');
    }
    this.#end(error.httpStatus, encoding, encodeError(error, encoding));
  }

  #sentEncoding(): Encoding | null {
    const type = (this.#request.headers['content-type'] ?? '').split(';')[0]!.trim().toLowerCase();
    return (Object.keys(CONTENT_TYPES) as Encoding[]).find((encoding) => CONTENT_TYPES[encoding] === type) ?? null;
  }

  #end(status: number, encoding: Encoding, body: Buffer): void {
    this.#response.statusCode = status;
    this.#response.setHeader('content-type', CONTENT_TYPES[encoding]);
    this.#response.setHeader('content-length', body.length);
    this.#response.end(body);
  }
}
