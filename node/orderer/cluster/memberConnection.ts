import { backoffDelay } from '#base/backoff.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import type { ConnectOptions } from '#fabric/grpc/client.ts';
import { connectForStreams, type FrameClient, type FrameStream } from '#fabric/grpc/streamConnection.ts';
import type { ClusterLog } from './clusterLog.ts';

/** The retry delays are short, because a consenter that has restarted gets no blocks until the leader reaches it. */
const RETRY = { firstMs: 50, maxMs: 1000 };

export interface OpenedStream {
  readonly stream: FrameStream;
  /** The certificate that the server presented, which may be a renewal of the configured certificate. */
  readonly certificate: Certificate;
}

/** The connection to one other orderer, which all channels share. It connects when a stream is needed. */
export class MemberConnection {
  readonly #options: () => ConnectOptions;
  readonly #dialTimeoutMs: number;
  readonly #log: ClusterLog;
  #client: FrameClient | null = null;
  #certificate: Certificate | null = null;
  #connecting: Promise<void> | null = null;
  #attempts = 0;
  #endPause: (() => void) | null = null;
  #isRetired = false;
  #closed = false;

  /** @param options read for each attempt, because the roots follow the channels' configurations */
  constructor(options: () => ConnectOptions, dialTimeoutMs: number, log: ClusterLog) {
    this.#options = options;
    this.#dialTimeoutMs = dialTimeoutMs;
    this.#log = log;
  }

  get isOpen(): boolean {
    return this.#connecting === null && this.#client?.isOpen === true;
  }

  /** Opens a stream. After a failed attempt to connect, it pauses first. @throws why it cannot connect */
  async open(path: string): Promise<OpenedStream> {
    if (!this.isOpen || this.#isRetired) {
      this.#connecting ??= this.#connect().finally(() => (this.#connecting = null));
      await this.#connecting;
    }
    return { stream: (this.#client as FrameClient).stream(path), certificate: this.#certificate as Certificate };
  }

  /** Reports that the orderer has sent a message, so there is no reason to pause. */
  heard(): void {
    this.#attempts = 0;
    this.#endPause?.();
  }

  /** Open streams continue, but the next stream gets a new connection. */
  retire(): void {
    this.#isRetired = true;
  }

  close(): void {
    this.#closed = true;
    this.#endPause?.();
    this.#client?.close();
  }

  async #connect(): Promise<void> {
    this.#client?.close();
    if (this.#attempts > 0) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const timer = setTimeout(resolve, backoffDelay(this.#attempts - 1, RETRY));
      this.#endPause = resolve;
      await promise;
      clearTimeout(timer);
      this.#endPause = null;
    }
    if (this.#closed) {
      throw new Error('the connection was closed');
    }
    this.#attempts++;
    this.#isRetired = false;
    const client = connectForStreams(this.#options());
    this.#client = client;
    await client.connect(this.#dialTimeoutMs).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'CERT_HAS_EXPIRED') {
        this.#log.expired(client.address);
      }
      throw error;
    });
    this.#certificate = Certificate.fromDer(client.serverCertificate as Uint8Array);
    this.#attempts = 0;
    this.#log.connected(client.address);
  }
}
