import { z } from 'zod';
import { messageOf } from '#trace/texts/render.ts';
import { jsonOperation } from '../http/operation.ts';
import { requireOperator } from '../http/principal.ts';
import { omitFromTrail } from '../http/soughtContents.ts';
import { MAX_FILE_BYTES, Preflight, ReleasePreflight } from './schemas.ts';
import { TEXTS as RELEASE_TEXTS } from './release/texts.ts';
import { TEXTS } from './texts.ts';

const EMPTY = { isHarmful: false, changes: [], findings: [], notJudged: [] };

export const preflight = jsonOperation({
  id: 'preflight',
  shows: 'records',
  path: '/api/v1/preflight',
  method: 'post',
  tag: 'network',
  summary: 'What a configuration update would do',
  description:
    'Like `ftl preflight FILE`. It changes nothing and contacts no node. The user must be signed in or an operator. Only visible transactions and certificates are judged.',
  body: {
    name: 'PreflightRequest',
    schema: z.strictObject({
      file: z.string().describe('A file of up to 8 MiB, in base64'),
      channel: z.string().min(1).max(249).describe('Needed if the file names no channel').optional(),
    }),
    example: { file: 'CglteWNoYW5uZWwSABoA' },
    maxBytes: MAX_FILE_BYTES * 1.5,
  },
  answer: {
    name: 'Preflight',
    schema: Preflight,
    description: 'The changes, whether the orderer would accept them, and their harm',
    example: { channel: 'mychannel', acceptance: 'accepted', summary: messageOf(TEXTS.noHarm()), ...EMPTY },
  },
  problems: ['forbidden', 'channel_not_found'],
  async handle({ body: { file, channel }, principal, request }, { store }) {
    omitFromTrail(request, 'file');
    if (principal.isAnonymous === true) {
      requireOperator(principal, TEXTS.withoutSignIn());
    }
    // Loaded on demand, because most servers never need Fabric's validators.
    const [{ readProposal }, { judgeUpdate }] = await Promise.all([import('./proposal.ts'), import('./update.ts')]);
    return { body: await judgeUpdate(store, readProposal(Buffer.from(file, 'base64')), { channel }) };
  },
});

export const preflightRelease = jsonOperation({
  id: 'preflightRelease',
  shows: 'records',
  path: '/api/v1/preflight/release',
  tag: 'network',
  long: { reads: 'store', module: import.meta.url },
  summary: 'What a change to another release of Fabric would break',
  description:
    'Like `ftl preflight --release`. It changes nothing and contacts no node. For an account with limited visibility, only visible channels and callers are judged, without the nodes’ releases and settings.',
  query: z.strictObject({ release: z.string().min(1).max(20).describe('Such as `3.1.6`') }),
  exampleQuery: 'release=3.1.6',
  answer: {
    name: 'ReleasePreflight',
    schema: ReleasePreflight,
    description: 'The harm, the fixes, and what was not judged',
    example: {
      release: '3.1.6',
      outcome: 'no_harm_found',
      isHarmful: false,
      summary: messageOf(RELEASE_TEXTS.no_harm_found({ release: '3.1.6' })),
      nodes: [{ id: 'Org1MSP/peer0.org1.example.com', role: 'peer', release: '3.1.5' }],
      findings: [],
      fixes: [],
      notJudged: [],
    },
  },
  async handle({ query }, { store }) {
    const { judgeRelease } = await import('./release/judgeRelease.ts');
    return { body: await judgeRelease(store, query.release) };
  },
});
