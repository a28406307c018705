import { joined } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Rights } from '../rights.ts';
import { LIMIT_KEYS, type OpenIdProvider, type RightsRule } from '#base/settings/openIdProvider.ts';
import { SignInRefused } from '../signInRefused.ts';
import { doubtAbout, givesAtLeast, type SentClaims } from './undecidedRules.ts';
import { type Claims, isVerified } from './verifiedClaims.ts';

const TEXTS = defineTexts('claimedRights', {
  anyValue: ['a value in the claim “{claim}”', '声明“{claim}”中有值'],
  noAccess: [
    'Your {title} account has no access to FTL. It needs {needed}. Ask the provider’s administrator.',
    '您在 {title} 的账户无权访问 FTL。需要满足：{needed}。请联系其管理员。',
  ],
  or: [', or ', '，或者'],
  onlyReference: [
    '{title} sent only a reference in place of the claim “{claim}”, so FTL cannot determine your rights. Microsoft Entra ID does this for members of more than 200 groups (groups overage). Ask the provider’s administrator to send only the groups that are assigned to the application, or to use app roles.',
    '{title} 只发送了引用，而没有发送声明“{claim}”，因此 FTL 无法确定您的权限。当用户所属的组超过 200 个时，Microsoft Entra ID 会这样做（组超额，groups overage）。请联系其管理员，只发送分配给该应用程序的组，或改用应用角色。',
  ],
  notVerified: [
    '{title} does not say whether it has verified the claim “{claim}”, so FTL cannot determine your rights. Ask your FTL administrator to use another claim, or to set assumeVerified if users cannot change this claim themselves.',
    '{title} 没有说明是否已验证声明“{claim}”，因此 FTL 无法确定您的权限。请联系 FTL 的管理员改用其他声明；如果用户无法自行更改该声明，也可以设置 assumeVerified。',
  ],
  claim: ['the claim “{name}”', '有声明“{name}”'],
  valueInClaim: ['“{value}” in the claim “{name}”', '声明“{name}”中有“{value}”'],
  verified: ['{rule}, verified by the provider', '{rule}（须经提供方验证）'],
  notSent: ['{rule}, which the provider did not send', '{rule}（提供方没有发送该声明）'],
});

/**
 * Returns the rights of somebody with these claims.
 * @throws SignInRefused which says what claim is missing, or why a rule cannot be decided
 */
export function claimedRights(sent: SentClaims, provider: OpenIdProvider): Rights {
  const { claims } = sent;
  const { title, rights } = provider;
  const missing: Text[] = [];
  const undecided: { readonly rule: RightsRule; readonly key: (typeof LIMIT_KEYS)[number] }[] = [];
  const valuesOf = (claim: string, wanted: string | null = null) => usableValues(claims, claim, wanted, provider);
  const doubts: { readonly rule: RightsRule; readonly refusal: SignInRefused }[] = [];
  for (const rule of rights) {
    const isMatch = rule.claim === null || valuesOf(rule.claim, rule.value).length > 0;
    const doubt = doubtAbout(rule, isMatch, sent, title);
    if (doubt !== null) {
      doubts.push({ rule, refusal: doubt });
      continue;
    }
    if (!isMatch) {
      missing.push(describeRule(claims, rule));
      continue;
    }
    const limits = [rule.organizations, rule.channels, rule.networks].map((limit) =>
      limit === null || 'length' in limit ? limit : valuesOf(limit.claim),
    );
    const absent = LIMIT_KEYS.filter((_key, at) => limits[at]?.length === 0);
    // A missing claim must not lift a limit. After a rule was skipped for a missing claim, a rule without that limit applies only if it
    // tests a claim and the skipped rule tests none.
    if (undecided.some((one) => rule[one.key] === null && (one.rule.claim !== null || rule.claim === null))) {
      continue;
    }
    if (absent.length === 0) {
      const narrower = doubts.find((skipped) => !givesAtLeast(skipped.rule, rule));
      if (narrower !== undefined) {
        throw narrower.refusal;
      }
      const [organizations = null, channels = null, networks = null] = limits;
      const named = networks?.map((name) => (name === '-' ? null : name)) ?? null;
      const contents = rule.contents === true && { contents: true };
      return {
        role: rule.role,
        organizations,
        channels,
        networks: named,
        ...contents,
        ...(rule.rawLogs === true && { rawLogs: true }),
      } as Rights;
    }
    for (const key of absent) {
      undecided.push({ rule, key });
      const { claim } = rule[key] as { readonly claim: string };
      missing.push(TEXTS.anyValue({ claim }));
    }
  }
  const needs = [...new Map(missing.map((one) => [JSON.stringify(one), one])).values()];
  throw doubts[0]?.refusal ?? new SignInRefused(403, TEXTS.noAccess({ title, needed: joined(needs, TEXTS.or()) }));
}

/** The texts in a claim. A name with dots, such as `realm_access.roles`, can also be a path. */
export function claimValues(claims: Claims, name: string): string[] {
  const value = name in claims ? claims[name] : valueAt(claims, name.split('.'));
  return (Array.isArray(value) ? value : [value])
    .filter((one) => ['string', 'number', 'boolean'].includes(typeof one) && one !== '')
    .map(String);
}

function valueAt(claims: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (value, key) =>
      typeof value === 'object' && value !== null && Object.hasOwn(value, key)
        ? (value as Record<string, unknown>)[key]
        : undefined,
    claims,
  );
}

/**
 * The values of a claim on which rights may depend.
 *
 * @param wanted only this value; null for all
 * @throws SignInRefused if they are unknown. Skipping the rule would be a guess, and a later rule may give more rights.
 */
function usableValues(claims: Claims, claim: string, wanted: string | null, provider: OpenIdProvider): string[] {
  const { title, assumesVerified = false } = provider;
  const sent = claimValues(claims, claim);
  if (sent.length === 0 && isLeftOut(claims, claim)) {
    throw new SignInRefused(403, TEXTS.onlyReference({ title, claim }));
  }
  const values = sent.filter((value) => wanted === null || value === wanted);
  const verified = isVerified(claims, claim);
  if (values.length > 0 && verified === null && !assumesVerified) {
    throw new SignInRefused(403, TEXTS.notVerified({ title, claim }));
  }
  return verified === false ? [] : values;
}

/** Whether the provider has the claim and did not send it: a distributed claim of OpenID Connect, or `hasgroups` of Microsoft Entra ID. */
function isLeftOut(claims: Claims, claim: string): boolean {
  const hasGroups = claim === 'groups' && claimValues(claims, 'hasgroups').includes('true');
  return hasGroups || valueAt(claims, ['_claim_names', claim]) !== undefined;
}

function describeRule(claims: Claims, { claim, value }: RightsRule): Text {
  const isSent = claim !== null && claimValues(claims, claim).length > 0;
  const name = claim ?? '';
  const rule = value === null ? TEXTS.claim({ name }) : TEXTS.valueInClaim({ name, value });
  if (isSent && isVerified(claims, claim) === false) {
    return TEXTS.verified({ rule });
  }
  return isSent ? rule : TEXTS.notSent({ rule });
}
