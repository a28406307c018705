import type { ChaincodeCaller, ChaincodeInvocation, ChaincodeResult } from '#node/chaincode/chaincodeSupport.ts';
import { targetOf } from '#node/chaincode/shim/invokeChaincode.ts';
import type { HistoryDatabase } from '#node/ledger/history/historyDatabase.ts';
import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import type { PeerChannels } from '#node/peer/peerChannel.ts';
import type { ChaincodeInputMessage } from '#fabric/protos/proposalMessages.ts';
import { type AccessChecks, signedDataOf } from './accessChecks.ts';
import { EndorserError, executionError, prefixed } from './endorserError.ts';
import { type ExecutionModules, executeChaincode, findChaincode } from './executeChaincode.ts';

export interface CallerModules extends Omit<ExecutionModules, 'chaincodes'> {
  readonly channels: PeerChannels;
  readonly access: AccessChecks;
  /** This is a getter function to break a cycle: the runtime also depends on this caller. */
  readonly chaincodes: () => ExecutionModules['chaincodes'];
}

/** Target of a call: `name` or `name:version` (the version is ignored), followed by `/channel` for another channel. */
interface Target {
  readonly name: string;
  readonly channelId: string;
}

/** Lets chaincode invoke chaincode, as a Go peer does (core/chaincode/handler.go, `HandleInvokeChaincode`). */
export class ProposalChaincodeCaller implements ChaincodeCaller {
  readonly #modules: CallerModules;

  constructor(modules: CallerModules) {
    this.#modules = modules;
  }

  /** @throws EndorserError, AccessError, ChaincodeError and errors of the simulator; the calling chaincode receives the message */
  async call(caller: ChaincodeInvocation, target: string, input: ChaincodeInputMessage): Promise<ChaincodeResult> {
    const { name, channelId } = targetOf(target, caller.channelId);
    await this.#checkAccess(caller, { name, channelId });
    if (channelId === caller.channelId) {
      return this.#execute(caller, { name, channelId }, input, caller.simulator, caller.history);
    }
    const channel = this.#modules.channels.channel(channelId);
    if (channel === null) {
      throw new EndorserError('unknown_channel', `failed to find ledger for channel: ${channelId}`);
    }
    // Reads and writes in another channel do not become part of the transaction.
    await using simulator = await channel.simulator(caller.txId);
    return await this.#execute(caller, { name, channelId }, input, simulator, channel.ledger.history);
  }

  /** Skips system chaincodes, which check access themselves. */
  async #checkAccess({ signedProposal }: ChaincodeInvocation, { name, channelId }: Target): Promise<void> {
    const { systemChaincodes, channels, access } = this.#modules;
    if (!systemChaincodes.isSystem(name)) {
      const channel = channels.channel(channelId);
      if (channel === null) {
        throw new EndorserError('unknown_channel', `Failed to get policy manager for channel [${channelId}]`);
      }
      await access.check('peer/ChaincodeToChaincode', channel, signedDataOf(signedProposal));
    }
  }

  async #execute(
    caller: ChaincodeInvocation,
    { name, channelId }: Target,
    input: ChaincodeInputMessage,
    simulator: TxSimulator | null,
    history: HistoryDatabase | null,
  ): Promise<ChaincodeResult> {
    const modules: ExecutionModules = { ...this.#modules, chaincodes: this.#modules.chaincodes() };
    const { txId, signedProposal, signal } = caller;
    const called = { channelId, txId, chaincode: name, input, signedProposal, simulator, history, signal };
    try {
      const runnable = await findChaincode(name, channelId, simulator, modules).catch((error: unknown) => {
        const prefix = `invalid invocation: [channel ${channelId}] failed to get chaincode container info for ${name}`;
        throw prefixed(prefix, error, 'not_defined');
      });
      return await executeChaincode({ ...called, caller: { kind: 'chaincode', name: caller.name } }, runnable, modules);
    } catch (error) {
      throw executionError('execute failed', error);
    }
  }
}
