import type { Socket } from 'node:net';
import { apiVersionsV3, Connection, fetchV15, loggers, parseBroker, produceV11 } from '@platformatic/kafka';
import type { KafkaSettings } from '#node/settings/kafkaSettings.ts';
import { FOREGROUND_CLOCK, sleep, type Timer, MAX_TIMEOUT_MS } from '#base/clock.ts';
import { PartitionError } from '../partition.ts';
import { brokerFailure } from './brokerFailure.ts';

const CLIENT_ID = 'ftl-orderer';
/** A broker with these API versions supports all other requests that the orderer sends. */
const NEWEST_REQUESTS = [produceV11.api, fetchV15.api];
/** Throttling is tolerated for this many request timeouts. By default that is a minute, and brokers measure over 11 seconds. */
const THROTTLE_TIMEOUTS = 6;

/** One connection to one broker. It never reconnects. All methods throw only `PartitionError`. */
export class BrokerConnection {
  /** `host:port`. */
  readonly address: string;
  /** A longer throttle is an outage. */
  readonly maxThrottleMs: number;
  readonly #topic: string;
  readonly #dialTimeoutMs: number;
  readonly #requestTimeoutMs: number;
  readonly #onThrottle: ((ms: number) => void) | undefined;
  readonly #closing = new AbortController();
  readonly #connection: Connection;
  /** Why the socket ended. Requests only learn that it did. */
  #socketError: Error | null = null;
  /** After a response with `throttle_time_ms`, the broker reads nothing from this connection until then (KIP-219). */
  #throttledUntil = -Infinity;
  /** All calls wait for the same promise, so that they keep their order. */
  #throttle: Promise<void> | null = null;

  /** @param topic used in error messages */
  constructor(
    address: string,
    topic: string,
    { dialTimeoutMs, requestTimeoutMs, tls, sasl }: KafkaSettings,
    onThrottle?: (ms: number) => void,
  ) {
    // Disable the library's logger. With DEBUG=* it would print the start of each request, including the SASL PLAIN password.
    Object.assign(loggers['protocol'] ?? {}, { enabled: false });
    this.address = address;
    this.maxThrottleMs = THROTTLE_TIMEOUTS * requestTimeoutMs;
    this.#topic = topic;
    this.#dialTimeoutMs = dialTimeoutMs;
    this.#requestTimeoutMs = requestTimeoutMs;
    this.#onThrottle = onThrottle;
    this.#connection = new Connection(CLIENT_ID, {
      connectTimeout: dialTimeoutMs,
      // Disable the library's own timeout, which would include the time spent throttled.
      requestTimeout: MAX_TIMEOUT_MS,
      ...(tls !== null && {
        tls: {
          ca: [...tls.rootCas],
          ...(tls.client !== null && { cert: tls.client.certificate, key: tls.client.key }),
        },
      }),
      ...(sasl !== null && { sasl: { mechanism: sasl.mechanism, username: sasl.user, password: sasl.password } }),
    });
    this.#connection.on('error', (error) => {
      this.#socketError ??= error;
    });
  }

  get isOpen(): boolean {
    // The connection has no socket before the first attempt to connect.
    const socket: Socket | undefined = this.#connection.socket;
    return !(socket?.destroyed ?? true);
  }

  /** Connects, authenticates, and checks the broker's release. */
  async connect(): Promise<void> {
    const { host, port } = parseBroker(this.address);
    await this.#send(async (one) => one.connect(host, port), this.#dialTimeoutMs + this.#requestTimeoutMs);
    const { apiKeys } = await this.call((one) => apiVersionsV3.api.async(one, CLIENT_ID, '1'));
    const isOffered = ({ key, version }: (typeof NEWEST_REQUESTS)[number]): boolean =>
      apiKeys.some(
        ({ apiKey, minVersion, maxVersion }) => apiKey === key && minVersion <= version && version <= maxVersion,
      );
    if (!NEWEST_REQUESTS.every(isOffered)) {
      throw new PartitionError('refused', `${this.address} does not speak the protocol of a Kafka 4 broker`);
    }
  }

  /** Waits while the broker throttles this connection. */
  async call<T extends { readonly throttleTimeMs: number }>(
    request: (connection: Connection) => Promise<T>,
  ): Promise<T> {
    await this.#throttle;
    const response = await this.#send(request, this.#requestTimeoutMs);
    if (response.throttleTimeMs > 0) {
      this.#onThrottle?.(response.throttleTimeMs);
      this.#throttle = this.#waitOut(response.throttleTimeMs);
    }
    return response;
  }

  quotaExceeded(): PartitionError {
    return new PartitionError(
      'unreachable',
      `Kafka broker ${this.address}, topic ${this.#topic}: it has throttled the orderer for ${this.maxThrottleMs / 1000} s. Raise the quotas of its user, or of client ID ${CLIENT_ID}`,
    );
  }

  /** Running calls fail with this reason. */
  close(reason = new PartitionError('unreachable', `the connection to Kafka broker ${this.address} is closed`)): void {
    this.#closing.abort(reason);
    if (this.isOpen) {
      // Only destroying the socket with an error also ends a pending connection attempt and the library's timers.
      this.#connection.socket.destroy(reason);
    } else {
      this.#connection.close(() => {});
    }
  }

  async #waitOut(throttleMs: number): Promise<void> {
    this.#throttledUntil = performance.now() + throttleMs;
    await sleep(Math.min(throttleMs, this.maxThrottleMs), this.#closing.signal);
    if (throttleMs > this.maxThrottleMs && !this.#closing.signal.aborted) {
      this.close(this.quotaExceeded());
    }
  }

  /** The timeout starts again at the end of a throttle, which also holds up a request that is already sent. */
  async #send<T>(request: (connection: Connection) => Promise<T>, timeoutMs: number): Promise<T> {
    const { signal } = this.#closing;
    const timedOut = Promise.withResolvers<never>();
    const expire = (): void => {
      const leftMs = this.#throttledUntil + timeoutMs - performance.now();
      if (leftMs > 0) {
        timer = FOREGROUND_CLOCK.after(leftMs, expire);
      } else {
        timedOut.reject(new Error('Request timed out'));
      }
    };
    let timer: Timer = FOREGROUND_CLOCK.after(timeoutMs, expire);
    try {
      signal.throwIfAborted();
      return await Promise.race([request(this.#connection), timedOut.promise]);
    } catch (error) {
      throw brokerFailure(this.#socketError ?? signal.reason ?? error, this.address, this.#topic);
    } finally {
      timer.cancel();
    }
  }
}
