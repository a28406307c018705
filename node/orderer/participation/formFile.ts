import type { IncomingMessage } from 'node:http';
import { textOfError } from '#base/errorText.ts';
import { readUpTo } from '#base/readUpTo.ts';

/** Why a request's form is rejected. The client receives the message. */
export class FormError extends Error {
  override readonly name = 'FormError';
}

/**
 * The one file of a `multipart/form-data` request.
 * @param maxBytes limit for the whole body
 * @throws FormError
 */
export async function readFormFile(
  request: IncomingMessage,
  { key, maxBytes }: { readonly key: string; readonly maxBytes: number },
): Promise<Uint8Array> {
  const body = await readUpTo(request, maxBytes);
  if (body === null) {
    throw new FormError('cannot read form from request body: http: request body too large');
  }
  let form: FormData;
  try {
    const headers = { 'content-type': request.headers['content-type'] ?? '' };
    form = await new Response(new Uint8Array(body), { headers }).formData();
  } catch (cause) {
    throw new FormError(`cannot read form from request body: ${textOfError(cause)}`, { cause });
  }
  const parts = [...form];
  const file = parts.find(([name, value]) => name === key && typeof value !== 'string')?.[1];
  if (file === undefined || typeof file === 'string') {
    throw new FormError(`form does not contains part key: ${key}`);
  }
  if (parts.length !== 1) {
    throw new FormError('form contains too many parts');
  }
  return new Uint8Array(await file.arrayBuffer());
}
