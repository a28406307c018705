import { hash } from 'node:crypto';
import { hex } from '#base/bytes.ts';
import { catching } from '#base/tryOr.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import type { DoubtSpan, Span } from '#trace/checkpoints/verificationMarks.ts';
import type { BlockFault } from '#trace/record/blockFault.ts';
import { ECS_VERSION, RECORD_VERSION, type TraceRecord } from '#trace/record/record.ts';
import { printable } from '../blocks/printable.ts';
import { txIdOf } from '../blocks/transactionRecord.ts';
import { addDoubt, addFault, type ChannelProgress } from './channelProgress.ts';
import type { Origin } from './verifierApi.ts';

const MAX_REASON = 400;

/** The times that the clients wrote into a block, in milliseconds; null if there is none. */
function timesOf({ envelopes }: BlockView): Pick<Span, 'from' | 'to'> | null {
  let [from, to] = [Infinity, -Infinity];
  for (const envelope of envelopes) {
    const seconds = catching(ProtoError, () => envelope.channelHeader.timestamp?.seconds, undefined);
    if (seconds !== undefined && seconds >= 0 && seconds < 2 ** 36) {
      [from, to] = [Math.min(from, 1000 * seconds), Math.max(to, 1000 * seconds + 999)];
    }
  }
  return from > to ? null : { from, to };
}

/** Gathers what is wrong with one copy of a block. */
export class Examination {
  readonly block: BlockView;
  readonly origin: Origin;
  /** Where the block belongs. A changed header may claim another number. */
  readonly number: number;
  readonly times: Pick<Span, 'from' | 'to'>;
  readonly #progress: ChannelProgress;
  readonly #faults: { readonly number: number; readonly copy: string; readonly fault: BlockFault }[] = [];

  /** @param before the time of the previous block, if it is known */
  constructor(block: BlockView, origin: Origin, number: number, before: number | undefined, progress: ChannelProgress) {
    this.block = block;
    this.origin = origin;
    this.number = number;
    this.#progress = progress;
    this.times = timesOf(block) ?? { from: before ?? 0, to: before ?? 0 };
  }

  /** A client can date its transaction into the future. */
  get time(): number {
    return Math.min(this.times.to, Date.now());
  }

  /** Whether it is the same block as in the other copies, with the same codes. */
  get agrees(): boolean {
    return !this.#faults.some(({ fault: { kind } }) => kind === 'fork' || kind === 'copies');
  }

  /** @param of the copy at fault, if it is an earlier one */
  fault(found: Omit<BlockFault, 'source'>, of: Origin = this.origin, number = this.number): void {
    const reason = found.reason && printable(found.reason.slice(0, MAX_REASON));
    const fault = { ...found, source: of.source ?? of.copy, ...(reason && { reason }) };
    this.#faults.push({ number, copy: of.copy, fault });
  }

  txOf(index: number, recorded: number, expected: string): NonNullable<BlockFault['tx']> {
    return { id: txIdOf(this.block, index), index, recorded: validationCodeName(recorded), expected };
  }

  doubt(reason: DoubtSpan['reason'], subject = this.origin.copy, doubts = this.#progress.doubts): void {
    const span = { first: this.number, last: this.number, count: 1, ...this.times };
    addDoubt(doubts, { ...span, reason, subject: printable(subject.slice(0, MAX_REASON)) });
  }

  /** Stores the faults that are new, as one record for each block, copy, kind and expected code. */
  save(db: Database, channel: string): void {
    const groups = Map.groupBy(this.#faults, ({ number, copy, fault }) =>
      JSON.stringify([number, copy, fault.kind, fault.tx?.expected]),
    );
    for (const [name, found] of groups) {
      const [{ number, copy }, faults] = [found[0]!, found.map(({ fault }) => fault)];
      const identity = [
        channel,
        name,
        faults.map(({ tx }) => tx && [tx.index, tx.recorded]),
        number === this.number && hex(this.block.hash),
      ];
      const id = hash('sha256', JSON.stringify(identity)).slice(0, 16);
      const record: TraceRecord = {
        '@timestamp': new Date(this.time).toISOString().replace('Z', '000Z'),
        'ecs.version': ECS_VERSION,
        ftl: {
          version: RECORD_VERSION,
          point: 'block.fault',
          channel,
          block: { number, ...(faults[0]!.kind === 'signatures' && { hash: hex(this.block.hash) }) },
          faults,
          source: 'block',
        },
      };
      if (
        db.run(
          'INSERT OR IGNORE INTO fault (id, time, record) VALUES (?, ?, ?)',
          id,
          this.time,
          JSON.stringify(record),
        ) > 0
      ) {
        addFault(this.#progress, {
          first: number,
          last: number,
          count: faults.length,
          ...this.times,
          copy,
          fault: faults[0]!,
        });
      }
    }
  }
}
