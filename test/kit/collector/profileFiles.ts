import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Holder } from '../organization/authority.ts';

export const certificateOf = ({ certificate }: Holder): string => certificate.pem;
export const keyOf = ({ privateKey }: Holder): string => privateKey.export({ format: 'pem', type: 'pkcs8' });

/** Returns the content of a wallet file `LABEL.id`, as version 2 of the SDKs writes it. */
export const walletEntry = (holder: Holder, mspId = 'Org1MSP') => ({
  credentials: { certificate: certificateOf(holder), privateKey: keyOf(holder) },
  mspId,
  type: 'X.509',
  version: 1,
});

/** Builds a connection profile like that of the test network. */
export const profileOf = (peers: Readonly<Record<string, object>>, organization: object = {}) => ({
  client: { organization: 'Org1' },
  organizations: { Org1: { mspid: 'Org1MSP', peers: Object.keys(peers), ...organization } },
  peers,
});

/** Writes an object as JSON, and returns the path. */
export function writeAt(path: string, content: unknown): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(
    path,
    typeof content === 'string' || content instanceof Uint8Array ? content : JSON.stringify(content, null, 2),
  );
  return path;
}
