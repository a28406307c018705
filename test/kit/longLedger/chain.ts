import { sha256 } from './envelopes.ts';
import { patternBlock, signWith } from './patterns.ts';
import { field, get, join, numberField, prefixed, set, varint } from './wire.ts';

export interface Block {
  readonly number: number;
  readonly previousHash: Buffer;
  readonly dataHash: Buffer;
  readonly envelopes: readonly Buffer[];
  readonly metadata: readonly Buffer[];
}

const asn1 = (tag: number, bytes: Buffer) => join(Buffer.of(tag, bytes.length), bytes);

/** Links and signs blocks. */
export class Chain {
  readonly #signatures = patternBlock(5).metadata[0]!;
  readonly #orderer = get(this.#signatures, [2, 1, 1]);
  #previousHash = join();
  #lastConfig = 0;
  height = 0;

  next(envelopes: readonly Buffer[], codes: readonly number[] = [0]): Block {
    const number = this.height++;
    const previousHash = this.#previousHash;
    const dataHash = sha256(...envelopes);
    const digits = number
      .toString(16)
      .padStart(12, '0')
      .replace(/^(00)+(?=[0-7].)/, '');
    const header = asn1(0x30, join(asn1(2, Buffer.from(digits, 'hex')), asn1(4, previousHash), asn1(4, dataHash)));
    this.#previousHash = sha256(header);
    const lastConfig = numberField(1, this.#lastConfig);
    const unsigned = set(this.#signatures, [1, 1], lastConfig);
    const signature = signWith(this.#orderer, join(get(unsigned, [1]), get(unsigned, [2, 1]), header));
    const metadata = [set(unsigned, [2, 2], signature), field(1, lastConfig), Buffer.from(codes), join(), join()];
    return { number, previousHash, dataHash, envelopes, metadata: number === 0 ? patternBlock(0).metadata : metadata };
  }

  nextConfig(envelope: Buffer): Block {
    this.#lastConfig = this.height;
    return this.next([envelope]);
  }
}

const counted = (items: readonly Buffer[]) => join(varint(items.length), ...items.map(prefixed));
const repeated = (items: readonly Buffer[]) => join(...items.map((item) => field(1, item)));

/** Encodes a block as a Go peer stores it in a block file. */
export const storedBlock = ({ number, dataHash, previousHash, envelopes, metadata }: Block): Buffer =>
  prefixed(join(varint(number), prefixed(dataHash), prefixed(previousHash), counted(envelopes), counted(metadata)));

/** Encodes a block as `peer channel fetch` writes it. */
export const fetchedBlock = ({ number, dataHash, previousHash, envelopes, metadata }: Block): Buffer =>
  join(
    field(1, numberField(1, number), field(2, previousHash), field(3, dataHash)),
    field(2, repeated(envelopes)),
    field(3, repeated(metadata)),
  );
