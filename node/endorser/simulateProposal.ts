import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import type { ChaincodeEventMessage } from '#fabric/protos/shimMessages.ts';
import type { ResponseMessage } from '#fabric/protos/transactionMessages.ts';
import { chaincodeInterest } from './chaincodeInterest.ts';
import type { CheckedProposal } from './checkProposal.ts';
import { executionError, prefixed } from './endorserError.ts';
import { type Execution, type ExecutionModules, executeChaincode, findChaincode } from './executeChaincode.ts';
import { assemblePrivateData, type EndorsedPrivateData, type ImplicitCollectionOptions } from './privateData.ts';

/** From this status on, a response is an error of the chaincode (Fabric, `shim.ERRORTHRESHOLD`). */
export const ERROR_THRESHOLD = 400;

/** System chaincodes that read ledgers without a simulator. */
export const WITHOUT_SIMULATOR: ReadonlySet<string> = new Set(['cscc', 'qscc']);
const NOTHING = new Uint8Array(0);

/** Result of a simulated proposal. */
export interface SimulatedProposal {
  readonly proposal: CheckedProposal;
  /** Version in the chaincode's definition. */
  readonly version: string;
  readonly endorsementPlugin: string;
  readonly response: ResponseMessage;
  readonly event: ChaincodeEventMessage | null;
  /** Serialised `rwset.TxReadWriteSet`; empty without a simulator. */
  readonly results: Uint8Array;
  /** Whether the transaction writes anything, public or private. */
  readonly wrote: boolean;
  /** Null if no private data were written, or the chaincode returned an error. */
  readonly privateData: EndorsedPrivateData | null;
  /** Serialised `protos.ChaincodeInterest`; null without a simulation. */
  readonly interest: Uint8Array | null;
}

/** The caller, and the signal that cancels the proposal. */
export type Asked = Pick<Execution, 'caller' | 'signal' | 'traceparent'>;

/**
 * Runs the chaincode and records its reads and writes. Changes nothing.
 * @param channel null for a proposal outside any channel
 * @throws EndorserError `not_defined`, `simulation` …
 */
export async function simulateProposal(
  proposal: CheckedProposal,
  channel: PeerChannel | null,
  asked: Asked,
  options: { readonly implicitCollections: ImplicitCollectionOptions },
  modules: ExecutionModules,
): Promise<SimulatedProposal> {
  const { chaincode, channelId, txId, input, signedProposal } = proposal;
  const simulator = channel === null || WITHOUT_SIMULATOR.has(chaincode) ? null : await channel.simulator(txId);
  try {
    const runnable = await findChaincode(chaincode, channelId, simulator, modules).catch((error: unknown) => {
      const prefix = `make sure the chaincode ${chaincode} has been successfully defined on channel ${channelId} and try again`;
      throw prefixed(prefix, error, 'not_defined');
    });
    const history = channel?.ledger.history ?? null;
    const execution = { ...asked, channelId, txId, chaincode, input, signedProposal, simulator, history };
    try {
      const { response, event } = await executeChaincode(execution, runnable, modules).catch((error: unknown) => {
        throw executionError(`failed to execute transaction ${txId}`, error);
      });
      const refused = response.status >= ERROR_THRESHOLD;
      const results = await takeResults(simulator, channel, proposal, refused, options, modules);
      const { version, endorsementPlugin } = runnable;
      return { proposal, version, endorsementPlugin, response, event: refused ? null : event, ...results };
    } catch (error) {
      throw prefixed('error in simulation', error, 'simulation');
    }
  } finally {
    await simulator?.done();
  }
}

async function takeResults(
  simulator: TxSimulator | null,
  channel: PeerChannel | null,
  { txId }: CheckedProposal,
  refused: boolean,
  options: { readonly implicitCollections: ImplicitCollectionOptions },
  { systemChaincodes }: ExecutionModules,
): Promise<Pick<SimulatedProposal, 'results' | 'wrote' | 'privateData' | 'interest'>> {
  if (simulator === null || channel === null) {
    return { results: NOTHING, wrote: false, privateData: null, interest: null };
  }
  const results = simulator.results();
  // Drop the private data of a failed proposal, because it can never be committed. A Go peer keeps it.
  const privateData =
    results.privateBytes === null || refused
      ? null
      : await assemblePrivateData(
          results.privateBytes,
          { channel, txId, query: simulator },
          options.implicitCollections,
        );
  const interest = chaincodeInterest(results, (name) => systemChaincodes.isSystem(name));
  return { results: results.publicBytes, wrote: results.writtenKeys.length > 0, privateData, interest };
}
