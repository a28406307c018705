import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { textOfError } from '#base/errorText.ts';
import { OtlpError } from './otlpError.ts';

export interface BodyLimits {
  readonly maxRequestBytes: number;
  readonly maxHeldBytes: number;
  readonly bodyMs: number;
}

/** Total size of the bodies in memory. */
export interface HeldBytes {
  bytes: number;
}

/**
 * Reads the body of a request. The caller must subtract its length from `held` afterwards.
 * @throws OtlpError `too_large`, `busy`, `bad_data`
 */
export function readBody(request: Readable, limits: BodyLimits, held: HeldBytes): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let length = 0;
    let isDone = false;
    const finish = (): boolean => {
      const isFirst = !isDone;
      isDone = true;
      clearTimeout(timer);
      return isFirst;
    };
    const refuse = (error: OtlpError) => {
      if (finish()) {
        held.bytes -= length;
        request.off('data', take);
        // Drain the rest of the body. Otherwise the sender could neither read the response nor use the connection again.
        request.resume();
        reject(error);
      }
    };
    const take = (chunk: Buffer) => {
      chunks.push(chunk);
      length += chunk.length;
      held.bytes += chunk.length;
      if (length > limits.maxRequestBytes) {
        refuse(tooLarge(limits));
      } else if (held.bytes > limits.maxHeldBytes) {
        refuse(new OtlpError('busy', 'FTL has too many requests in progress'));
      }
    };
    const timer = setTimeout(() => refuse(new OtlpError('busy', 'The request did not arrive in time')), limits.bodyMs);
    const cut = () => refuse(new OtlpError('bad_data', 'The connection was closed before the request was complete'));
    request.on('data', take);
    request.once('error', cut);
    request.once('close', cut);
    request.once('end', () => {
      if (finish()) {
        resolve(Buffer.concat(chunks, length));
      }
    });
  });
}

const unzip = promisify(gunzip);

/** @throws OtlpError `too_large`, `bad_data`, `unsupported_encoding` */
export async function decompress(body: Buffer, encoding: string, limits: BodyLimits): Promise<Buffer> {
  if (encoding === '' || encoding === 'identity') {
    return body;
  }
  if (encoding !== 'gzip') {
    throw new OtlpError('unsupported_encoding', `FTL does not support the compression ${encoding}. Use gzip or none`);
  }
  try {
    return await unzip(body, { maxOutputLength: limits.maxRequestBytes });
  } catch (error) {
    throw error instanceof RangeError
      ? tooLarge(limits)
      : new OtlpError('bad_data', `The body is not valid gzip: ${textOfError(error)}`, { cause: error });
  }
}

function tooLarge({ maxRequestBytes }: BodyLimits): OtlpError {
  return new OtlpError(
    'too_large',
    `The request is larger than ${maxRequestBytes / 1024 / 1024} MiB. Send smaller batches`,
  );
}
