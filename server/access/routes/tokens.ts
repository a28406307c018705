import { z } from 'zod';
import { LONGEST_TOKEN_DAYS, TOKEN_SCOPES } from '../signedIn.ts';
import { hasRole, requireContents, requireRawLogs } from '../../http/principal.ts';
import { tokenAnswer } from './answers.ts';
import { type AccessContext, accessOf, ownAccount, requireAdministrator } from './context.ts';
import { AccountName, Token } from '../schemas.ts';
import { jsonOperation } from '../../http/operation.ts';

const EXAMPLE: z.infer<typeof Token> = {
  id: 3,
  account: 'ann.meyer',
  label: 'Nightly report',
  scope: 'read',
  contents: false,
  createdAt: '2026-11-21T08:12:05.310Z',
  expiresAt: '2027-02-19T08:12:05.310Z',
  lastUsedAt: null,
};
const TokenList = z.object({ items: z.array(Token) });
const AddedToken = Token.extend({ token: z.string().describe('The token itself, which FTL shows only once') });

export const listTokens = jsonOperation({
  id: 'listTokens',
  shows: 'accounts',
  path: '/api/v1/tokens',
  tag: 'access',
  scope: 'server',
  summary: 'Your API tokens; for administrators, the tokens of all accounts',
  answer: {
    name: 'TokenList',
    schema: TokenList,
    description: 'The tokens, the oldest first',
    example: { items: [EXAMPLE] },
  },
  problems: ['unauthenticated', 'forbidden'],
  async handle({ request, principal }, context: AccessContext) {
    const access = accessOf(context);
    const owner = hasRole(principal.role, 'administrator') ? null : ownAccount(access, request).account;
    return { body: { items: access.tokens.list(owner).map(tokenAnswer) } };
  },
});

export const addToken = jsonOperation({
  id: 'addToken',
  shows: 'accounts',
  path: '/api/v1/tokens',
  method: 'post',
  tag: 'access',
  scope: 'server',
  summary: 'Create a token for a program',
  description:
    'Programs send it in the header `Authorization: Bearer ftl_…`. Its scope is `metrics` (only `/metrics`; for operators and administrators without limits), `read` (what a reader may do), `operate` (what an operator may do) or `administer`. A token never has more rights than its account.',
  body: {
    name: 'NewToken',
    schema: z.strictObject({
      label: z.string().trim().min(1).max(100).describe('Purpose of the token'),
      scope: z.enum(TOKEN_SCOPES),
      contents: Token.shape.contents.default(false),
      rawLogs: Token.shape.rawLogs,
      days: z.int().min(1).max(LONGEST_TOKEN_DAYS).default(90).describe('Days until the token expires'),
      account: AccountName.optional().describe(
        'The account that owns the token. Only administrators can name another account',
      ),
    }),
    example: { label: EXAMPLE.label, scope: EXAMPLE.scope, days: 90 },
  },
  answer: {
    name: 'AddedToken',
    schema: AddedToken,
    description: 'The new token',
    example: { ...EXAMPLE, token: 'ftl_8kQ…' },
  },
  problems: ['unauthenticated', 'forbidden', 'account_not_found'],
  async handle({ request, principal, body: { account, ...wanted } }, context: AccessContext) {
    const access = accessOf(context);
    if (account !== undefined) {
      requireAdministrator(principal);
    } else {
      // A token without the right to see contents must not create a token with that right.
      if (wanted.contents) {
        requireContents(principal);
      }
      if (wanted.rawLogs === true) {
        requireRawLogs(principal);
      }
    }
    const owner = account ?? ownAccount(access, request).account;
    const { token, ...added } = await access.tokens.add(access.actorOf(request), owner, wanted);
    return { body: { ...tokenAnswer(added), token } };
  },
});

export const revokeToken = jsonOperation({
  id: 'revokeToken',
  shows: 'accounts',
  path: '/api/v1/tokens/{id}',
  method: 'delete',
  tag: 'access',
  scope: 'server',
  summary: 'Revoke a token',
  description: 'Administrators can revoke all tokens, other users only their own. Returns the remaining tokens.',
  params: z.strictObject({ id: z.coerce.number().int().min(1) }),
  exampleParams: { id: '3' },
  answer: { name: 'TokenList', schema: TokenList, description: 'The remaining tokens', example: { items: [] } },
  problems: ['unauthenticated', 'forbidden', 'token_not_found'],
  async handle({ request, principal, params: { id } }, context: AccessContext) {
    const access = accessOf(context);
    const owner = hasRole(principal.role, 'administrator') ? null : ownAccount(access, request).account;
    await access.tokens.revoke(access.actorOf(request), id, owner);
    return { body: { items: access.tokens.list(owner).map(tokenAnswer) } };
  },
});
