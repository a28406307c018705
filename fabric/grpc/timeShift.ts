import type { DetailedPeerCertificate, Server, TLSSocket } from 'node:tls';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { OID } from '#fabric/crypto/certificateExtensions.ts';
import { pemBlocks } from '#fabric/crypto/pem.ts';
import { CertificatePool, findChains } from '#fabric/msp/certificateChain.ts';

type Pem = string | Uint8Array;

/**
 * Fabric's `TLSHandshakeTimeShift`: whether a certificate that OpenSSL has refused for its expiry was valid some time ago. Node cannot set
 * OpenSSL's clock, and OpenSSL reports only one of a chain's faults, so the whole chain is verified again. The handshake has proved the key.
 * @param role of the other side. A server's name is for the caller to check
 */
export function wasValid(
  socket: TLSSocket,
  role: 'client' | 'server',
  roots: readonly Pem[],
  shiftMs: number,
): boolean {
  if (String(socket.authorizationError) !== 'CERT_HAS_EXPIRED') {
    return false;
  }
  try {
    const [leaf, ...issuers] = shownChain(socket);
    const anchors = {
      roots: new CertificatePool(roots.flatMap(certificatesIn)),
      intermediates: new CertificatePool(issuers),
    };
    const usage = role === 'client' ? OID.clientAuth : OID.serverAuth;
    return leaf !== undefined && findChains(leaf, anchors, new Date(Date.now() - shiftMs), usage).chains.length > 0;
  } catch {
    // A certificate that cannot be read counts as invalid.
    return false;
  }
}

/**
 * Lets a server also accept clients whose certificates were valid `shiftMs` ago. They count as `authorized`. Does nothing without a shift.
 * @param roots the roots of client certificates, which may change
 */
export function shiftClientCheck(server: Server, shiftMs: number | undefined, roots: () => readonly Pem[]): void {
  if (shiftMs === undefined || shiftMs <= 0) {
    return;
  }
  // Take over the rejection of unauthorised clients from the server, so that every connection must pass one of the two checks.
  const settings = server as Server & { rejectUnauthorized: boolean };
  const isRequired = settings.rejectUnauthorized;
  const listeners = server.listeners('secureConnection') as ((socket: TLSSocket) => void)[];
  server.removeAllListeners('secureConnection');
  server.on('secureConnection', (socket: TLSSocket) => {
    socket.authorized ||= wasValid(socket, 'client', roots(), shiftMs);
    if (socket.authorized || !isRequired) {
      listeners.forEach((listener) => listener.call(server, socket));
    } else {
      socket.destroy();
    }
  });
  settings.rejectUnauthorized = false;
}

function shownChain(socket: TLSSocket): readonly Certificate[] {
  const shown = new Set<DetailedPeerCertificate>();
  // Stop at a certificate that was already seen, because a root is its own issuer.
  for (
    let one = socket.getPeerCertificate(true);
    one?.raw !== undefined && !shown.has(one);
    one = one.issuerCertificate
  ) {
    shown.add(one);
  }
  return Array.from(shown, ({ raw }) => Certificate.fromDer(raw));
}

function certificatesIn(pem: Pem): readonly Certificate[] {
  return [...pemBlocks(Buffer.from(pem as string))]
    .filter(({ type }) => type === 'CERTIFICATE')
    .map(({ bytes }) => Certificate.fromDer(bytes));
}
