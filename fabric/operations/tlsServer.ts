import type { RequestListener } from 'node:http';
import { createServer, type Server, type ServerOptions } from 'node:https';
import type { SecureContextOptions } from 'node:tls';
import { shiftClientCheck } from '#fabric/grpc/timeShift.ts';
import type { ExpiryTolerance, Renewable } from '#fabric/grpc/tlsMaterial.ts';

export interface HttpsTls extends Renewable, ExpiryTolerance {
  /** PEM. */
  readonly certificate: string | Uint8Array;
  readonly key: string | Uint8Array;
  /** Reject connections without a client certificate from one of the roots. */
  readonly clientAuthRequired: boolean;
  /** PEM. */
  readonly clientRoots: readonly (string | Uint8Array)[];
}

/** An HTTPS server that asks for client certificates, and presents a renewed certificate to new connections. */
export function createTlsServer(tls: HttpsTls, listener: RequestListener, options: ServerOptions = {}): Server {
  const contextOf = ({ certificate, key }: Pick<HttpsTls, 'certificate' | 'key'>): SecureContextOptions => ({
    cert: Buffer.from(certificate as string),
    key: Buffer.from(key as string),
    minVersion: 'TLSv1.2',
    // Without roots, reject all clients. An absent list would mean the system's roots.
    ca: tls.clientRoots.map((root) => Buffer.from(root as string)),
  });
  const server = createServer(
    { ...options, ...contextOf(tls), requestCert: true, rejectUnauthorized: tls.clientAuthRequired },
    listener,
  );
  shiftClientCheck(server, tls.timeShiftMs, () => tls.clientRoots);
  tls.onRenewal?.((pair) => server.setSecureContext(contextOf(pair)));
  return server;
}
