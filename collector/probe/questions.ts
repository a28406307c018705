import { hex } from '#base/bytes.ts';
import { textOfError } from '#base/errorText.ts';
import { StarvationWatch } from '#base/starvation.ts';
import { encodeConfigEnvelope } from '#fabric/channel/configUpdate.ts';
import { ClientError } from '#fabric/client/clientError.ts';
import { DeliverError, deliverBlocks } from '#fabric/client/deliverClient.ts';
import { evaluate } from '#fabric/client/endorse.ts';
import { GatewayClient } from '#fabric/client/gateway.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { channelConfig } from '#fabric/client/systemChaincodes.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import { ConfigView } from '#fabric/protos/configView.ts';
import type { ProbeAnswer } from '#trace/record/probe.ts';
import type { Network } from '#trace/topology/network.ts';
import { printable } from '../blocks/printable.ts';
import { askChannels, askPeers, type ChannelPeer } from '../deliver/peerQueries.ts';
import type { Ledger } from './comparisons.ts';
import { endorsersAnswer } from './endorsersAnswer.ts';
import { AFTER_REFUSAL_MS } from './nodeProber.ts';
import { unlessStarved } from './starvedAnswers.ts';
import { type Result, TIMEOUT_MS } from './tryEndpoint.ts';

const KEPT_TIPS = 32;
export const MAX_PEERS = 200;
const COMMIT_MS = 15_000;

export interface Call {
  readonly client: GrpcClient;
  readonly signer: Signer;
  readonly signal: AbortSignal;
}

/** The number of a configuration block, or `state` for a peer that delivers no block. */
type ConfigPlace = number | 'state';

export interface Canary {
  readonly question: 'query' | 'transaction';
  readonly channel: string;
  readonly chaincode: string;
  /** The function comes first. */
  readonly args: readonly string[];
}

/**
 * Asks one node about one channel, and remembers what it said. Proposals look like transactions in the node's log, so they are sent only
 * for canaries, and for a configuration that the node cannot deliver.
 */
export class ChannelQuestions {
  tips: Ledger['tips'] = [];
  peers: readonly ChannelPeer[] = [];
  config: ConfigView | undefined;
  /** Why the last attempt to read the configuration failed. */
  configError: string | undefined;
  hasJoined = false;
  #wantedConfig: ConfigPlace | undefined;
  #isConfigRead = false;
  #configDueAt = 0;
  readonly #channel: string;
  readonly #service: 'peer' | 'orderer';

  constructor(channel: string, service: 'peer' | 'orderer') {
    this.#channel = channel;
    this.#service = service;
  }

  /** Where the configuration is, while it is to be read. */
  get unreadConfig(): ConfigPlace | undefined {
    return this.#isConfigRead || Date.now() < this.#configDueAt ? undefined : this.#wantedConfig;
  }

