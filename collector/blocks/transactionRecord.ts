import { catching, recovering } from '#base/tryOr.ts';
import type { Dialect } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { timestampIso } from '#fabric/protos/timestamp.ts';
import type { TransactionActionView } from '#fabric/protos/transactionView.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { FtlFields } from '#trace/record/record.ts';
import { creatorKind, identityOf } from './blockIdentity.ts';
import { keyFields } from './keyFields.ts';
import { printable } from './printable.ts';

/** The limit of the record schema. */
const MAX_TX_ID = 256;
/** Maximum number of endorsers per transaction. */
const MAX_ENDORSERS = 100;
/** Length of an ISO 8601 time up to its sixth decimal. */
const MICROSECONDS = 26;
const MAX_ERROR = 300;

/** A decoded transaction: the fields of its record, its time and its action. */
export interface DecodedTransaction {
  readonly fields: Partial<FtlFields> & { readonly tx_id: string };
  /** The client's timestamp with microseconds; null if missing or invalid. */
  readonly time: string | null;
  /** Null for other types of transactions, or if it cannot be decoded. */
  readonly action: TransactionActionView | null;
}

/** A transaction without a usable ID is named by its place. */
export function txIdOf({ number, envelopes }: BlockView, index: number): string {
  const txId = catching(ProtoError, () => envelopes[index]!.channelHeader.txId, '');
  return txId === '' || txId.length > MAX_TX_ID ? `block:${number}:${index}` : txId;
}

/**
 * Decodes as much of a transaction as possible, because clients can submit anything and the orderers do not check it. `error` describes the
 * first part that cannot be decoded.
 */
export function decodeTransaction(block: BlockView, index: number, dialect: Dialect = 'fabric'): DecodedTransaction {
  const envelope = block.envelopes[index] as EnvelopeView;
  const fields: Partial<FtlFields> & { tx_id: string } = { tx_id: txIdOf(block, index), tx_index: index };
  const errors: string[] = [];
  const part = <T>(read: () => T): T | null => decodePart(read, errors);

  const header = part(() => envelope.channelHeader);
  let time: string | null = null;
  let action: TransactionActionView | null = null;
  if (header !== null) {
    fields.tx_type = header.typeName;
    if (header.txId.length > MAX_TX_ID) {
      errors.push(`transaction ID of ${header.txId.length} characters`);
    }
    if (header.timestamp !== null) {
      const exact = timestampIso(header.timestamp);
      if (exact !== null) {
        time = `${exact.slice(0, MICROSECONDS)}Z`;
        fields.client_time = header.timestamp.nanos % 1000 === 0 ? time : exact;
      }
    }
    const creator = part(() => envelope.creator);
    if (creator !== null) {
      fields.sender = identityOf(creator, creatorKind(creator), dialect);
    }
    if (header.typeName === 'ENDORSER_TRANSACTION') {
      action = part(() => envelope.transaction.action);
    } else if (header.typeName === 'CONFIG') {
      const author = part(() => envelope.configUpdate?.creator ?? null);
      if (author !== null) {
        fields.creator = identityOf(author, creatorKind(author), dialect);
      }
    }
  }
  if (action !== null) {
    describeAction(envelope, action, dialect, fields, part);
  }
  const code = block.validationCodeName(index);
  if (code !== null) {
    fields.code = code;
  }
  if (errors[0] !== undefined) {
    fields.error = errors[0];
  }
  return { fields, time, action };
}

function describeAction(
  envelope: EnvelopeView,
  action: TransactionActionView,
  dialect: Dialect,
  fields: Partial<FtlFields>,
  part: <T>(read: () => T) => T | null,
): void {
  const chaincode =
    part(() => action.chaincode.name) ||
    part(() => envelope.headerChaincode) ||
    part(() => action.invocation.chaincode.name);
  if (chaincode) {
    fields.chaincode = printable(chaincode);
  }
  // The endorsers signed this version. The version in the proposal is only the client's claim.
  const version = part(() => action.chaincode.version);
  if (version) {
    fields.chaincode_version = printable(version);
  }
  const functionName = part(() => action.functionName);
  if (functionName !== null) {
    fields.function = functionName;
  }
  const endorsers = new Map<string, PartialIdentity>();
  for (const endorser of part(() => action.endorsers) ?? []) {
    endorsers.set(endorser.pkiId, identityOf(endorser, 'peer', dialect));
  }
  if (endorsers.size > MAX_ENDORSERS) {
    fields['endorser_count'] = endorsers.size;
  }
  fields.endorsers = [...endorsers.values()].slice(0, MAX_ENDORSERS);
  Object.assign(
    fields,
    part(() => keyFields(action.readWriteSet)),
  );
}

/** Returns null if a part of a block is malformed, and adds the reason to `errors`. */
export function decodePart<T>(read: () => T, errors: string[]): T | null {
  return recovering(ProtoError, read, (error) => {
    errors.push(printable(error.message.slice(0, MAX_ERROR)));
    return null;
  });
}
