import { posix } from 'node:path';
import { parse } from 'yaml';
import { readTexts } from './containerFiles.ts';
import type { Container, Platform } from './platform.ts';

/** Settings by their keys in the YAML file, such as `peer.tls.enabled`. */
export interface NodeSettings {
  readonly text: (key: string) => string | undefined;
  readonly isOn: (key: string) => boolean;
  /** Returns an absolute path. */
  readonly path: (key: string, fallback: string) => string;
}

/** As in Fabric, the environment overrides the file. A file that cannot be read counts as empty. */
export async function readNodeSettings(
  platform: Platform,
  container: Container,
  program: 'core' | 'orderer',
): Promise<NodeSettings> {
  const folder = container.variable('FABRIC_CFG_PATH') ?? '/etc/hyperledger/fabric';
  const file: unknown = await readTexts(platform, container, posix.resolve('/', folder, `${program}.yaml`))
    .then(([yaml = '']) => parse(yaml, { logLevel: 'error', uniqueKeys: false }) as unknown)
    .catch(() => null);
  const text = (key: string) =>
    [container.variable(`${program}_${key.replaceAll('.', '_')}`.toUpperCase()), valueAt(file, key)].find(Boolean);
  return {
    text,
    isOn: (key) => /^(?:1|t|true)$/i.test(text(key) ?? ''),
    path: (key, fallback) => posix.resolve('/', folder, text(key) ?? fallback),
  };
}

/** Keys are case-insensitive. */
function valueAt(file: unknown, key: string): string | undefined {
  let value = file;
  for (const part of key.toLowerCase().split('.')) {
    value = Object.entries(value ?? {}).find(([name]) => name.toLowerCase() === part)?.[1];
  }
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? String(value)
    : undefined;
}
