import type { KeyPair } from './chaincodeCertificates.ts';
import type { ServiceAddress } from './serviceConnection.ts';

/** How chaincode that the peer starts connects to the peer. */
export interface PeerConnection {
  /** `host:port` of the peer's chaincode listener. */
  readonly address: string;
  /** Null: the listener has no TLS. */
  readonly tls: { readonly client: KeyPair; readonly root: string } | null;
  readonly mspId: string;
  /** Additional environment variables for a process. The variables of its command take precedence. */
  readonly variables?: Readonly<Record<string, string>> | undefined;
}

/** The process or the container of a chaincode. */
export interface RunningChaincode {
  /** Fields that identify the process or container in the log. */
  readonly identity: object;
  /** Resolves with its exit status. */
  readonly exited: Promise<number | string>;
  /** Resolves when the process or container has been cleaned up. */
  readonly gone: Promise<unknown>;
  /** The last lines of its output. */
  readonly tail: string;
  /** Stops the chaincode, and resolves when it has been cleaned up. */
  stop(): Promise<void>;
}

/** A chaincode that is ready to run. */
export type Launchable =
  | { readonly kind: 'service'; readonly service: ServiceAddress }
  | {
      readonly kind: 'program';
      /** @param signal limits the start @throws ChaincodeError `launch_failed` */
      readonly start: (
        connection: PeerConnection,
        onLine: (line: string) => void,
        signal: AbortSignal,
      ) => Promise<RunningChaincode>;
    };
