import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

/** A configuration with a hundred organisations has about a quarter of this size. */
const MAX_BYTES = 4 * 1024 * 1024;
const FAST = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };

/** The field `encoded` of a record. It is compressed, because a store holds its facts in memory. */
export const encodedField = (bytes: Uint8Array | null | undefined): { encoded?: string } =>
  bytes && bytes.length <= MAX_BYTES ? { encoded: brotliCompressSync(bytes, FAST).toString('base64') } : {};

export const encodedBytes = (encoded = ''): Uint8Array =>
  new Uint8Array(brotliDecompressSync(Buffer.from(encoded, 'base64'), { maxOutputLength: MAX_BYTES }));
