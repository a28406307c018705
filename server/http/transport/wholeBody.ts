import type { Writable } from 'node:stream';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from '../problems.ts';

// HTTP/1.0, which nginx uses by default, has no chunks. A body without a length ends when the connection closes, so a cut one looks whole.

const TEXTS = defineTexts('wholeBody', {
  tooLarge: [
    'The request used HTTP/1.0, over which all running downloads together can have at most {size} MB, because FTL must know their length. Let the proxy in front of FTL use HTTP/1.1 (in nginx, `proxy_http_version 1.1`), or export less.',
    '该请求使用 HTTP/1.0。FTL 必须预先知道下载的长度，因此通过该协议同时进行的下载合计最多 {size} MB。请让 FTL 前面的代理使用 HTTP/1.1（nginx 中为 `proxy_http_version 1.1`），或减少导出的内容。',
  ],
});

/** The limit holds for all responses together, because clients that do not read keep their bodies in memory. */
const MAX_HELD_MB = 64;
let heldBytes = 0;

/** Whether only `Content-Length` can show a client that its download is complete. */
export const needsLength = ({ httpVersion }: { readonly httpVersion?: string }): boolean => httpVersion === '1.0';

/**
 * Reads a body into memory, so that its length is known. It stops early if the response closes.
 * @throws ApiProblem `http_version_too_old`, and the errors of `parts`
 */
export async function wholeBody(
  response: Writable,
  parts: Iterable<string> | AsyncIterable<string | Uint8Array>,
): Promise<Uint8Array[]> {
  const body: Uint8Array[] = [];
  let ownBytes = 0;
  response.once('close', () => (heldBytes -= ownBytes));
  for await (const part of parts) {
    if (response.closed) {
      break;
    }
    const bytes = Buffer.from(part);
    if (heldBytes + bytes.length > MAX_HELD_MB * 1e6) {
      throw new ApiProblem('http_version_too_old', { detail: TEXTS.tooLarge({ size: MAX_HELD_MB }) });
    }
    body.push(bytes);
    ownBytes += bytes.length;
    heldBytes += bytes.length;
  }
  return body;
}
