import { discovery, type peer } from '@hyperledger/fabric-protos';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import type { GossipPeer, KnownPeers } from '#node/gossip/gossipPeer.ts';
import { recordedText } from '#base/errorText.ts';
import { channelOverview } from './channelOverview.ts';
import type { DiscoveryAccess } from './discoveryAccess.ts';
import {
  configResult,
  endorsersResult,
  errorResult,
  membersResult,
  type QueryResult,
  response,
} from './discoveryAnswers.ts';
import { DiscoveryError } from './discoveryError.ts';
import { type DiscoveryRequest, readDiscoveryRequest } from './discoveryRequest.ts';
import type { EndorsementAnalyzer } from './endorsementAnalyzer.ts';
import type { EndorsementPlan } from './endorsementPlan.ts';
import { interestText } from './interestText.ts';
import { malformedRule } from './policyRule.ts';

const { QueryCase } = discovery.Query;

export interface DiscoveryServiceOptions {
  /** Whether requests must name the TLS certificate of their connection. */
  readonly mutualTls: boolean;
}

export interface DiscoveryServiceModules {
  readonly peers: KnownPeers;
  readonly channels: { channel(channelId: string): { readonly bundle: ChannelBundle } | null };
  readonly endorsers: EndorsementAnalyzer;
  readonly access: DiscoveryAccess;
  readonly onRefused: (client: { readonly address: string; readonly channel: string }, reason: string) => void;
}

/** Tells clients the peers, endorsers, MSPs and orderers of a channel (Fabric, discovery/service.go). */
export class DiscoveryService {
  readonly service: GrpcService = {
    name: 'discovery.Discovery',
    methods: { Discover: { kind: 'unary', handle: (request, context) => this.discover(request, context) } },
  };
  readonly #options: DiscoveryServiceOptions;
  readonly #modules: DiscoveryServiceModules;

  constructor(options: DiscoveryServiceOptions, modules: DiscoveryServiceModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** @throws RpcError for a request that cannot be read or is not authenticated. Each query has its own error otherwise */
  async discover(bytes: Uint8Array, context: CallContext): Promise<Uint8Array> {
    const request = readDiscoveryRequest(bytes, context, this.#options);
    const results: QueryResult[] = [];
    for (const query of request.queries) {
      // Skip the remaining queries if the client has disconnected.
      context.signal.throwIfAborted();
      results.push(await this.#answer(query, request, context));
    }
    return response(results);
  }

  async #answer(query: discovery.Query, { signed }: DiscoveryRequest, context: CallContext): Promise<QueryResult> {
    const { address, signal } = context;
    const channel = query.getChannel();
    const bundle = channel === '' ? null : (this.#modules.channels.channel(channel)?.bundle ?? null);
    const exists = channel === '' || bundle !== null;
    if (!exists || !(await this.#modules.access.isAllowed(bundle, signed))) {
      this.#modules.onRefused({ address, channel }, exists ? 'access denied' : 'no such channel');
      return errorResult('access denied');
    }
    try {
      return bundle === null ? this.#localResult(query) : await this.#channelResult(query, bundle, signal);
    } catch (error) {
      if (error instanceof DiscoveryError) {
        this.#modules.onRefused({ address, channel }, recordedText(error));
        return errorResult(error.message);
      }
      throw error;
    }
  }

  #localResult(query: discovery.Query): QueryResult {
    if (query.getQueryCase() !== QueryCase.LOCAL_PEERS) {
      return errorResult('unknown or missing request type');
    }
    const reachable = this.#modules.peers.peers().filter(({ endpoint }) => endpoint !== '');
    const listed = reachable.map(({ mspId, identity, aliveMessage }) => ({
      mspId,
      identity,
      aliveMessage,
      stateInfo: null,
    }));
    return membersResult(byOrganization(listed));
  }

  async #channelResult(query: discovery.Query, bundle: ChannelBundle, signal: AbortSignal): Promise<QueryResult> {
    const { channelId } = bundle;
    switch (query.getQueryCase()) {
      case QueryCase.CONFIG_QUERY: {
        const overview = channelOverview(bundle);
        return overview === null
          ? errorResult(`failed fetching config for channel ${channelId}`)
          : configResult(overview);
      }
      case QueryCase.PEER_QUERY: {
        const filter = query.getPeerQuery()?.getFilter();
        return membersResult(byOrganization(await this.#modules.endorsers.authorizedPeers(channelId, filter)));
      }
      case QueryCase.CC_QUERY:
        return this.#endorsersResult(channelId, query.getCcQuery()?.getInterestsList() ?? [], signal);
      default:
        return errorResult('unknown or missing request type');
    }
  }

  async #endorsersResult(
    channelId: string,
    interests: readonly peer.ChaincodeInterest[],
    signal: AbortSignal,
  ): Promise<QueryResult> {
    checkInterests(interests);
    const plans: EndorsementPlan[] = [];
    for (const interest of interests) {
      signal.throwIfAborted();
      try {
        plans.push(await this.#modules.endorsers.plan(channelId, interest));
      } catch (cause) {
        if (cause instanceof DiscoveryError) {
          // As in Fabric, the message to the client omits the reason.
          throw new DiscoveryError(cause.code, `failed constructing descriptor for ${interestText(interest)}`, {
            cause,
          });
        }
        throw cause;
      }
    }
    return endorsersResult(plans);
  }
}

/** @throws DiscoveryError `bad_request` */
function checkInterests(interests: readonly peer.ChaincodeInterest[]): void {
  if (interests.length === 0) {
    throw new DiscoveryError('bad_request', 'chaincode query must have at least one chaincode interest');
  }
  for (const interest of interests) {
    const calls = interest.getChaincodesList();
    if (calls.length === 0) {
      throw new DiscoveryError('bad_request', 'chaincode interest must contain at least one chaincode');
    }
    if (calls.some((call) => call.getName() === '')) {
      throw new DiscoveryError('bad_request', 'chaincode name in interest cannot be empty');
    }
    for (const call of calls) {
      for (const [index, policy] of call.getKeyPoliciesList().entries()) {
        const problem = malformedRule(policy);
        if (problem !== null) {
          throw new DiscoveryError(
            'bad_request',
            `invalid key policy ${index} of chaincode ${call.getName()}: ${problem}`,
          );
        }
      }
    }
  }
}

/** Groups peers by organisation, in the order in which gossip lists them. */
function byOrganization<P extends Pick<GossipPeer, 'mspId'>>(peers: readonly P[]): ReadonlyMap<string, readonly P[]> {
  return Map.groupBy(peers, ({ mspId }) => mspId);
}
