import { Certificate } from '#fabric/crypto/certificate.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { hasPublicKeyOf } from '#fabric/ordering/raftMetadata.ts';
import type { ListedConsenter } from '#fabric/ordering/membership.ts';

type Pem = string | Uint8Array | null;
/** Null without TLS. If the certificate can be renewed, a function that returns the current certificate. */
export type ServerCertificate = Pem | (() => Pem);

/** The TLS certificates by which an orderer finds itself among the consenters. Only the public keys count, so a renewal may keep the key. */
export class OwnCertificates {
  readonly #server: ServerCertificate;
  readonly #cluster: Pick<Cluster, 'clientCertificate'>;

  constructor(server: ServerCertificate, cluster: Pick<Cluster, 'clientCertificate'>) {
    this.#server = server;
    this.#cluster = cluster;
  }

  /** Without TLS, an orderer assumes that any consenter is itself. It can then order only channels with a single consenter. */
  isServerOf({ serverCertificate }: ListedConsenter): boolean {
    return isListed(typeof this.#server === 'function' ? this.#server() : this.#server, serverCertificate);
  }

  /** Why the other consenters would refuse this orderer's messages; null if they accept them. */
  clientProblem({ clientCertificate, endpoint }: ListedConsenter): string | null {
    return isListed(this.#cluster.clientCertificate, clientCertificate)
      ? null
      : `General.Cluster.ClientCertificate does not have the public key that the channel lists for consenter ${endpoint}, so the other consenters refuse this orderer. Restart it with the listed certificate, or update client_tls_cert through another orderer`;
  }
}

function isListed(own: Pem, listed: Uint8Array): boolean {
  return own === null || hasPublicKeyOf(listed, Certificate.fromPem(Buffer.from(own as string)));
}
