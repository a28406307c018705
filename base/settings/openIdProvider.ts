import type { Role } from './roles.ts';

/** How a client can send its secret, in the order in which FTL tries them. */
export const CLIENT_AUTHENTICATIONS = ['client_secret_basic', 'client_secret_post'] as const;
export type ClientAuthentication = (typeof CLIENT_AUTHENTICATIONS)[number];

/** An OpenID Connect provider whose users can sign in. */
export interface OpenIdProvider {
  /** Appears in this provider's sign-in URLs and in its users' names. */
  readonly name: string;
  /** The display name. */
  readonly title: string;
  readonly issuer: string;
  readonly clientId: string;
  /** Null for a public client. */
  readonly clientSecret: string | null;
  /** By default, FTL tries the methods that the provider lists until one is accepted. */
  readonly clientAuthentication?: ClientAuthentication | undefined;
  readonly scopes: readonly string[];
  /** The claim with a person's name. By default, `preferred_username`, then `email`. */
  readonly nameClaim: string | null;
  readonly rights: readonly RightsRule[];
  /** Whether rules may use `email` and `phone_number` if the provider does not say whether it has verified them. Defaults to false. */
  readonly assumesVerified?: boolean | undefined;
  /** Milliseconds after which people have to sign in again, so that changed claims take effect. */
  readonly sessionMs: number;
  /** Whether signing out ends the provider's session too. */
  readonly endsProviderSession: boolean;
  /** Whether the provider sends the browser back after signing out. By default, it does if it accepts FTL's address. */
  readonly returnsAfterSignOut?: boolean | undefined;
}

export const LIMIT_KEYS = ['organizations', 'channels', 'networks'] as const;

/** The allowed values, or the claim that contains them. Null allows everything. */
export type Limit<T extends string | null = string> = readonly T[] | { readonly claim: string } | null;

/** The rights of users whose claim has this value. The first rule that matches applies. */
export interface RightsRule {
  /** Null: the rule matches everybody. */
  readonly claim: string | null;
  /** Null: any value. */
  readonly value: string | null;
  readonly role: Role;
  readonly organizations: Limit;
  readonly channels: Limit;
  readonly networks: Limit<string | null>;
  /** The right to see the contents of transactions. Defaults to false. */
  readonly contents?: boolean | undefined;
  /** Whether the rule grants the right to read raw logs. */
  readonly rawLogs?: boolean | undefined;
}
