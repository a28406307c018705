import type { Certificate } from '#fabric/crypto/certificate.ts';
import type { LogSink } from '#base/logSink.ts';

/** Minimum time between two equal warnings. Fabric uses the same interval for its expiry warnings. */
const REPEAT_MS = 5 * 60_000;
/**
 * Unknown clients can provoke any number of different warnings, so this limits how many are remembered. Further warnings are suppressed
 * until earlier ones expire.
 */
const MAX_WARNINGS = 200;

/** Where a warning applies. */
export interface Remote {
  readonly channel: string;
  /** `host:port`. */
  readonly endpoint: string;
}

/** The log of the communication between consenters. A failure repeats with every heartbeat, but its warning does not. */
export class ClusterLog {
  readonly #log: Pick<LogSink, 'info' | 'warn'> | null;
  readonly #expiryWarningMs: number;
  readonly #now: () => number;
  /** Time of each recent warning, oldest first. */
  readonly #warned = new Map<string, number>();

  constructor(expiryWarningMs: number, log: Pick<LogSink, 'info' | 'warn'> | null, now: () => number) {
    this.#log = log;
    this.#expiryWarningMs = expiryWarningMs;
    this.#now = now;
  }

  /** Reports a new connection. The next failure at this endpoint is logged again. */
  connected(endpoint: string): void {
    for (const key of this.#warned.keys()) {
      if (key.startsWith(`${endpoint} `)) {
        this.#warned.delete(key);
      }
    }
    this.#log?.info({ endpoint }, 'connected to consenter');
  }

  warn(remote: Remote, message: string): void {
    const now = this.#now();
    for (const [key, time] of this.#warned) {
      if (now - time < REPEAT_MS) {
        break;
      }
      this.#warned.delete(key);
    }
    const key = `${remote.endpoint} ${remote.channel} ${message}`;
    if (!this.#warned.has(key) && this.#warned.size < MAX_WARNINGS) {
      this.#warned.set(key, now);
      this.#log?.warn(remote, message);
    }
  }

  /** Reports that this orderer has refused to connect to a consenter because its certificate has expired. */
  expired(endpoint: string): void {
    this.warn(
      { channel: '', endpoint },
      'refused to connect to a consenter, because its TLS certificate or its CA has expired. Renew it with the same key, or set TLSHandshakeTimeShift on all orderers until the channels have a new one',
    );
  }

  /** Warns if the certificate that another consenter has shown expires soon. */
  checkExpiry({ subject, notAfter }: Certificate, role: 'client' | 'server', channel: string, endpoint: string): void {
    if (notAfter.getTime() - this.#now() <= this.#expiryWarningMs) {
      this.warn(
        { channel, endpoint },
        `the ${role} TLS certificate of consenter ${subject.commonName ?? endpoint} is valid only until ${notAfter.toISOString()}. Renew it; with the same key, that needs no configuration update`,
      );
    }
  }
}
