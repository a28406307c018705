import type { NumberRange } from '#base/numberRanges.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Delivered } from './verifierApi.ts';

/** A copy of a channel's ledger whose blocks can be read again. */
export interface ReadableCopy {
  readonly copy: string;
  readonly channel: string;
  /** The blocks that it has, which may be read as the context of others. */
  readonly has: readonly NumberRange[];
  /** The blocks that are to be verified: those that its source has passed, unless the user has left them out. */
  due(): readonly NumberRange[];
  /** Reads blocks of the range in their order, until they exceed `maxBytes`. Rejects if the copy cannot be read now. */
  read(from: number, to: number, maxBytes: number): Promise<Delivered<BlockView>[]>;
}

export const bytesOf = ({ data }: Pick<BlockView, 'data'>): number => data.reduce((sum, { length }) => sum + length, 0);
