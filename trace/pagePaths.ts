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

export const sumsPath = (q: string, groupBy: readonly string[], sum: string | null = null): string =>
  `/transactions?${new URLSearchParams({ q, groupBy: groupBy.join(','), ...(sum !== null && { sum }) }).toString()}`;

export const blocksPath = (channel: string): string => `/blocks/${encodeURIComponent(channel)}`;

export const blockPath = (channel: string, number: number): string => `${blocksPath(channel)}/${number}`;

export const incidentPath = (id: string): string => `/incidents/${encodeURIComponent(id)}`;

/** The history of a key. The key is a parameter, because browsers and proxies change `/`, `\` and `..` in a path. */
export const keyPath = ({ channel, namespace, collection, key }: KeyName): string =>
  `/keys/${encodeURIComponent(channel)}/${encodeURIComponent(namespace)}?${new URLSearchParams({ ...(collection !== undefined && { collection }), key }).toString()}`;

interface AssetPlace {
  readonly channel: string;
  readonly chaincode: string;
  /** The name of a mapping, or the mapping of an answer. Addresses do not name the default mapping of an answer. */
  readonly mapping?: string | { readonly name: string; readonly isAdditional?: true | undefined } | undefined;
}
type AssetParameters = Readonly<Record<string, string | undefined>>;

function withParameters(path: string, parameters: AssetParameters): string {
  const given = Object.entries(parameters).filter((entry): entry is [string, string] => entry[1] !== undefined);
  const search = new URLSearchParams(given).toString();
  return `${path}${search && `?${search}`}`;
}

const belowAssets = ({ channel, chaincode, mapping }: AssetPlace, page: string, parameters: AssetParameters): string =>
  withParameters(`/assets/${encodeURIComponent(channel)}/${encodeURIComponent(chaincode)}${page}`, {
    mapping: typeof mapping === 'object' ? mapping.isAdditional && mapping.name : mapping,
    ...parameters,
  });

/** The records of a chaincode, their changes or their life cycle, with the parameters of the API. Tables shows the first two as questions. */
export const statePath = ({ channel, chaincode }: AssetPlace, parameters: AssetParameters = {}): string =>
  withParameters('/state', { channel, chaincode, ...parameters });

/** A question about the tables of chaincodes, with its answer. Without one, the list of tables. */
export const questionPath = (question?: object): string =>
  withParameters('/tables', { question: question && JSON.stringify(question) });

/** The file of a case or party: every step that contains exactly this value, in all chaincodes and channels. */
export const casePath = (value: string): string => withParameters('/case', { value });

export const dashboardPath = ({ from, to }: { readonly from: string; readonly to: string }): string =>
  withParameters('/dashboard', { from, to });

/** The releases and settings of the nodes. `node` comes first, `name` is a part of a setting's name, and `at` is a time in ISO 8601. */
export const settingsPath = (choice: Readonly<Partial<Record<'node' | 'name' | 'at', string | undefined>>>): string =>
  withParameters('/settings', choice);

/** The list of the tables of a chaincode. */
export const tablesPath = (chaincode: string): string => withParameters('/tables', { find: chaincode });

/** The assets of a chaincode, with their holders and transfers. */
export const assetPath = (place: AssetPlace, parameters: AssetParameters = {}): string =>
  belowAssets(place, '', parameters);

/** @param account the ID that the chaincode uses */
export const statementPath = (place: AssetPlace, account: string, parameters: AssetParameters = {}): string =>
  belowAssets(place, '/statement', { account, ...parameters });

/** The graph that follows the money of an account. */
export const flowPath = (place: AssetPlace, account: string, parameters: AssetParameters = {}): string =>
  belowAssets(place, '/flow', { account, ...parameters });
