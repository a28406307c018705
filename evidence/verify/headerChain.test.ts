import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { LIMITS } from '../format.ts';
import { HeaderChain } from './headerChain.ts';
import { Report } from './report.ts';

it('refuses a header list that exceeds the maximum number of headers by repeating one header', async () => {
  const lines = Array.from({ length: LIMITS.headers + 1 }, () => `0,,${'a'.repeat(64)}`);
  await expect(new HeaderChain('mychannel', new Report()).addLines(Readable.from(lines))).rejects.toMatchObject({
    code: 'too_large',
  });
});
