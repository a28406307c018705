/** Encodes an element from its tag and contents. */
export function derEncode(tag: number, ...content: readonly Uint8Array[]): Uint8Array {
  return Buffer.concat(derParts(tag, content));
}

/** Like `derEncode`, without copying the contents. */
export function derParts(tag: number, content: readonly Uint8Array[]): Uint8Array[] {
  const length = content.reduce((sum, part) => sum + part.length, 0);
  const head = [tag];
  if (length < 0x80) {
    head.push(length);
  } else {
    const octets: number[] = [];
    for (let rest = length; rest > 0; rest = Math.floor(rest / 256)) {
      octets.unshift(rest % 256);
    }
    head.push(0x80 | octets.length, ...octets);
  }
  return [Uint8Array.from(head), ...content];
}

/** @param value not negative */
export function derInteger(value: bigint): Uint8Array {
  let hex = value.toString(16);
  if (hex.length % 2 === 1) {
    hex = `0${hex}`;
  }
  // A leading 1 bit would make the INTEGER negative.
  if (Number.parseInt(hex.slice(0, 2), 16) >= 0x80) {
    hex = `00${hex}`;
  }
  return derEncode(0x02, Buffer.from(hex, 'hex'));
}
