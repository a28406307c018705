import { z } from 'zod';
import { SIGN_IN_METHODS, TOKEN_SCOPES } from './signedIn.ts';
import { ROLES } from '#base/settings/roles.ts';

const MAX_NAMES = 1000;
const names = z.array(z.string().min(1).max(249)).max(MAX_NAMES).nullable();

export const Role = z.enum(ROLES);
export const AccountName = z.string().min(1).max(64);
/** The schema is lenient, because the rules for new passwords explain why a password cannot be used. */
export const Password = z.string().min(1).max(1024).meta({ format: 'password' });

/** The limits that define which part of the networks a user may see. */
export const Limits = {
  organizations: names.describe('MSP IDs of the organisations whose transactions are visible; null for all'),
  channels: names.describe('Visible channels; null for all'),
  networks: z
    .array(z.string().min(1).max(40).nullable())
    .max(MAX_NAMES)
    .nullable()
    .describe('Names of the visible networks, or null for all. A null item is the unnamed network'),
};

export const ContentsRight = z
  .boolean()
  .describe('The right to see and search the contents of transactions, within the limits. No role includes it');

export const RawLogsRight = z
  .boolean()
  .optional()
  .describe('The right to read raw logs. Absent means no. No role includes it, and it cannot be combined with limits');

export const UserAccount = z.object({
  name: AccountName,
  role: Role,
  ...Limits,
  contents: ContentsRight,
  rawLogs: RawLogsRight,
  isDisabled: z.boolean(),
  createdAt: z.iso.datetime(),
  lastSignInAt: z.iso.datetime().nullable(),
  sessions: z.int().describe('Number of open sessions'),
  tokens: z.int().describe('Number of valid tokens'),
  version: z.string().describe('Changes with the role, the limits, the rights and `isDisabled`. Send it as `seen`'),
});

export const Session = z.object({
  name: z.string().nullable().describe('Null if nobody is signed in'),
  accountId: z.string().optional().describe('Tells this account from others that have or had the same name'),
  role: Role.nullable().describe('What this client may do; null if it has to sign in first'),
  ...Limits,
  contents: ContentsRight,
  rawLogs: RawLogsRight,
  via: z
    .enum([...SIGN_IN_METHODS, 'token'])
    .nullable()
    .describe('How the client signed in; null if it did not'),
  hasPassword: z.boolean().describe('Whether this is an account of FTL, with a password that can be changed here'),
  expiresAt: z.iso.datetime().nullable(),
  optionNames: z
    .record(z.string(), z.string())
    .optional()
    .describe('If the Helm chart runs FTL: the value that replaces each flag'),
  signIn: z.object({
    isRequired: z.boolean().describe('Whether clients have to sign in'),
    isOpenToOthers: z
      .boolean()
      .describe('Whether other machines can use this FTL without signing in. Pages should show a warning if so'),
    isFirstAccountMissing: z
      .boolean()
      .describe('Whether the link that FTL printed at startup is needed to create the first account'),
    methods: z.array(
      z.object({
        method: z.enum(SIGN_IN_METHODS),
        title: z.string().nullable().describe('The name of the OpenID provider, for example'),
        path: z.string().nullable().describe('Where the browser has to go; null for `password`, which uses this API'),
      }),
    ),
  }),
});

export const SignedOut = Session.extend({
  continueAt: z.url().nullable().describe('Where the browser can also end the session of the OpenID provider'),
});

export const Token = z.object({
  id: z.int(),
  account: AccountName.describe('The account whose rights the token has, limited by its scope'),
  label: z.string(),
  scope: z.enum(TOKEN_SCOPES),
  contents: z.boolean().describe('Whether it may see the contents of transactions, as long as its account may'),
  rawLogs: z.boolean().optional().describe('Whether it may read raw logs, as long as its account may. Absent means no'),
  createdAt: z.iso.datetime(),
  expiresAt: z.iso.datetime(),
  lastUsedAt: z.iso.datetime().nullable().describe('Accurate to one minute'),
});

export const OpenSession = z.object({
  name: z.string(),
  hasAccount: z
    .boolean()
    .describe('Whether it is an account of FTL. Otherwise another system authenticated the person'),
  via: z.enum(SIGN_IN_METHODS),
  startedAt: z.iso.datetime(),
  lastUsedAt: z.iso.datetime().describe('Accurate to one minute'),
  expiresAt: z.iso.datetime(),
});
