import { common } from '@hyperledger/fabric-protos';
import { VALIDATION_PARAMETER } from '#fabric/state/stateMetadata.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { printPolicyRule, signaturePolicyRule } from '#fabric/protos/policyText.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { readChaincodeEvent } from '#fabric/protos/shimMessages.ts';
import { readChaincodeAction, readResponsePayload } from '#fabric/protos/transactionMessages.ts';
import type { EndorsementDifference } from '#node/tracing/tracer.ts';

/** Names of a difference, as in the log of a Go gateway. */
interface DifferenceTypes {
  readonly mismatch: string;
  /** The name for an item that only the second endorser has. */
  readonly extraneous: string;
  /** The name for an item that only the first endorser has. */
  readonly missing: string;
}

/** One part of an endorser's result that can be compared. */
interface Part {
  readonly types: DifferenceTypes;
  readonly place: Pick<EndorsementDifference, 'namespace' | 'collection' | 'key'>;
  readonly value: string;
}

const named = (mismatch: string, what: string, suffix = ''): DifferenceTypes => ({
  mismatch: `${mismatch}${suffix}`,
  extraneous: `extraneous ${what}${suffix}`,
  missing: `missing ${what}${suffix}`,
});
const always = (type: string): DifferenceTypes => ({ mismatch: type, extraneous: type, missing: type });

const READ = named('read value mismatch', 'read');
const WRITE = named('write value mismatch', 'write');
const METADATA = named('write metadata mismatch', 'metadata write');
const KEY_POLICY = named('write metadata mismatch', 'metadata write', ' (SBE policy)');
const PRIVATE = always('private collection hash mismatch');
const EVENT = always('chaincode event mismatch');
const RESPONSE = always('chaincode response mismatch');

/**
 * Where two endorsers' results differ. Reads are compared by the block that wrote the value.
 * @param initial serialised `protos.ProposalResponsePayload` of the first endorser
 * @throws ProtoError
 */
export function resultDifferences(initial: Uint8Array, invoked: Uint8Array): readonly EndorsementDifference[] {
  const [expected, actual] = [partsOf(initial), partsOf(invoked)];
  const differences: EndorsementDifference[] = [];
  for (const [name, { types, place, value }] of expected) {
    const other = actual.get(name)?.value;
    if (other !== value) {
      const type = other === undefined ? types.missing : types.mismatch;
      differences.push({ type, ...place, initial: value, invoked: other ?? '' });
    }
  }
  for (const [name, { types, place, value }] of actual) {
    if (!expected.has(name)) {
      differences.push({ type: types.extraneous, ...place, initial: '', invoked: value });
    }
  }
  return differences;
}

function partsOf(payload: Uint8Array): ReadonlyMap<string, Part> {
  const { results, events, response } = readChaincodeAction(readResponsePayload(payload).extension);
  const parts = new Map<string, Part>();
  const add = (types: DifferenceTypes, place: Part['place'], value: string, name = ''): void => {
    parts.set(JSON.stringify([types.extraneous, place, name]), { types, place, value });
  };
  for (const set of ReadWriteSetView.fromBytes(results).namespaces) {
    const { namespace } = set;
    for (const { key, version } of set.reads) {
      add(READ, { namespace, key }, String(version?.block ?? 0));
    }
    for (const { key, value } of set.writes) {
      add(WRITE, { namespace, key }, textOf(value));
    }
    for (const { key, entries } of set.metadataUpdates) {
      for (const { name, value } of entries) {
        const isPolicy = name === VALIDATION_PARAMETER;
        add(isPolicy ? KEY_POLICY : METADATA, { namespace, key }, isPolicy ? policyOf(value) : textOf(value), name);
      }
    }
    for (const { name: collection, privateHash } of set.collections) {
      add(PRIVATE, { namespace, collection }, Buffer.from(privateHash).toString('hex'));
    }
  }
  if (events.length > 0) {
    const { chaincodeId, eventName, payload: value } = readChaincodeEvent(events);
    add(EVENT, {}, `chaincodeId: ${chaincodeId}, name: ${eventName}, value: ${textOf(value)}`);
  }
  if (response !== null) {
    const { status, message, payload: value } = response;
    add(RESPONSE, {}, `status: ${status}, message: ${message}, payload: ${textOf(value)}`);
  }
  return parts;
}

function policyOf(bytes: Uint8Array): string {
  try {
    const what = 'common.SignaturePolicyEnvelope';
    return printPolicyRule(signaturePolicyRule(decodeMessage(common.SignaturePolicyEnvelope, bytes, what)));
  } catch (error) {
    if (error instanceof ProtoError) {
      return `invalid policy: ${error.message}`;
    }
    throw error;
  }
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('utf8');
}
