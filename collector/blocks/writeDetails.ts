import { common } from '@hyperledger/fabric-protos';
import { hex } from '#base/bytes.ts';
import { catching } from '#base/tryOr.ts';
import { VALIDATION_PARAMETER } from '#fabric/policy/applicationPolicy.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { deletesHash } from '#fabric/protos/deletions.ts';
import { signaturePolicyView } from '#fabric/protos/policyText.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type {
  HashedCollectionView,
  MetadataEntryView,
  NamespaceView,
  ReadWriteSetView,
} from '#fabric/protos/readWriteSetView.ts';
import type { WriteDetails } from '#trace/record/writeDetails.ts';
import { printable } from './printable.ts';
import { MAX_SCOPES } from './readWriteSummary.ts';

/** Any client can put a policy into a block, even with an invalid transaction. The rule of a longer policy is not recorded. */
const MAX_POLICY_BYTES = 4096;
const MAX_EXPRESSION = 8192;

const hasDetails = ({ metadataUpdates, collections }: NamespaceView): boolean =>
  metadataUpdates.length > 0 || collections.length > 0;

/**
 * Returns the key-level policies and the hashes of private values that a transaction wrote. Null if it has neither a policy nor a
 * collection. A transaction that only reads a collection gets an empty list, which tells its record from that of an earlier release.
 * @throws ProtoError
 */
export function writeDetails({ namespaces }: ReadWriteSetView, limit: number): WriteDetails[] | null {
  return namespaces.some(hasDetails) ? namespaces.slice(0, MAX_SCOPES).flatMap((one) => detailsOf(one, limit)) : null;
}

function detailsOf({ namespace: name, metadataUpdates, collections }: NamespaceView, limit: number): WriteDetails[] {
  const namespace = printable(name);
  const policies = metadataUpdates.slice(0, limit).map(({ key, entries }) => policyOf(printable(key), entries));
  return [
    ...(policies.length === 0 ? [] : [{ namespace, policies }]),
    ...collections.slice(0, MAX_SCOPES).flatMap((collection) => collectionDetails(namespace, collection, limit)),
  ];
}

function collectionDetails(
  namespace: string,
  { name, writes, metadataWrites }: HashedCollectionView,
  limit: number,
): WriteDetails[] {
  const policies = metadataWrites.slice(0, limit).map(({ keyHash, entries }) => policyOf(hex(keyHash), entries));
  const values = writes
    .slice(0, limit)
    .filter((write) => !deletesHash(write))
    .map(({ keyHash, valueHash }) => ({ key: hex(keyHash), hash: hex(valueHash) }));
  const lists = { ...(policies.length > 0 && { policies }), ...(values.length > 0 && { values }) };
  return policies.length + values.length === 0 ? [] : [{ namespace, collection: printable(name), ...lists }];
}

/** A write of metadata replaces all of the key's metadata, so one without a policy removes the policy. */
function policyOf(key: string, entries: readonly MetadataEntryView[]): NonNullable<WriteDetails['policies']>[number] {
  const bytes = entries.findLast(({ name }) => name === VALIDATION_PARAMETER)?.value;
  if (bytes === undefined || bytes.length === 0) {
    return { key, expression: null };
  }
  const decode = () =>
    signaturePolicyView(decodeMessage(common.SignaturePolicyEnvelope, bytes, 'common.SignaturePolicyEnvelope'));
  const view = bytes.length > MAX_POLICY_BYTES ? null : catching(ProtoError, decode, null);
  return view?.rule && view.expression.length <= MAX_EXPRESSION
    ? { key, expression: printable(view.expression), rule: view.rule }
    : { key, expression: `policy of ${bytes.length} bytes` };
}
