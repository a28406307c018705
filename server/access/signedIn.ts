import type { Principal } from '../http/principal.ts';
import type { Rights } from './rights.ts';

export const SIGN_IN_METHODS = ['password', 'openid', 'certificate'] as const;
export type SignInMethod = (typeof SIGN_IN_METHODS)[number];

/** The scopes of tokens. A token has only the rights that both its scope and its account grant. */
export const TOKEN_SCOPES = ['metrics', 'read', 'operate', 'administer'] as const;
export const LONGEST_TOKEN_DAYS = 730;
export type TokenScope = (typeof TOKEN_SCOPES)[number];

/** Somebody whom another system authenticates, and who has no account here. */
export interface ExternalIdentity extends Rights {
  /** The URL of the OpenID provider, or the distinguished name of the CA. */
  readonly issuer: string;
  /** The stable ID that the issuer never assigns to anybody else. */
  readonly subject: string;
  /** The name that pages, decisions and the audit trail show. */
  readonly name: string;
}

/** The authenticated sender of a request. */
export interface SignedIn {
  readonly principal: Principal;
  readonly rights: Rights;
  /** Name of the local account; null for an external identity and for the token in `metricsTokenFile`. */
  readonly account: string | null;
  readonly via: SignInMethod | 'token';
  /** The provider that authenticated an external identity. */
  readonly issuer?: string;
  /** Null for sessions. */
  readonly scope: TokenScope | null;
  /** Milliseconds since 1970; null if it does not expire. */
  readonly expires: number | null;
  /** Hash of the session's cookie; null for tokens. */
  readonly session: Buffer | null;
}
