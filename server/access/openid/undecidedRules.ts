import { isDeepStrictEqual } from 'node:util';
import { LIMIT_KEYS, type Limit, type RightsRule } from '#base/settings/openIdProvider.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { hasRole } from '../../http/principal.ts';
import { SignInRefused } from '../signInRefused.ts';
import { isGroupNameAmongIds } from './microsoft.ts';
import { type Claims, isVerified } from './verifiedClaims.ts';

// FTL cannot always tell whether a rule matches. It may skip such a rule only if the person gains nothing by that.

const TEXTS = defineTexts('undecidedRules', {
  noUserinfo: [
    'The userinfo endpoint of {title} failed, and the ID token alone does not settle the claim “{claim}”, so FTL cannot determine your rights. Try again later, or ask the provider’s administrator to add the claim to the ID token. FTL’s log has the reason.',
    '{title} 的 userinfo 端点请求失败，仅凭 ID 令牌无法确定声明“{claim}”，因此 FTL 无法确定您的权限。请稍后重试，或请提供方的管理员将该声明加入 ID 令牌。FTL 的日志中有原因。',
  ],
  objectIds: [
    '{title} sends the object IDs of groups, but a rule of FTL has the name “{name}”, so FTL cannot determine your rights. Ask your FTL administrator to write the group’s object ID in the rule, or to use app roles.',
    '{title} 发送的是组的对象 ID，而 FTL 的规则中写的是名称“{name}”，因此 FTL 无法确定您的权限。请联系 FTL 的管理员，在规则中改用该组的对象 ID，或改用应用角色。',
  ],
});

export interface SentClaims {
  readonly claims: Claims;
  /** The userinfo endpoint has failed, so the person may have further claims. */
  readonly isPartial?: boolean;
}

/**
 * Explains why FTL cannot tell whether or how a rule applies. Returns null if it can.
 * @param isMatch whether the claims that were sent pass the rule's test
 */
export function doubtAbout(
  rule: RightsRule,
  isMatch: boolean,
  { claims, isPartial = false }: SentClaims,
  title: string,
): SignInRefused | null {
  if (isGroupNameAmongIds(claims, rule.claim, rule.value)) {
    return new SignInRefused(403, TEXTS.objectIds({ title, name: rule.value ?? '' }));
  }
  const limits = isMatch ? LIMIT_KEYS.map((key) => claimOf(rule[key])) : [];
  const open = [rule.claim, ...limits]
    .filter((claim) => claim !== null)
    .find((claim) => isPartial && !isSettled(claims, claim));
  return open === undefined ? null : new SignInRefused(502, TEXTS.noUserinfo({ title, claim: open }));
}

/** Whether a rule gives at least the rights of another rule, whatever a person's claims are. */
export function givesAtLeast(rule: RightsRule, other: RightsRule): boolean {
  return (
    hasRole(rule.role, other.role) &&
    (['contents', 'rawLogs'] as const).every((right) => rule[right] === true || other[right] !== true) &&
    LIMIT_KEYS.every((key) => allowsAtLeast(rule[key], other[key]))
  );
}

function allowsAtLeast(limit: Limit<string | null>, other: Limit<string | null>): boolean {
  return limit !== null && other !== null && 'length' in limit && 'length' in other
    ? other.every((value) => limit.includes(value))
    : limit === null || isDeepStrictEqual(limit, other);
}

const claimOf = (limit: Limit<string | null>): string | null =>
  limit !== null && 'claim' in limit ? limit.claim : null;

/** The ID token's claims have priority, so the userinfo endpoint can only add a claim, or say whether a claim is verified. */
function isSettled(ofIdToken: Claims, claim: string): boolean {
  const [outermost = claim] = claim.split('.');
  return (claim in ofIdToken || outermost in ofIdToken) && isVerified(ofIdToken, claim) !== null;
}
