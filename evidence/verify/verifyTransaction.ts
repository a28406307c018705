import type { BlockTransaction } from '../blockTransaction.ts';
import type { ExportedTransaction } from '../format.ts';
import type { ChannelProof } from './channelProof.ts';
import { inSentence, type Report, shortId, transactionName } from './report.ts';
import type { TransactionSignatures } from './transactionSignatures.ts';

/** A listed transaction as a block in the file contains it. */
export interface FoundTransaction {
  readonly transaction: BlockTransaction;
  readonly block: number;
  readonly blockHash: string;
  readonly index: number;
  /** From the block's metadata, which nobody signs. Null in an orderer's copy. */
  readonly code: string | null;
  /** Null if the file does not contain the configuration. */
  readonly signatures: TransactionSignatures | null;
  /** False if the envelope only claims the ID. */
  readonly ownsId: boolean;
}

/** What statements call one such transaction, and several. */
function namesOf({ transaction: { txId }, ownsId }: FoundTransaction): { name: string; plural: string } {
  return ownsId
    ? { name: transactionName(txId), plural: 'transactions' }
    : { name: `An envelope that claims the ID ${shortId(txId)}`, plural: 'envelopes that claim a listed ID' };
}

/** Says what its block and its signatures prove about a transaction, and compares the manifest with that. */
export function reportTransaction(
  listed: ExportedTransaction,
  found: FoundTransaction,
  proof: ChannelProof,
  report: Report,
): void {
  const { txId, channel, state } = listed;
  const { block, index } = found;
  const { name, plural } = namesOf(found);
  const place = `block ${block} of ${channel} at position ${index}`;
  if (state === 'rejected' || state === 'lost' || state === 'query') {
    const told = `FTL says that ${inSentence(transactionName(txId))} is in no block (${state})`;
    report.fail('state_differs', `${told}, but ${found.ownsId ? 'it' : inSentence(name)} is in ${place}.`);
  }
  if (proof.isAuthentic(block)) {
    report.addTo(
      'proved',
      found.ownsId ? 'in_block' : 'envelope_in_block',
      `${name} is in ${place}. The hash of the block covers it.`,
      (count) => `${count} ${plural} are in blocks of ${channel}. The hashes of the blocks cover them.`,
    );
  } else {
    report.addTo(
      'stated',
      'position',
      `${name} is in ${place}, according to the exporter. No signature of an orderer covers it.`,
      (count) =>
        `${count} ${plural} are in blocks of ${channel}, according to the exporter. No signature of an orderer covers them.`,
    );
  }
  if (block === 0) {
    report.add(
      'stated',
      'first_block',
      `Block 0 of ${channel} defines the channel, and nobody signs it. Compare its hash with the one that the organisations have: ${found.blockHash}.`,
    );
  }
  reportOtherCopies(found, proof, report);
  reportCode(listed, found, report);
  reportSignatures(listed, found, proof, report);
}

/** Reports possible other copies of a transaction. An ID can occur twice in the ledger, and the exporter chooses the blocks to show. */
function reportOtherCopies(
  { transaction, block, ownsId }: FoundTransaction,
  proof: ChannelProof,
  report: Report,
): void {
  const id = shortId(transaction.txId);
  if (!ownsId) {
    report.addTo(
      'stated',
      'claimed_id',
      `Nothing proves that the envelope in block ${block} is transaction ${id}. Any member can submit an envelope with the ID of another transaction, which may be valid.`,
      (count) =>
        `Nothing proves that ${count} envelopes are the transactions whose IDs they claim. Any member can submit an envelope with the ID of another transaction, which may be valid.`,
    );
  }
  if (!proof.hasAllBefore(block)) {
    const lacks = `The file does not prove all earlier blocks of ${proof.channel}, so`;
    report.addTo(
      'stated',
      'earlier_copy',
      `${lacks} an earlier copy with the ID ${id} may exist. If this copy is invalid, that one may be valid.`,
      (count) =>
        `${lacks} earlier copies with the IDs of ${count} transactions may exist. If a copy in the file is invalid, an earlier one may be valid.`,
    );
  }
}

