/** How to reach a gRPC server. */
export interface ConnectOptions {
  /** `host:port`. */
  readonly address: string;
  /** PEM roots of the server's certificate chain; null: no TLS. */
  readonly tlsRoots: string | Uint8Array | null;
  /** For mutual TLS, PEM. */
  readonly clientCertificate?: { readonly certificate: string | Uint8Array; readonly key: string | Uint8Array };
  /** Name that the server's certificate must have, if it is not the host of the address. */
  readonly serverName?: string;
  /** Public key that the server's certificate must have (DER of its SubjectPublicKeyInfo), in addition to its chain and name. */
  readonly serverPublicKey?: Uint8Array;
  /** Also accepts a server whose certificates have expired, if they were valid this many milliseconds ago. */
  readonly timeShiftMs?: number;
  /** Maximum message size in bytes; default 100 MiB, as Fabric's. */
  readonly maxMessageBytes?: number;
  /** Connects directly, even if the environment names a proxy. */
  readonly ignoresProxy?: boolean;
  /** Called for each new connection. */
  readonly onConnected?: () => void;
  readonly keepalive?: { readonly intervalMs: number; readonly timeoutMs: number };
}

export interface CallOptions {
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
  readonly metadata?: Readonly<Record<string, string>>;
}

/** A bidirectional call. Iterating yields the server's messages. A status other than OK throws RpcError. */
export interface ClientStream extends AsyncIterable<Uint8Array> {
  /** Resolves when the connection accepts more data. */
  send(message: Uint8Array): Promise<void>;
  /** Signals that no more messages will be sent. */
  end(): void;
  cancel(): void;
}

/** A connection to a server, shared by its calls. It connects for the first call, and reconnects after a failure. */
export interface GrpcClient {
  readonly address: string;
  /** SHA-256 of this client's TLS certificate, which binds an envelope to its connection. Absent without one. */
  readonly certificateHash?: Uint8Array | undefined;
  /** @param path such as `/protos.Endorser/ProcessProposal` @throws RpcError */
  unary(path: string, request: Uint8Array, options?: CallOptions): Promise<Uint8Array>;
  stream(path: string, options?: CallOptions): ClientStream;
  /**
   * Resolves when the connection is established.
   * @param options.failFast give up with the first attempt that fails, for callers that have another server to try
   * @throws RpcError UNAVAILABLE with the reason
   */
  ready(timeoutMs: number, options?: { readonly failFast?: boolean }): Promise<void>;
  close(): void;
}
