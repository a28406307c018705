import { isUtf8 } from 'node:buffer';
import { finished } from 'node:stream';
import type { Request } from 'express';
import { type DecodeLimits, excessOfJson } from '#base/decodeLimits.ts';
import { readUpTo } from '#base/readUpTo.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from './problems.ts';

const TEXTS = defineTexts('requestBody', {
  sendJson: ['Send JSON with `Content-Type: application/json`.', '请使用 `Content-Type: application/json` 发送 JSON。'],
  limit: ['The limit is {mostBytes} bytes.', '上限为 {mostBytes} 字节。'],
  structure: [
    'The limit is {maxParts} JSON values on {maxDepth} levels. Send fewer items in one request.',
    '上限为 {maxParts} 个 JSON 值、{maxDepth} 层嵌套。请减少单个请求中的条目。',
  ],
  encoding: ['The body is not valid UTF-8. Save the file as UTF-8.', '正文不是有效的 UTF-8。请将文件另存为 UTF-8。'],
  object: ['The body must be a JSON object.', '正文必须是 JSON 对象。'],
});

/** Far more than most requests of this API need. */
const MAX_BYTES = 16 * 1024;
/** The widest body adds 10,000 items of four values each to the register. */
const LIMITS: DecodeLimits = { maxParts: 100_000, maxDepth: 64 };
/** The total size of the bodies of all requests in progress. It allows four of the largest uploads. */
const MAX_HELD_BYTES = 48 * 1024 * 1024;

/** The bodies of the requests in progress. All servers of a process share the list, because they share the heap. */
const held = new Set<{ bytes: number }>();

/** Never refuses a small body, so that people can still sign in during uploads. @throws ApiProblem `busy` */
async function* heldChunks(request: Request): AsyncGenerator<Buffer> {
  const body = { bytes: 0 };
  held.add(body);
  finished(request.res!, () => held.delete(body));
  // The stream is not destroyed when reading stops, because the connection is still needed for the response.
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    body.bytes += chunk.length;
    if (body.bytes > MAX_BYTES && held.values().reduce((sum, { bytes }) => sum + bytes, 0) > MAX_HELD_BYTES) {
      held.delete(body);
      throw new ApiProblem('busy', { headers: { 'Retry-After': '1' } });
    }
    yield chunk;
  }
}

/**
 * Reads a JSON body. Requires the JSON `Content-Type` as a defence against cross-site request forgery, because HTML forms cannot send it.
 * @throws ApiProblem `body_not_json`, `body_too_large`, `busy`
 */
export async function readJson(request: Request, maxBytes = MAX_BYTES): Promise<object> {
  if (!/^application\/json\s*(?:;|$)/i.test(request.get('Content-Type') ?? '')) {
    throw new ApiProblem('body_not_json', {
      detail: TEXTS.sendJson(),
    });
  }
  const body = await readUpTo(heldChunks(request), maxBytes).finally(() => request.resume());
  if (body === null) {
    throw new ApiProblem('body_too_large', { detail: TEXTS.limit({ mostBytes: maxBytes }) });
  }
  if (excessOfJson(body, LIMITS) !== null) {
    throw new ApiProblem('body_too_large', { detail: TEXTS.structure({ ...LIMITS }) });
  }
  if (!isUtf8(body)) {
    throw new ApiProblem('body_not_json', { detail: TEXTS.encoding() });
  }
  try {
    // The decoder drops a byte-order mark.
    const value: unknown = JSON.parse(new TextDecoder().decode(body));
    if (typeof value === 'object' && value !== null) {
      return value;
    }
  } catch (cause) {
    throw new ApiProblem('body_not_json', { cause });
  }
  throw new ApiProblem('body_not_json', {
    detail: TEXTS.object(),
  });
}
