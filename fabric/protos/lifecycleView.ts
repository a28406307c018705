import { peer } from '@hyperledger/fabric-protos';
import { getOrMake } from '#base/getOrMake.ts';
import { type CollectionView, COMMIT_FUNCTION, definitionArguments } from './definitionArguments.ts';
import { readEndorsementInfo, readValidationInfo } from './definitionMessages.ts';
import { type ApplicationPolicyView, applicationPolicyView } from './policyText.ts';
import { ProtoError } from './protoError.ts';
import type { NamespaceView } from './readWriteSetView.ts';
import { decodeMessage } from './decodeMessage.ts';
import type { InvocationView, TransactionActionView } from './transactionView.ts';

const { StateData } = peer.lifecycle;

/** Namespace and chaincode name of the lifecycle system chaincode. */
export const LIFECYCLE_NAMESPACE = '_lifecycle';

/** `namespaces/fields/<chaincode>/<field>`: names contain no slash, and approvals (`<chaincode>#<sequence>`) are not public state. */
const FIELD_KEY = /^namespaces\/fields\/([^/#]{1,256})\/(Sequence|EndorsementInfo|ValidationInfo|Collections)$/;

/** A chaincode definition that a transaction commits. */
export interface ChaincodeDefinitionView {
  readonly name: string;
  readonly sequence: number;
  /** Null if the transaction does not contain it, because only changed fields are written. */
  readonly version: string | null;
  readonly initRequired: boolean | null;
  readonly validationPlugin: string | null;
  /** Endorsement policy, or null if the transaction does not contain it. */
  readonly policy: ApplicationPolicyView | null;
  /** Absent if there are none, or without the arguments of the call. */
  readonly collections?: readonly CollectionView[];
}

interface Fields {
  sequence?: number;
  version?: string;
  initRequired?: boolean;
  validationPlugin?: string;
  validationParameter?: Uint8Array;
}

/**
 * Reads chaincode definitions from the writes of the `_lifecycle` namespace. A peer writes one key per field, and only fields that differ
 * from the previous definition (Fabric, core/chaincode/lifecycle `Serializer`), so the policy may be missing. Missing fields are taken
 * from the arguments of the call, if given.
 * @throws ProtoError
 */
export function definitionsWritten(
  lifecycle: NamespaceView,
  invocation?: InvocationView,
): readonly ChaincodeDefinitionView[] {
  const byName = new Map<string, Fields>();
  for (const { key, value, isDelete } of lifecycle.writes) {
    const [, name, field] = FIELD_KEY.exec(key) ?? [];
    if (name === undefined || isDelete) {
      continue;
    }
    const fields = getOrMake(byName, name, () => ({}));
    readField(field as string, value, fields);
  }
  const asked = invocation === undefined ? null : definitionArguments(invocation, COMMIT_FUNCTION);
  return [...byName].flatMap(([name, written]) => {
    // Every definition raises the sequence, so writes without it are not a definition.
    if (written.sequence === undefined) {
      return [];
    }
    const told = asked?.name === name && asked.sequence === written.sequence ? asked : null;
    const fields: Fields = { ...told, ...written };
    return [
      {
        name,
        sequence: written.sequence,
        version: fields.version ?? null,
        initRequired: fields.initRequired ?? null,
        validationPlugin: fields.validationPlugin ?? null,
        policy:
          fields.validationParameter === undefined
            ? (told?.policy ?? null)
            : applicationPolicyView(fields.validationParameter),
        ...(told !== null && told.collections.length > 0 && { collections: told.collections }),
      },
    ];
  });
}

/** Definitions that a transaction commits, or an empty list for other transactions. They take effect only if the transaction is valid. */
export function definitionsOf(action: TransactionActionView): readonly ChaincodeDefinitionView[] {
  const lifecycle = action.readWriteSet.namespace(LIFECYCLE_NAMESPACE);
  return lifecycle === null ? [] : definitionsWritten(lifecycle, action.invocation);
}

function readField(field: string, bytes: Uint8Array, into: Fields): void {
  const data = decodeMessage(StateData, bytes, 'lifecycle.StateData');
  if (field === 'Sequence') {
    into.sequence = data.getInt64();
    if (!Number.isSafeInteger(into.sequence) || into.sequence < 0) {
      throw new ProtoError('out_of_range', 'lifecycle.StateData', `sequence ${into.sequence}`);
    }
  } else if (field === 'EndorsementInfo') {
    const { version, initRequired } = readEndorsementInfo(data.getBytes_asU8());
    Object.assign(into, { version, initRequired });
  } else if (field === 'ValidationInfo') {
    Object.assign(into, readValidationInfo(data.getBytes_asU8()));
  }
}
