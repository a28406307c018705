import { common, gateway, orderer } from '@hyperledger/fabric-protos';
import { memoised } from '#base/memoised.ts';
import { chaincodeEventOf } from '#fabric/client/deliverResponse.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { VALID } from '#fabric/protos/enumNames.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import type { ChaincodeEventMessage } from '#fabric/protos/shimMessages.ts';
import { readTransaction } from '#fabric/protos/transactionMessages.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { textOfError } from '#base/errorText.ts';
import type { GatewayModules } from './gatewayModules.ts';
import { authorize, readSignedRequest } from './signedRequest.ts';

/**
 * Sends a chaincode's events of valid transactions, block by block, as this peer commits them. Each response is a serialised
 * `gateway.ChaincodeEventsResponse`. Blocks without such events are skipped.
 * @throws RpcError
 */
export async function* chaincodeEvents(
  signed: gateway.SignedChaincodeEventsRequest,
  { signal }: CallContext,
  modules: Pick<GatewayModules, 'channels' | 'access'>,
): AsyncGenerator<Uint8Array, void> {
  const { request, data } = readSignedRequest(signed, gateway.ChaincodeEventsRequest, 'chaincode events');
  const identity = request.getIdentity_asU8();
  const channel = await authorize('gateway/ChaincodeEvents', request.getChannelId(), { ...data, identity }, modules);
  const chaincode = request.getChaincodeId();
  let after = request.getAfterTransactionId();
  try {
    for (let number = await startBlock(channel, after, request.getStartPosition()); ; number++) {
      await channel.waitForBlock(number, signal);
      const block = await channel.block(number);
      if (block === null) {
        throw new Error(`block ${number} does not exist`);
      }
      let transactions = transactionsOf(block);
      if (after !== '') {
        const at = transactions.findIndex(({ txId }) => txId === after);
        after = at < 0 ? after : '';
        transactions = at < 0 ? [] : transactions.slice(at + 1);
      }
      const wanted = transactions
        .flatMap(({ events }) => events)
        .filter(({ chaincodeId }) => chaincodeId === chaincode);
      if (wanted.length > 0) {
        yield response(number, wanted);
      }
    }
  } catch (cause) {
    throw cause instanceof RpcError ? cause : new RpcError('ABORTED', textOfError(cause), { cause });
  }
}

/** The block of the last transaction that the client has seen, or else the requested position. */
async function startBlock(
  channel: PeerChannel,
  afterTransaction: string,
  position: orderer.SeekPosition | undefined,
): Promise<number> {
  const seen = afterTransaction === '' ? null : await channel.ledger.blocks.byTxId(afterTransaction);
  if (seen !== null) {
    return seen.block;
  }
  const { TypeCase } = orderer.SeekPosition;
  switch (position?.getTypeCase() ?? TypeCase.TYPE_NOT_SET) {
    case TypeCase.TYPE_NOT_SET:
    case TypeCase.NEXT_COMMIT:
      return channel.height;
    case TypeCase.SPECIFIED:
      return position?.getSpecified()?.getNumber() ?? 0;
    default:
      throw new RpcError('INVALID_ARGUMENT', 'invalid start position type: only a block number or the next commit');
  }
}

interface TransactionEvents {
  /** Null if the header cannot be read. */
  readonly txId: string | null;
  readonly events: readonly ChaincodeEventMessage[];
}

/**
 * Lists invalid transactions and those without an event too, because a client may resume after any of them. The result is cached, because
 * several clients usually read the same blocks.
 */
const transactionsOf = memoised((block: BlockView): readonly TransactionEvents[] => {
  const codes = block.transactionsFilter;
  return block.envelopes.map((envelope, index) => {
    const header = decodedOrNull(() => envelope.channelHeader);
    const hasEvents = codes[index] === VALID && header?.type === common.HeaderType.ENDORSER_TRANSACTION;
    const actions = hasEvents ? readTransaction(envelope.payload.data) : [];
    return {
      txId: header?.txId ?? null,
      events: actions
        .flatMap((action) => chaincodeEventOf(action.payload) ?? [])
        .filter(({ chaincodeId, eventName, txId }) => chaincodeId !== '' && eventName !== '' && txId !== ''),
    };
  });
});

function response(block: number, events: readonly ChaincodeEventMessage[]): Uint8Array {
  const writer = new WireWriter();
  for (const { chaincodeId, txId, eventName, payload } of events) {
    writer.message(1, (event) => event.string(1, chaincodeId).string(2, txId).string(3, eventName).bytes(4, payload));
  }
  return writer.number(2, block).finish();
}
