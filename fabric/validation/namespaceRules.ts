import type { ApplicationCapabilities } from '#fabric/channel/capabilities.ts';
import { RESERVED_NAMES } from '#fabric/definitions/definitionRules.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import { readChaincodeEvent } from '#fabric/protos/shimMessages.ts';
import { type ChaincodeIdMessage, readHeaderExtension } from '#fabric/protos/transactionMessages.ts';
import { invalidOrRethrow } from './transactionForm.ts';
import { Code, invalid, type TxCode, VALID, type ValidationResult } from './validationResult.ts';

/** The parts of an endorser transaction that matter for endorsement policies. */
export interface WrittenNamespaces {
  readonly result: ValidationResult;
  /** The chaincode that was called; empty where the result is not VALID. */
  readonly chaincode: string;
  /** The namespaces whose policies must each be satisfied: the called chaincode (from V1_2 on), and all that were written to. */
  readonly namespaces: readonly string[];
}

const refused = (result: ValidationResult): WrittenNamespaces => ({ result, chaincode: '', namespaces: [] });

/**
 * Finds the namespaces whose policies a transaction must satisfy, after it checks chaincode name, version, event and read-write set
 * (Fabric, txvalidator/v20/plugindispatcher `Dispatch`, and txvalidator/v14 `VSCCValidateTx` without V2_0).
 * @throws CommitError `beyond_limits`
 */
export function writtenNamespaces(envelope: EnvelopeView, capabilities: ApplicationCapabilities): WrittenNamespaces {
  let asked: ChaincodeIdMessage | null;
  try {
    asked = readHeaderExtension(envelope.channelHeader.extension);
  } catch (error) {
    return refused(invalidOrRethrow(error, Code.BAD_HEADER_EXTENSION));
  }
  let ran: ChaincodeIdMessage | null;
  let event: Uint8Array;
  try {
    const { action } = envelope.transaction;
    if (action.proposalResponsePayload.extension.length === 0) {
      return refused(invalid(Code.BAD_RESPONSE_PAYLOAD, 'no chaincode action in the response payload'));
    }
    ran = action.chaincodeAction.chaincodeId;
    event = action.eventBytes;
  } catch (error) {
    return refused(invalidOrRethrow(error, Code.BAD_RESPONSE_PAYLOAD));
  }
  let namespaces: readonly NamespaceView[];
  let writes: readonly boolean[];
  try {
    namespaces = envelope.transaction.action.readWriteSet.namespaces;
    // Every part is decoded, even without writes, because a set that is damaged anywhere is invalid as a whole.
    writes = namespaces.map((one) => writesSomething(one, capabilities));
  } catch (error) {
    return refused(invalidOrRethrow(error, Code.BAD_RWSET));
  }
  if (asked === null) {
    return refused(invalid(Code.INVALID_OTHER_REASON, 'no chaincode ID in the header extension'));
  }
  if (ran === null) {
    return refused(invalid(Code.INVALID_OTHER_REASON, 'no chaincode ID in the chaincode action'));
  }
  const chaincode = asked.name;
  const code = invalidChaincodeCode(capabilities);
  if (chaincode === '') {
    return refused(invalid(code, 'empty chaincode name in the header extension'));
  }
  if (chaincode !== ran.name) {
    return refused(
      invalid(
        code,
        `the proposal invokes chaincode ${chaincode}, but the chaincode action is from ${ran.name || '(none)'}`,
      ),
    );
  }
  if (ran.version === '') {
    return refused(invalid(code, `no version of chaincode ${chaincode} in the chaincode action`));
  }
  if (event.length > 0 && capabilities.v12Validation) {
    const wrong = wrongEvent(event, chaincode);
    if (wrong !== null) {
      return refused(wrong);
    }
  }
  const written = new Set(capabilities.v12Validation ? [chaincode] : []);
  const seen = new Set<string>();
  for (const [index, { namespace }] of namespaces.entries()) {
    if (seen.has(namespace)) {
      return refused(invalid(Code.ILLEGAL_WRITESET, `duplicate namespace ${namespace}`));
    }
    seen.add(namespace);
    if (writes[index] === true) {
      written.add(namespace);
    }
  }
  return capabilities.v20Validation
    ? { result: VALID, chaincode, namespaces: [...written] }
    : withSystemChaincodes(chaincode, [...written]);
}

/** The code for a chaincode that is misnamed or not defined. */
export function invalidChaincodeCode({ v20Validation }: ApplicationCapabilities): TxCode {
  return v20Validation ? Code.INVALID_CHAINCODE : Code.INVALID_OTHER_REASON;
}

/**
 * Without V2_0, a call of a system chaincode needs only its own policy, whatever it writes. Other chaincode may not write to a system
 * chaincode's namespace, unless it is `qscc`.
 */
function withSystemChaincodes(chaincode: string, written: readonly string[]): WrittenNamespaces {
  if (chaincode === 'escc' || chaincode === 'vscc') {
    return refused(invalid(Code.ILLEGAL_WRITESET, `system chaincode ${chaincode} cannot be invoked`));
  }
  if (RESERVED_NAMES.has(chaincode)) {
    return { result: VALID, chaincode, namespaces: [chaincode] };
  }
  const reserved = written.find((namespace) => namespace !== 'qscc' && RESERVED_NAMES.has(namespace));
  return reserved === undefined
    ? { result: VALID, chaincode, namespaces: written }
    : refused(invalid(Code.ILLEGAL_WRITESET, `chaincode ${chaincode} writes to system chaincode ${reserved}`));
}

function wrongEvent(bytes: Uint8Array, chaincode: string): ValidationResult | null {
  try {
    const { chaincodeId } = readChaincodeEvent(bytes);
    return chaincodeId === chaincode
      ? null
      : invalid(
          Code.INVALID_OTHER_REASON,
          `the event is from chaincode ${chaincodeId || '(none)'}, but the transaction invokes ${chaincode}`,
        );
  } catch (error) {
    return invalidOrRethrow(error, Code.INVALID_OTHER_REASON);
  }
}

/** Whether there are writes of values, or of private values and metadata if the channel has those features. */
function writesSomething(
  { writes, metadataWrites, collections }: NamespaceView,
  capabilities: ApplicationCapabilities,
): boolean {
  if (writes.length > 0 || (metadataWrites.length > 0 && capabilities.keyLevelEndorsement)) {
    return true;
  }
  return (
    collections.some(
      (one) => one.writes.length > 0 || (one.metadataWrites.length > 0 && capabilities.keyLevelEndorsement),
    ) && capabilities.privateChannelData
  );
}
