import { hex } from '#base/bytes.ts';
import { textOfError } from '#base/errorText.ts';
import { DeliverError, deliverBlocks } from '#fabric/client/deliverClient.ts';
import { evaluate } from '#fabric/client/endorse.ts';
import { GatewayClient } from '#fabric/client/gateway.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import type { ConfigView } from '#fabric/protos/configView.ts';
import { evaluatePolicy } from '#trace/assemble/policyResult.ts';
import type { ProbeAnswer } from '#trace/record/probe.ts';
import type { Network } from '#trace/topology/network.ts';
import { printable } from '../blocks/printable.ts';
import { askPeers, type ChannelPeer } from '../deliver/peerQueries.ts';
import { type Ledger, spareOrganizations } from './comparisons.ts';
import { type Result, TIMEOUT_MS } from './tryEndpoint.ts';

const KEPT_TIPS = 32;
export const MAX_PEERS = 200;
const COMMIT_MS = 15_000;

export interface Call {
  readonly client: GrpcClient;
  readonly signer: Signer;
  readonly signal: AbortSignal;
}

export interface Canary {
  readonly question: 'query' | 'transaction';
  readonly channel: string;
  readonly chaincode: string;
  /** The function comes first. */
  readonly args: readonly string[];
}

/** Asks one node about one channel, and remembers what it said. Only canaries send proposals, so nothing else looks like a transaction. */
export class ChannelQuestions {
  tips: Ledger['tips'] = [];
  peers: readonly ChannelPeer[] = [];
  config: ConfigView | undefined;
  /** The number of the configuration block, while it is still to be read. */
  unreadConfig: number | undefined;
  hasJoined = false;
  #configNumber: number | undefined;
  readonly #channel: string;
  readonly #service: 'peer' | 'orderer';

  constructor(channel: string, service: 'peer' | 'orderer') {
    this.#channel = channel;
    this.#service = service;
  }

  async newest(call: Call): Promise<ProbeAnswer[]> {
    const at = Date.now();
    const result = await this.#block(call, 'newest').then((block): Result => {
      if (this.tips.length === 0 || configurationNumber(block) !== this.#configNumber) {
        this.unreadConfig = this.#configNumber = configurationNumber(block);
      }
      this.tips = [...this.tips, { at, height: block.number + 1, hash: hex(block.hash) }].slice(-KEPT_TIPS);
      return { outcome: 'ok', duration_us: (Date.now() - at) * 1000 };
    }, refusal);
    this.hasJoined = result.reason !== 'no_channel';
    this.tips = result.outcome === 'ok' ? this.tips : [];
    // A peer may leave a channel, but an orderer that the configuration lists must serve it.
    const outcome = !this.hasJoined && this.#service === 'peer' ? 'unknown' : result.outcome;
    return [{ question: 'deliver', channel: this.#channel, ...result, outcome }];
  }

  async configuration(call: Call): Promise<ProbeAnswer[]> {
    const read = this.#block(call, this.unreadConfig ?? 0).then((block) => (this.config = block.envelopes[0]?.config));
    await read.catch(refusal);
    this.unreadConfig = undefined;
    return [];
  }

  async members({ client, signer, signal }: Call, network: Network, judgesPolicies: boolean): Promise<ProbeAnswer[]> {
    const subject = { question: 'peers', channel: this.#channel } as const;
    const peers = await askPeers(client, signer, this.#channel, signal).catch(refusal);
    this.peers = Array.isArray(peers) ? peers.slice(0, MAX_PEERS) : [];
    if (!Array.isArray(peers)) {
      return [{ ...subject, outcome: 'not_allowed', ...peers }];
    }
    const sees = this.peers.map(({ identity }) => network.resolve(identity).id);
    return [{ ...subject, outcome: 'ok', sees }, ...(judgesPolicies ? this.#endorsers(network) : [])];
  }

  /** FTL evaluates the policies itself, because a peer logs an error when discovery finds no endorsers. */
  #endorsers(network: Network): ProbeAnswer[] {
    const channel = this.#channel;
    const config = network.configs(channel).at(-1)?.value ?? null;
    const definitions = new Map(network.definitions(channel).map(({ value }) => [value.name, value]));
    return Array.from(definitions, ([chaincode, definition]): ProbeAnswer => {
      const endorsers = this.peers
        .filter(({ chaincodes }) => chaincodes.includes(chaincode))
        .map(({ msp }, at) => ({ id: String(at), kind: 'peer' as const, msp }));
      const without = (lost: string[]) =>
        evaluatePolicy(
          definition,
          config,
          endorsers.filter(({ msp }) => !lost.includes(msp)),
        );
      const msps = [...new Set(endorsers.map(({ msp }) => msp))];
      const spare = spareOrganizations(msps, (lost) => without(lost)?.satisfied === true);
      // A definition cannot be deleted, so a chaincode that no peer has installed may be out of use.
      const outcome = endorsers.length === 0 || without([]) === null ? 'unknown' : spare < 0 ? 'failed' : 'ok';
      return { question: 'endorsers', channel, chaincode, outcome, ...(outcome === 'ok' && { spare }) };
    });
  }

  async #block({ client, signer, signal: stop }: Call, from: number | 'newest'): Promise<BlockView> {
    const late = new AbortController();
    setTimeout(() => late.abort(new RpcError('DEADLINE_EXCEEDED', 'timeout')), TIMEOUT_MS).unref();
    const signal = AbortSignal.any([stop, late.signal]);
    const seek = { channelId: this.#channel, from, to: from, headersOnly: true, tlsCertHash: client.certificateHash };
    const blocks = deliverBlocks({ ...seek, client, signer, signal, service: this.#service });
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

/** Describes a response that lacks what was asked for. @throws the error if there was no response */
function refusal(error: unknown): Result {
  if (error instanceof RpcError && ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'CANCELLED'].includes(error.status)) {
    throw error;
  }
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
    return [{ ...subject, outcome: isRefused ? 'not_allowed' : 'failed', error }];
  }
}
