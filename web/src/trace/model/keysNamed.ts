import type { Finding, Trace } from '../../shared/api/types.ts';

/** The keys that a finding's message names. The message has no namespaces, so those are taken from the trace. */
export function keysNamed(
  { text }: Pick<Finding, 'text'>,
  { readWriteSets, conflictingWrites = [] }: Pick<Trace, 'readWriteSets' | 'conflictingWrites'>,
): { readonly namespace: string; readonly key: string }[] {
  const named = new Set(keysIn(text));
  const used = readWriteSets.flatMap(({ namespace, reads, writes }) =>
    [...reads, ...writes].map(({ key }) => ({ namespace, key })),
  );
  const all = [...conflictingWrites, ...used].filter(({ key }) => named.has(key));
  return [...new Map(all.map(({ namespace, key }) => [`${namespace} ${key}`, { namespace, key }])).values()];
}

function keysIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) {
    return [];
  }
  return 'key' in value && typeof value.key === 'string' ? [value.key] : Object.values(value).flatMap(keysIn);
}
