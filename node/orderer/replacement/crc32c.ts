const CASTAGNOLI = 0x82_f6_3b_78;

const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit++) {
    value = (value >>> 1) ^ (value & 1 ? CASTAGNOLI : 0);
  }
  return value;
});

/** Go's logs chain their checksums. zlib has another polynomial, and the Kafka client's function cannot continue a checksum. */
export function crc32c(bytes: Uint8Array, previous = 0): number {
  let value = ~previous;
  for (let index = 0; index < bytes.length; index++) {
    value = (value >>> 8) ^ (TABLE[(value ^ (bytes[index] as number)) & 0xff] as number);
  }
  return ~value >>> 0;
}
