import type { KeyName } from '../../../../trace/keys/keyHistory.ts';
import { blockPath, blocksPath, incidentPath, keyPath, searchPath } from '../../../../trace/pagePaths.ts';

/** Addresses of pages, for links between them. Those of transactions and nodes are in `api/client.ts`. */

export { blockPath, blocksPath, incidentPath, keyPath, searchPath };

/** The heat map of a search, with its matches or the slowest of them compared with the rest. */
export const latencyPath = (text: string, select: 'search' | 'slowest'): string =>
  `/latency?${new URLSearchParams({ ...(text !== '' && { q: text }), select })}`;

export function channelPath(channel: string): string {
  return `/channels/${encodeURIComponent(channel)}`;
}

export function organizationPath(msp: string): string {
  return `/organizations/${encodeURIComponent(msp)}`;
}

/** The page of a client. @param id `MSP/name` */
export function identityPath(id: string): string {
  const slash = id.indexOf('/');
  return `/identities/${encodeURIComponent(id.slice(0, slash))}/${encodeURIComponent(id.slice(slash + 1))}`;
}

export function certificatesPath(msp?: string): string {
  return msp === undefined ? '/certificates' : `/certificates?organization=${encodeURIComponent(msp)}`;
}

export const incidentsPath = (): string => '/incidents';

/** An incident as a document to print. */
export const incidentReportPath = (id: string): string => `/reports/incidents/${encodeURIComponent(id)}`;

/** The keys on which transactions conflict. Without a time range, the page uses the last selected range. */
export function conflictsPath(channel: string | null, range?: { readonly from: number; readonly to: number }): string {
  const params = new URLSearchParams({
    ...(channel !== null && { channel }),
    ...(range && { from: new Date(range.from).toISOString(), to: new Date(range.to).toISOString() }),
  }).toString();
  return params === '' ? '/conflicts' : `/conflicts?${params}`;
}

/** The page with the configuration findings. */
export const checksPath = (): string => '/checks';

/** The page of a custom rule. */
export const rulePath = (id: string): string => `/rules?${new URLSearchParams({ rule: id })}`;
/** The form for a rule with this search. */
export const newRulePath = (search: string): string => `/rules?${new URLSearchParams({ search })}`;

/** The list "Worth a look" on the dashboard, with its filters and a time range. */
export function worthALookPath(parameters: Readonly<Record<string, string | undefined>>): string {
  const given = Object.entries(parameters).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return `/dashboard?${new URLSearchParams(given)}#worth-a-look`;
}

export const auditPath = (): string => '/audit';

/** The user's own account, with its password and tokens. */
export const ownAccountPath = (): string => '/account';

/** All accounts, for administrators. */
export const accountsPath = (): string => '/accounts';

/** The audit trail, for administrators. */
export const auditTrailPath = (): string => '/audit-trail';

/** A transaction as a document to print; `-` replaces a missing channel. */
export function reportPath(channel: string, txId: string): string {
  return `/report/${encodeURIComponent(channel || '-')}/${encodeURIComponent(txId)}`;
}

/** For a trace from a file. */
export const traceFilePath = (): string => '/trace-file';

/** A printable report of a time range. Both days are inclusive, and in the page's time zone. */
export function periodReportPath(range?: { readonly from: string; readonly to: string }): string {
  return `/reports/period${range === undefined ? '' : `?${new URLSearchParams({ ...range })}`}`;
}

/** An organisation in a time range as a document to print. */
export const organizationReportPath = (msp: string): string => `/reports/organizations/${encodeURIComponent(msp)}`;

/** A transaction beside others. */
export function comparePath(channel: string, txId: string): string {
  return `/compare?tx=${encodeURIComponent(`${channel || '-'}/${txId}`)}`;
}

/** The history of a key as a document to print. */
export const keyReportPath = (name: KeyName): string => `/reports${keyPath(name)}`;

/** The list of keys, optionally limited to a prefix. */
export function keysPath(among: Partial<Record<'channel' | 'namespace' | 'prefix', string>> = {}): string {
  const params = new URLSearchParams(among).toString();
  return params === '' ? '/keys' : `/keys?${params}`;
}

/** The origin of the values that a transaction read, and the readers of the values that it wrote. */
export const provenancePath = (channel: string, txId: string): string =>
  `/provenance/${encodeURIComponent(channel)}/${encodeURIComponent(txId)}`;
