import type { ServerMetadata } from 'openid-client';
import { z } from 'zod';
import type { Claims } from './verifiedClaims.ts';

// The ways in which Microsoft Entra ID and AD FS differ from other providers.

/**
 * Whether the provider is Entra ID or AD FS, whose userinfo endpoints add nothing to the ID token. Entra's is on another host, which a
 * firewall may block, and AD FS refuses its own access tokens there.
 */
export function hasAllClaimsInIdToken(server: ServerMetadata): boolean {
  return 'msgraph_host' in server || 'microsoft_multi_refresh_token' in server;
}

const isObjectId = (value: unknown): boolean => z.guid().safeParse(value).success;

/** Whether a rule has the name of a group, although Entra ID has sent object IDs, as it does by default. Only its tokens have `tid`. */
export function isGroupNameAmongIds({ tid, groups }: Claims, claim: string | null, value: string | null): boolean {
  const hasIds = tid !== undefined && Array.isArray(groups) && groups.length > 0 && groups.every(isObjectId);
  return hasIds && claim === 'groups' && value !== null && !isObjectId(value);
}
