import { common, peer } from '@hyperledger/fabric-protos';
import { memoised } from '#base/memoised.ts';
import { catching } from '#base/tryOr.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { encodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import { encodeBlock, encodeBlockField } from '#fabric/protos/blockEncoder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { NOT_VALIDATED } from '#fabric/protos/enumNames.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { type ChaincodeEventMessage, readChaincodeEvent } from '#fabric/protos/shimMessages.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import {
  readActionPayload,
  readChaincodeAction,
  readResponsePayload,
  readTransaction,
} from '#fabric/protos/transactionMessages.ts';
import { wireFields } from '#fabric/protos/wireFields.ts';

/** Field numbers of `protos.DeliverResponse`; `orderer.DeliverResponse` has only the first two. */
const FIELD = { status: 1, block: 2, filteredBlock: 3, blockAndPrivateData: 4 } as const;

function wrapped(field: number, bytes: Uint8Array): Uint8Array {
  return new WireWriter().element(field, bytes).finish();
}

/** @param status value of `common.Status` */
export function statusResponse(status: number): Uint8Array {
  return new WireWriter().number(FIELD.status, status).finish();
}

/** Like the next two responses, it is encoded once for all readers of the block. */
export const blockResponse = memoised((block: BlockView): Uint8Array => encodeBlockField(FIELD.block, block));

/** Header and metadata, which prove that the block exists. */
export const headerResponse = memoised((block: BlockView): Uint8Array => {
  const header = new common.BlockHeader();
  header.setNumber(block.number);
  header.setPreviousHash(block.previousHash);
  header.setDataHash(block.dataHash);
  const metadata = new common.BlockMetadata();
  metadata.setMetadataList([...block.metadata]);
  const message = new common.Block();
  message.setHeader(header);
  message.setMetadata(metadata);
  return wrapped(FIELD.block, message.serializeBinary());
});

/** @throws ProtoError for a block with a transaction that cannot be decoded as far as needed */
export const filteredResponse = memoised(
  (block: BlockView): Uint8Array =>
    new WireWriter(block.data.length * 192 + 64)
      .message(FIELD.filteredBlock, (writer) => writeFilteredBlock(writer, block))
      .finish(),
);

export function privateDataResponse(block: BlockView, data: readonly TxPrivateData[]): Uint8Array {
  const message = new WireWriter().element(1, encodeBlock(block));
  for (const one of data) {
    message.element(2, new WireWriter().number(1, one.tx).element(2, encodeTxPrivateData(one)).finish());
  }
  return wrapped(FIELD.blockAndPrivateData, message.finish());
}

/**
 * The parts of a block for clients without access to its data: IDs, validation codes, and names of events (core/peer/deliverevents.go), as
 * a serialised `protos.FilteredBlock`.
 */
function writeFilteredBlock(writer: WireWriter, block: BlockView): void {
  const codes = block.transactionsFilter;
  const shown = [...block.envelopes.entries()].filter(
    // As in Fabric, skips bytes that are not an envelope, but fails on other invalid data.
    ([, envelope]) => isEnvelope(envelope) && envelope.payload.header !== null,
  );
  writer.string(1, shown.at(-1)?.[1].channelHeader.channel ?? '').number(2, block.number);
  for (const [index, envelope] of shown) {
    const { txId, type } = envelope.channelHeader;
    writer.message(4, (transaction) => {
      transaction
        .string(1, txId)
        .number(2, type)
        .number(3, codes[index] ?? NOT_VALIDATED);
      if (type === common.HeaderType.ENDORSER_TRANSACTION) {
        transaction.message(4, (actions) => writeFilteredActions(actions, envelope.payload.data));
      }
    });
  }
}

function isEnvelope(envelope: EnvelopeView): boolean {
  return catching(ProtoError, () => envelope.message !== null, false);
}

function writeFilteredActions(writer: WireWriter, transaction: Uint8Array): void {
  for (const { payload } of readTransaction(transaction)) {
    const event = chaincodeEventOf(payload);
    if (event !== null && event.chaincodeId !== '') {
      writer.message(1, (action) =>
        // Omits the event's payload.
        action.message(1, (told) => told.string(1, event.chaincodeId).string(2, event.txId).string(3, event.eventName)),
      );
    }
  }
}

/** Null if the chaincode set none. @param payload a serialised `protos.ChaincodeActionPayload` @throws ProtoError */
export function chaincodeEventOf(payload: Uint8Array): ChaincodeEventMessage | null {
  const { action } = readActionPayload(payload);
  if (action === null) {
    return null;
  }
  const answer = readResponsePayload(action.proposalResponsePayload);
  const { events } = readChaincodeAction(answer.extension);
  return events.length === 0 ? null : readChaincodeEvent(events);
}

/** Response of a Deliver service. */
export type DeliverAnswer =
  | { readonly kind: 'status'; readonly status: number }
  | { readonly kind: 'block'; readonly block: BlockView }
  | { readonly kind: 'filtered'; readonly block: peer.FilteredBlock };

/**
 * Reads a response of either service. From a response with private data it returns the block.
 * @throws ProtoError
 */
export function readResponse(bytes: Uint8Array): DeliverAnswer {
  const what = 'DeliverResponse';
  // If a message contains more than one field, the last one counts.
  const last = wireFields(bytes, what).findLast(
    ({ field }) => field >= FIELD.status && field <= FIELD.blockAndPrivateData,
  );
  switch (last?.field) {
    case FIELD.status:
      return { kind: 'status', status: last.value };
    case FIELD.block:
      return { kind: 'block', block: BlockView.fromBytes(last.bytes) };
    case FIELD.filteredBlock:
      return { kind: 'filtered', block: decodeMessage(peer.FilteredBlock, last.bytes, 'protos.FilteredBlock') };
    case FIELD.blockAndPrivateData: {
      const inner = wireFields(last.bytes, 'protos.BlockAndPrivateData').findLast(({ field }) => field === 1);
      return { kind: 'block', block: BlockView.fromBytes(inner?.bytes ?? new Uint8Array(0)) };
    }
    default:
      throw new ProtoError('missing', what, 'neither status nor block');
  }
}

/** Name of the status, such as `NOT_FOUND`. */
export function statusName(status: number): string {
  return Object.entries(common.Status).find(([, number]) => number === status)?.[0] ?? String(status);
}
