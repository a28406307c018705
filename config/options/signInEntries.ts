import { z } from 'zod';
import { CLIENT_AUTHENTICATIONS } from '#base/settings/openIdProvider.ts';
import { ROLES } from '#base/settings/roles.ts';

const Texts = z.array(z.string().min(1)).min(1);
const Limit = z
  .union([Texts, z.strictObject({ claim: z.string().min(1) })], 'must be a list, or {claim: NAME}')
  .optional();

const Rule = z
  .strictObject({
    claim: z.string().min(1).optional(),
    value: z.coerce
      .string()
      .min(1)
      .meta({ type: ['string', 'number', 'boolean'] })
      .optional(),
    role: z.enum(ROLES),
    organizations: Limit,
    channels: Limit,
    networks: Limit,
    contents: z.boolean().optional().describe('Whether they may see the contents of transactions.'),
  })
  .refine(({ claim, value }) => value === undefined || claim !== undefined, {
    path: ['value'],
    message: 'needs a `claim`',
  })
  .refine(
    ({ role, organizations, channels, networks }) =>
      role !== 'administrator' || (organizations ?? channels ?? networks) === undefined,
    { path: ['role'], message: 'administrators see everything: remove the organisations, channels and networks' },
  );

export const OpenIdEntry = z
  .strictObject({
    name: z.string().regex(/^[a-z0-9][a-z0-9-]{0,39}$/, 'use 1 to 40 lower-case letters, digits and hyphens'),
    title: z.string().min(1).max(80).optional(),
    issuer: z
      .url()
      .refine(isProtected, 'must begin with https://. Plain http:// is allowed only for a provider on this machine'),
    clientId: z.string().min(1),
    clientSecretFile: z.string().min(1).optional(),
    clientSecretEnvironment: z.string().min(1).optional(),
    clientAuthentication: z.enum(CLIENT_AUTHENTICATIONS).optional(),
    scopes: Texts.default(['openid', 'profile', 'email']),
    nameClaim: z.string().min(1).optional(),
    rights: z.array(Rule).min(1),
    assumeVerified: z.boolean().default(false),
    session: z
      .string()
      .regex(/^[1-9]\d*(m|h|d)$/, 'a number with m, h or d, such as 12h')
      .default('12h'),
    endProviderSession: z.boolean().default(true),
    returnAfterSignOut: z.boolean().optional(),
  })
  .refine(({ scopes }) => scopes.includes('openid'), { path: ['scopes'], message: 'must contain openid' })
  .refine((one) => one.clientSecretFile === undefined || one.clientSecretEnvironment === undefined, {
    path: ['clientSecretFile'],
    message: 'and clientSecretEnvironment cannot be used together',
  });

function isProtected(issuer: string): boolean {
  const url = URL.parse(issuer);
  return (
    url?.protocol === 'https:' || (url?.protocol === 'http:' && /^(localhost|127\..*|\[::1\])$/.test(url.hostname))
  );
}

export const CertificateEntry = z
  .strictObject({
    mspId: z.string().min(1),
    msp: z.string().min(1).describe('MSP folder with the CA certificates and revocation lists.'),
    role: z.enum(ROLES).default('reader'),
    organizations: Texts.optional().describe(
      'What its members may see. By default, the part of their own organisation.',
    ),
    channels: Texts.optional(),
    networks: Texts.optional(),
    contents: z.boolean().optional().describe('Whether its members may see the contents of transactions.'),
    nodes: z.boolean().default(false).describe('Whether peers and orderers may sign in too.'),
  })
  .refine(
    ({ role, organizations, channels, networks }) =>
      role !== 'administrator' || (organizations ?? channels ?? networks) === undefined,
    { path: ['role'], message: 'administrators see everything: remove the organisations, channels and networks' },
  );
export type CertificateEntry = z.output<typeof CertificateEntry>;
