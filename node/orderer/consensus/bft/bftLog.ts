import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import { filesIn, GO_BFT_LOG, TAKE_OVER } from '../../replacement/goFiles.ts';
import { SegmentedLog } from '../log/segmentedLog.ts';
import type { SavedRecord } from './core/messages.ts';
import { decodeMessage } from './core/wire.ts';

/** The only kind of record: an encoded `smartbftprotos.Message`. */
const MESSAGE = 0;

/**
 * Go's log may hold a commit vote for a block that is not in the ledger. An orderer that forgets it can sign another block with that
 * number, and more than f of them can fork the chain. A log of Go's Raft does not matter after a migration.
 *
 * @throws OrdererError `corrupt`; errors of the file system
 */
export async function checkGoLog(folder: string, isAlone: boolean, warn: (message: string) => void): Promise<void> {
  if ((await filesIn(folder, GO_BFT_LOG)).length === 0) {
    return;
  }
  const goLog = `${folder} holds the write-ahead log of a Go BFT orderer (*.wal), but the ledger folder is not that orderer's`;
  if (!isAlone) {
    throw new OrdererError(
      'corrupt',
      `${goLog}. Without its votes, this orderer could sign two blocks for one number. ${TAKE_OVER}`,
    );
  }
  warn(`${goLog}. As the only consenter, this orderer continues after the last block of the ledger`);
}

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

  get files(): number {
    return this.#log.files;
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
