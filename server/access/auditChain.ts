import { sha256Hex } from '#base/sha256.ts';

/**
 * The hash chain of the audit trail, in the way of the record chain (docs/reference/record-chain.md): each entry is one line of JSON that ends
 * with `,"chain":"<64 hex digits>"}`, and its content is the line without this member.
 *
 * ```
 * chain(0) = SHA-256( "ftl-audit-trail" LF id LF )
 * chain(n) = SHA-256( chain(n-1) content(n) )
 * ```
 */
export function firstChain(id: string): string {
  return sha256Hex(`ftl-audit-trail\n${id}\n`);
}

export function nextChain(previous: string, content: string): string {
  return sha256Hex(previous + content);
}

export function chainedLine(content: string, chain: string): string {
  return `${content.slice(0, -1)},"chain":"${chain}"}`;
}

/** Returns null if the line has no hash at its end. */
export function splitChainedLine(line: string): { readonly content: string; readonly chain: string } | null {
  const match = /^(\{.*),"chain":"([\da-f]{64})"\}$/s.exec(line);
  return match?.[1] === undefined || match[2] === undefined ? null : { content: `${match[1]}}`, chain: match[2] };
}
