import type { Request } from 'express';
import { optionNames } from '#trace/texts/optionNames.ts';
import { z } from 'zod';
import { isLoopback } from '#base/address.ts';
import type { Frozen } from '#base/frozen.ts';
import { ANYBODY, mayReadRawLogs, type Principal, VISITOR } from '../../http/principal.ts';
import { isoTimeOrNull } from './answers.ts';
import { type AccessContext, accessOf, ownAccount } from './context.ts';
import { AccountName, Password, Session, SignedOut } from '../schemas.ts';
import { jsonOperation } from '../../http/operation.ts';

const EXAMPLE: z.infer<typeof Session> = {
  name: 'ann.meyer',
  role: 'operator',
  organizations: ['Org1MSP'],
  channels: null,
  networks: null,
  contents: false,
  via: 'password',
  hasPassword: true,
  expiresAt: '2026-11-28T08:12:05.310Z',
  signIn: {
    isRequired: true,
    isOpenToOthers: false,
    isFirstAccountMissing: false,
    methods: [{ method: 'password', title: null, path: null }],
  },
};
const answer = { name: 'Session', schema: Session, description: 'The session', example: EXAMPLE };

/** Returns the response of a request, because starting a session must set a cookie. */
const responseOf = (request: Request) => {
  if (request.res === undefined) {
    throw new Error('The request has no response.');
  }
  return request.res;
};

export const getSession = jsonOperation({
  id: 'getSession',
  shows: 'accounts',
  path: '/api/v1/session',
  tag: 'access',
  scope: 'server',
  isPublic: true,
  summary: 'Who is signed in, what this client may do and see, and how to sign in',
  answer,
  async handle({ request, principal }, context: AccessContext) {
    return { body: sessionOf(request, principal, context) };
  },
});

export const signIn = jsonOperation({
  id: 'signIn',
  shows: 'accounts',
  path: '/api/v1/session',
  method: 'post',
  tag: 'access',
  scope: 'server',
  isPublic: true,
  summary: 'Sign in with name and password',
  description:
    'The response sets the session cookie. After several wrong passwords, further attempts have to wait, up to a minute (`Retry-After`). Programs use tokens instead.',
  body: {
    name: 'Credentials',
    schema: z.strictObject({ name: AccountName, password: Password }),
    example: { name: 'ann.meyer', password: 'kiwi garden lamp' },
  },
  answer,
  problems: ['wrong_password', 'forbidden', 'too_many_attempts'],
  async handle({ request, body }, context: AccessContext) {
    const { principal } = await accessOf(context).signInByPassword(responseOf(request), body.name, body.password);
    return { body: sessionOf(request, principal, context) };
  },
});

export const signOut = jsonOperation({
  id: 'signOut',
  shows: 'accounts',
  path: '/api/v1/session',
  method: 'delete',
  tag: 'access',
  scope: 'server',
  isPublic: true,
  summary: 'Sign out',
  answer: {
    name: 'SignedOut',
    schema: SignedOut,
    description: 'The session without its user',
    example: { ...EXAMPLE, name: null, role: null, organizations: null, via: null, expiresAt: null, continueAt: null },
  },
  problems: ['forbidden'],
  async handle({ request, principal }, context: AccessContext) {
    const access = accessOf(context);
    const signedIn = access.signedInOf(request);
    await access.endSession(responseOf(request));
    const continueAt = signedIn === null ? null : ((await context.openId?.endAddress(signedIn, request)) ?? null);
    return { body: { ...sessionOf(request, access.isRequired ? VISITOR : principal, context), continueAt } };
  },
});

export const changeOwnPassword = jsonOperation({
  id: 'changeOwnPassword',
  shows: 'accounts',
  path: '/api/v1/session/password',
  method: 'put',
  tag: 'access',
  scope: 'server',
  summary: 'Change your own password',
  description:
    'All other sessions of the account end. A password has at least 12 characters and must not be easy to guess. Special characters are not required.',
  body: {
    name: 'PasswordChange',
    schema: z.strictObject({ current: Password, password: Password }),
    example: { current: 'kiwi garden lamp', password: 'seven quiet otters' },
  },
  answer,
  problems: ['unauthenticated', 'wrong_password', 'forbidden', 'too_many_attempts'],
  async handle({ request, principal, body }, context: AccessContext) {
    const access = accessOf(context);
    const { account } = ownAccount(access, request);
    await access.changeOwnPassword(request, account, body);
    return { body: sessionOf(request, principal, context) };
  },
});

export const createFirstAccount = jsonOperation({
  id: 'createFirstAccount',
  shows: 'accounts',
  path: '/api/v1/first-account',
  method: 'post',
  tag: 'access',
  scope: 'server',
  isPublic: true,
  summary: 'Create the first account, an administrator, and sign it in',
  description:
    'If sign-in is required and there is no account, FTL prints a link at startup: `/sign-in#first-account=CODE`. The code is valid until there is an account, or until FTL stops.',
  body: {
    name: 'FirstAccount',
    schema: z.strictObject({ code: z.string().min(1).max(128), name: AccountName, password: Password }),
    example: { code: 'q0xJ9…', name: 'ann.meyer', password: 'kiwi garden lamp' },
  },
  answer,
  problems: ['forbidden', 'account_exists', 'too_many_attempts'],
  async handle({ request, body }, context: AccessContext) {
    const { principal } = await accessOf(context).createFirstAccount(responseOf(request), body);
    return { body: sessionOf(request, principal, context) };
  },
});

function sessionOf(
  request: Request,
  principal: Principal,
  { access, options }: AccessContext,
): Frozen<z.infer<typeof Session>> {
  const { name, accountId, role = 'reader', visibility, networks, contents = false, isAnonymous } = principal;
  const signedIn = access?.signedInOf(request) ?? null;
  const isRequired = access?.isRequired ?? options.authorize !== undefined;
  const isVisitor = isRequired && isAnonymous === true;
  const hasAccounts = access?.accounts.hasAny() ?? false;
  return {
    name: isAnonymous === true ? null : name,
    ...(accountId !== undefined && { accountId }),
    role: isVisitor ? null : role,
    organizations: visibility?.organizations ?? null,
    channels: visibility?.channels ?? null,
    networks: networks ?? null,
    contents,
    ...(mayReadRawLogs(principal) && { rawLogs: true }),
    via: signedIn?.via ?? null,
    hasPassword: signedIn !== null && signedIn.account !== null,
    expiresAt: isoTimeOrNull(signedIn?.expires ?? null),
    ...(optionNames() && { optionNames: optionNames() }),
    signIn: {
      isRequired,
      isOpenToOthers: !isRequired && (principal === ANYBODY || !isLoopback(options.host ?? '127.0.0.1')),
      isFirstAccountMissing: access?.firstAccountCode != null,
      methods: [
        ...(hasAccounts ? [{ method: 'password', title: null, path: null } as const] : []),
        ...(access?.others ?? []),
      ],
    },
  };
}
