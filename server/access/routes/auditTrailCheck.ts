import { z } from 'zod';
import { type AccessContext, accessOf, requireAdministrator } from './context.ts';
import { jsonOperation } from '../../http/operation.ts';

export const AuditTrailCheck = z.object({
  entries: z.int(),
  first: z.int().nullable().describe('Number of the first entry; null if there are none'),
  last: z.int().nullable(),
  chain: z.string().describe('Hash of the last entry. It proves all entries before it'),
  brokenAt: z.int().nullable().describe('Number of the first entry that breaks the hash chain; null if none does'),
  deletedUpTo: z
    .int()
    .nullable()
    .describe('If the newest entries were deleted, from `brokenAt` on: the number of the last of them'),
});

export const checkAuditTrail = jsonOperation({
  id: 'checkAuditTrail',
  shows: 'accounts',
  path: '/api/v1/audit-trail/check',
  tag: 'access',
  scope: 'server',
  summary: 'Verify the audit trail by recomputing the hashes of all entries',
  description:
    'Anyone who can write to the accounts file or index can also rewrite the chain, or restore an older one. Only an export that is kept elsewhere proves that this did not happen. Only administrators can read it.',
  answer: {
    name: 'AuditTrailCheck',
    schema: AuditTrailCheck,
    description: 'The result',
    example: {
      entries: 42,
      first: 1,
      last: 42,
      chain: '9f2c1b7de4a85360f1c2d3e4b5a697887766554433221100ffeeddccbbaa9988',
      brokenAt: null,
      deletedUpTo: null,
    },
  },
  problems: ['unauthenticated', 'forbidden'],
  async handle({ principal }, context: AccessContext) {
    requireAdministrator(principal);
    const nothing = { entries: 0, first: null, last: null, chain: '', brokenAt: null, deletedUpTo: null };
    return { body: (await accessOf(context).trail.check()) ?? nothing };
  },
});
