import { readVarint, varintSize, writeVarint } from '#base/varint.ts';
import { type BlockParts, bytesSize, writeBytes } from '#fabric/protos/blockEncoder.ts';
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '#fabric/protos/blockView.ts';
import { BlockStoreError } from './blockStoreError.ts';

/** The position of an envelope in its record, without the length prefix. */
export interface EnvelopePlace {
  /** From the record's first byte. */
  readonly offset: number;
  readonly length: number;
}

/** Maximum size of a record to read or write: the maximum size of a block, plus room for lengths. */
export const MAX_RECORD_BYTES = MAX_BLOCK_BYTES + 1024 * 1024;
/** Limits the metadata entries of a block. Fabric has five kinds of metadata. */
const MAX_METADATA = 100;
/** Maximum length of the length prefix that Go reads. */
export const MAX_LENGTH_BYTES = 8;

/**
 * A block in the format of Fabric's block files (common/ledger/blkstorage, block_serialization.go), length prefix included: varint
 * length, then varint number, data hash, previous hash, varint count and envelopes, varint count and metadata. Each byte field is
 * preceded by its varint length.
 * @throws BlockStoreError `too_large`
 */
export function encodeRecord(block: BlockParts): { readonly record: Uint8Array; readonly envelopes: EnvelopePlace[] } {
  let size = varintSize(block.number) + bytesSize(block.dataHash) + bytesSize(block.previousHash);
  size += varintSize(block.data.length) + varintSize(block.metadata.length);
  for (const bytes of block.data) {
    size += bytesSize(bytes);
  }
  for (const bytes of block.metadata) {
    size += bytesSize(bytes);
  }
  if (size > MAX_RECORD_BYTES || block.metadata.length > MAX_METADATA) {
    throw new BlockStoreError(
      'too_large',
      `block ${block.number} has ${size} bytes, more than the maximum of ${MAX_RECORD_BYTES}`,
    );
  }
  // Every byte is written below, so the memory need not be cleared.
  const record = new Uint8Array(Buffer.allocUnsafeSlow(varintSize(size) + size).buffer);
  const envelopes: EnvelopePlace[] = [];
  let at = writeVarint(record, 0, size);
  at = writeVarint(record, at, block.number);
  at = writeBytes(record, at, block.dataHash);
  at = writeBytes(record, at, block.previousHash);
  at = writeVarint(record, at, block.data.length);
  for (const bytes of block.data) {
    at = writeBytes(record, at, bytes);
    envelopes.push({ offset: at - bytes.length, length: bytes.length });
  }
  at = writeVarint(record, at, block.metadata.length);
  for (const bytes of block.metadata) {
    at = writeBytes(record, at, bytes);
  }
  return { record, envelopes };
}

/** The header at the start of a record: number and hashes. */
export interface RecordHeader {
  readonly number: number;
  readonly dataHash: Uint8Array;
  readonly previousHash: Uint8Array;
}

/** Reads the header. Bytes may follow it. @throws BlockStoreError `malformed` */
export function decodeRecordHeader(body: Uint8Array): RecordHeader {
  return readHeader(new RecordReader(body));
}

/**
 * Decodes a record without its length prefix. The parts are views into it.
 * @param base offset of the body in the record, for the positions of envelopes
 * @throws BlockStoreError `malformed`
 */
export function decodeRecord(
  body: Uint8Array,
  base = 0,
): { readonly parts: BlockParts; readonly envelopes: EnvelopePlace[] } {
  const reader = new RecordReader(body);
  const header = readHeader(reader);
  const envelopes: EnvelopePlace[] = [];
  const data = reader.list(MAX_BLOCK_TRANSACTIONS, (bytes, end) =>
    envelopes.push({ offset: base + end - bytes.length, length: bytes.length }),
  );
  const metadata = reader.list(MAX_METADATA);
  if (!reader.done) {
    throw new BlockStoreError('malformed', `block ${header.number}: trailing data after the metadata`);
  }
  return { parts: { ...header, data, metadata }, envelopes };
}

function readHeader(reader: RecordReader): RecordHeader {
  return { number: reader.number(), dataHash: reader.bytes(), previousHash: reader.bytes() };
}

/**
 * The length prefix of a record and its own size in bytes, or null if `head` ends within it.
 * @throws BlockStoreError `malformed` if the bytes cannot be a length
 */
export function recordLength(head: Uint8Array): { readonly length: number; readonly size: number } | null {
  const cursor = { at: 0 };
  const length = readVarint(head, cursor, MAX_LENGTH_BYTES);
  if (length === Infinity) {
    throw new BlockStoreError('malformed', 'record without a valid length');
  }
  return length === null ? null : { length, size: cursor.at };
}

class RecordReader {
  readonly #body: Uint8Array;
  at = 0;

  constructor(body: Uint8Array) {
    this.#body = body;
  }

  get done(): boolean {
    return this.at === this.#body.length;
  }

  number(): number {
    const value = readVarint(this.#body, this, 8);
    if (value === null) {
      throw new BlockStoreError('malformed', 'unexpected end of record');
    }
    if (!Number.isSafeInteger(value)) {
      throw new BlockStoreError('malformed', 'number in a record exceeds 2^53');
    }
    return value;
  }

  bytes(): Uint8Array {
    const length = this.number();
    if (length > this.#body.length - this.at) {
      throw new BlockStoreError('malformed', 'unexpected end of record');
    }
    this.at += length;
    return this.#body.subarray(this.at - length, this.at);
  }

  list(max: number, each?: (bytes: Uint8Array, end: number) => void): Uint8Array[] {
    const count = this.number();
    if (count > max) {
      throw new BlockStoreError('malformed', `list of ${count} entries, more than the maximum of ${max}`);
    }
    const list: Uint8Array[] = [];
    for (let i = 0; i < count; i++) {
      const bytes = this.bytes();
      list.push(bytes);
      each?.(bytes, this.at);
    }
    return list;
  }
}
