import { z } from 'zod';
import { OpenSession } from '../schemas.ts';
import { hasRole } from '../../http/principal.ts';
import { openSessionAnswer } from './answers.ts';
import { type AccessContext, accessOf, requireAdministrator } from './context.ts';
import { jsonOperation } from '../../http/operation.ts';

const OpenSessionList = z.object({ items: z.array(OpenSession) });

const EXAMPLE: z.infer<typeof OpenSession> = {
  name: 'ann.meyer',
  hasAccount: true,
  via: 'password',
  startedAt: '2026-11-21T08:12:05.310Z',
  lastUsedAt: '2026-11-21T09:40:11.002Z',
  expiresAt: '2026-11-28T08:12:05.310Z',
};
const answer = {
  name: 'OpenSessionList',
  schema: OpenSessionList,
  description: 'The sessions, most recently used first',
  example: { items: [EXAMPLE] },
};

export const listSessions = jsonOperation({
  id: 'listSessions',
  shows: 'accounts',
  path: '/api/v1/sessions',
  tag: 'access',
  scope: 'server',
  summary: 'Your open sessions; for administrators, all open sessions',
  answer,
  problems: ['unauthenticated', 'forbidden'],
  async handle({ principal: { name, accountId = name, role } }, context: AccessContext) {
    const sessions = accessOf(context).sessions.list(hasRole(role, 'administrator') ? null : accountId);
    return { body: { items: sessions.map(openSessionAnswer) } };
  },
});

export const endSessions = jsonOperation({
  id: 'endSessions',
  shows: 'accounts',
  path: '/api/v1/sessions/{name}',
  method: 'delete',
  tag: 'access',
  scope: 'server',
  summary: 'End all sessions of a person',
  description: 'Only administrators can do this. Returns the remaining sessions.',
  params: z.strictObject({ name: z.string().min(1).max(200) }),
  exampleParams: { name: 'ann.meyer' },
  answer: { ...answer, example: { items: [] } },
  problems: ['unauthenticated', 'forbidden', 'account_not_found'],
  async handle({ request, principal, params: { name } }, context: AccessContext) {
    requireAdministrator(principal);
    const access = accessOf(context);
    await access.sessions.endAll(access.actorOf(request), name);
    return { body: { items: access.sessions.list(null).map(openSessionAnswer) } };
  },
});
