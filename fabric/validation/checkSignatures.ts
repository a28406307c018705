import { common } from '@hyperledger/fabric-protos';
import pLimit from 'p-limit';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { type CheckedEndorsers, checkEndorsers } from './checkEndorsers.ts';
import { checkFirstEndorsers } from './firstEndorsers.ts';
import { type WrittenNamespaces, writtenNamespaces } from './namespaceRules.ts';
import { checkBody, checkHeaders } from './transactionForm.ts';
import { Code, invalid, VALID, type ValidationResult } from './validationResult.ts';

/**
 * Results that need only the transaction and the channel's configuration, so that they can be computed while the previous block is still
 * being committed.
 */
export interface CheckedTransaction {
  readonly envelope: EnvelopeView;
  /** Result of the checks of structure and creator. */
  readonly result: ValidationResult;
  /** HeaderType; -1 without a header. */
  readonly type: number;
  /** Empty without a header, or if the header has no ID. */
  readonly txId: string;
  /** Set for a valid endorser transaction, else null. Its validation result applies only after the check for duplicate IDs. */
  readonly written: WrittenNamespaces | null;
  /** Endorsers with valid signatures; null if they are not needed. */
  readonly endorsers: CheckedEndorsers | null;
}

/** Transactions wait for their turn in groups of this size, because each turn costs several promises. */
const GROUP = 16;

export type TransactionChecker = (
  envelopes: readonly EnvelopeView[],
  bundle: ChannelBundle,
) => Promise<readonly CheckedTransaction[]>;

/** Checks the transactions of blocks in the order of the calls, at most `inFlight` at a time. */
export function transactionChecker(inFlight: number): TransactionChecker {
  const size = Math.min(GROUP, inFlight);
  const limit = pLimit(Math.floor(inFlight / size));
  return async (envelopes, bundle) => {
    const groups: Promise<CheckedTransaction[]>[] = [];
    for (let from = 0; from < envelopes.length; from += size) {
      const group = envelopes.slice(from, from + size);
      groups.push(limit(() => Promise.all(group.map((envelope) => checkTransaction(envelope, bundle)))));
    }
    return (await Promise.all(groups)).flat();
  };
}

/** Transactions of a genesis block, which has no signatures, so its source must be trusted. */
export function uncheckedTransactions(envelopes: readonly EnvelopeView[]): readonly CheckedTransaction[] {
  return envelopes.map((envelope) => ({
    envelope,
    result: VALID,
    ...headerOf(envelope),
    written: null,
    endorsers: null,
  }));
}

/**
 * Checks one transaction. All its signatures are verified in parallel on the thread pool.
 * @throws CommitError `beyond_limits`
 */
export async function checkTransaction(envelope: EnvelopeView, bundle: ChannelBundle): Promise<CheckedTransaction> {
  const headers = checkHeaders(envelope);
  if (headers.code !== Code.VALID) {
    const { type, txId } = headerOf(envelope);
    return { envelope, result: headers, type, txId, written: null, endorsers: null };
  }
  const header = envelope.channelHeader;
  const creatorChecked = checkCreator(envelope, header.channel, bundle);
  // While the thread pool verifies the creator's signature, run all other checks that need no state.
  const body = checkBody(envelope, header);
  let written: WrittenNamespaces | null = null;
  let endorsersChecked: Promise<CheckedEndorsers> | null = null;
  if (body.code === Code.VALID && header.type === common.HeaderType.ENDORSER_TRANSACTION) {
    const capabilities = bundle.applicationCapabilities;
    written = writtenNamespaces(envelope, capabilities);
    if (written.result.code === Code.VALID) {
      const check = capabilities.v13Validation ? checkEndorsers : checkFirstEndorsers;
      endorsersChecked = check(envelope.transaction.action, bundle.mspManager);
    }
  }
  const creator = await creatorChecked;
  const endorsers = await endorsersChecked;
  const result = creator.code === Code.VALID ? body : creator;
  const isValid = result.code === Code.VALID;
  return {
    envelope,
    result,
    type: header.type,
    txId: header.txId,
    written: isValid ? written : null,
    endorsers: isValid ? endorsers : null,
  };
}

/** Checks that the creator is a valid member and signed the payload (Fabric, `checkSignatureFromCreator`). */
async function checkCreator(envelope: EnvelopeView, channel: string, bundle: ChannelBundle): Promise<ValidationResult> {
  if (channel !== bundle.channelId) {
    // As in Fabric, the creator counts as unknown if the transaction names another channel.
    return invalid(
      Code.BAD_CREATOR_SIGNATURE,
      `made for channel ${channel === '' ? 'without name' : channel.slice(0, 256)}, not ${bundle.channelId}`,
    );
  }
  let creator: MspIdentity;
  try {
    creator = bundle.mspManager.deserializeIdentity(envelope.signatureHeader.creator);
    if (creator.credential !== undefined) {
      await creator.credential.check();
    }
    creator.validate();
  } catch (error) {
    if (error instanceof MspError) {
      return invalid(Code.BAD_CREATOR_SIGNATURE, `invalid creator: ${error.message}`);
    }
    throw error;
  }
  return (await creator.verify(envelope.payloadBytes, envelope.signature))
    ? VALID
    : invalid(Code.BAD_CREATOR_SIGNATURE, `the signature of creator ${creator.label} is invalid`);
}

/** As much of the header as can be read, so that an invalid transaction can still be found by its ID. */
function headerOf(envelope: EnvelopeView): { readonly type: number; readonly txId: string } {
  try {
    const { type, txId } = envelope.channelHeader;
    return { type, txId };
  } catch {
    return { type: -1, txId: '' };
  }
}
