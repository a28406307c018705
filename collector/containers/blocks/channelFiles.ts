import { bisect } from '#base/bisect.ts';
import { hex } from '#base/bytes.ts';
import { codeOf } from '../../errors.ts';
import { FileLedger } from '../../history/fileLedger.ts';
import type { LedgerAccess } from './ledgerAccess.ts';
import type { LedgerIntake, LedgerName, LedgerPosition } from './ledgerIntake.ts';

/** Ledger files are numbered with six digits. */
const MAX_FILES = 1_000_000;

/** Follows the ledger files of one channel of a peer. */
export class ChannelFiles {
  /** Earlier files may have been moved to object storage. */
  firstFile = 0;
  exists = false;
  hasExisted = false;
  readonly #name: LedgerName;
  readonly #intake: LedgerIntake;
  /** The last file that was read to its end, with its size and time before that read. */
  #read = '';
  #openedWith: LedgerAccess | undefined;

  constructor(name: LedgerName, intake: LedgerIntake) {
    this.#name = name;
    this.#intake = intake;
  }

  /** Reads the new blocks, and returns the number of bytes that it had to skip. */
  async read(access: LedgerAccess, signal: AbortSignal): Promise<number> {
    if (this.#openedWith !== access) {
      await this.#openLedger(access, signal);
    }
    let last = this.#intake.positionOf(this.#name.key);
    let file = last?.file ?? this.firstFile;
    let passed = 0;
    for (;;) {
      // Check for a next file first, because only a file with a successor is complete.
      const hasNext = (await access.stateOf(this.#pathOf(file + 1))) !== null;
      const state = await access.stateOf(this.#pathOf(file));
      let isSameLedger = state !== null || last === undefined;
      this.exists = state !== null;
      this.hasExisted ||= this.exists;
      if (state !== null && this.#read !== `${file} ${state}`) {
        passed += last?.offset ?? 0;
        isSameLedger = await this.#readFile(access, file, last, signal);
      }
      this.#read = isSameLedger ? `${file} ${state}` : '';
      if (isSameLedger && !hasNext) {
        return passed;
      }
      file = isSameLedger ? file + 1 : this.firstFile;
      last = undefined;
    }
  }

  async #openLedger(access: LedgerAccess, signal: AbortSignal): Promise<void> {
    const { firstFile } = this;
    // Count the files by probing their paths, because the listing of a large folder may be incomplete.
    const isMissing = async (index: number) => (await access.stateOf(this.#pathOf(firstFile + index))) === null;
    let beyond = 0;
    while (beyond < MAX_FILES && !(await isMissing(beyond))) {
      beyond = 2 * beyond + 1;
    }
    const length = await bisect(Math.ceil(beyond / 2), beyond - 1, isMissing);
    const paths = Array.from({ length }, (_, index) => this.#pathOf(firstFile + index));
    const ledger = await FileLedger.open(this.#name.key, paths, (path, from) => access.blocks(path, from));
    if (ledger !== null) {
      ledger.copy = this.#name.copy;
      await this.#intake.open(ledger, firstFile, signal);
    }
    this.#openedWith = length > 0 ? access : undefined;
  }

  /** Returns false if `last` is no longer in its place, because the ledger was created again or rolled back. */
  async #readFile(
    access: LedgerAccess,
    file: number,
    last: LedgerPosition | undefined,
    signal: AbortSignal,
  ): Promise<boolean> {
    let isSame = last === undefined;
    try {
      for await (const place of access.blocks(this.#pathOf(file), last?.offset ?? 0)) {
        signal.throwIfAborted();
        if (isSame) {
          await this.#intake.take(this.#name, file, place);
        } else if (hex(place.block.hash) !== last?.hash) {
          break;
        }
        isSame = true;
      }
    } catch (error) {
      // The peer is writing a block, or another ledger has no block at this offset.
      if (codeOf(error) !== 'torn_block' && (isSame || codeOf(error) !== 'undecodable')) {
        throw error;
      }
    }
    return isSame;
  }

  #pathOf(file: number): string {
    return `${this.#name.channel}/blockfile_${String(file).padStart(6, '0')}`;
  }
}
