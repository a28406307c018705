import { isLoopback } from '#base/address.ts';
import { CollectorError } from '../errors.ts';
import type { InputListen } from '../inputServer.ts';

export const OTLP_DEFAULTS = {
  /** Senders must send `Authorization: Bearer TOKEN`. Null: senders on this machine, and senders with a client certificate, need no token. */
  token: null as string | null,
  /** The token that senders of nodes' logs need. It also allows spans. If it is null, `isLocalOnly` decides. */
  logsToken: null as string | null,
  /** Without `token`, everybody may send spans. */
  allowAnonymousSenders: false as boolean,
  /** Origins of pages whose browsers may send spans; `*` for all. */
  allowedOrigins: [] as readonly string[],
  /** Names of attributes that are not stored. `*` matches any characters. */
  omittedAttributes: [] as readonly string[],
  /** Maximum size of a request in bytes, before and after decompression (16 MiB). */
  maxRequestBytes: 16 * 1024 * 1024,
  /** Maximum number of spans in a request (20,000). */
  maxSpans: 20_000,
  /** Maximum number of attributes, of events and of links of a span (128). */
  maxCount: 128,
  /** Maximum length of a name or attribute (4,096 characters). */
  maxLength: 4096,
  /** Maximum total size of requests that wait for the store (64 MiB). Above it, senders have to retry. */
  maxHeldBytes: 64 * 1024 * 1024,
  maxConnections: 1000,
  /** Time for the body of a request to arrive, in milliseconds (60,000). */
  bodyMs: 60_000,
  /** Time after which a sender has to repeat a request that is not stored, in milliseconds (8,000). SDKs wait 10 seconds. */
  answerMs: 8000,
};

export interface OtlpOptions extends Readonly<typeof OTLP_DEFAULTS> {
  /** Each address takes OTLP/HTTP and OTLP/gRPC. */
  readonly listen: readonly InputListen[];
}

/** Whether only programs of this machine are meant to send. They need no token for logs unless one is set. */
export const isLocalOnly = ({ listen, allowedOrigins }: Pick<OtlpOptions, 'listen' | 'allowedOrigins'>): boolean =>
  allowedOrigins.length === 0 && listen.every(({ host }) => isLoopback(host));

export interface OtlpAddress {
  readonly host: string;
  readonly port: number;
  /** Null if the address has no scheme. */
  readonly scheme: 'http' | 'https' | null;
}

/**
 * Parses `HOST:PORT`, `http://HOST:PORT` or `https://HOST:PORT`. IPv6 addresses are in brackets.
 * @throws CollectorError `bad_otlp_address`
 */
export function parseOtlpAddress(text: string): OtlpAddress {
  const match = /^(?:(https?):\/\/)?(?:\[([0-9A-Fa-f:.]+)\]|([^\s:/[\]]+)):(\d{1,5})\/?$/.exec(text);
  const port = Number(match?.[4]);
  if (match === null || port > 65_535) {
    throw new CollectorError(
      'bad_otlp_address',
      `"${text}" is not a valid address for OTLP. Use HOST:PORT, such as 127.0.0.1:4318`,
    );
  }
  const scheme = match[1] === 'http' || match[1] === 'https' ? match[1] : null;
  return { host: match[2] ?? match[3]!, port, scheme };
}
