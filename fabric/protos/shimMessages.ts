import { type Mutable, NO_BYTES, responseFields, type ResponseMessage } from './transactionMessages.ts';
import { lengthTag, varintTag, WireScanner } from './wireScanner.ts';

/**
 * Hand-written decoders for the messages between a peer and a chaincode, like those in `transactionMessages.ts`, because each transaction
 * needs several of them. Each `read…` takes serialised bytes and throws ProtoError.
 */
const scanner = new WireScanner();

const NUMBER_1 = varintTag(1);
const [FIELD_1, FIELD_2, FIELD_3, FIELD_4] = [lengthTag(1), lengthTag(2), lengthTag(3), lengthTag(4)];
const [FIELD_5, FIELD_6, FIELD_7] = [lengthTag(5), lengthTag(6), lengthTag(7)];

/** `protos.ChaincodeEvent` */
export interface ChaincodeEventMessage {
  readonly chaincodeId: string;
  readonly txId: string;
  readonly eventName: string;
  readonly payload: Uint8Array;
}

/** `protos.ChaincodeMessage` without timestamp and proposal, which only the chaincode needs. */
export interface ChaincodeMessage {
  readonly type: number;
  readonly payload: Uint8Array;
  readonly txId: string;
  readonly channelId: string;
  /** Null if absent. */
  readonly event: ChaincodeEventMessage | null;
}

export function readChaincodeMessage(bytes: Uint8Array): ChaincodeMessage {
  const reader = scanner.start(bytes, 'protos.ChaincodeMessage');
  let type = 0;
  let payload = NO_BYTES;
  let [txId, channelId] = ['', ''];
  let event: ChaincodeEventMessage | null = null;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case NUMBER_1:
        type = reader.int32();
        break;
      case FIELD_3:
        payload = reader.bytes();
        break;
      case FIELD_4:
        txId = reader.text();
        break;
      case FIELD_2:
      case FIELD_5:
        passWithin(reader);
        break;
      case FIELD_6: {
        event ??= emptyEvent();
        const outer = reader.enter();
        eventFields(reader, event);
        reader.leave(outer);
        break;
      }
      case FIELD_7:
        channelId = reader.text();
        break;
    }
  }
  return { type, payload, txId, channelId, event };
}

export function readChaincodeEvent(bytes: Uint8Array): ChaincodeEventMessage {
  const event = emptyEvent();
  eventFields(scanner.start(bytes, 'protos.ChaincodeEvent'), event);
  return event;
}

/** A separate `protos.Response` */
export function readResponse(bytes: Uint8Array): ResponseMessage {
  return responseFields(scanner.start(bytes, 'protos.Response'), { status: 0, message: '', payload: NO_BYTES });
}

/** A key of a chaincode, as used in most of its requests. */
export interface KeyMessage {
  readonly key: string;
  /** Empty for public state. */
  readonly collection: string;
}

/** `protos.GetState` */
export function readGetState(bytes: Uint8Array): KeyMessage {
  return keyAndCollection(scanner.start(bytes, 'protos.GetState'));
}

/** `protos.DelState` */
export function readDelState(bytes: Uint8Array): KeyMessage {
  return keyAndCollection(scanner.start(bytes, 'protos.DelState'));
}

/** `protos.PutState` */
export function readPutState(bytes: Uint8Array): KeyMessage & { readonly value: Uint8Array } {
  const reader = scanner.start(bytes, 'protos.PutState');
  let [key, collection] = ['', ''];
  let value = NO_BYTES;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === FIELD_1) {
      key = reader.text();
    } else if (tag === FIELD_2) {
      value = reader.bytes();
    } else if (tag === FIELD_3) {
      collection = reader.text();
    }
  }
  return { key, collection, value };
}

function keyAndCollection(reader: WireScanner): KeyMessage {
  let [key, collection] = ['', ''];
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === FIELD_1) {
      key = reader.text();
    } else if (tag === FIELD_2) {
      collection = reader.text();
    }
  }
  return { key, collection };
}

function emptyEvent(): ChaincodeEventMessage {
  return { chaincodeId: '', txId: '', eventName: '', payload: NO_BYTES };
}

function eventFields(reader: WireScanner, event: Mutable<ChaincodeEventMessage>): void {
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case FIELD_1:
        event.chaincodeId = reader.text();
        break;
      case FIELD_2:
        event.txId = reader.text();
        break;
      case FIELD_3:
        event.eventName = reader.text();
        break;
      case FIELD_4:
        event.payload = reader.bytes();
        break;
    }
  }
}

/** Skips a message of numbers and bytes. Its contents are not used, but it has to be well-formed. */
function passWithin(reader: WireScanner): void {
  const outer = reader.enter();
  while (reader.next() !== 0) {
    reader.skip();
  }
  reader.leave(outer);
}
