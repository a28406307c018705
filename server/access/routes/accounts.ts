import { z } from 'zod';
import { accountAnswer } from './answers.ts';
import { type AccessContext, accessOf, requireAdministrator } from './context.ts';
import { AccountName, ContentsRight, Limits, Password, RawLogsRight, Role, UserAccount } from '../schemas.ts';
import { jsonOperation } from '../../http/operation.ts';
import { seenField, seenQuery } from '../../http/seenVersion.ts';

const EXAMPLE: z.infer<typeof UserAccount> = {
  name: 'ann.meyer',
  role: 'operator',
  organizations: ['Org1MSP'],
  channels: null,
  networks: null,
  contents: false,
  isDisabled: false,
  createdAt: '2026-11-20T09:30:00.000Z',
  lastSignInAt: '2026-11-21T08:12:05.310Z',
  sessions: 1,
  tokens: 0,
  version: '7be01c54a9d3f268',
};
const { role, organizations, channels, networks } = EXAMPLE;
const answer = { name: 'Account', schema: UserAccount, description: 'The account', example: EXAMPLE };
const AccountList = z.object({ items: z.array(UserAccount) });
const ByName = z.strictObject({ name: AccountName });
const exampleParams = { name: 'ann.meyer' };
const VERSION = '`version` of the account';
const Settings = z.strictObject({
  role: Role,
  ...Limits,
  contents: ContentsRight,
  rawLogs: RawLogsRight,
  isDisabled: z.boolean(),
  seen: seenField(VERSION),
});
const CHANGE_PROBLEMS = ['unauthenticated', 'forbidden', 'account_not_found', 'decided_meanwhile'] as const;

export const listAccounts = jsonOperation({
  id: 'listAccounts',
  shows: 'accounts',
  path: '/api/v1/accounts',
  tag: 'access',
  scope: 'server',
  summary: 'All accounts',
  description: 'Only administrators can manage accounts.',
  answer: {
    name: 'AccountList',
    schema: AccountList,
    description: 'The accounts, sorted by name',
    example: { items: [EXAMPLE] },
  },
  problems: ['unauthenticated', 'forbidden'],
  async handle({ principal }, context: AccessContext) {
    requireAdministrator(principal);
    return { body: { items: accessOf(context).accounts.list().map(accountAnswer) } };
  },
});

export const addAccount = jsonOperation({
  id: 'addAccount',
  shows: 'accounts',
  path: '/api/v1/accounts',
  method: 'post',
  tag: 'access',
  scope: 'server',
  summary: 'Add an account',
  description: 'Names are case-insensitive. Administrators cannot be limited to organisations, channels or networks.',
  body: {
    name: 'NewAccount',
    schema: z.strictObject({
      name: AccountName,
      password: Password,
      role: Role,
      organizations: Limits.organizations.default(null),
      channels: Limits.channels.default(null),
      networks: Limits.networks.default(null),
      contents: ContentsRight.default(false),
      rawLogs: RawLogsRight,
    }),
    example: { name: 'ann.meyer', password: 'kiwi garden lamp', role, organizations },
  },
  answer,
  problems: ['unauthenticated', 'forbidden', 'account_exists'],
  async handle({ request, principal, body }, context: AccessContext) {
    requireAdministrator(principal);
    const access = accessOf(context);
    return { body: accountAnswer(await access.accounts.add(access.actorOf(request), body)) };
  },
});

export const updateAccount = jsonOperation({
  id: 'updateAccount',
  shows: 'accounts',
  path: '/api/v1/accounts/{name}',
  method: 'patch',
  tag: 'access',
  scope: 'server',
  summary: 'Change the role or the limits of an account, or disable it',
  description:
    'Settings that the body omits stay as they are. If anything changes, the sessions of the account end. Tokens of a disabled account do not work.',
  params: ByName,
  exampleParams,
  body: { name: 'AccountChange', schema: Settings.partial(), example: { isDisabled: true } },
  answer,
  problems: [...CHANGE_PROBLEMS, 'last_administrator'],
  async handle({ request, principal, params, body: { seen, ...change } }, context: AccessContext) {
    requireAdministrator(principal);
    const access = accessOf(context);
    return { body: accountAnswer(await access.accounts.change(access.actorOf(request), params.name, change, seen)) };
  },
});

export const changeAccount = jsonOperation({
  id: 'changeAccount',
  shows: 'accounts',
  path: '/api/v1/accounts/{name}',
  method: 'put',
  tag: 'access',
  scope: 'server',
  summary: 'Replace all settings of an account',
  description:
    'Without `seen`, this undoes what others have changed since you read the account. `PATCH` changes single settings.',
  params: ByName,
  exampleParams,
  body: {
    name: 'AccountSettings',
    schema: Settings.extend({ contents: ContentsRight.default(false) }),
    example: { role, organizations, channels, networks, contents: false, isDisabled: false },
  },
  answer,
  problems: [...CHANGE_PROBLEMS, 'last_administrator'],
  async handle({ request, principal, params, body: { seen, rawLogs = false, ...others } }, context: AccessContext) {
    requireAdministrator(principal);
    const access = accessOf(context);
    const settings = { ...others, rawLogs };
    return { body: accountAnswer(await access.accounts.change(access.actorOf(request), params.name, settings, seen)) };
  },
});

export const removeAccount = jsonOperation({
  id: 'removeAccount',
  shows: 'accounts',
  path: '/api/v1/accounts/{name}',
  method: 'delete',
  tag: 'access',
  scope: 'server',
  summary: 'Remove an account with its sessions and tokens',
  description: 'Its entries in the audit trail and its decisions are kept. Returns the removed account.',
  params: ByName,
  exampleParams,
  query: seenQuery(VERSION),
  answer,
  problems: [...CHANGE_PROBLEMS, 'last_administrator'],
  async handle({ request, principal, params: { name }, query: { seen } }, context: AccessContext) {
    requireAdministrator(principal);
    const access = accessOf(context);
    return { body: accountAnswer(await access.accounts.remove(access.actorOf(request), name, seen)) };
  },
});

export const setPassword = jsonOperation({
  id: 'setPassword',
  shows: 'accounts',
  path: '/api/v1/accounts/{name}/password',
  method: 'put',
  tag: 'access',
  scope: 'server',
  summary: 'Set the password of an account',
  description: 'All its sessions end.',
  params: ByName,
  exampleParams,
  body: {
    name: 'NewPassword',
    schema: z.strictObject({ password: Password, seen: seenField(VERSION) }),
    example: { password: 'seven quiet otters' },
  },
  answer,
  problems: CHANGE_PROBLEMS,
  async handle({ request, principal, params: { name }, body: { password, seen } }, context: AccessContext) {
    requireAdministrator(principal);
    const access = accessOf(context);
    await access.accounts.setPassword(access.actorOf(request), name, password, { seen });
    return { body: accountAnswer(access.accounts.get(name)) };
  },
});
