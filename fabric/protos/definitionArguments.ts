import { hash } from 'node:crypto';
import { peer } from '@hyperledger/fabric-protos';
import { decodeMessage } from './decodeMessage.ts';
import {
  type ApplicationPolicyView,
  applicationPolicyView,
  DEFAULT_ENDORSEMENT_REFERENCE,
  type PolicyRule,
  signaturePolicyRule,
} from './policyText.ts';
import type { InvocationView } from './transactionView.ts';

const { ApproveChaincodeDefinitionForMyOrgArgs, CommitChaincodeDefinitionArgs } = peer.lifecycle;

export const APPROVE_FUNCTION = 'ApproveChaincodeDefinitionForMyOrg';
export const COMMIT_FUNCTION = 'CommitChaincodeDefinition';

export interface CollectionView {
  readonly name: string;
  /** The organisations that may store its data; null if it has no such policy. */
  readonly members: PolicyRule | null;
  readonly requiredPeerCount: number;
  /** 0 if its data never expires. */
  readonly blockToLive: number;
  /** Null if the chaincode's policy applies. */
  readonly endorsement: ApplicationPolicyView | null;
  readonly memberOnlyRead: boolean;
  readonly memberOnlyWrite: boolean;
}

/** The definition that a call of `_lifecycle` names, with the defaults that peers fill in. */
export interface DefinitionArguments {
  readonly name: string;
  readonly sequence: number;
  readonly version: string;
  readonly initRequired: boolean;
  readonly endorsementPlugin: string;
  readonly validationPlugin: string;
  readonly policy: ApplicationPolicyView;
  /** The hex SHA-256 of the policy's bytes. Peers compare bytes, and two policies that read alike may be encoded differently. */
  readonly policyHash: string;
  readonly collections: readonly CollectionView[];
  readonly collectionsHash: string;
}

/** Null for a call of another function. @throws ProtoError */
export function definitionArguments(
  { args: [name, argument] }: Pick<InvocationView, 'args'>,
  called: typeof APPROVE_FUNCTION | typeof COMMIT_FUNCTION,
): DefinitionArguments | null {
  if (name?.length !== called.length || argument === undefined || Buffer.from(name).toString('latin1') !== called) {
    return null;
  }
  const asked =
    called === APPROVE_FUNCTION
      ? decodeMessage(ApproveChaincodeDefinitionForMyOrgArgs, argument, `lifecycle.${called}Args`)
      : decodeMessage(CommitChaincodeDefinitionArgs, argument, `lifecycle.${called}Args`);
  const parameter = asked.getValidationParameter_asU8();
  const collections = asked.getCollections() ?? new peer.CollectionConfigPackage();
  return {
    name: asked.getName(),
    sequence: asked.getSequence(),
    version: asked.getVersion(),
    initRequired: asked.getInitRequired(),
    endorsementPlugin: asked.getEndorsementPlugin() || 'escc',
    validationPlugin: asked.getValidationPlugin() || 'vscc',
    policy: applicationPolicyView(parameter),
    policyHash: hash('sha256', parameter.length === 0 ? defaultPolicy() : parameter, 'hex'),
    collections: collections.getConfigList().flatMap(collectionOf),
    collectionsHash: hash('sha256', collections.serializeBinary(), 'hex'),
  };
}

function defaultPolicy(): Uint8Array {
  const policy = new peer.ApplicationPolicy();
  policy.setChannelConfigPolicyReference(DEFAULT_ENDORSEMENT_REFERENCE);
  return policy.serializeBinary();
}

function collectionOf(entry: peer.CollectionConfig): CollectionView[] {
  const config = entry.getStaticCollectionConfig();
  if (config === undefined) {
    return [];
  }
  const members = config.getMemberOrgsPolicy()?.getSignaturePolicy();
  const endorsement = config.getEndorsementPolicy()?.serializeBinary();
  return [
    {
      name: config.getName(),
      members: members === undefined ? null : signaturePolicyRule(members),
      requiredPeerCount: config.getRequiredPeerCount(),
      blockToLive: config.getBlockToLive(),
      endorsement: endorsement === undefined || endorsement.length === 0 ? null : applicationPolicyView(endorsement),
      memberOnlyRead: config.getMemberOnlyRead(),
      memberOnlyWrite: config.getMemberOnlyWrite(),
    },
  ];
}
