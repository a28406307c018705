import { z } from 'zod';
import { CLIENT_AUTHENTICATIONS, LIMIT_KEYS } from '#base/settings/openIdProvider.ts';
import { ROLES } from '#base/settings/roles.ts';
import { splitList } from '#base/settings/typedList.ts';

/** Detects a key after a full-width comma, because YAML reads `a，channels：b` as one text, and the entry would lose that key. */
const SWALLOWED_KEY = /[，、；]\s*(claim|value|role|organizations|channels|networks|contents|rawLogs)\s*[:：]/;
const Name = z
  .string()
  .min(1)
  .refine(
    (text) => !SWALLOWED_KEY.test(text),
    'contains another key. Write the comma and the colon in ASCII: `, ` and `: `',
  );
const Texts = z
  .array(Name)
  .overwrite((texts) => texts.flatMap(splitList))
  .min(1);
/** Lists and long numbers, which YAML rounds, are refused: the rule would never match, and a later rule may grant more rights. */
const ONE_VALUE = 'must be one value. Write a rule for each value, and a long number in quotes';
const ClaimValue = z.union(
  [Name, z.number().refine((value) => Math.abs(value) <= Number.MAX_SAFE_INTEGER, ONE_VALUE), z.boolean()],
  ONE_VALUE,
);
const Limit = z.union([Texts, z.strictObject({ claim: Name })], 'must be a list, or {claim: NAME}').optional();

const Rule = z
  .strictObject({
    claim: Name.optional(),
    value: z
      .preprocess((value) => (Array.isArray(value) && value.length === 1 ? value[0] : value), ClaimValue)
      .transform(String)
      .optional(),
    role: z.enum(ROLES),
    organizations: Limit,
    channels: Limit,
    networks: Limit,
    contents: z.boolean().optional().describe('Whether these users may see the contents of transactions.'),
    rawLogs: z.boolean().optional().describe('Whether these users may read raw logs. Ignored if they have limits.'),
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

/** Whether an earlier rule matches all users of a later rule, and lacks one of the later rule's limits. */
function overrides(earlier: z.output<typeof Rule>, later: z.output<typeof Rule>): boolean {
  return (
    (['claim', 'value'] as const).every((key) => earlier[key] === undefined || earlier[key] === later[key]) &&
    LIMIT_KEYS.every((key) => earlier[key] === undefined || Array.isArray(earlier[key])) &&
    LIMIT_KEYS.some((key) => earlier[key] === undefined && later[key] !== undefined)
  );
}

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
    rights: z
      .array(Rule)
      .min(1)
      .superRefine((rules, context) => {
        for (const [at, rule] of rules.entries()) {
          const first = rules.slice(0, at).findIndex((earlier) => overrides(earlier, rule));
          if (first >= 0) {
            const message = `its limits never apply, because entry ${first + 1} matches the same people first. Move it before that entry`;
            context.addIssue({ code: 'custom', path: [at], message });
          }
        }
      }),
    assumeVerified: z.boolean().default(false),
    session: z
      .string()
      .regex(/^[1-9]\d*(m|min|h|d)$/, 'a number with min, h or d, such as 12h')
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
    mspId: Name,
    msp: z.string().min(1).describe('MSP folder with the CA certificates and revocation lists.'),
    role: z.enum(ROLES).default('reader'),
    organizations: Texts.optional().describe(
      "What its members may see. By default, only their own organisation's data.",
    ),
    channels: Texts.optional(),
    networks: Texts.optional(),
    contents: z.boolean().optional().describe('Whether its members may see the contents of transactions.'),
    rawLogs: z.boolean().optional().describe('Whether these users may read raw logs. Ignored if they have limits.'),
    nodes: z.boolean().default(false).describe('Whether peers and orderers may sign in too.'),
  })
  .refine(
    ({ role, organizations, channels, networks }) =>
      role !== 'administrator' || (organizations ?? channels ?? networks) === undefined,
    { path: ['role'], message: 'administrators see everything: remove the organisations, channels and networks' },
  );
export type CertificateEntry = z.output<typeof CertificateEntry>;
