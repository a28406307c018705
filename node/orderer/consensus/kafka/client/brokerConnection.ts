import type { Socket } from 'node:net';
import { apiVersionsV3, Connection, fetchV15, loggers, parseBroker, produceV11 } from '@platformatic/kafka';
import type { KafkaSettings } from '#config/fabric/kafkaSettings.ts';
import { PartitionError } from '../partition.ts';
import { brokerFailure } from './brokerFailure.ts';

const CLIENT_ID = 'ftl-orderer';
/** Brokers that have these have all other requests that the orderer sends. */
const NEWEST_REQUESTS = [produceV11.api, fetchV15.api];

/** One connection to one broker. It never reconnects. All methods throw only `PartitionError`. */
export class BrokerConnection {
  /** `host:port`. */
  readonly address: string;
  readonly #topic: string;
  readonly #connection: Connection;
  /** Why the socket ended. Requests only learn that it did. */
  #socketError: Error | null = null;

  /** @param topic for messages */
  constructor(address: string, topic: string, { dialTimeoutMs, requestTimeoutMs, tls, sasl }: KafkaSettings) {
    // With DEBUG=*, the library would print the first bytes of each request, and so the password of SASL PLAIN.
    Object.assign(loggers['protocol'] ?? {}, { enabled: false });
    this.address = address;
    this.#topic = topic;
    this.#connection = new Connection(CLIENT_ID, {
      connectTimeout: dialTimeoutMs,
      requestTimeout: requestTimeoutMs,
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
    // It has none before the first attempt to connect.
    const socket: Socket | undefined = this.#connection.socket;
    return !(socket?.destroyed ?? true);
  }

  /** Connects, authenticates, and checks the broker's release. */
  async connect(): Promise<void> {
    const { host, port } = parseBroker(this.address);
    const { apiKeys } = await this.call(async (connection) => {
      await connection.connect(host, port);
      return apiVersionsV3.api.async(connection, CLIENT_ID, '1');
    });
    const isOffered = ({ key, version }: (typeof NEWEST_REQUESTS)[number]): boolean =>
      apiKeys.some(
        ({ apiKey, minVersion, maxVersion }) => apiKey === key && minVersion <= version && version <= maxVersion,
      );
    if (!NEWEST_REQUESTS.every(isOffered)) {
      throw new PartitionError('refused', `${this.address} does not speak the protocol of a Kafka 4 broker`);
    }
  }

  async call<T>(request: (connection: Connection) => Promise<T>): Promise<T> {
    try {
      return await request(this.#connection);
    } catch (error) {
      throw brokerFailure(this.#socketError ?? error, this.address, this.#topic);
    }
  }

  /** Running calls fail with this reason. */
  close(reason = new PartitionError('unreachable', `the connection to Kafka broker ${this.address} is closed`)): void {
    if (this.isOpen) {
      // Only an error also ends an attempt to connect, and the library's timers.
      this.#connection.socket.destroy(reason);
    } else {
      this.#connection.close(() => {});
    }
  }
}
