import { peer } from '@hyperledger/fabric-protos';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';

const { lifecycle } = peer;

/** The functions of `_lifecycle`, with the message types of their arguments. */
export const ARGUMENTS = {
  InstallChaincode: lifecycle.InstallChaincodeArgs,
  QueryInstalledChaincode: lifecycle.QueryInstalledChaincodeArgs,
  GetInstalledChaincodePackage: lifecycle.GetInstalledChaincodePackageArgs,
  QueryInstalledChaincodes: lifecycle.QueryInstalledChaincodesArgs,
  ApproveChaincodeDefinitionForMyOrg: lifecycle.ApproveChaincodeDefinitionForMyOrgArgs,
  QueryApprovedChaincodeDefinition: lifecycle.QueryApprovedChaincodeDefinitionArgs,
  QueryApprovedChaincodeDefinitions: lifecycle.QueryApprovedChaincodeDefinitionsArgs,
  CheckCommitReadiness: lifecycle.CheckCommitReadinessArgs,
  CommitChaincodeDefinition: lifecycle.CommitChaincodeDefinitionArgs,
  QueryChaincodeDefinition: lifecycle.QueryChaincodeDefinitionArgs,
  QueryChaincodeDefinitions: lifecycle.QueryChaincodeDefinitionsArgs,
} as const;

export type LifecycleFunction = keyof typeof ARGUMENTS;
export type ArgumentsOf<F extends LifecycleFunction> = InstanceType<(typeof ARGUMENTS)[F]>;

/** Functions that only concern packages. */
export type PackageFunction = Extract<LifecycleFunction, `${string}Installed${string}` | 'InstallChaincode'>;
export type ChannelFunction = Exclude<LifecycleFunction, PackageFunction>;

/** A call within a channel. */
export interface ChannelCall {
  readonly channelId: string;
  readonly bundle: ChannelBundle;
  readonly simulator: TxSimulator;
}

/** @param call throws outside any channel */
export type LifecycleFunctions = {
  readonly [F in LifecycleFunction]: (
    args: ArgumentsOf<F>,
    call: () => ChannelCall,
  ) => Promise<{ serializeBinary(): Uint8Array }>;
};

export function isLifecycleFunction(name: string): name is LifecycleFunction {
  return Object.hasOwn(ARGUMENTS, name);
}

/** The package source in an approval. @param packageId empty for none */
export function sourceOf(packageId: string): peer.lifecycle.ChaincodeSource {
  const source = new lifecycle.ChaincodeSource();
  if (packageId === '') {
    source.setUnavailable(new lifecycle.ChaincodeSource.Unavailable());
  } else {
    const local = new lifecycle.ChaincodeSource.Local();
    local.setPackageId(packageId);
    source.setLocalPackage(local);
  }
  return source;
}
