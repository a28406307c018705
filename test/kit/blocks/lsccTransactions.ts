import { peer } from '@hyperledger/fabric-protos';
import { CollectionConfig, type CollectionConfigFields } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { signaturePolicyBytes } from '../channel/signedChannel.ts';
import { type NamespaceWrites, readWriteSet, type TransactionParts } from './signedBlocks.ts';

export const ORG1 = signaturePolicyBytes("OR('Org1MSP.member')");
export const ORG2 = signaturePolicyBytes("OR('Org2MSP.member')");
export const BOTH = signaturePolicyBytes("AND('Org1MSP.member','Org2MSP.member')");

export interface ChaincodeDataParts {
  readonly name: string;
  readonly version?: string;
  readonly plugin?: string;
  /** Default: both organisations. */
  readonly policy?: Uint8Array;
  /** Default: Org1. */
  readonly instantiationPolicy?: Uint8Array;
}

/** Encodes a chaincode's definition as `lscc` stores it. */
export function chaincodeData(parts: ChaincodeDataParts): Uint8Array {
  const { name, version = '1.0', plugin = 'vscc', policy = BOTH, instantiationPolicy = ORG1 } = parts;
  const texts = new WireWriter().string(1, name).string(2, version).string(3, 'escc').string(4, plugin);
  return texts.bytes(5, policy).bytes(8, instantiationPolicy).finish();
}

/** A serialised `protos.CollectionConfigPackage`, by default of Org2's members. */
export function collectionsOf(...collections: (Partial<CollectionConfigFields> & { name: string })[]): Uint8Array {
  const memberOrgsPolicy = parsePolicy("OR('Org2MSP.member')");
  const configs = collections.map((one) => CollectionConfig.create({ memberOrgsPolicy, ...one }));
  return CollectionConfigPackage.of(configs).serialize();
}

export interface LsccParts extends ChaincodeDataParts {
  readonly language?: number;
  readonly collections?: Uint8Array;
  /** Changes the arguments of the call. */
  readonly args?: (usual: readonly (string | Uint8Array)[]) => readonly (string | Uint8Array)[];
  /** Replaces the usual writes to `lscc`. */
  readonly writes?: NamespaceWrites['writes'];
  readonly reads?: NamespaceWrites['reads'];
  /** The writes of the chaincode's `Init`. */
  readonly init?: readonly NamespaceWrites[];
}

/** A call of `lscc` with the results that a peer of Fabric 1.4 would endorse. */
export function lsccCall(
  action: string,
  parts: LsccParts,
): Pick<TransactionParts, 'chaincode' | 'version' | 'args' | 'results'> {
  const { name, version = '1.0', language = peer.ChaincodeSpec.Type.GOLANG, collections, reads = [] } = parts;
  const spec = new WireWriter()
    .message(1, (inner) => inner.number(1, language).message(2, (id) => id.string(2, name).string(3, version)))
    .finish();
  const args = [action, 'channel', spec, '', 'escc', 'vscc', ...(collections === undefined ? [] : [collections])];
  const writes = parts.writes ?? [
    { key: name, value: chaincodeData(parts) },
    ...(collections === undefined ? [] : [{ key: `${name}~collection`, value: collections }]),
  ];
  return {
    chaincode: 'lscc',
    version: '1.4.12',
    args: parts.args?.(args) ?? args,
    results: readWriteSet([{ namespace: 'lscc', reads, writes }, ...(parts.init ?? [])]),
  };
}
