import { FINDINGS } from '#trace/findings/kinds.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import { jsonOperation } from '../http/operation.ts';
import { FindingCatalogue } from './schemas.ts';

/** In the order of the catalogue. */
const items = (Object.keys(FINDINGS) as FindingCode[]).map((code) => {
  const { severity, title, explanation } = FINDINGS[code];
  return { code, severity, title: title[0], explanation: explanation[0] };
});

const EXAMPLE = {
  code: 'mvcc_conflict',
  severity: 'warning',
  title: 'Another transaction changed a key that it had read',
  explanation: 'Between endorsement and commit, another transaction changed a key that this transaction had read.',
};

export const listFindings = jsonOperation({
  id: 'listFindings',
  shows: 'records',
  path: '/api/v1/findings',
  tag: 'traces',
  summary: 'All findings that a trace can have, with explanations',
  answer: {
    name: 'FindingCatalogue',
    schema: FindingCatalogue,
    description: 'The catalogue',
    example: { items: [EXAMPLE] },
  },
  async handle() {
    return { body: { items }, cache: 'revalidate' };
  },
});
