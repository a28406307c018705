import type { Request } from 'express';
import { readUpTo } from '#base/readUpTo.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from './problems.ts';

const TEXTS = defineTexts('requestBody', {
  sendJson: ['Send JSON with `Content-Type: application/json`.', '请使用 `Content-Type: application/json` 发送 JSON。'],
  limit: ['The limit is {mostBytes} bytes.', '上限为 {mostBytes} 字节。'],
  object: ['The body must be a JSON object.', '正文必须是 JSON 对象。'],
});

/** Far more than most requests of this API need. */
const MAX_BYTES = 16 * 1024;

/**
 * Reads a JSON body. Requires the JSON `Content-Type` as a defence against cross-site request forgery, because HTML forms cannot send it.
 * @throws ApiProblem `body_not_json`, `body_too_large`
 */
export async function readJson(request: Request, maxBytes = MAX_BYTES): Promise<object> {
  if (!/^application\/json\s*(?:;|$)/i.test(request.get('Content-Type') ?? '')) {
    throw new ApiProblem('body_not_json', {
      detail: TEXTS.sendJson(),
    });
  }
  // The stream is not destroyed when reading stops, because the connection is still needed for the response.
  const body = await readUpTo(request.iterator({ destroyOnReturn: false }), maxBytes);
  if (body === null) {
    request.resume();
    throw new ApiProblem('body_too_large', { detail: TEXTS.limit({ mostBytes: maxBytes }) });
  }
  try {
    const value: unknown = JSON.parse(body.toString('utf8'));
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
