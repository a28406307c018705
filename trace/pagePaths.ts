import type { KeyName } from './keys/keyHistory.ts';

/** Addresses of the pages that the backend also links to. */

/** The page of one trace; `-` replaces a missing channel, as for `JoinChain`. */
export function tracePath(channel: string | undefined, txId: string): string {
  return channel === undefined
    ? `/trace/${encodeURIComponent(txId)}`
    : `/trace/${encodeURIComponent(channel || '-')}/${encodeURIComponent(txId)}`;
}

/** @param text as in the search box, such as `state:invalid since:1h` */
export const searchPath = (text = ''): string =>
  `/transactions${text && `?q=${encodeURIComponent(text.toWellFormed())}`}`;

export const incidentPath = (id: string): string => `/incidents/${encodeURIComponent(id)}`;

/** The history of a key. The key is a parameter, because browsers and proxies change `/`, `\` and `..` in a path. */
export const keyPath = ({ channel, namespace, collection, key }: KeyName): string =>
  `/keys/${encodeURIComponent(channel)}/${encodeURIComponent(namespace)}?${new URLSearchParams({ ...(collection !== undefined && { collection }), key }).toString()}`;
