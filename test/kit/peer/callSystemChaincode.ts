import type { ChaincodeInvocation, ChaincodeResult, SystemChaincode } from '#node/chaincode/chaincodeSupport.ts';
import type { SimulationResults } from '#node/ledger/simulator/txSimulator.ts';
import type { SignedProposalMessage } from '#fabric/protos/proposalMessages.ts';
import type { TestPeerChannel } from './testPeerChannel.ts';

const NO_PROPOSAL: SignedProposalMessage = { proposalBytes: new Uint8Array(0), signature: new Uint8Array(0) };

/** A call as the endorser makes it. */
export interface SystemChaincodeCall {
  readonly args: readonly Uint8Array[];
  readonly channel: TestPeerChannel | null;
  readonly signedProposal?: SignedProposalMessage;
}

/** Runs a system chaincode. @returns its response, and its read-write set, which is null if the call was refused or had no channel */
export async function callSystemChaincode(
  chaincode: SystemChaincode,
  { args, channel, signedProposal = NO_PROPOSAL }: SystemChaincodeCall,
): Promise<{ readonly response: ChaincodeResult['response']; readonly results: SimulationResults | null }> {
  const simulator = (await channel?.simulator('tx')) ?? null;
  const invocation: ChaincodeInvocation = {
    channelId: channel?.channelId ?? '',
    txId: 'tx',
    name: chaincode.name,
    packageId: '',
    kind: 'invoke',
    input: { args, isInit: false },
    signedProposal,
    simulator,
    history: null,
    signal: new AbortController().signal,
  };
  try {
    const { response } = await chaincode.invoke(invocation);
    return { response, results: response.status === 200 && simulator !== null ? simulator.results() : null };
  } finally {
    await simulator?.done();
  }
}
