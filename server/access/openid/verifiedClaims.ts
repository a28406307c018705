export type Claims = Readonly<Record<string, unknown>>;

/** At many providers, users can enter these claims themselves. Another claim says whether the provider has verified them. */
const VERIFIED_BY: ReadonlyMap<string, string> = new Map([
  ['email', 'email_verified'],
  ['phone_number', 'phone_number_verified'],
]);

/** The claims of the ID token and of the userinfo endpoint together. Those of the ID token have priority. */
export function mergeClaims(ofIdToken: Claims, ofUserinfo: Claims): Claims {
  const merged = { ...ofUserinfo, ...ofIdToken };
  for (const [claim, flag] of VERIFIED_BY) {
    // If the two values differ, keep the ID token's flag, because a flag applies only to the value that was sent with it.
    if (claim in ofIdToken && claim in ofUserinfo && ofIdToken[claim] !== ofUserinfo[claim]) {
      merged[flag] = ofIdToken[flag];
    }
  }
  return merged;
}

/** Whether the provider has verified the claim; null if it does not say. True for claims that need no verification. */
export function isVerified(claims: Claims, claim: string): boolean | null {
  const flag = VERIFIED_BY.get(claim);
  const value = flag === undefined ? true : (claims[flag] ?? null);
  // Some providers send the flag as text.
  return value === null ? null : value === true || value === 'true';
}