  async newest(call: Call): Promise<ProbeAnswer[]> {
    const at = Date.now();
    const subject = { question: 'deliver', channel: this.#channel } as const;
    const result = await this.#block(call, 'newest').then((block): Result => {
      // A node that was unreachable may belong to a new network, whose configuration has the same number.
      this.#isConfigRead &&= this.tips.length > 0;
      this.#want(configurationNumber(block));
      this.tips = [...this.tips, { at, height: block.number + 1, hash: hex(block.hash) }].slice(-KEPT_TIPS);
      return { outcome: 'ok', duration_us: (Date.now() - at) * 1000 };
    }, refusal);
    this.tips = result.outcome === 'ok' ? this.tips : [];
    // An orderer that the configuration lists must serve the channel.
    if (result.reason !== 'no_channel' || this.#service === 'orderer') {
      this.hasJoined = result.reason !== 'no_channel';
      return [{ ...subject, ...result }];
    }
    // A peer gives the same answer if it has left the channel, and if it has received no block since it joined from a snapshot.
    this.#want('state');
    this.hasJoined = this.#isConfigRead;
    return this.hasJoined
      ? [{ ...subject, outcome: 'unknown', error: 'the peer has received no block since it joined from a snapshot' }]
      : [{ ...subject, ...result, outcome: 'unknown' }];
  }

  #want(place: ConfigPlace): void {
    if (place !== this.#wantedConfig) {
      this.#wantedConfig = place;
      this.#isConfigRead = false;
      this.#configDueAt = 0;
    }
  }

  async configuration(call: Call): Promise<ProbeAnswer[]> {
    try {
      this.config = await this.#readConfig(call, this.#wantedConfig ?? 0);
      this.configError = undefined;
      this.#isConfigRead = true;
      this.hasJoined = true;
    } catch (error) {
      this.configError = printable(textOfError(error));
      throwIfUnanswered(error instanceof ClientError ? error.cause : error);
      this.#configDueAt = Date.now() + AFTER_REFUSAL_MS;
    }
    return [];
  }

  async #readConfig(call: Call, place: ConfigPlace): Promise<ConfigView> {
    if (place === 'state') {
      // A peer logs a warning if a proposal names a channel that it lacks. It lists its channels only for its own organisation.
      const channels = await askChannels(call.client, call.signer, call.signal).catch(() => null);
      if (channels?.includes(this.#channel) === false) {
        throw new Error('the peer has not joined the channel');
      }
      return this.#configInState(call);
    }
    try {
      const config = (await this.#block(call, place)).envelopes[0]?.config;
      if (config === undefined) {
        throw new Error(`block ${place} is not a configuration block`);
      }
      return config;
    } catch (error) {
      if (this.#service === 'peer' && error instanceof DeliverError && error.status === 'NOT_FOUND') {
        return this.#configInState(call);
      }
      throw error;
    }
  }

  /** A peer that joined from a snapshot lacks the blocks before it, but its state contains the current configuration. */
  async #configInState({ client, signer, signal }: Call): Promise<ConfigView> {
    const config = await channelConfig(client, this.#channel, signer, { signal, timeoutMs: TIMEOUT_MS });
    return ConfigView.fromBytes(encodeConfigEnvelope({ config, lastUpdate: null }));
  }

  /** @param msp the peer's organisation, or null if FTL does not judge policies by this peer's view */
  async members({ client, signer, signal }: Call, network: Network, msp: string | null): Promise<ProbeAnswer[]> {
    const subject = { question: 'peers', channel: this.#channel } as const;
    const peers = await askPeers(client, signer, this.#channel, signal).catch(refusal);
    this.peers = Array.isArray(peers) ? peers.slice(0, MAX_PEERS) : [];
    if (!Array.isArray(peers)) {
      return [{ ...subject, outcome: 'not_allowed', ...peers }];
    }
    const sees = this.peers.map(({ identity }) => network.resolve(identity).id);
    return [{ ...subject, outcome: 'ok', sees }, ...(msp === null ? [] : this.#endorsers(network, msp))];
  }

  #endorsers(network: Network, msp: string): ProbeAnswer[] {
    const channel = this.#channel;
    const view = { msp, peers: this.peers, config: network.configs(channel).at(-1)?.value ?? null };
    const definitions = new Map(network.definitions(channel).map(({ value }) => [value.name, value]));
    return Array.from(definitions.values(), (one) => ({
      question: 'endorsers',
      channel,
      ...endorsersAnswer(one, view),
    }));
  }

  async #block({ client, signer, signal: stop }: Call, from: number | 'newest'): Promise<BlockView> {
    const late = new AbortController();
    setTimeout(() => late.abort(new RpcError('DEADLINE_EXCEEDED', 'timeout')), TIMEOUT_MS).unref();
    const signal = AbortSignal.any([stop, late.signal]);
    const seek = { channelId: this.#channel, from, to: from, headersOnly: true, tlsCertHash: client.certificateHash };
    // A peer without a block since its snapshot would wait for the next one, which looks like a frozen peer.
    const failIfNotReady = this.#service === 'peer';
    const blocks = deliverBlocks({ ...seek, failIfNotReady, client, signer, signal, service: this.#service });
    const [first, second] = [await blocks.next(), await blocks.next(), await blocks.return()];
    if (first.done || !second.done) {
      throw new Error('the node did not send exactly one block');
    }
    return first.value;
  }
}

const STATUS_RESULTS: Readonly<Record<string, Result>> = {
  FORBIDDEN: { outcome: 'not_allowed' },
  // Go answers this to an expired identity, a missing client certificate and a wrong clock.
  BAD_REQUEST: { outcome: 'not_allowed' },
  NOT_FOUND: { outcome: 'failed', reason: 'no_channel' },
  SERVICE_UNAVAILABLE: { outcome: 'failed', reason: 'unavailable' },
};

function throwIfUnanswered(error: unknown): void {
  if (error instanceof RpcError && ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'CANCELLED'].includes(error.status)) {
    throw error;
  }
}

/** Describes a response that lacks what was asked for. @throws the error if there was no response */
function refusal(error: unknown): Result {
  throwIfUnanswered(error);
  const known = error instanceof DeliverError ? STATUS_RESULTS[error.status ?? ''] : undefined;
  return { outcome: 'unknown', ...known, error: printable(textOfError(error)) };
}

/** Never rejects, because a gateway's errors and a slow chaincode do not show that the peer is down. */
export async function sendCanary(
  call: Call,
  { args, ...subject }: Canary,
  mark: (txId: string) => void,
): Promise<ProbeAnswer[]> {
  const { client, signer, signal } = call;
  const at = Date.now();
  const options = { signal, timeoutMs: TIMEOUT_MS };
  const proposal = createProposal({ channelId: subject.channel, chaincode: subject.chaincode, args }, signer);
  mark(proposal.txId);
  using watch = new StarvationWatch();
  try {
    const signed = await signProposal(proposal, signer);
    if (subject.question === 'query') {
      await evaluate(client, signed, options);
    } else {
      const gateway = new GatewayClient(client);
      await gateway.submit(proposal, await gateway.endorse(proposal, signed, signer, options), options);
      const { codeName } = await gateway.commitStatus(proposal, signer, { signal, timeoutMs: COMMIT_MS });
      if (codeName !== 'VALID') {
        throw new Error(codeName);
      }
    }
    return [{ ...subject, outcome: 'ok', duration_us: (Date.now() - at) * 1000 }];
  } catch (cause) {
    const error = printable(textOfError(cause));
    const isRefused = /access denied|FORBIDDEN|failed evaluating policy on signed data/i.test(error);
    const hasTimedOut = cause instanceof ClientError && cause.status === 'DEADLINE_EXCEEDED';
    return [
      { ...subject, ...unlessStarved({ outcome: isRefused ? 'not_allowed' : 'failed', error }, watch, hasTimedOut) },
    ];
  }
}
