import { sameBytes } from '#base/bytes.ts';
import { appendTo } from '#base/getOrMake.ts';

/** The parts that identify a message in a block. Its bytes cannot, because Go's leader re-encodes each envelope. */
export interface Content {
  readonly payloadBytes: Uint8Array;
  readonly signature: Uint8Array;
}

/** A small integer from the end of the signature, which is random. It saves hashing the envelope. */
export function keyOf({ signature, payloadBytes }: Content): number {
  let key = payloadBytes.length;
  for (let at = Math.max(0, signature.length - 4); at < signature.length; at++) {
    key = (key << 8) ^ (signature[at] as number);
  }
  return key & 0x3f_ff_ff_ff;
}

/** Finds items by their content. Several items may have the same content. */
export class ContentIndex<T extends { readonly content: Content }> {
  readonly #items = new Map<number, T[]>();

  add(item: T): void {
    appendTo(this.#items, keyOf(item.content), item);
  }

  /** The oldest item with this content that passes the test. */
  find(content: Content, test: (item: T) => boolean): T | undefined {
    return this.#items.get(keyOf(content))?.find((item) => test(item) && isSame(item.content, content));
  }

  /** @param item must be in the index */
  delete(item: T): void {
    const key = keyOf(item.content);
    const items = this.#items.get(key) as T[];
    if (items.length === 1) {
      this.#items.delete(key);
    } else {
      items.splice(items.indexOf(item), 1);
    }
  }
}

function isSame(one: Content, other: Content): boolean {
  return (
    one === other || (sameBytes(one.signature, other.signature) && sameBytes(one.payloadBytes, other.payloadBytes))
  );
}
