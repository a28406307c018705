import { join } from 'node:path/posix';
import type { PeerConnection } from './launchable.ts';

/** What a shim needs to register with the peer. */
export interface ShimSettings {
  readonly variables: Readonly<Record<string, string>>;
  /** Keys and certificates, by path. */
  readonly files: ReadonlyMap<string, string>;
}

/**
 * The variables and files that shims read (core/container/dockercontroller).
 * @param folder where the chaincode finds the files
 */
export function shimSettings(packageId: string, { mspId, tls }: PeerConnection, folder: string): ShimSettings {
  const files = new Map<string, string>();
  const file = (name: string, text: string): string => {
    files.set(join(folder, name), text);
    return join(folder, name);
  };
  const variables = {
    CORE_CHAINCODE_ID_NAME: packageId,
    CORE_PEER_LOCALMSPID: mspId,
    CORE_PEER_TLS_ENABLED: String(tls !== null),
    ...(tls !== null && {
      // The Node and Java shims read the PEM text in Base64, the Go shim reads the text itself.
      CORE_TLS_CLIENT_KEY_PATH: file('client.key', base64(tls.client.key)),
      CORE_TLS_CLIENT_CERT_PATH: file('client.crt', base64(tls.client.certificate)),
      CORE_TLS_CLIENT_KEY_FILE: file('client_pem.key', tls.client.key),
      CORE_TLS_CLIENT_CERT_FILE: file('client_pem.crt', tls.client.certificate),
      CORE_PEER_TLS_ROOTCERT_FILE: file('peer.crt', tls.root),
    }),
  };
  return { variables, files };
}

function base64(pem: string): string {
  return Buffer.from(pem).toString('base64');
}
