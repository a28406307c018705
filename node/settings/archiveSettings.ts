import { MAX_TIMEOUT_MS } from '#base/clock.ts';
import type { FabricConfig } from './fabricConfig.ts';
import { type FabricConfigError, badValue } from './fabricConfigError.ts';

/** The section `ftl.archive` of `core.yaml`. */
export interface ArchiveSettings {
  readonly endpoint: string;
  readonly region: string;
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  readonly pathStyle: boolean;
  readonly credentials: { readonly accessKeyId: string; readonly secretAccessKey: string };
  /** PEM; empty for the CAs that Node trusts. */
  readonly tlsRoots: readonly Uint8Array[];
  readonly localBytes: number;
  readonly fileBytes: number;
  readonly timeoutMs: number;
  readonly catchUp: boolean;
}

/** Limits the size of block files, because a peer that catches up holds a whole file in memory. */
const MAX_FILE_BYTES = 256 * 1024 * 1024;

/**
 * @returns null if neither endpoint nor bucket is set
 * @throws FabricConfigError, which never shows a credential
 */
export function archiveSettings(config: FabricConfig): ArchiveSettings | null {
  if (config.get('ftl.archive.endpoint', 'text') === null && config.get('ftl.archive.bucket', 'text') === null) {
    return null;
  }
  const fileBytes = config.value('ftl.archive.fileSize', 'size');
  if (fileBytes < 1024 || fileBytes > MAX_FILE_BYTES) {
    throw bad('fileSize must be between 1 KB and 256 MB');
  }
  const prefix = (config.get('ftl.archive.prefix', 'text') ?? '').split('/').filter((part) => part !== '');
  if (!prefix.every((part) => /^[\w-][\w.-]*$/.test(part))) {
    throw bad('prefix must be names of letters, digits, dots, hyphens and underscores, joined by slashes');
  }
  return {
    endpoint: endpointOf(config.value('ftl.archive.endpoint', 'text')),
    region: named(config, 'region'),
    bucket: named(config, 'bucket'),
    prefix: prefix.map((part) => `${part}/`).join(''),
    pathStyle: config.value('ftl.archive.pathStyle', 'switch'),
    credentials: {
      accessKeyId: credential(config, 'accessKeyId'),
      secretAccessKey: credential(config, 'secretAccessKey'),
    },
    tlsRoots: config.readAll('ftl.archive.rootCAs'),
    localBytes: config.value('ftl.archive.localSize', 'size'),
    fileBytes,
    timeoutMs: Math.min(config.positive('ftl.archive.timeout', 'duration') as number, MAX_TIMEOUT_MS),
    catchUp: config.value('ftl.archive.catchUp', 'switch'),
  };
}

function endpointOf(text: string): string {
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password + url.search + url.hash !== '') {
    throw bad('endpoint must be a URL without user, password and query, such as https://s3.eu-central-1.amazonaws.com');
  }
  return url.href.replace(/\/$/, '');
}

function named(config: FabricConfig, name: 'region' | 'bucket'): string {
  const given = config.value(`ftl.archive.${name}`, 'text');
  if (!/^[a-z0-9][\w.-]*$/i.test(given)) {
    throw bad(`${name} must be a name of letters, digits, dots and hyphens`);
  }
  return given;
}

function credential(config: FabricConfig, name: 'accessKeyId' | 'secretAccessKey'): string {
  const key = `ftl.archive.${name}`;
  const given = config.get(key, 'text');
  if ((given === null) === (config.get(`${key}File`, 'path') === null)) {
    throw bad(
      `${name} or ${key}File must be set, but not both. AWS_… variables, ~/.aws and instance roles are not used`,
    );
  }
  const value = (given ?? Buffer.from(config.read(`${key}File`)).toString()).trim();
  if (!/^[!-~]+$/.test(value)) {
    throw bad(`${name}${given === null ? 'File must name a file with' : ' must be'} one word of printable ASCII`);
  }
  return value;
}

const bad = (detail: string): FabricConfigError => badValue(`ftl.archive.${detail}`);
