import { basename, dirname } from 'node:path';
import { type Member, memberAt } from '../files/layout.ts';
import { entryAt } from '../files/scanFolders.ts';

/** The names that cryptogen and the test network give to a TLS certificate and its key. */
const PAIR_FILE = /^(?:server|client)\.(?:crt|key)$/;

/** A TLS certificate and the private key beside it, such as `tls/server.crt` and `tls/server.key`. */
export interface TlsPair {
  readonly role: 'server' | 'client';
  readonly folder: string;
  readonly certificate: string;
  readonly key: string;
  /** Which of the two files does not exist. */
  readonly missing: 'certificate' | 'key' | null;
  /** The peer, orderer or user that owns the folder. Null outside cryptogen's layout. */
  readonly owner: Member | null;
}

const pairFiles = (files: readonly string[]): string[] => files.filter((file) => PAIR_FILE.test(basename(file)));

/** Returns each pair of which at least one file is listed. */
export function tlsPairsIn(files: readonly string[]): TlsPair[] {
  const stems = new Set(pairFiles(files).map((file) => file.replace(/\.(?:crt|key)$/, '')));
  return [...stems].map((stem) => {
    const folder = dirname(stem);
    const paths = { certificate: `${stem}.crt`, key: `${stem}.key` };
    return {
      certificate: paths.certificate,
      key: paths.key,
      role: basename(stem) === 'server' ? 'server' : 'client',
      folder,
      missing: (['certificate', 'key'] as const).find((part) => entryAt(paths[part]) === 'missing') ?? null,
      owner: memberAt(folder),
    };
  });
}

/** A single certificate without a key may be a mistake. */
const MIN_CERTIFICATES_WITHOUT_KEYS = 2;

/** Whether the private keys were left out on purpose, as `.gitignore` does: there are several certificates, and none has a key. */
export function areKeysOmitted(files: readonly string[]): boolean {
  const found = pairFiles(files);
  return found.length >= MIN_CERTIFICATES_WITHOUT_KEYS && found.every((file) => file.endsWith('.crt'));
}
