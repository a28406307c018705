import type { HistoryDatabase } from '#node/ledger/history/historyDatabase.ts';
import type { QueryExecutor } from '#node/ledger/simulator/queryExecutor.ts';
import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import type { ChaincodeInputMessage, SignedProposalMessage } from '#fabric/protos/proposalMessages.ts';
import type { ChaincodeEventMessage } from '#fabric/protos/shimMessages.ts';
import type { ResponseMessage } from '#fabric/protos/transactionMessages.ts';

/** One invocation of a chaincode. */
export interface ChaincodeInvocation {
  /** Empty for a proposal outside any channel. */
  readonly channelId: string;
  readonly txId: string;
  /** Name in the channel: the namespace of its keys. */
  readonly name: string;
  /** Package that runs it (`label:hash`), or in development mode `name:version`. Not used for system chaincodes. */
  readonly packageId: string;
  /** `init` for the explicit initialisation that a definition may require. */
  readonly kind: 'init' | 'invoke';
  /** Without the transient map, which is in the proposal, as in Fabric. */
  readonly input: ChaincodeInputMessage;
  /** The proposal exactly as the client sent it. */
  readonly signedProposal: SignedProposalMessage;
  /** Null for a proposal outside any channel. */
  readonly simulator: TxSimulator | null;
  readonly history: HistoryDatabase | null;
  /** Aborted when the client cancels the call. */
  readonly signal: AbortSignal;
}

/** Result of an invocation. */
export interface ChaincodeResult {
  readonly response: ResponseMessage;
  readonly event: ChaincodeEventMessage | null;
}

/** Runs chaincode: starts it if necessary, speaks the shim protocol with it, and enforces the timeout. */
export interface ChaincodeSupport {
  /** @throws ChaincodeError `timeout`, `not_installed`, `launch_failed`, `stream_ended`, `protocol` … */
  execute(invocation: ChaincodeInvocation): Promise<ChaincodeResult>;
}

/** Runs a chaincode that another one invokes, in the same channel or in a different one (then read-only). */
export interface ChaincodeCaller {
  /**
   * Checks the access that Fabric requires (`peer/ChaincodeToChaincode`), finds the definition and runs the chaincode.
   * @param caller the calling invocation; both share its simulator within one channel
   * @param target name, followed by a slash and the channel if that differs
   */
  call(caller: ChaincodeInvocation, target: string, input: ChaincodeInputMessage): Promise<ChaincodeResult>;
}

/** A chaincode that is part of the peer: `_lifecycle`, `cscc`, `qscc`. */
export interface SystemChaincode {
  readonly name: string;
  /** Responds with status 500 to client errors instead of throwing. */
  invoke(invocation: ChaincodeInvocation): Promise<ChaincodeResult>;
}

/** The parts of a chaincode's definition in a channel that endorsement needs. */
export interface EndorsementInfo {
  readonly version: string;
  /** Whether the chaincode must be initialised first. */
  readonly enforceInit: boolean;
  /** ID of the package that this organisation approved; null if it is not installed here. */
  readonly packageId: string | null;
  /** `escc` unless the definition names another. */
  readonly endorsementPlugin: string;
}

/** Definitions from the channel's `_lifecycle` namespace. */
export interface ChaincodeDefinitionSource {
  /** Null if the name has no committed definition. */
  endorsementInfo(channelId: string, name: string, query: QueryExecutor): Promise<EndorsementInfo | null>;
}

/** Chaincode packages on the peer's disk. */
export interface PackageStore {
  /** Checks and stores a package. Storing it again is not an error. @returns its ID, `label:sha256` @throws ChaincodeError */
  save(packageBytes: Uint8Array): Promise<InstalledPackage>;
  /** @throws ChaincodeError `not_installed` */
  load(packageId: string): Promise<Uint8Array>;
  /** Deletes a package that could not be built. A missing package is not an error. */
  remove(packageId: string): Promise<void>;
  list(): Promise<readonly InstalledPackage[]>;
}

export interface InstalledPackage {
  readonly packageId: string;
  readonly label: string;
}

/** Builds an installed package, so that a bad package fails at `install` and not at the first invocation. */
export interface PackageBuilder {
  /** @throws ChaincodeError `build_failed` with the last lines of the build's output */
  build(packageId: string): Promise<void>;
}
