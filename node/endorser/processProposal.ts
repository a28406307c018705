import { readSignedProposal } from '#fabric/protos/proposalMessages.ts';
import { lastOutputIn } from '#node/chaincode/chaincodeError.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { IdentityDeserializer } from '#fabric/msp/mspIdentity.ts';
import { type PeerChannel, type PeerChannels, stoppedChannelText } from '#node/peer/peerChannel.ts';
import type { ResponseMessage } from '#fabric/protos/transactionMessages.ts';
import { recordedText, textOfError } from '#base/errorText.ts';
import type { AccessChecks } from './accessChecks.ts';
import { type AuthFilterOptions, checkAuthFilters } from './authFilters.ts';
import { type CheckedProposal, checkProposal } from './checkProposal.ts';
import { EndorsementPlugins, type EndorsementPluginFactory } from './endorsementPlugins.ts';
import { EndorserError, prefixed } from './endorserError.ts';
import type { ExecutionModules } from './executeChaincode.ts';
import type { EndorserMetrics } from './metrics.ts';
import {
  type EndorsedPrivateData,
  type ImplicitCollectionOptions,
  NO_DISTRIBUTION,
  type PrivateDataDistributor,
} from './privateData.ts';
import { encodeProposalResponse, encodeResponsePayload, errorResponse } from './proposalResponse.ts';
import { type Answer, ProposalTrace } from './proposalTrace.ts';
import { ERROR_THRESHOLD, type SimulatedProposal, simulateProposal, WITHOUT_SIMULATOR } from './simulateProposal.ts';
import {
  decodeRequest,
  type ProposedInvocation,
  type ReceivedProposal,
  unpackHeaders,
  unpackInvocation,
  type UnpackedProposal,
} from './unpackProposal.ts';

/** From this status on, an unendorsed response includes the simulation results (Fabric, `shim.ERROR`). */
const ERROR = 500;
/** Maximum length of a gRPC status message, which is sent in a header, because messages repeat what the client sent. */
const MAX_STATUS_LENGTH = 4096;

export interface EndorserOptions {
  readonly authFilters?: AuthFilterOptions;
  /** Maximum number of concurrent proposals, `peer.limits.concurrency.endorserService`; 0 or absent: no limit. */
  readonly maxConcurrency?: number;
  /** Plugins in addition to `escc`, by their name in chaincode definitions. */
  readonly plugins?: Readonly<Record<string, EndorsementPluginFactory>>;
  readonly implicitCollections: ImplicitCollectionOptions;
}

/** Resolves with null when the peer's role lets it run a chaincode on the channel's state, otherwise with the reason. Never rejects. */
export type Readiness = (channel: PeerChannel, chaincode: string) => Promise<string | null>;

export interface EndorserModules extends ExecutionModules {
  readonly channels: PeerChannels;
  /** MSP for proposals outside any channel. */
  readonly localMsp: IdentityDeserializer;
  readonly access: AccessChecks;
  /** Signs with the peer's identity. */
  readonly signer: Signer;
  /** Default: private data stay on this peer. */
  readonly distributor?: PrivateDataDistributor;
  /** Default: always ready. */
  readonly readiness?: Readiness | undefined;
  /** Blocks proposals while ledgers are rebuilt after a reset or rollback. Default: open. */
  readonly rebuildGate?: { readonly isClosed: boolean };
  /** Index builds in progress. The first query after a chaincode is defined or installed waits for them. */
  readonly indexes?: { pending(channelId: string): Promise<void> | undefined };
  readonly metrics?: EndorserMetrics;
  /** Default: the system clock. */
  readonly now?: () => Date;
}

/**
 * How the endorser processes a proposal.
 *
 * ```
 * bytes
 *   │               headers decode                                              unpackProposal.ts
 * ReceivedProposal  trace `endorse.request`                                     proposalTrace.ts
 *   │               creator's certificate has not expired, clocks agree         authFilters.ts
 *   │               no channel is below its height before a reset               peer/maintenance/rebuildGate.ts
 *   │               chaincode and input decode; proposal hash                   unpackProposal.ts
 * UnpackedProposal
 *   │               the channel exists on this peer
 *   │               an endorser waits for its committer's blocks                roles/committerWatch.ts
 *   │               type, epoch, nonce, transaction ID; creator and signature   checkProposal.ts
 * CheckedProposal
 *   │               not in the ledger; creator may propose; the channel is healthy
 *   │  - - - - - -  up to here an error ends the call, from here on it is an answer with status 500  - - - -
 *   │               definition; initialisation; the chaincode runs              simulateProposal.ts, executeChaincode.ts
 * SimulatedProposal trace `chaincode.invoke`
 *   │               private data to other peers and to the transient store      privateData.ts
 *   │               endorsement, unless the chaincode returned an error         endorsementPlugins.ts
 * bytes             trace `endorse.response`                                    proposalResponse.ts
 * ```
 */
