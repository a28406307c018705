import type { OptionKey } from '#app/config/options.ts';

/** The sources that find the nodes themselves. */
export const DISCOVERING_SOURCES = ['docker', 'kubernetes', 'profile'] as const;

export const PROBE_OPTIONS: readonly OptionKey[] = ['probe', 'probeAllowAddress', 'canary', 'canarySubmit'];

/** The options that `status` and `doctor` need to read a network as `start` does. */
export const SOURCE_OPTIONS: readonly OptionKey[] = [
  ...DISCOVERING_SOURCES,
  'namespace',
  'wallet',
  'identity',
  'useNodeKeys',
  'useSecrets',
  'logs',
  'blocks',
  'deliver',
  'nodes',
  'format',
  'operations',
  'operationsCa',
  'operationsCertificate',
  'operationsKey',
];
