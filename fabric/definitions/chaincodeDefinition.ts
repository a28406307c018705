import type { CollectionConfigPackage } from './collectionConfigPackage.ts';

/** What the organisations of a channel agree on before a chaincode runs. */
export interface ChaincodeDefinition {
  /** Starts at 1 and increases with each definition. 0 for a legacy definition. */
  readonly sequence: number;
  readonly version: string;
  readonly endorsementPlugin: string;
  readonly initRequired: boolean;
  readonly validationPlugin: string;
  /** Serialised `protos.ApplicationPolicy`, or `common.SignaturePolicyEnvelope` in a legacy definition. */
  readonly validationParameter: Uint8Array;
  readonly collections: CollectionConfigPackage;
  /** From before the lifecycle of Fabric 2.0. It has no implicit collections. */
  readonly legacy?: boolean;
}
