import { peer } from '@hyperledger/fabric-protos';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { TransactionActionView } from '#fabric/protos/transactionView.ts';

/** Argument positions in a call of `lscc`. Function and channel come first, and policy, `escc` and `vscc` follow the spec. */
const SPEC = 2;
const COLLECTIONS = 6;

/** A call of `lscc` that instantiates or upgrades a chaincode. */
export interface LsccCall {
  readonly isUpgrade: boolean;
  readonly name: string;
  readonly version: string;
  /** A `ChaincodeSpec.Type`. */
  readonly language: number;
  /** Serialised `protos.CollectionConfigPackage`; null if the argument is omitted, which differs from an empty one. */
  readonly collections: Uint8Array | null;
}

/**
 * @returns the call, or the reason why it is neither `deploy` nor `upgrade` in their right form
 * @throws ProtoError
 */
export function readLsccCall(action: TransactionActionView): LsccCall | string {
  const { args } = action.invocation;
  const { functionName } = action;
  if (functionName !== 'deploy' && functionName !== 'upgrade') {
    return `only deploy and upgrade of lscc can be committed, not ${functionName ?? 'this function'}`;
  }
  const specBytes = args[SPEC];
  if (specBytes === undefined || args.length > COLLECTIONS + 1) {
    return `${functionName} of lscc has ${args.length - 1} arguments, expected ${SPEC} to ${COLLECTIONS}`;
  }
  const what = 'protos.ChaincodeDeploymentSpec';
  const spec = decodeMessage(peer.ChaincodeDeploymentSpec, specBytes, what).getChaincodeSpec();
  const id = spec?.getChaincodeId();
  if (spec === undefined || id === undefined) {
    return 'the deployment spec names no chaincode';
  }
  return {
    isUpgrade: functionName === 'upgrade',
    name: id.getName(),
    version: id.getVersion(),
    language: spec.getType(),
    collections: args[COLLECTIONS] ?? null,
  };
}
