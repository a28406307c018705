import { PassThrough, Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { Request } from 'express';
import { expect, it } from 'vitest';
import { readJson } from './requestBody.ts';

const MEBIBYTE = 1024 * 1024;

it('refuses a large body while others wait for their answers, but never a small one', async () => {
  const responses: PassThrough[] = [];
  const send = (body: Buffer) => {
    const res = new PassThrough();
    responses.push(res);
    const request = Object.assign(Readable.from([body]), { get: () => 'application/json', res });
    return readJson(request as unknown as Request, 12 * MEBIBYTE);
  };
  const answerAll = () => Promise.all(responses.splice(0).map((response) => finished(response.end().resume())));
  const large = Buffer.from('{}'.padEnd(12 * MEBIBYTE));
  try {
    await Promise.all([large, large, large, large].map(send));
    await expect(send(large)).rejects.toMatchObject({ code: 'busy' });
    expect(await send(Buffer.from('{}'))).toEqual({});
    await answerAll();
    expect(await send(large)).toEqual({});
  } finally {
    await answerAll();
  }
});
