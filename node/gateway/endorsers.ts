import { peer } from '@hyperledger/fabric-protos';
import { tlsRootsOf } from '#node/deliver/ordererEndpoints.ts';
import type { Endorser } from '#node/endorser/processProposal.ts';
import { type ChannelPeer, endpointOf, type KnownPeers } from '#node/gossip/gossipPeer.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { Party } from '#node/tracing/party.ts';
import { callErrorText } from './gatewayError.ts';
import type { NodeConnections } from './nodeConnections.ts';
import { type EndorserAnswer, failedCall, judgeResponse, judgeRejection } from './endorserAnswer.ts';

const PROCESS_PROPOSAL = '/protos.Endorser/ProcessProposal';

/** A peer that can process a client's proposal. */
export interface GatewayEndorser {
  readonly pkiId: string;
  readonly mspId: string;
  readonly address: string;
  readonly isLocal: boolean;
  readonly ledgerHeight: number;
  /** For trace records. */
  readonly party: Party;
  /** Never rejects. @param signal aborted when the gateway no longer waits */
  process(signedProposal: Uint8Array, context: CallContext, signal: AbortSignal): Promise<EndorserAnswer>;
}

export interface GatewayEndorsersModules {
  readonly peers: KnownPeers;
  readonly endorser: Pick<Endorser, 'processProposal'>;
  readonly connections: Pick<NodeConnections, 'client'>;
  /** System chaincodes run on every peer. */
  readonly isSystem: (chaincode: string) => boolean;
}

/** The peers of a channel as endorsers. This peer itself is called directly, the others over the network. */
export class GatewayEndorsers {
  readonly #modules: GatewayEndorsersModules;

  constructor(modules: GatewayEndorsersModules) {
    this.#modules = modules;
  }

  /** The peers that run a chaincode, grouped by organisation, the best first. */
  ofChaincode(channel: PeerChannel, chaincode: string): ReadonlyMap<string, readonly GatewayEndorser[]> {
    const { peers, isSystem } = this.#modules;
    const members = peers
      .channelPeers(channel.channelId)
      .filter(({ chaincodes }) => isSystem(chaincode) || chaincodes.some(({ name }) => name === chaincode));
    return Map.groupBy(this.ranked(channel, members), ({ mspId }) => mspId);
  }

  /** The peers that can be called, the best first. */
  ranked(channel: PeerChannel, members: readonly ChannelPeer[]): readonly GatewayEndorser[] {
    const own = this.#modules.peers.peers()[0]?.pkiId;
    return members
      .filter((one) => one.pkiId === own || endpointOf(one) !== '')
      .map((one) => (one.pkiId === own ? this.#local(channel, one) : this.#remote(channel, one)))
      .toSorted(bestFirst);
  }

  #local({ height }: PeerChannel, self: ChannelPeer): GatewayEndorser {
    const { endorser } = this.#modules;
    return {
      ...describe(self),
      isLocal: true,
      // Use the local ledger's height, which is more recent than the height in gossip.
      ledgerHeight: height,
      async process(signedProposal, context, signal) {
        const { address, traceparent } = context;
        try {
          const response = await endorser.processProposal(signedProposal, {
            address,
            traceparent,
            signal,
            get certificate() {
              return context.certificate;
            },
          });
          return judgeResponse(decodeMessage(peer.ProposalResponse, response, 'protos.ProposalResponse'));
        } catch (error) {
          return judgeRejection(error);
        }
      },
    };
  }

  #remote({ bundle }: PeerChannel, other: ChannelPeer): GatewayEndorser {
    const { connections } = this.#modules;
    const described = describe(other);
    const { address, mspId } = described;
    return {
      ...described,
      isLocal: false,
      async process(signedProposal, { traceparent }, signal) {
        try {
          const client = connections.client({ address, tlsRoots: tlsRootsOf(bundle, mspId) });
          const metadata = traceparent === null ? {} : { metadata: { traceparent } };
          const response = await client.unary(PROCESS_PROPOSAL, signedProposal, { signal, ...metadata });
          return judgeResponse(decodeMessage(peer.ProposalResponse, response, 'protos.ProposalResponse'));
        } catch (error) {
          return failedCall(callErrorText(error));
        }
      },
    };
  }
}

/** Sorts by ledger height, highest first. At equal height, this peer comes first. */
export function bestFirst(one: GatewayEndorser, other: GatewayEndorser): number {
  return other.ledgerHeight - one.ledgerHeight || Number(other.isLocal) - Number(one.isLocal);
}

function describe(one: ChannelPeer): Omit<GatewayEndorser, 'isLocal' | 'process'> {
  const address = endpointOf(one);
  const { pkiId, mspId, ledgerHeight } = one;
  return {
    pkiId,
    mspId,
    ledgerHeight,
    address,
    party: { identity: IdentityView.fromBytes(one.identity), kind: 'peer', address },
  };
}
