import { basename, dirname, join } from 'node:path';
import { OID } from '#fabric/crypto/certificateExtensions.ts';
import { entryAt } from '../files/scanFolders.ts';
import type { Usage } from '../files/usage.ts';
import type { Inspection } from '../inspection.ts';
import { checkTlsPair, hasKey } from './keyPair.ts';

/** Checks the given TLS folders that are in the layout of `fabric-ca-client enroll`, with `signcerts` and `keystore`. */
export function checkEnrolments(inspection: Inspection, files: readonly string[], usage: Usage): void {
  const { pems } = inspection;
  for (const file of files.filter((one) => basename(dirname(one)) === 'signcerts')) {
    const folder = dirname(dirname(file));
    const [certificate] = pems.read(file).certificates;
    const keys = pems.inFolder(join(folder, 'keystore'));
    const isForTls = certificate?.extensions.extendedKeyUsage?.includes(OID.serverAuth) === true;
    if (isForTls && usage.isGiven(folder) && !hasServerCopy(folder)) {
      // Each enrolment adds a key to the keystore, so one matching key is enough.
      const key = keys.find(({ publicKey }) => hasKey(certificate, publicKey)) ?? keys[0];
      checkTlsPair(inspection, { certificate: file, key: key?.file ?? null }, 'error');
    }
  }
}

/** Scripts copy the enrolled files to `server.crt` and `server.key`, and then nothing reads the originals. */
const hasServerCopy = (folder: string): boolean => entryAt(join(folder, 'server.crt')) !== 'missing';
