import type { ExpiryTolerance } from '#fabric/grpc/tlsMaterial.ts';
import type { FabricConfig } from './fabricConfig.ts';

/** A TLS certificate and its key, in PEM. */
export interface KeyPairSettings {
  readonly certificate: Uint8Array;
  readonly key: Uint8Array;
  /** Their paths, where a running node finds renewed ones. */
  readonly files: { readonly certificate: string; readonly key: string };
  /** Set by a node that watches the files. It then keeps `certificate` and `key` current, and calls the listeners. */
  readonly onRenewal?: (listener: (pair: Pick<KeyPairSettings, 'certificate' | 'key'>) => void) => void;
}

/** Certificate and key of a TLS server, and its client CAs. All in PEM. */
export interface TlsSettings extends KeyPairSettings, ExpiryTolerance {
  readonly clientRoots: readonly Uint8Array[];
  readonly clientAuthRequired: boolean;
}

/** Reads the files that these two keys name. @throws FabricConfigError */
export function keyPairSettings(config: FabricConfig, certificate: string, key: string): KeyPairSettings {
  return {
    certificate: config.read(certificate),
    key: config.read(key),
    files: { certificate: config.value(certificate, 'path'), key: config.value(key, 'path') },
  };
}
