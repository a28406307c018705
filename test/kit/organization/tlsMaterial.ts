import { issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';

export interface PemPair {
  readonly cert: string;
  readonly key: string;
}

export interface TlsMaterial {
  /** The certificate of the CA that issued the server and client certificates. */
  readonly ca: string;
  readonly server: PemPair;
  readonly client: PemPair;
}

/** Creates a CA with a server certificate for this machine and a client certificate. Each call creates an unrelated CA. */
export function tlsMaterial(now = new Date()): TlsMaterial {
  const authority = issueAuthority('tlsca', 'test', now);
  const issue = (name: string, names: readonly string[]): PemPair => {
    const { certificatePem, keyPem } = issueTls(authority, name, names, now);
    return { cert: certificatePem, key: keyPem };
  };
  return {
    ca: authority.certificatePem,
    server: issue('server', ['localhost', '127.0.0.1']),
    client: issue('client', ['client']),
  };
}
