import type { TlsOptions } from 'node:tls';

/** TLS settings in PEM. */
export interface InputTls {
  readonly cert: string;
  readonly key: string;
  /** CA certificates. If set, senders need a client certificate from one of these CAs. */
  readonly clientCa?: string;
}

export interface InputListen {
  readonly host: string;
  /** 0 selects a free port. */
  readonly port: number;
  /** Null for plain text. */
  readonly tls: InputTls | null;
}

const HANDSHAKE_MS = 20_000;

export const tlsOptionsOf = ({ cert, key, clientCa }: InputTls): TlsOptions => ({
  cert,
  key,
  ...(clientCa === undefined ? {} : { ca: clientCa, requestCert: true, rejectUnauthorized: true }),
  minVersion: 'TLSv1.2',
  handshakeTimeout: HANDSHAKE_MS,
});