export class Endorser {
  readonly #options: EndorserOptions;
  readonly #modules: EndorserModules;
  readonly #plugins: EndorsementPlugins;

  constructor(options: EndorserOptions, modules: EndorserModules) {
    this.#options = options;
    this.#modules = modules;
    this.#plugins = new EndorsementPlugins({ custom: options.plugins ?? {} }, { signer: modules.signer });
  }

  /** `protos.Endorser`. */
  get service(): GrpcService {
    return {
      name: 'protos.Endorser',
      methods: {
        ProcessProposal: {
          kind: 'unary',
          handle: (request, context) => this.processProposal(request, context),
        },
      },
      maxConcurrency: this.#options.maxConcurrency ?? 0,
    };
  }

  /**
   * @param request a serialised `protos.SignedProposal`
   * @returns a serialised `protos.ProposalResponse`
   * @throws RpcError INTERNAL for bytes that are not a signed proposal, UNKNOWN for a rejected proposal, UNAVAILABLE on a channel that has
   *   stopped committing blocks
   */
  async processProposal(request: Uint8Array, context: CallContext): Promise<Uint8Array> {
    const { metrics, tracer } = this.#modules;
    const signedProposal = decodeRequest(readSignedProposal, request);
    metrics?.received.inc();
    let trace: ProposalTrace | null = null;
    try {
      const received = unpackHeaders(signedProposal);
      const invocation = attempt(() => unpackInvocation(received));
      trace = new ProposalTrace(received, invocation.value, context, tracer);
      const answer = await this.#answer(received, invocation, trace);
      trace.answered(answer);
      return answer.bytes;
    } catch (error) {
      trace?.refused(recordedText(error));
      if (!(error instanceof EndorserError)) {
        throw error;
      }
      if (error.code !== 'duplicate' && error.code !== 'not_allowed' && error.code !== 'stopped') {
        metrics?.validationFailures.inc();
      }
      throw new RpcError(
        error.code === 'stopped' ? 'UNAVAILABLE' : 'UNKNOWN',
        error.message.slice(0, MAX_STATUS_LENGTH),
        { cause: error },
      );
    }
  }

