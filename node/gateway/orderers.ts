import { common, type orderer } from '@hyperledger/fabric-protos';
import { memoised } from '#base/memoised.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { isKnownRequest, isOrderedRequest } from '#fabric/client/knownRequest.ts';
import { configuredOrderers, type EndpointOverrides } from '#node/deliver/ordererEndpoints.ts';
import { statusName } from '#fabric/client/deliverResponse.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { BroadcastStreams } from './broadcastStreams.ts';
import { callErrorText } from './gatewayError.ts';
import type { NodeConnections } from './nodeConnections.ts';

/** An orderer that has answered no call for this long is probably frozen or unreachable. */
const SILENT_MS = 1000;
/** Interval at which one transaction tries a silent orderer first, to find out whether it has recovered. */
const RETRY_MS = 30_000;

/** An orderer's response to a transaction, or its failure. */
export type BroadcastAnswer =
  | {
      readonly isAccepted: true;
      /** The response of a BFT orderer that has the transaction in a block already. */
      readonly alreadyOrdered?: string;
    }
  | {
      readonly isAccepted: false;
      /** A `common.Status`; null if the orderer did not respond. */
      readonly status: number | null;
      readonly message: string;
    };

/** An orderer that can receive a client's transaction. */
export interface GatewayOrderer {
  readonly address: string;
  /** The address for error messages. It includes the configured address if the peer's settings override that. */
  readonly shownAddress: string;
  readonly mspId: string;
  /** True if the orderer has not answered its last calls. Other orderers are then tried first. */
  readonly isSilent?: boolean;
  /** Never rejects. @param transaction a serialised `common.Envelope` @param signal aborted when the gateway no longer waits */
  broadcast(transaction: Uint8Array, signal: AbortSignal): Promise<BroadcastAnswer>;
}

export class GatewayOrderers {
  readonly #overrides: EndpointOverrides;
  readonly #connections: NodeConnections;
  /** By address: the times of the first and the last call since the orderer's last answer. */
  readonly #unanswered = new Map<string, { readonly first: number; readonly last: number }>();

  constructor(options: { readonly overrides: EndpointOverrides }, modules: { readonly connections: NodeConnections }) {
    this.#overrides = options.overrides;
    this.#connections = modules.connections;
  }

  /** The orderers of a channel's current configuration. */
  of(bundle: ChannelBundle): readonly GatewayOrderer[] {
    return configuredOrderers(bundle, this.#overrides).map(({ address, configuredAddress, mspId, tlsRoots }) => ({
      address,
      shownAddress: address === configuredAddress ? address : `${address} (mapped from ${configuredAddress})`,
      mspId,
      isSilent: this.#isSilent(address),
      broadcast: async (transaction, signal) => {
        const now = performance.now();
        this.#unanswered.set(address, { first: this.#unanswered.get(address)?.first ?? now, last: now });
        try {
          const client = this.#connections.client({ address, tlsRoots });
          const response = await streamsOf(client).send(transaction, signal);
          if (response === null) {
            return { isAccepted: false, status: null, message: 'EOF' };
          }
          this.#unanswered.delete(address);
          return judge(response);
        } catch (error) {
          return { isAccepted: false, status: null, message: callErrorText(signal.aborted ? signal.reason : error) };
        }
      },
    }));
  }

  #isSilent(address: string): boolean {
    const calls = this.#unanswered.get(address);
    const now = performance.now();
    return calls !== undefined && now - calls.first >= SILENT_MS && now - calls.last < RETRY_MS;
  }
}

const streamsOf = memoised((client: GrpcClient) => new BroadcastStreams(client));

function judge(response: orderer.BroadcastResponse): BroadcastAnswer {
  const [status, info] = [response.getStatus(), response.getInfo()];
  if (status === common.Status.SUCCESS) {
    return { isAccepted: true };
  }
  const message = `received unsuccessful response from orderer: status=${statusName(status)}, info=${info}`;
  if (status === common.Status.SERVICE_UNAVAILABLE && isKnownRequest(info)) {
    return isOrderedRequest(info) ? { isAccepted: true, alreadyOrdered: message } : { isAccepted: true };
  }
  return { isAccepted: false, status, message };
}
