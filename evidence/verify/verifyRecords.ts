import { BoundedMap } from '#base/boundedMap.ts';
import { tryOr } from '#base/tryOr.ts';
import { nextChain } from '#trace/record/recordChain.ts';
import { sealedText } from '#trace/record/seal.ts';
import { EvidenceError } from '../evidenceError.ts';
import { publicKeyOf, signatureHolds } from '../exporter.ts';
import { LIMITS, type Part } from '../format.ts';
import { type ChainedRecord, chainedFields, contentOf, MAX_SEAL_DISTANCE, type Seal } from '../streamRecord.ts';
import type { FileCertificates, NodeCertificate } from './fileCertificates.ts';
import type { Report } from './report.ts';

/** Checks a part with records of one node as docs/reference/record-chain.md describes. */
export async function verifyRecords(
  lines: AsyncIterable<string>,
  part: Part,
  certificates: FileCertificates,
  report: Report,
): Promise<void> {
  const { node = '', msp = '', stream = '', before = '', path } = part;
  const id = `${msp}/${node}`;
  const candidates = certificates.ofNode(id);
  if (candidates.length > LIMITS.nodeCertificates) {
    throw new EvidenceError('too_large', `The file has more than ${LIMITS.nodeCertificates} certificates of ${id}.`);
  }
  /** The hashes of the latest records, one of which the next seal names. */
  const recent = new BoundedMap<number, string>(MAX_SEAL_DISTANCE);
  let first: number | null = null;
  let last = { seq: -1, chain: before };
  let lastOtherThanSeal = -1;
  let signed: { readonly seq: number; readonly by: NodeCertificate } | null = null;
  for await (const line of lines) {
    const record = recordOf(line);
    if (record === null || record.node !== node || record.stream !== stream) {
      report.fail('foreign_record', `${path} contains a line that is not a record of ${node} in stream ${stream}.`);
      return;
    }
    const { seq, chain, seal } = record;
    const content = contentOf(line, chain);
    if (content === null || nextChain(last.chain, content) !== chain || seq <= last.seq) {
      report.fail('record_altered', `Record ${seq} of ${node} was altered, or other records were removed.`);
      return;
    }
    first ??= seq;
    last = { seq, chain };
    recent.set(seq, chain);
    if (seal === null) {
      lastOtherThanSeal = seq;
    } else if (recent.has(seal.seq) && candidates.length > 0) {
      const by = candidates.find((one) => hasSigned(one, record, seal));
      if (by === undefined || seal.seq <= (signed?.seq ?? -1) || recent.get(seal.seq) !== seal.chain) {
        report.fail('record_signature', `The signature of ${id} up to record ${seal.seq} is not valid.`);
        return;
      }
      signed = { seq: seal.seq, by };
    }
  }
  if (first === null) {
    report.fail('record_altered', `${path} contains no records.`);
    return;
  }
  if (signed !== null) {
    reportSigner(signed.by, id, `records ${first} to ${signed.seq} of its stream ${stream}`, report);
  }
  if (signed === null || lastOtherThanSeal > signed.seq) {
    report.add(
      'stated',
      'records_not_signed',
      `The file has no signature of ${id} for records ${signed === null ? first : signed.seq + 1} to ${last.seq}. Anybody can compute their hashes.`,
    );
  }
}

/** A signature says nothing about a node unless a CA of its organisation has certified the key as the key of a node. */
function reportSigner(
  { identity, membership, restOn }: NodeCertificate,
  id: string,
  records: string,
  report: Report,
): void {
  const { mspId, organizationalUnits } = identity;
  const role = organizationalUnits.find((unit) => unit === 'client' || unit === 'admin');
  if (membership === 'foreign') {
    report.fail('record_signer', `The records of ${id} are signed with a key that no CA of ${mspId} has certified.`);
  } else if (role !== undefined) {
    report.fail(
      'record_signer',
      `The records of ${id} are signed with a certificate for the role ${role}, not for a node.`,
    );
  } else if (membership === 'member') {
    restOn();
    report.add('proved', 'records_signed', `${id} wrote ${records} and signed them.`);
  } else {
    const reason =
      membership === 'withdrawn'
        ? 'the last configuration of a channel does not accept its certificate'
        : `no trusted configuration in the file names the CAs of ${mspId}`;
    report.add('stated', 'node_not_known', `A signer with the name ${id} signed ${records}, but ${reason}.`);
  }
}

function hasSigned({ identity }: NodeCertificate, { node, stream }: ChainedRecord, seal: Seal): boolean {
  const key = publicKeyOf(identity.certificate?.x509);
  const message = Buffer.from(sealedText(node, { stream, seq: seal.seq, chain: seal.chain }));
  return key !== null && signatureHolds(key, message, Buffer.from(seal.signature, 'base64'));
}

function recordOf(line: string): ChainedRecord | null {
  return tryOr(() => chainedFields(JSON.parse(line) as Parameters<typeof chainedFields>[0]), null);
}