  async #answer(
    received: ReceivedProposal,
    invocation: Attempt<ProposedInvocation>,
    trace: ProposalTrace,
  ): Promise<Answer> {
    const { authFilters = {} } = this.#options;
    const { channels, localMsp, readiness, now = () => new Date() } = this.#modules;
    checkAuthFilters(received, authFilters, now());
    if (this.#modules.rebuildGate?.isClosed === true) {
      throw new EndorserError('stopped', 'endorse requests are blocked while ledgers are being rebuilt');
    }
    if (invocation.value === null) {
      throw invocation.error;
    }
    const { channelId } = received;
    const channel = channelId === '' ? null : channels.channel(channelId);
    if (channel === null && channelId !== '') {
      return failure(`channel '${channelId}' not found`);
    }
    const unpacked: UnpackedProposal = { ...received, ...invocation.value };
    if (channel === null) {
      return this.#endorse(await checkProposal(unpacked, localMsp), null, trace);
    }
    // Wait for readiness first, because the awaited blocks may change the configuration. Only a creator with access learns the reason.
    const unready =
      readiness === undefined || channel.failure !== null ? null : await readiness(channel, unpacked.chaincode);
    // Use one configuration for all checks, even if a block changes it in the meantime.
    const { bundle } = channel;
    const proposal = await checkProposal(unpacked, bundle.mspManager);
    await this.#checkChannel(proposal, channel, bundle);
    if (unready !== null && !WITHOUT_SIMULATOR.has(proposal.chaincode)) {
      throw new EndorserError('stopped', `channel '${channelId}': ${unready}`);
    }
    const indexing = this.#modules.indexes?.pending(channelId);
    if (indexing !== undefined && !this.#modules.systemChaincodes.isSystem(proposal.chaincode)) {
      await indexing;
    }
    return this.#endorse(proposal, channel, trace);
  }

  /** @throws EndorserError `duplicate`, `not_allowed`, `stopped` */
  async #checkChannel(proposal: CheckedProposal, channel: PeerChannel, bundle: ChannelBundle): Promise<void> {
    const { access, metrics, systemChaincodes } = this.#modules;
    const { channelId, txId, chaincode, creator, bytes, signature, identity } = proposal;
    // Null while the ledger of a failed channel is closed for its recovery.
    const isDuplicate = await channel.hasTransaction(txId).catch((error: unknown) => {
      if (channel.failure === null) {
        throw error;
      }
      return null;
    });
    if (isDuplicate === true) {
      metrics?.duplicates.inc(metrics.labels(proposal));
      const hex = Buffer.from(creator).toString('hex');
      throw new EndorserError('duplicate', `duplicate transaction found [${txId}]. Creator [${hex}]`);
    }
    // System chaincodes check access themselves.
    if (!systemChaincodes.isSystem(chaincode)) {
      try {
        const signed = { data: bytes, identity: creator, signature };
        await access.check('peer/Propose', { channelId, bundle }, signed, identity);
      } catch (cause) {
        metrics?.aclFailures.inc(metrics.labels(proposal));
        throw new EndorserError('not_allowed', textOfError(cause), { cause });
      }
    }
    // Refuse, because the channel's state no longer advances. This status makes clients switch peers, as the exit of a Go peer would.
    if (channel.failure !== null && (isDuplicate === null || !WITHOUT_SIMULATOR.has(chaincode))) {
      throw new EndorserError('stopped', stoppedChannelText(channel));
    }
  }

  /** Simulates and endorses the proposal. From here on, an error becomes a response instead of ending the call. */
  async #endorse(proposal: CheckedProposal, channel: PeerChannel | null, trace: ProposalTrace): Promise<Answer> {
    const { metrics } = this.#modules;
    let answer: Answer;
    try {
      const simulated = await simulateProposal(proposal, channel, trace.asked, this.#options, this.#modules);
      answer = await this.#respond(simulated, channel);
    } catch (error) {
      const code = error instanceof EndorserError ? error.code : null;
      if (code === 'plugin') {
        metrics?.endorsementFailures.inc({ ...metrics.labels(proposal), chaincodeerror: 'false' });
      } else if (code !== 'not_defined') {
        metrics?.simulationFailures.inc(metrics.labels(proposal));
      }
      answer = { ...failure(textOfError(error)), lastOutput: lastOutputIn(error) };
    }
    const success = answer.endorsed || (channel === null && answer.status < ERROR_THRESHOLD);
    if (success) {
      metrics?.successful.inc();
    }
    metrics?.completed(metrics.labels(proposal), success, trace.durationUs / 1e6);
    return answer;
  }

  async #respond(simulated: SimulatedProposal, channel: PeerChannel | null): Promise<Answer> {
    const { proposal, response, interest, results, event, version } = simulated;
    const { proposalHash, chaincode } = proposal;
    const { status } = response;
    const payload = encodeResponsePayload({ proposalHash, response, results, event, chaincode, version });
    if (status >= ERROR) {
      return answerOf(response, encodeProposalResponse({ response, payload, interest }), false);
    }
    if (channel === null || status >= ERROR_THRESHOLD) {
      if (channel !== null) {
        const { metrics } = this.#modules;
        metrics?.endorsementFailures.inc({ ...metrics.labels(proposal), chaincodeerror: 'true' });
      }
      return answerOf(response, encodeProposalResponse({ response }), false);
    }
    if (simulated.privateData !== null) {
      await this.#keepPrivateData(simulated.privateData, channel);
    }
    const { endorsementPlugin } = simulated;
    const endorsement = await this.#plugins.endorse(endorsementPlugin, channel, payload, proposal.signedProposal);
    return {
      ...answerOf(response, encodeProposalResponse({ response, endorsement, interest }), true),
      readOnly: !simulated.wrote,
    };
  }

  /** Runs before anything is signed, because a client with an endorsement may rely on the data being available when the block arrives. */
  async #keepPrivateData(data: EndorsedPrivateData, channel: PeerChannel): Promise<void> {
    try {
      await (this.#modules.distributor ?? NO_DISTRIBUTION).distribute(data, channel);
      await channel.transientStore.persist(data.txId, data.endorsedAt, data.bytes);
    } catch (error) {
      throw prefixed('error in simulation', error, 'private_data');
    }
  }
}

interface Attempt<T> {
  readonly value: T | null;
  readonly error: unknown;
}

function attempt<T>(run: () => T): Attempt<T> {
  try {
    return { value: run(), error: null };
  } catch (error) {
    return { value: null, error };
  }
}

function answerOf({ status, message }: ResponseMessage, bytes: Uint8Array, endorsed: boolean): Answer {
  return { bytes, status, message, endorsed };
}

function failure(message: string): Answer {
  const response = errorResponse(message);
  return answerOf(response, encodeProposalResponse({ response }), false);
}
