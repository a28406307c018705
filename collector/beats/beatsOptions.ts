import { CollectorError } from '../errors.ts';
import type { LumberjackVersion } from './frames.ts';
import type { InputListen } from '../inputServer.ts';

export const BEATS_DEFAULTS = {
  /** Accepted protocol versions (default: 1 and 2). Version 1 is used by Logstash's lumberjack output. */
  versions: [1, 2] as readonly LumberjackVersion[],
  /** Maximum number of events per window (65,536). */
  maxWindow: 65_536,
  /** Maximum size of an event in bytes (32 MiB), which fits the longest line with its fields. */
  maxEventBytes: 32 * 1024 * 1024,
  /** Maximum size of a compressed frame (256 MiB) and of its content (2 GiB). Neither is held in memory completely. */
  maxCompressedBytes: 256 * 1024 * 1024,
  maxInflatedBytes: 2 * 1024 * 1024 * 1024,
  /** Maximum size of events per connection that wait for the store (16 MiB). Above it, reading pauses. */
  maxWaitingBytes: 16 * 1024 * 1024,
  /** Maximum total size of incomplete events (256 MiB). Above it, connections with a long event are closed. */
  maxHeldBytes: 256 * 1024 * 1024,
  maxConnections: 1000,
  /** Interval of keep-alives to a waiting sender in milliseconds (5,000). */
  keepAliveMs: 5000,
  /** Time without data after which an idle connection is closed, in milliseconds (5 minutes). */
  idleMs: 300_000,
  /** Minimum time that lines wait for earlier lines on another connection, in milliseconds (250). */
  orderMs: 250,
};

export type BeatsOptions = InputListen & Readonly<typeof BEATS_DEFAULTS>;

export interface BeatsAddress {
  readonly host: string;
  readonly port: number;
  readonly plaintext: boolean;
}

/**
 * Parses `HOST:PORT` or `tls://HOST:PORT`, or `tcp://HOST:PORT` for plain text. IPv6 addresses are in brackets.
 * @throws CollectorError `bad_beats_address`
 */
export function parseBeatsAddress(text: string): BeatsAddress {
  const match = /^(?:(tls|tcp):\/\/)?(?:\[([0-9A-Fa-f:.]+)\]|([^\s:/[\]]+)):(\d{1,5})$/.exec(text);
  const port = Number(match?.[4]);
  if (match === null || port > 65_535) {
    throw new CollectorError(
      'bad_beats_address',
      `"${text}" is not a valid address for the Beats input. Use HOST:PORT (TLS), such as 0.0.0.0:5044, or tcp://HOST:PORT for plain text`,
    );
  }
  return { host: match[2] ?? match[3]!, port, plaintext: match[1] === 'tcp' };
}
