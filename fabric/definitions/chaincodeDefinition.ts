import type { peer } from '@hyperledger/fabric-protos';
import { CollectionConfigPackage } from './collectionConfigPackage.ts';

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

type Field = 'Sequence' | 'Version' | 'EndorsementPlugin' | 'ValidationPlugin' | 'InitRequired' | 'Collections';

/** Any of the arguments and results of `_lifecycle` that contain a definition. */
export type DefinitionMessage = Pick<
  peer.lifecycle.CommitChaincodeDefinitionArgs,
  `get${Field | 'ValidationParameter_asU8'}` | `set${Field | 'ValidationParameter'}`
>;

/** The definition as it was sent, without defaults. */
export function definitionOf(message: DefinitionMessage): ChaincodeDefinition {
  const collections = message.getCollections();
  return {
    sequence: message.getSequence(),
    version: message.getVersion(),
    endorsementPlugin: message.getEndorsementPlugin(),
    initRequired: message.getInitRequired(),
    validationPlugin: message.getValidationPlugin(),
    validationParameter: message.getValidationParameter_asU8(),
    collections:
      collections === undefined ? CollectionConfigPackage.EMPTY : CollectionConfigPackage.fromMessage(collections),
  };
}

/** Copies a definition to a message. @returns that message */
export function describe<M extends DefinitionMessage>(message: M, definition: ChaincodeDefinition): M {
  message.setSequence(definition.sequence);
  message.setVersion(definition.version);
  message.setEndorsementPlugin(definition.endorsementPlugin);
  message.setValidationPlugin(definition.validationPlugin);
  message.setValidationParameter(definition.validationParameter);
  message.setInitRequired(definition.initRequired);
  message.setCollections(definition.collections.message);
  return message;
}
