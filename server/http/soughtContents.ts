import { parse, type ParsedUrlQueryInput, stringify } from 'node:querystring';
import type { Request, Response } from 'express';

/** Raw logs can hold contents, so their use is recorded in the same way. */
export type ContentsUse = 'contents_viewed' | 'contents_searched' | 'contents_exported' | 'logs_viewed';

/** Parameters that can hold a condition on contents. `q`, `search` and `question` hold whole searches or questions. */
const CONDITIONS = /^(not\.)?(field|content|q|search|question|select)$/;
/** Parameters that name an account, an asset, an amount or a case. The name and the rules of a mapping can repeat contents. */
const OF_ASSETS = /^(account|statement|name|asset|min|max|mapping|rules|value|case)$/;
const OMITTED = '(omitted)';

/** Returns how a request has used contents so far. */
export function contentsUses(response: Response): Set<ContentsUse> {
  return (response.locals['contentsUses'] ??= new Set()) as Set<ContentsUse>;
}

/**
 * Returns parameters without the values that were sought in contents. Logs and the audit trail are read by people without the right to
 * see contents, and outlive their retention. The name of a field stays: `Owner:(omitted)`. A private key is left out too, because it may
 * be the plain key, even if it looks like a hash.
 *
 * @param isTextSought whether the free text may have been sought in contents
 */
export function withoutSought(parameters: object, isTextSought: boolean): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(parameters).map(([name, value]: [string, unknown]) => {
      const isPrivateKey = name === 'key' && 'collection' in parameters;
      const isAmount = name === 'moreThan' && 'sum' in parameters;
      // A cursor in a chaincode's data may repeat the last row.
      const isOfAssets = OF_ASSETS.test(name) || (name === 'cursor' && 'chaincode' in parameters);
      if (!CONDITIONS.test(name) && !isOfAssets && !isAmount && !isPrivateKey && !(isTextSought && name === 'text')) {
        return [name, value];
      }
      const omit = (one: unknown) =>
        (name.endsWith('field') ? (/^.*?[:<>=：＜＞＝≤≥]/s.exec(String(one))?.[0] ?? '') : '') + OMITTED;
      return [name, Array.isArray(value) ? value.map(omit) : omit(value)];
    }),
  );
}

/** Like `withoutSought`, for the query string of a URL. A query without search values is returned unchanged. */
export function queryWithoutSought(query: string, isTextSought: boolean): string {
  const parameters = parse(query, '&', '=', { maxKeys: 0 });
  // A key that is asked for without its collection may be private too. The log does not need it, unlike the audit trail.
  const shown = withoutSought(parameters, isTextSought) as ParsedUrlQueryInput;
  const kept = stringify('key' in parameters && 'chaincode' in parameters ? { ...shown, key: OMITTED } : shown);
  return kept === stringify(parameters) ? query : kept;
}

/** Lets the audit trail name the exported key, of which it otherwise omits a private one. @param key for private data, the hash */
export function nameKeyInTrail(response: Response, key: string): void {
  response.locals['exportedKey'] = { key };
}

/** The parameters of an export as the audit trail records them. */
export const exportedParameters = (request: Request, response: Response): Record<string, unknown> => ({
  ...withoutSought(request.query, contentsUses(response).has('contents_searched')),
  ...(response.locals['exportedKey'] as object | undefined),
});

/** Keeps fields of the request's body out of the audit trail, because they may repeat contents. */
export function omitFromTrail({ res: response }: Request, ...names: readonly string[]): void {
  const locals = (response as Response).locals;
  const entries = Object.entries((locals['body'] ?? {}) as object);
  locals['body'] = Object.fromEntries(entries.map(([name, value]) => [name, names.includes(name) ? OMITTED : value]));
}

/** Records `change` in the audit trail instead of the request's body. */
export function replaceInTrail({ res: response }: Request, change: object): void {
  (response as Response).locals['body'] = change;
}
