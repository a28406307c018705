import { Certificate } from '#node/crypto/certificate.ts';
import { hasPublicKeyOf } from '../raftMetadata.ts';
import type { ListedConsenter } from './membership.ts';

/** The TLS certificates by which an orderer finds itself among the consenters. Only the public keys count, so a renewal may keep the key. */
export class OwnCertificates {
  readonly #server: Certificate | null;
  readonly #client: Certificate | null;

  /** @param server PEM, null without TLS @throws CryptoError */
  constructor(server: string | Uint8Array | null, client: Uint8Array | null) {
    this.#server = server === null ? null : Certificate.fromPem(Buffer.from(server as string));
    this.#client = client === null ? null : Certificate.fromPem(client);
  }

  /** Without TLS, an orderer takes any consenter for itself. It can then order only channels that have one. */
  isServerOf({ serverCertificate }: ListedConsenter): boolean {
    return this.#server === null || hasPublicKeyOf(serverCertificate, this.#server);
  }

  /** Why the other consenters would refuse this orderer's messages; null if they accept them. */
  clientProblem({ clientCertificate, endpoint }: ListedConsenter): string | null {
    return this.#client === null || hasPublicKeyOf(clientCertificate, this.#client)
      ? null
      : `General.Cluster.ClientCertificate does not have the public key that the channel lists for consenter ${endpoint}, so the other consenters refuse this orderer. Restart it with the listed certificate, or update client_tls_cert through another orderer`;
  }
}
