import { NetworkError } from '../networkError.ts';

/**
 * Returns the node with this name, or else the only node whose name starts with this text and a dot, or else the only node whose name
 * contains it.
 * @throws NetworkError `not_found`
 */
export function findNode<T extends { readonly name: string }>(nodes: readonly T[], name: string): T {
  const short = nodes.filter((node) => node.name.startsWith(`${name}.`));
  const exact = nodes.find((node) => node.name === name) ?? (short.length === 1 ? short[0] : undefined);
  const similar = nodes.filter((node) => node.name.includes(name));
  const [found] = similar;
  if (exact !== undefined || (found !== undefined && similar.length === 1)) {
    return exact ?? (found as T);
  }
  throw new NetworkError(
    'not_found',
    found === undefined
      ? `no node matches ${name}. This network has ${listed(nodes)}`
      : `${name} matches several nodes: ${listed(similar)}`,
  );
}

function listed(nodes: readonly { readonly name: string }[]): string {
  return nodes.map(({ name }) => name).join(', ');
}
