import { common } from '@hyperledger/fabric-protos';
import { hex } from '#base/bytes.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { PolicyResult, SignedData } from '#fabric/policy/policy.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { CommitError } from './commitError.ts';
import { transactionsNotWellFormed } from './envelopeForm.ts';

const BLOCK_VALIDATION = '/Channel/Orderer/BlockValidation';

/** The end of the chain, which the next block must extend. */
export interface ChainTip {
  /** Number of the next block. */
  readonly height: number;
  /** Header hash of the last block; null if there is none to compare with (an empty chain). */
  readonly hash: Uint8Array | null;
}

/**
 * Checks a block without its transactions: number, previous hash, channel and data hash (Fabric, `VerifyBlock` of the message crypto
 * service and of the deliver client). {@link verifyBlockSignatures} checks the orderers' signatures.
 *
 * @throws CommitError `unexpected_number`, `previous_hash`, `malformed_block`, `data_hash`, `wrong_channel`, `no_metadata`
 */
export function verifyChain(block: BlockView, tip: ChainTip, channelId: string): void {
  const { number } = block;
  if (number !== tip.height) {
    throw new CommitError('unexpected_number', number, `expected block ${tip.height}`);
  }
  if (tip.hash !== null && Buffer.compare(block.previousHash, tip.hash) !== 0) {
    const [is, not] = [hex(block.previousHash), hex(tip.hash)];
    throw new CommitError('previous_hash', number, `the previous block hash is ${is || '(none)'}, expected ${not}`);
  }
  const malformed = transactionsNotWellFormed(block);
  if (malformed !== null) {
    throw new CommitError('malformed_block', number, malformed);
  }
  if (!block.dataHashMatches) {
    const [is, not] = [hex(block.computedDataHash), hex(block.dataHash)];
    throw new CommitError('data_hash', number, `the data hash is ${is}, but the header has ${not || '(none)'}`);
  }
  const named = channelOf(block);
  if (named !== channelId) {
    throw new CommitError('wrong_channel', number, `belongs to channel ${named.slice(0, 256)}, not ${channelId}`);
  }
  if (block.metadata.length === 0) {
    throw new CommitError('no_metadata', number, 'no metadata, and therefore no orderer signature');
  }
}

/**
 * The channel in the header of the block's first transaction.
 * @throws CommitError `malformed_block`
 */
export function channelOf(block: BlockView): string {
  try {
    const [first] = block.envelopes;
    if (first !== undefined) {
      return first.channelHeader.channel;
    }
  } catch (cause) {
    if (!(cause instanceof ProtoError)) {
      throw cause;
    }
    throw new CommitError('malformed_block', block.number, `cannot determine the channel: ${cause.message}`, { cause });
  }
  throw new CommitError('malformed_block', block.number, 'no transactions');
}

/**
 * Checks that the orderers signed the header as the channel's BlockValidation policy requires. With BFT consensus, that policy requires a
 * quorum of the consenters, whom signatures identify by number.
 *
 * @returns the result of the policy, which names the signers
 * @throws CommitError `block_signature`
 */
export async function verifyBlockSignatures(block: BlockView, bundle: ChannelBundle): Promise<PolicyResult> {
  const policy = bundle.policies.policy(BLOCK_VALIDATION);
  if (policy === null) {
    throw new CommitError('block_signature', block.number, `the channel has no policy ${BLOCK_VALIDATION}`);
  }
  let signed: readonly SignedData[];
  try {
    signed = signedHeaders(block, bundle);
  } catch (cause) {
    if (!(cause instanceof ProtoError)) {
      throw cause;
    }
    throw new CommitError('block_signature', block.number, `cannot decode the signatures: ${cause.message}`, { cause });
  }
  const result = await policy.evaluate(signed);
  if (!result.satisfied) {
    const dropped = result.rejected.map(({ index, reason }) => `signature ${index}: ${reason}`);
    throw new CommitError('block_signature', block.number, [result.reason, ...dropped].join('; '));
  }
  return result;
}

function signedHeaders(block: BlockView, bundle: ChannelBundle): readonly SignedData[] {
  const bytes = block.metadata[common.BlockMetadataIndex.SIGNATURES];
  const metadata = decodeMessage(common.Metadata, bytes ?? new Uint8Array(0), 'common.Metadata (signatures)');
  const value = metadata.getValue_asU8();
  checkSignedValue(value, bundle);
  const header = blockHeaderBytes(block.number, block.previousHash, block.dataHash);
  const signed: SignedData[] = [];
  for (const one of metadata.getSignaturesList()) {
    const signatureHeader = one.getSignatureHeader_asU8();
    const identifierHeader = one.getIdentifierHeader_asU8();
    const signature = one.getSignature_asU8();
    if (bundle.isBft && signatureHeader.length === 0 && identifierHeader.length > 0) {
      const { identifier } = decodeMessage(
        common.IdentifierHeader,
        identifierHeader,
        'common.IdentifierHeader',
      ).toObject();
      const identity = bundle.consenterIdentity(identifier);
      // Signatures of identities that are not consenters do not count.
      if (identity !== null) {
        signed.push({ identity, signature, data: Buffer.concat([value, identifierHeader, header]) });
      }
    } else {
      const creator = decodeMessage(common.SignatureHeader, signatureHeader, 'common.SignatureHeader');
      signed.push({
        identity: creator.getCreator_asU8(),
        signature,
        data: Buffer.concat([value, signatureHeader, header]),
      });
    }
  }
  return signed;
}

/**
 * The signed bytes do not say where the value ends and a signer's header begins. With the same key, orderers sign view data and
 * configuration envelopes, which end in bytes that others chose. Only a value that decodes completely shows that they signed a block.
 * @throws ProtoError
 */
function checkSignedValue(value: Uint8Array, bundle: ChannelBundle): void {
  const what = 'common.OrdererBlockMetadata';
  const consenterMetadata = decodeMessage(common.OrdererBlockMetadata, value, what).getConsenterMetadata_asU8();
  if (bundle.isBft && bundle.orderer?.consensusType === 'BFT' && consenterMetadata.length === 0) {
    throw new ProtoError('missing', what, 'it has no view metadata');
  }
}
