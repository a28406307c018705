import { hex } from '#base/bytes.ts';
import { recovering, tryOr } from '#base/tryOr.ts';
import { type Dialect, dialectOf, headerHashIn } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { timestampIso } from '#fabric/protos/timestamp.ts';
import type { VersionView } from '#fabric/protos/readWriteSetView.ts';

/** Returns a block as JSON, with its header, signers and a summary of each transaction. */
export function describeBlock(block: BlockView, dialect: Dialect): object {
  return {
    number: block.number,
    hash: hex(headerHashIn(dialect, block)),
    ...(dialect === 'sm3' && { hashAlgorithm: 'SM3' }),
    previousHash: hex(block.previousHash),
    dataHash: hex(block.dataHash),
    dataHashMatches: dialectOf(block) === dialect,
    commitHash: block.commitHash === null ? null : hex(block.commitHash),
    lastConfig: attempt(() => block.lastConfig),
    signers: attempt(() =>
      block.signatures.map(({ consenterId }, index) =>
        consenterId === null ? (block.signers[index]?.commonName ?? null) : `consenter ${consenterId}`,
      ),
    ),
    bytes: block.bytes.length,
    transactions: block.envelopes.map((_, index) => describeTransaction(block, index, false)),
  };
}

/**
 * Returns a transaction as JSON.
 * @param inFull also include the arguments and the read-write sets
 */
export function describeTransaction(block: BlockView, index: number, inFull: boolean): object {
  const envelope = block.envelopes[index] as EnvelopeView;
  return {
    ...(inFull ? { block: block.number } : {}),
    index,
    code: block.validationCodeName(index),
    ...attempt(() => headerOf(envelope)),
    ...attempt(() => (envelope.channelHeader.typeName === 'ENDORSER_TRANSACTION' ? endorsed(envelope, inFull) : {})),
  };
}

function headerOf(envelope: EnvelopeView): object {
  const { txId, typeName, timestamp, channel } = envelope.channelHeader;
  const { creator } = envelope;
  const anonymous = creator?.anonymous;
  return {
    txId,
    type: typeName,
    channel,
    time: timestamp === null ? null : timestampIso(timestamp),
    creator:
      creator === null
        ? null
        : { mspId: creator.mspId, commonName: creator.commonName, ...(anonymous && { anonymous }) },
  };
}

function endorsed(envelope: EnvelopeView, inFull: boolean): object {
  const { action } = envelope.transaction;
  return {
    chaincode: action.chaincode.name,
    version: action.chaincode.version,
    function: action.functionName,
    endorsers: action.endorsers.map(({ mspId, commonName }) => ({ mspId, commonName })),
    ...(inFull
      ? {
          arguments: action.invocation.args.slice(1).map(textOrBase64),
          response:
            action.response === null
              ? null
              : { status: action.response.status, payload: textOrBase64(action.response.payload) },
          readWriteSets: action.readWriteSet.namespaces.map((one) => ({
            namespace: one.namespace,
            reads: one.reads.map(({ key, version }) => ({ key, version: versionOf(version) })),
            rangeQueries: one.rangeQueries.map(({ startKey, endKey }) => ({ startKey, endKey })),
            writes: one.writes.map(({ key, isDelete, value }) =>
              isDelete ? { key, isDelete } : { key, value: textOrBase64(value) },
            ),
            metadataWrites: one.metadataWrites,
            collections: one.collections.map(({ name, reads, writes }) => ({
              name,
              reads: reads.length,
              writes: writes.length,
            })),
          })),
        }
      : {}),
  };
}

export function versionOf(version: VersionView | null): string | null {
  return version === null ? null : `${version.block}:${version.tx}`;
}

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Returns UTF-8 text as a string and other bytes as `{base64}`. */
export function textOrBase64(bytes: Uint8Array): string | { readonly base64: string } {
  return tryOr(() => strict.decode(bytes), null) ?? { base64: Buffer.from(bytes).toString('base64') };
}

function attempt<T>(read: () => T): T | { readonly unreadable: string } {
  return recovering(ProtoError, read, (error) => ({ unreadable: error.message }));
}
