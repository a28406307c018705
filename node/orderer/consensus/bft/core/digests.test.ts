import { describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { sha256Hex } from '#base/sha256.ts';
import { verifySignatureSync } from '#fabric/crypto/verifySync.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { GO_BFT } from '#test/kit/orderer/goBftExchange.ts';
import {
  commitSignaturesDigest,
  decodeProposalHeader,
  decodeProposalPayload,
  decodeSignatureMessage,
  encodeProposalPayload,
  encodeSignatureMessage,
  proposalDigest,
  signedBytes,
} from './digests.ts';
import type { Commit, PrePrepare } from './messages.ts';
import { decodeMessage, decodeViewMetadata } from './wire.ts';

const NONE = new Uint8Array(0);
const { proposal, prevCommitSignatures } = decodeMessage(GO_BFT.messages.get('prePrepare') as Uint8Array) as PrePrepare;
const { digest, signature } = decodeMessage(GO_BFT.messages.get('commit') as Uint8Array) as Commit;
const block = BlockView.fromBytes(GO_BFT.block);

describe("the ASN.1 structures of Go's consenters", () => {
  it('computes the proposal digest that a Go commit contains', () => {
    expect(proposalDigest(proposal)).toBe(digest);
  });

  it('computes the digest of the previous commits that a Go proposal contains', () => {
    const { prevCommitSignatureDigest } = decodeViewMetadata(proposal.metadata);
    expect(commitSignaturesDigest(prevCommitSignatures)).toEqual(prevCommitSignatureDigest);
    expect(commitSignaturesDigest([])).toEqual(NONE);
  });

  it('decodes the block header and data from a Go proposal', () => {
    const { number, previousHash, dataHash } = block;
    const payload = decodeProposalPayload(proposal.payload);
    expect(decodeProposalHeader(proposal.header)).toEqual({ number, previousHash, dataHash });
    expect(hex(payload.data)).toBe(hex(block.message.getData()?.serializeBinary() ?? NONE));
    expect(hex(encodeProposalPayload(payload))).toBe(hex(proposal.payload));
  });

  it('decodes and verifies the message that a Go commit signs', () => {
    const message = decodeSignatureMessage(signature.msg);
    const { publicKey } = GO_BFT.certificateOf(signature.signer);
    expect(verifySignatureSync(publicKey, signedBytes(message), signature.value)).toBe(true);
    expect(message.blockHeader).toEqual(proposal.header);
    expect(encodeSignatureMessage(message)).toEqual(signature.msg);
  });

  it.each([
    [-1, '30090400040004000201ff'],
    [128, '300a04000400040002020080'],
  ])('encodes the verification sequence %i as a signed integer', (verificationSequence, der) => {
    const empty = { header: NONE, payload: NONE, metadata: NONE, verificationSequence };
    expect(proposalDigest(empty)).toBe(sha256Hex(Buffer.from(der, 'hex')));
  });
});

describe('an ASN.1 structure of a lying consenter', () => {
  it.each([
    ['a header', decodeProposalHeader, proposal.header],
    ['a payload', decodeProposalPayload, proposal.payload],
    ['a signature message', decodeSignatureMessage, signature.msg],
  ])('throws ProtoError if %s is truncated', (_, decode, bytes) => {
    expect(() => decode(bytes.subarray(0, -1))).toThrow(ProtoError);
    expect(() => decode(NONE)).toThrow(ProtoError);
  });

  it.each([
    ['negative', '30070201ff04000400'],
    ['not exact', '300d02072000000000000104000400'],
    ['followed by further bytes', '30070201010400040000'],
  ])('refuses a proposal whose header is %s', (_, der) => {
    expect(() => decodeProposalHeader(Buffer.from(der, 'hex'))).toThrow('it is not the encoding of a block header');
  });

  it('accepts trailing bytes after a signature message, as Go does', () => {
    const padded = Uint8Array.of(...signature.msg, 0);
    expect(decodeSignatureMessage(padded)).toEqual(decodeSignatureMessage(signature.msg));
  });
});
