import type { TlsSettings } from '#node/settings/tlsSettings.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { GrpcServer } from '#fabric/grpc/grpcServer.ts';

/**
 * Root CAs for TLS client certificates: the node's own, and those of the organisations of its channels, which follow the channels'
 * configurations (Fabric, `updateTrustedRoots`).
 */
export class ClientRoots {
  readonly #own: readonly Uint8Array[];
  readonly #bundles: () => Iterable<ChannelBundle>;
  #server: GrpcServer | null = null;

  /** @param bundles the configurations in force */
  constructor(tls: TlsSettings | null, bundles: () => Iterable<ChannelBundle>) {
    this.#own = tls?.clientRoots ?? [];
    this.#bundles = bundles;
  }

  /** Updates this server on every change from now on. */
  guard(server: GrpcServer): void {
    this.#server = server;
    this.refresh();
  }

  /** Call this when a channel was added, or its configuration has changed. */
  refresh(): void {
    this.#server?.updateClientRoots([...this.#all()]);
  }

  /** The PEM of all roots. These CAs also issue the server certificates of other peers. */
  get pem(): string {
    return [...this.#all()].join('\n');
  }

  #all(): Set<string> {
    const roots = new Set(this.#own.map((pem) => Buffer.from(pem).toString()));
    for (const { mspManager } of this.#bundles()) {
      for (const msp of mspManager.msps) {
        for (const { pem } of [...msp.tlsRoots, ...msp.tlsIntermediates]) {
          roots.add(pem);
        }
      }
    }
    return roots;
  }
}
