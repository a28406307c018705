import { gateway } from '@hyperledger/fabric-protos';
import { bftQuorum } from '#base/quorums.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { shuffled } from '#node/deliver/ordererEndpoints.ts';
import { GO_STATUS_NAMES, RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import type { TransactionStep } from '#node/tracing/tracer.ts';
import { withDeadline } from './callDeadline.ts';
import { gatewayError, type NodeFailure } from './gatewayError.ts';
import type { GatewayModules, GatewayOptions } from './gatewayModules.ts';
import type { BroadcastAnswer, GatewayOrderer } from './orderers.ts';
import { authorize, signedDataOf } from './signedRequest.ts';

const TIMEOUT = 'submit timeout expired while broadcasting to ordering service';

/**
 * Sends a signed transaction to the ordering service: to one orderer after the other until one accepts it, or in a BFT channel to all,
 * until a quorum has accepted it. The peer calls the orderers with its own TLS certificate, so the creator must satisfy `gateway/Submit`.
 * @throws RpcError
 */
export async function submit(
  request: gateway.SubmitRequest,
  context: CallContext,
  options: GatewayOptions,
  modules: GatewayModules,
): Promise<gateway.SubmitResponse> {
  const transaction = request.getPreparedTransaction();
  if (transaction === undefined) {
    throw new RpcError('INVALID_ARGUMENT', 'a prepared transaction is required');
  }
  if (transaction.getSignature_asU8().length === 0) {
    throw new RpcError('INVALID_ARGUMENT', 'prepared transaction must be signed');
  }
  const channelId = request.getChannelId();
  const step = {
    channelId,
    txId: request.getTransactionId(),
    caller: { kind: 'client', address: context.address },
  } as const;
  const envelope = EnvelopeView.fromBytes(transaction.serializeBinary());
  const { bundle, orderers } = await routeOf(envelope, step, modules);
  const submission = new Submission(envelope.bytes, step, context.signal, options, modules);
  await (bundle.orderer?.consensusType === 'BFT' ? submission.toQuorum(orderers) : submission.toOne(orderers));
  return new gateway.SubmitResponse();
}

/** @throws RpcError if the creator may not submit, or the channel has no orderer */
async function routeOf(
  envelope: EnvelopeView,
  step: TransactionStep,
  modules: GatewayModules,
): Promise<{ readonly bundle: ChannelBundle; readonly orderers: readonly GatewayOrderer[] }> {
  const { channelId: channel, caller } = step;
  try {
    const { bundle } = await authorize('gateway/Submit', channel, signedDataOf(envelope), modules);
    const orderers = modules.orderers.of(bundle);
    if (orderers.length === 0) {
      throw new RpcError('UNAVAILABLE', 'no orderer nodes available');
    }
    return { bundle, orderers };
  } catch (error) {
    // A channel that this peer lacks leaves no record, because the client can make up any name.
    if (error instanceof RpcError && modules.channels.channel(channel) !== null) {
      modules.tracer.gatewayRefusal(step, `Submit returned ${GO_STATUS_NAMES[error.status]}: ${error.message}`);
      modules.log.warn({ channel, address: caller.address }, `submit refused: ${error.message}`);
    }
    throw error;
  }
}

/** One transaction on its way to the orderers. */
class Submission {
  readonly #transaction: Uint8Array;
  readonly #step: TransactionStep;
  readonly #signal: AbortSignal;
  readonly #options: GatewayOptions;
  readonly #modules: GatewayModules;

  constructor(
    transaction: Uint8Array,
    step: TransactionStep,
    signal: AbortSignal,
    options: GatewayOptions,
    modules: GatewayModules,
  ) {
    this.#transaction = transaction;
    this.#step = step;
    this.#signal = signal;
    this.#options = options;
    this.#modules = modules;
  }

  /** @throws RpcError if no orderer accepts the transaction, or one rejects it as invalid */
  async toOne(orderers: readonly GatewayOrderer[]): Promise<void> {
    const failures: NodeFailure[] = [];
    const silentLast = shuffled(orderers, Math.random).toSorted(
      (one, other) => Number(one.isSilent === true) - Number(other.isSilent === true),
    );
    for (const orderer of silentLast) {
      const answer = await this.#send(orderer, this.#signal);
      if (answer.isAccepted) {
        return;
      }
      this.#throwIfOver();
      const { status, message } = answer;
      if (status !== null && status >= 400 && status < 500) {
        // Give up, because other orderers would reject the transaction too.
        throw this.#gaveUp(new RpcError('ABORTED', message));
      }
      failures.push({ address: orderer.shownAddress, mspId: orderer.mspId, message });
    }
    throw this.#gaveUp(gatewayError('UNAVAILABLE', 'no orderers could successfully process transaction', failures));
  }

  /**
   * An orderer that has already ordered the transaction counts towards the quorum, because a block can overtake this call. If no orderer
   * accepts the transaction as new, the client has repeated it and gets Go's error.
   * @throws RpcError if too few orderers accept the transaction
   */
  async toQuorum(orderers: readonly GatewayOrderer[]): Promise<void> {
    const quorum = bftQuorum(orderers.length);
    const failures: NodeFailure[] = [];
    const repeats: NodeFailure[] = [];
    let accepted = 0;
    const hasQuorum = (): boolean => accepted > 0 && accepted + repeats.length >= quorum;
    const { promise: done, resolve } = Promise.withResolvers<void>();
    const send = async (orderer: GatewayOrderer): Promise<void> => {
      // The remaining orderers still receive the transaction after the client has been answered.
      const answer = await this.#send(orderer, NEVER);
      const node = { address: orderer.shownAddress, mspId: orderer.mspId };
      if (!answer.isAccepted) {
        failures.push({ ...node, message: answer.message });
      } else if (answer.alreadyOrdered === undefined) {
        accepted++;
      } else {
        repeats.push({ ...node, message: answer.alreadyOrdered });
      }
      const isLast = accepted + repeats.length + failures.length === orderers.length;
      if (hasQuorum() || failures.length > orderers.length - quorum || isLast) {
        resolve();
      }
    };
    const stop = (): void => resolve();
    if (this.#signal.aborted) {
      stop();
    }
    this.#signal.addEventListener('abort', stop, { once: true });
    try {
      for (const orderer of orderers) {
        void send(orderer);
      }
      await done;
    } finally {
      this.#signal.removeEventListener('abort', stop);
    }
    if (hasQuorum()) {
      return;
    }
    this.#throwIfOver();
    const message =
      'insufficient number of orderers could successfully process transaction to satisfy quorum requirement';
    throw this.#gaveUp(gatewayError('UNAVAILABLE', message, [...repeats, ...failures]));
  }

  async #send(orderer: GatewayOrderer, signal: AbortSignal): Promise<BroadcastAnswer> {
    const { tracer, log } = this.#modules;
    const party = { kind: 'orderer', address: orderer.address } as const;
    tracer.gatewaySubmit(this.#step, party);
    const start = performance.now();
    const answer = await withDeadline(signal, this.#options.broadcastTimeoutMs, (limited) =>
      orderer.broadcast(this.#transaction, limited),
    );
    const durationUs = Math.round((performance.now() - start) * 1000);
    if (answer.isAccepted) {
      tracer.gatewaySubmit(this.#step, party, { status: ACCEPTED, durationUs });
    } else {
      const { status, message: error } = answer;
      tracer.gatewaySubmit(this.#step, party, { ...(status === null ? {} : { status }), error, durationUs });
      const { channelId: channel, txId } = this.#step;
      log.warn({ channel, txId, address: orderer.shownAddress, error }, 'orderer did not accept a transaction');
    }
    return answer;
  }

  #throwIfOver(): void {
    if (this.#signal.aborted) {
      throw this.#gaveUp(new RpcError('DEADLINE_EXCEEDED', TIMEOUT, { cause: this.#signal.reason }));
    }
  }

  #gaveUp(error: RpcError): RpcError {
    this.#modules.tracer.gatewaySubmit(this.#step, null, { error: error.message, durationUs: 0 });
    return error;
  }
}

const ACCEPTED = 200;
const NEVER = new AbortController().signal;
