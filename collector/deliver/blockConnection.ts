import { DeliverError, deliverBlocks } from '#fabric/client/deliverClient.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ClientKeyPair, readMaterial } from './clientKeyPair.ts';
import { askChannels, askPeers, type ChannelPeer } from './peerQueries.ts';
import { type DeliverTarget } from './targets.ts';
import { DeliverFault, explain } from './explain.ts';

/** A connection to a node's Deliver service. Each connection reads the certificates and keys again, so it picks up renewals. */
export class BlockConnection implements Disposable {
  readonly #target: DeliverTarget;
  readonly #client: GrpcClient;
  readonly #signer: ReturnType<typeof readSigner>;

  /** @throws DeliverFault */
  constructor(target: DeliverTarget, keyPair = new ClientKeyPair(target)) {
    this.#target = target;
    const { tlsRoots, serverName, address, via } = target;
    try {
      this.#signer = typeof target.msp === 'string' ? readSigner(target.msp, target.mspId) : target.msp;
      const clientCertificate = keyPair.read();
      this.#client = connect({
        address: via ?? address,
        tlsRoots: tlsRoots === undefined ? null : readMaterial(tlsRoots, 'tlsRoots'),
        ...(serverName === undefined ? {} : { serverName }),
        ...(clientCertificate === undefined ? {} : { clientCertificate }),
        // Detects a lost connection within about a minute.
        keepalive: { intervalMs: 60_000, timeoutMs: 20_000 },
      });
    } catch (error) {
      throw explain(error, target, null);
    }
  }

  /** The channels that the peer has joined. @throws DeliverFault */
  channels(signal?: AbortSignal, retry = 0): Promise<readonly string[]> {
    return askChannels(this.#client, this.#signer, signal, retry).catch((error: unknown) => {
      throw explain(error, this.#target, null);
    });
  }

  /** The live peers of a channel; null if discovery is off or refuses the identity. @throws RpcError, ProtoError */
  peers(channel: string, signal: AbortSignal): Promise<readonly ChannelPeer[] | null> {
    return askPeers(this.#client, this.#signer, channel, signal);
  }

  /**
   * Returns the number of the newest block.
   * @throws DeliverFault, or the signal's reason
   */
  async newest(channel: string, signal: AbortSignal): Promise<number> {
    try {
      const asked = { ...this.#request(channel, signal), from: 'newest', to: 'newest', headersOnly: true } as const;
      for await (const block of deliverBlocks(asked)) {
        return block.number;
      }
    } catch (error) {
      signal.throwIfAborted();
      throw explain(error, this.#target, channel);
    }
    throw new DeliverFault('no_answer', `${this.#target.address} returned no block of channel ${channel}`);
  }

  /**
   * Returns all blocks, including future ones.
   * @throws DeliverFault, or the signal's reason
   */
  async *blocks(channel: string, from: number, signal: AbortSignal): AsyncGenerator<BlockView, void> {
    try {
      yield* deliverBlocks({ ...this.#request(channel, signal), from });
    } catch (error) {
      signal.throwIfAborted();
      throw explain(error, this.#target, channel);
    }
  }

  /**
   * Returns existing blocks, without their transactions if the node supports this. Ends at the first block that the node does not have.
   * @param timeoutMs how long the node may take for each block
   * @throws DeliverFault
   */
  async *range(
    {
      channel,
      from,
      to,
      headersOnly,
      signal,
    }: {
      readonly channel: string;
      readonly from: number;
      readonly to: number;
      readonly headersOnly: boolean;
      readonly signal?: AbortSignal;
    },
    timeoutMs: number,
  ): AsyncGenerator<BlockView, void> {
    const abort = new AbortController();
    const timer = setTimeout(() => abort.abort(new Error(`no block within ${timeoutMs} ms`)), timeoutMs);
    try {
      const either = signal === undefined ? abort.signal : AbortSignal.any([abort.signal, signal]);
      const request = { ...this.#request(channel, either), from, to, headersOnly, failIfNotReady: true };
      for await (const block of deliverBlocks(request)) {
        timer.refresh();
        yield block;
      }
    } catch (error) {
      if (error instanceof DeliverError && error.status === 'NOT_FOUND') {
        return;
      }
      throw explain(error, this.#target, channel);
    } finally {
      clearTimeout(timer);
    }
  }

  [Symbol.dispose](): void {
    this.#client.close();
  }

  #request(channelId: string, signal: AbortSignal) {
    return {
      client: this.#client,
      service: this.#target.service,
      signer: this.#signer,
      channelId,
      signal,
      tlsCertHash: this.#client.certificateHash,
    };
  }
}
