import { decodeVarints } from '#base/varint.ts';
import { numberField, listField, wireFields } from './wireFields.ts';
import { ProtoError } from './protoError.ts';
import { VARINT } from './wireScanner.ts';

/** SmartBFT's `ViewMetadata`, which the leader puts into each block that it proposes. */
export interface ViewMetadata {
  readonly view: number;
  /** Number of blocks that were decided in this view before this one. */
  readonly decisions: number;
  /** Consenters that the rotation skips, from the next block on. */
  readonly blacklist: readonly number[];
}

const WHAT = 'smartbftprotos.ViewMetadata';

/** @throws ProtoError */
export function readViewMetadata(bytes: Uint8Array): ViewMetadata {
  const fields = wireFields(bytes, WHAT);
  const [view, decisions] = [numberField(fields, 1), numberField(fields, 3)];
  if (!Number.isSafeInteger(view + decisions)) {
    throw new ProtoError('out_of_range', WHAT, 'view exceeds 2^53');
  }
  const packed = listField(fields, 4).flatMap(decodeVarints);
  const single = fields.filter(({ field, wire }) => field === 4 && wire === VARINT).map(({ value }) => value);
  return { view, decisions, blacklist: [...packed.filter((id) => id !== null), ...single] };
}

/**
 * The consenter that proposed a block, by the rule of SmartBFT's `getLeaderID`.
 * @param decisionsPerLeader null if leaders do not rotate
 * @param blacklist the blacklist of the previous block; null if unknown. Rotation depends on it.
 * @returns null if it cannot be determined
 */
export function bftProposer(
  { view, decisions }: ViewMetadata,
  consenters: readonly number[],
  decisionsPerLeader: number | null,
  blacklist: readonly number[] | null,
): number | null {
  const nodes = consenters.toSorted((a, b) => a - b);
  if (decisionsPerLeader === null) {
    return nodes[view % nodes.length] ?? null;
  }
  if (blacklist === null) {
    return null;
  }
  const turn = view + Math.floor(decisions / decisionsPerLeader);
  return nodes.map((_, n) => nodes[(turn + n) % nodes.length]!).find((node) => !blacklist.includes(node)) ?? null;
}