function reportSignatures(
  { code }: ExportedTransaction,
  found: FoundTransaction,
  proof: ChannelProof,
  report: Report,
): void {
  const { block, signatures } = found;
  const { name, plural } = namesOf(found);
  if (signatures === null) {
    return;
  }
  if (signatures.kind === 'unreadable') {
    report.add(
      'missing',
      'unreadable_transaction',
      `FTL cannot check the signatures of ${inSentence(name)}: ${signatures.reason}`,
    );
    return;
  }
  if (signatures.kind === 'invalid') {
    if (code !== null && code !== signatures.code) {
      report.fail('transaction_signature', `${name} is not signed as its block says: ${signatures.reason}.`);
      return;
    }
    // Require authentic blocks, because anybody can break a signature in a reduced block, or remove a CA from an unhashed configuration.
    const isProved = proof.isAuthentic(block) && proof.isAuthentic(signatures.configuration);
    report.add(
      isProved ? 'proved' : 'stated',
      'invalid',
      `${name} is invalid (${signatures.code})${isProved ? '' : " in the exporter's copy"}: ${signatures.reason}.`,
    );
    return;
  }
  if (signatures.kind === 'anonymous') {
    const { msp, role, unit } = signatures.claimed;
    const creator = `an anonymous member of ${msp} with role ${role} and unit ${JSON.stringify(unit)}`;
    const limit =
      'FTL does not check anonymous credentials (Idemix) in evidence, and nothing shows which member it is.';
    report.addTo(
      'missing',
      'anonymous_creator',
      `${name} names as its creator ${creator}. ${limit}`,
      (count) => `${count} ${plural} each name as their creator ${creator}. ${limit}`,
    );
  }
  const { configuration, endorsers, rejected } = signatures;
  const { creator = null, expired = [] } = signatures.kind === 'signed' ? signatures : {};
  if (!proof.identifiesSigners(configuration)) {
    report.addTo(
      'missing',
      'untrusted_configuration',
      `Nothing proves who signed ${inSentence(name)}, because nothing that you trust covers configuration block ${configuration}.`,
      (count) =>
        `Nothing proves who signed ${count} transactions, because nothing that you trust covers configuration block ${configuration}.`,
    );
    return;
  }
  proof.basisOf(configuration)([...(creator === null ? [] : [creator]), ...endorsers]);
  if (creator !== null) {
    report.addTo(
      'proved',
      found.ownsId ? 'creator' : 'envelope_signed',
      `${name} was signed by ${creator.label}.`,
      (count) => `${count} ${plural} were signed by ${creator.label}.`,
    );
  }
  if (endorsers.length > 0) {
    const signers = endorsers
      .map(({ label }) => label)
      .toSorted()
      .join(', ');
    report.addTo(
      'proved',
      'endorsed',
      `The result of ${inSentence(name)} was signed by ${signers}.`,
      (count) => `The results of ${count} transactions were signed by ${signers}.`,
    );
  }
  for (const reason of rejected) {
    report.add('stated', 'endorsement_not_valid', `${name}: ${reason}. Such an endorsement does not count.`);
  }
  for (const label of expired) {
    report.add(
      'stated',
      'certificate_expired',
      `The certificate of ${label} was not valid at the time that the client wrote into ${inSentence(name)}.`,
    );
  }
}

/** The peer that delivered the block wrote the validation codes into its copy. Nobody signed them. */
function reportCode({ code }: ExportedTransaction, found: FoundTransaction, report: Report): void {
  const { name, plural } = namesOf(found);
  const stored = found.code;
  const told = code ?? 'without a validation code';
  if (stored === null) {
    report.addTo(
      'stated',
      'no_code',
      `FTL says that ${inSentence(name)} is ${told}. The copy of its block has no validation codes.`,
      (count) => `FTL says that ${count} ${plural} are ${told}. The copies of their blocks have no validation codes.`,
    );
  } else if (code === null || stored === code) {
    report.addTo(
      'stated',
      'code',
      `${name} is ${stored}, according to the exporter's copy of its block. ${CODES_ARE_NOT_SIGNED}`,
      (count) =>
        `${count} ${plural} are ${stored}, according to the exporter's copies of their blocks. ${CODES_ARE_NOT_SIGNED}`,
    );
  } else {
    report.fail('code_differs', `FTL says that ${inSentence(name)} is ${told}, but its block says ${stored}.`);
  }
}

const CODES_ARE_NOT_SIGNED =
  'Nobody signs validation codes. To check them, get the block from peers of other organisations, or run `ftl ledger verify` on a whole ledger.';

const FTL_ALONE = "This rests on FTL's word alone.";

/**
 * Says why no block in the file contains a transaction.
 * @param why.isLeftOut its block is in the file
 * @param why.isAlone the file is about this transaction only
 */
export function reportAbsent(
  { txId, channel, state, block }: ExportedTransaction,
  why: { readonly isLeftOut: boolean; readonly isAlone: boolean },
  report: Report,
): void {
  const name = transactionName(txId);
  if (why.isLeftOut) {
    report.addTo(
      'missing',
      'left_out',
      `${name} was left out of block ${block} of ${channel}. What FTL says about it rests on FTL's word alone.`,
      (count) =>
        `${count} transactions of ${channel} were left out of their blocks. What FTL says about them rests on FTL's word alone.`,
    );
  } else if (block !== null) {
    report.addTo(
      'missing',
      'block',
      `Block ${block} of ${channel} is not in the file. The claim that it contains ${inSentence(name)} rests on FTL's word alone.`,
      (count) =>
        `The blocks of ${count} transactions of ${channel} are not in the file. What they contain rests on FTL's word alone.`,
    );
  } else if (state === 'rejected') {
    report.addTo(
      'stated',
      'rejected',
      `${name} was rejected before it reached a block. ${FTL_ALONE}`,
      (count) => `${count} transactions were rejected before they reached a block. ${FTL_ALONE}`,
    );
  } else if (state === 'lost') {
    report.addTo(
      'stated',
      'lost',
      `${name} was accepted by an orderer, but never reached a block. ${FTL_ALONE}`,
      (count) => `${count} transactions were accepted by an orderer, but never reached a block. ${FTL_ALONE}`,
    );
  } else if (state === 'query') {
    report.addTo(
      'stated',
      'query',
      `${name} was a query, and queries are not written to blocks. ${FTL_ALONE}`,
      (count) => `${count} transactions were queries, and queries are not written to blocks. ${FTL_ALONE}`,
    );
  } else {
    // In a period, this is not a gap, because most periods have proposals that were never submitted. `Completeness` finds missing blocks.
    report.addTo(
      why.isAlone ? 'missing' : 'stated',
      'no_block',
      `${name} is not in any block that FTL knows (${state}). ${FTL_ALONE}`,
      (count) => `${count} transactions are not in any block that FTL knows (${state}). ${FTL_ALONE}`,
    );
  }
}
