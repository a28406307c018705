import { bytesField, textField, wireFields } from '#fabric/protos/wireFields.ts';

const WHAT = 'ccprovider.ChaincodeData';

/** What `lscc` stores under a chaincode's name. Both policies are serialised `common.SignaturePolicyEnvelope`s. */
export interface ChaincodeData {
  readonly name: string;
  readonly version: string;
  readonly endorsementPlugin: string;
  readonly validationPlugin: string;
  readonly endorsementPolicy: Uint8Array;
  /** Who may instantiate and upgrade the chaincode. */
  readonly instantiationPolicy: Uint8Array;
}

/** @throws ProtoError */
export function readChaincodeData(bytes: Uint8Array): ChaincodeData {
  const fields = wireFields(bytes, WHAT);
  return {
    name: textField(fields, 1, WHAT),
    version: textField(fields, 2, WHAT),
    endorsementPlugin: textField(fields, 3, WHAT),
    validationPlugin: textField(fields, 4, WHAT),
    endorsementPolicy: bytesField(fields, 5),
    instantiationPolicy: bytesField(fields, 8),
  };
}
