import { OrdererError, textOfError } from '../../ordererError.ts';
import { SegmentedLog } from '../log/segmentedLog.ts';
import type { SavedRecord } from './core/messages.ts';
import { decodeMessage } from './core/wire.ts';

/** The only kind of record: an encoded `smartbftprotos.Message`. */
const MESSAGE = 0;

/**
 * The write-ahead log of a BFT consenter. A record's position counts the saves that superseded all earlier ones, so a file can go when a
 * later position is durable.
 */
export class BftLog {
  readonly #log: SegmentedLog;
  #position: number;

  private constructor(log: SegmentedLog, position: number) {
    this.#log = log;
    this.#position = position;
  }

  /** @returns with the records, oldest first, also superseded ones @throws OrdererError `corrupt`; errors of the file system */
  static async open(
    folder: string,
    segmentBytes?: number,
  ): Promise<{ readonly log: BftLog; readonly saved: readonly SavedRecord[] }> {
    const remedy = `Stop the orderer, and while the other consenters order blocks, delete the *.bftlog files in ${folder} and start it again. Until its next block it counts as one of the faulty consenters`;
    const saved: SavedRecord[] = [];
    let last = 1;
    const log = await SegmentedLog.open(
      {
        folder,
        suffix: '.bftlog',
        segmentBytes,
        durable: true,
        firstNumber: 1,
        maxKind: MESSAGE,
        isRetained: () => true,
        remedy,
      },
      ({ position, data }) => {
        last = position;
        try {
          saved.push(decodeMessage(new Uint8Array(data)) as SavedRecord);
        } catch (error) {
          throw new OrdererError('corrupt', `cannot decode a record in ${folder}: ${textOfError(error)}. ${remedy}`);
        }
      },
    );
    return { log: new BftLog(log, last), saved };
  }

  /** The records are durable when it resolves. After a failure the call can be repeated. @throws errors of the file system */
  async save(records: readonly Uint8Array[], supersedes: boolean): Promise<void> {
    const position = this.#position + (supersedes ? 1 : 0);
    await this.#log.append(
      records.map((data) => ({ kind: MESSAGE, position, epoch: 0, data })),
      true,
    );
    this.#position = position;
    // A file that cannot be deleted now is tried again at the next save.
    await this.#log.deleteUpTo(position - 1).catch(() => {});
  }

  close(): Promise<void> {
    return this.#log.close();
  }
}
