import { gateway, type peer } from '@hyperledger/fabric-protos';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import { type PeerChannel, stoppedChannelText } from '#node/peer/peerChannel.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { callerOf } from '#node/tracing/party.ts';
import { textOfError } from '#base/errorText.ts';
import { CommitNotifier, type TransactionStatus } from './commitNotifier.ts';
import type { GatewayModules } from './gatewayModules.ts';
import { authorize, readSignedRequest } from './signedRequest.ts';

/**
 * Responds with the validation code of a transaction, when this peer has committed it.
 * @throws RpcError
 */
export async function commitStatus(
  signed: gateway.SignedCommitStatusRequest,
  context: CallContext,
  modules: Pick<GatewayModules, 'channels' | 'access' | 'tracer'>,
): Promise<gateway.CommitStatusResponse> {
  const { request, data } = readSignedRequest(signed, gateway.CommitStatusRequest, 'commit status');
  const identity = request.getIdentity_asU8();
  const [channelId, txId] = [request.getChannelId(), request.getTransactionId()];
  if (identity.length === 0) {
    throw new RpcError('INVALID_ARGUMENT', 'no identity provided');
  }
  if (channelId === '') {
    throw new RpcError('INVALID_ARGUMENT', 'no channel ID provided');
  }
  if (txId === '') {
    throw new RpcError('INVALID_ARGUMENT', 'transaction ID should not be empty');
  }
  const channel = await authorize('gateway/CommitStatus', channelId, { ...data, identity }, modules);
  const step = { channelId, txId, caller: callerOf(identity, context.address), traceparent: context.traceparent };
  try {
    const { block, code } = await committed(channel, txId, context.signal);
    modules.tracer.gatewayCommitStatus(step, { code: validationCodeName(code) });
    const response = new gateway.CommitStatusResponse();
    response.setResult(code as (typeof peer.TxValidationCode)[keyof typeof peer.TxValidationCode]);
    response.setBlockNumber(block);
    return response;
  } catch (error) {
    modules.tracer.gatewayCommitStatus(step, { error: textOfError(error) });
    throw error;
  }
}

/** Keyed by the channel object: after a disk error, a channel is replaced by a new one, which needs its own notifier. */
const notifiers = new WeakMap<PeerChannel, CommitNotifier>();

/** @throws RpcError when the call ends or the channel is closed before the transaction is committed */
async function committed(channel: PeerChannel, txId: string, signal: AbortSignal): Promise<TransactionStatus> {
  const notifier = notifiers.get(channel) ?? new CommitNotifier(channel);
  notifiers.set(channel, notifier);
  const { promise, resolve, reject } = Promise.withResolvers<TransactionStatus>();
  // Register the listener before the ledger lookup, so that no commit is missed.
  const removeListener = notifier.onCommit(txId, resolve);
  const given = new AbortController();
  const stop = (): void => given.abort(signal.reason);
  signal.addEventListener('abort', stop, { once: true });
  try {
    signal.throwIfAborted();
    const found = await findCommitted(channel, txId);
    if (found !== null) {
      return found;
    }
    // This never resolves: it rejects when the call ends or the channel is closed.
    channel.waitForBlock(Number.MAX_SAFE_INTEGER, given.signal).catch(reject);
    return await promise;
  } catch (cause) {
    const reason = channel.failure === null || signal.aborted ? textOfError(cause) : stoppedChannelText(channel);
    throw cause instanceof RpcError ? cause : new RpcError('ABORTED', reason, { cause });
  } finally {
    signal.removeEventListener('abort', stop);
    removeListener();
    given.abort();
  }
}

/** Ignores a block whose writes are not yet readable, because a client may read them as soon as it gets the status. */
async function findCommitted(channel: PeerChannel, txId: string): Promise<TransactionStatus | null> {
  const { blocks } = channel.ledger;
  const found = await blocks.byTxId(txId);
  if (found === null || found.block >= channel.height) {
    return null;
  }
  return found;
}
