import { z } from 'zod';
import { HashUses } from '#ledger/tables/hashAnswers.ts';
import { readHash } from '#trace/search/writtenHash.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { invalidInput } from '../http/problems.ts';
import { Limit } from '../http/schemas.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { HASH_EXAMPLE } from './examples.ts';
import { findHash, USUAL_CHECKED } from './findHash.ts';

const TEXTS = defineTexts('hashRoutes', {
  notAHash: [
    'must be a SHA-256 in hex or Base64, or a line of sha256sum',
    '必须是十六进制或 Base64 形式的 SHA-256，或 sha256sum 输出的一行',
  ],
});

const LISTED = 50;

export const findHashUses = jsonOperation({
  id: 'findHashUses',
  shows: 'onlyContents',
  path: '/api/v1/hash-uses',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'The transactions whose contents have a SHA-256',
  description:
    'Looks for the hash of a document in arguments, written keys and values, return values and events, as hex, Base64 or bytes. An empty list proves nothing if the answer has `omissions` or `checkedOnly`. It needs the right to see contents.',
  query: z.strictObject({
    hash: z.string().max(1024).describe('In hex or Base64, or as a line of `sha256sum`'),
    channel: z.string().min(1).max(256).optional(),
    all: z
      .enum(['true', 'false'])
      .describe(`\`true\` searches the binary values of all transactions, instead of the newest ${USUAL_CHECKED}`)
      .optional(),
    limit: Limit.optional(),
  }),
  answer: { name: 'HashUses', schema: HashUses, description: 'The transactions', example: HASH_EXAMPLE },
  problems: ['forbidden'],
  exampleQuery: `hash=${HASH_EXAMPLE.hash}`,
  async handle({ query: { channel, all, limit = LISTED, ...query } }, context: RequestContext & ContentsContext) {
    const hash = readHash(query.hash);
    if (hash === null) {
      throw invalidInput([{ path: 'hash', ...messageOf(TEXTS.notAHash()) }], 'query');
    }
    const maxChecked = all === 'true' ? Infinity : USUAL_CHECKED;
    return { body: await findHash(context, hash, { channel, limit, maxChecked }) };
  },
});
