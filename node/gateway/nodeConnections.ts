import type { GrpcClient } from '#fabric/grpc/client.ts';
import type { NodeEndpoint } from '#node/peer/connectToNode.ts';

/** How long a retired connection stays open for its pending calls: twice the gateway's default time limits. */
const DRAIN_MS = 60_000;

/**
 * Connections to other nodes, shared by all calls. A connection recovers by itself when its node does. Channels that list different TLS
 * roots for a node, as during the rotation of a CA, have a connection each. Those that no channel lists any more are retired when a new one
 * is opened.
 */
export class NodeConnections {
  readonly #connect: (endpoint: NodeEndpoint) => GrpcClient;
  readonly #isListed: (endpoint: NodeEndpoint) => boolean;
  /** By address, then by TLS roots. */
  readonly #clients = new Map<string, Map<string, GrpcClient>>();
  readonly #retired = new Map<GrpcClient, NodeJS.Timeout>();

  /** @param isListed whether a channel still uses the address with these roots */
  constructor(connect: (endpoint: NodeEndpoint) => GrpcClient, isListed: (endpoint: NodeEndpoint) => boolean) {
    this.#connect = connect;
    this.#isListed = isListed;
  }

  /** @throws RpcError INVALID_ARGUMENT for TLS roots that cannot be read */
  client(endpoint: NodeEndpoint): GrpcClient {
    const { address, tlsRoots } = endpoint;
    const known = this.#clients.get(address)?.get(tlsRoots);
    if (known !== undefined) {
      return known;
    }
    const client = this.#connect(endpoint);
    this.#retire((one) => !this.#isListed(one));
    const byRoots = this.#clients.get(address) ?? new Map<string, GrpcClient>();
    this.#clients.set(address, byRoots.set(tlsRoots, client));
    return client;
  }

  /** Makes later calls use new connections, as after the renewal of this peer's client certificate. */
  retireAll(): void {
    this.#retire(() => true);
  }

  close(): void {
    for (const byRoots of this.#clients.values()) {
      byRoots.forEach((client) => client.close());
    }
    this.#clients.clear();
    for (const client of this.#retired.keys()) {
      this.#closeRetired(client);
    }
  }

  #retire(isOutdated: (endpoint: NodeEndpoint) => boolean): void {
    for (const [address, byRoots] of this.#clients) {
      for (const [tlsRoots, client] of byRoots) {
        if (isOutdated({ address, tlsRoots })) {
          byRoots.delete(tlsRoots);
          this.#retired.set(client, setTimeout(() => this.#closeRetired(client), DRAIN_MS).unref());
        }
      }
      if (byRoots.size === 0) {
        this.#clients.delete(address);
      }
    }
  }

  #closeRetired(client: GrpcClient): void {
    clearTimeout(this.#retired.get(client));
    this.#retired.delete(client);
    client.close();
  }
}
