import type { ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { getOrMake } from '#base/getOrMake.ts';
import { sha256 } from '#base/sha256.ts';
import type { ClientCertificate } from './clientCertificate.ts';
import { keyingMaterialOf, type TlsExporter } from './keyingMaterial.ts';

/** Properties that all calls of a connection share. */
export class ServerConnection implements TlsExporter {
  /** `host:port` of the client. */
  readonly address: string;
  readonly #socket: unknown;
  #certificate: ClientCertificate | null | undefined;
  #shown: ClientCertificate | null | undefined;

  private constructor(socket: Socket | undefined) {
    const { remoteAddress, remotePort } = socket ?? {};
    this.address = remoteAddress === undefined ? 'unknown' : `${remoteAddress}:${remotePort}`;
    this.#socket = socket;
  }

  static of({ session }: ServerHttp2Stream): ServerConnection {
    if (session === undefined) {
      return new ServerConnection(undefined);
    }
    return getOrMake(connections, session, () => new ServerConnection(session.destroyed ? undefined : session.socket));
  }

  /** The client's certificate, if its chain ends in the server's client roots. */
  get certificate(): ClientCertificate | null {
    this.#certificate ??= isAuthorized(this.#socket) ? this.shownCertificate : null;
    return this.#certificate;
  }

  /** The client's certificate, regardless of its issuer. */
  get shownCertificate(): ClientCertificate | null {
    this.#shown ??= certificateOf(this.#socket);
    return this.#shown;
  }

  /** SHA-256 of the certificate that the server presented on this connection. It may have been renewed since. */
  get serverCertificateHash(): Uint8Array | null {
    const socket = this.#socket;
    const shown = socket instanceof TLSSocket && !socket.destroyed ? socket.getX509Certificate() : undefined;
    return shown === undefined ? null : sha256(shown.raw);
  }

  exportKeyingMaterial(length: number, label: string, context: Uint8Array): Uint8Array | null {
    return keyingMaterialOf(this.#socket, length, label, context);
  }
}

const connections = new WeakMap<object, ServerConnection>();

function isAuthorized(socket: unknown): boolean {
  return socket instanceof TLSSocket && socket.authorized;
}

function certificateOf(socket: unknown): ClientCertificate | null {
  if (!(socket instanceof TLSSocket) || socket.destroyed) {
    return null;
  }
  const { raw } = socket.getPeerCertificate();
  // Node returns an empty object if there is no certificate.
  return (raw as Buffer | undefined) === undefined ? null : { der: Uint8Array.from(raw), hash: sha256(raw) };
}
