import { textOfError } from '#base/errorText.ts';
import { type ChaincodeInputMessage, readChaincodeSpec } from '#fabric/protos/proposalMessages.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import { answerOfCalled, FAILURE } from './messages.ts';
import type { Request } from './requestContext.ts';

/**
 * Handles a chaincode's call to another one. The result is the other chaincode's whole message to this peer, which the shim parses.
 * @throws ChaincodeError `protocol` with the reason if the call has no response
 */
export const invokeChaincode: Request = async (payload, context, { caller }) => {
  context.simulator('could not get valid transaction');
  const { chaincodeId, input } = readChaincodeSpec(payload);
  const { invocation } = context;
  const { name, channelId } = targetOf(chaincodeId?.name ?? '', invocation.channelId);
  const transaction = { txId: invocation.txId, channelId };
  try {
    const target = channelId === invocation.channelId ? name : `${name}/${channelId}`;
    return answerOfCalled(transaction, await caller.call(invocation, target, input ?? NO_INPUT));
  } catch (cause) {
    if (!(cause instanceof ChaincodeError && cause.code === 'failed')) {
      throw new ChaincodeError('protocol', textOfError(cause), { cause });
    }
    return answerOfCalled(transaction, cause.message.replace(FAILURE, ''));
  }
};

const NO_INPUT: ChaincodeInputMessage = { args: [], isInit: false };

/** `name:version/channel`. The version is ignored, and the channel is optional. */
export function targetOf(text: string, ownChannel: string): { readonly name: string; readonly channelId: string } {
  const slash = text.indexOf('/');
  const channelId = slash < 0 ? '' : text.slice(slash + 1);
  const [name = ''] = (slash < 0 ? text : text.slice(0, slash)).split(':');
  return { name, channelId: channelId === '' ? ownChannel : channelId };
}
