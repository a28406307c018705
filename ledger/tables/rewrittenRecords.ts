import type { Position } from '#trace/keys/keyHistory.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { Contribution, RecordWrite } from './contributions.ts';
import { add, type Decimal } from './decimal.ts';
import type { Tally } from './groupedSums.ts';
import type { KeyVersions, StateKey } from './keyVersions.ts';
import type { Omission } from './omission.ts';
import { keyId, type WrittenVersion } from './writtenVersions.ts';

export const MAX_RECORDS = 200_000;
/** Clients choose the keys and the values, so their total length is limited too. */
const MAX_CHARACTERS = 20_000_000;

export interface LedgerPlace extends Position {
  readonly channel: string;
}

/** A record with the oldest of its writes that was added so far. */
export interface KnownRecord extends StateKey, LedgerPlace {
  readonly id: string;
}

type Share = readonly [tally: Tally, amount: Decimal];

const isBefore = (a: Position, b: Position): boolean => (a.block - b.block || a.index - b.index) < 0;

interface Entry extends Position {
  /** Those of the record's last write. Null once an older write had other figures. */
  readonly figures: string | null;
  readonly shares: readonly Share[];
}

/**
 * Finds the writes that a sum must leave out to count each record once. A record counts with the figures of its last version, if that
 * has any, and belongs to the transaction that first wrote these figures. So a later change of its status does not move its price to
 * another month or client.
 */
export class RewrittenRecords {
  readonly #tallyOf: (item: Contribution) => Tally | undefined;
  readonly #versionsOf: (channel: string) => Promise<KeyVersions>;
  readonly #maxRecords: number;
  readonly #entries = new Map<string, Entry>();
  /** For each key, the oldest version that was added so far, with or without the field. */
  readonly #versions = new Map<string, Position>();
  readonly #counts = { repeated: 0, earlier_record: 0 };
  #characters = 0;
  #keyCharacters = 0;

  /** @param versionsOf is not called while all keys differ and there is room for them */
  constructor(
    tallyOf: (item: Contribution) => Tally | undefined,
    versionsOf: (channel: string) => Promise<KeyVersions>,
    maxRecords = MAX_RECORDS,
  ) {
    this.#tallyOf = tallyOf;
    this.#versionsOf = versionsOf;
    this.#maxRecords = maxRecords;
  }

  /** Writes must be added in the order of the ledger, the newest first, and after their amounts were added to the groups. */
  async add(write: RecordWrite, place: LedgerPlace): Promise<void> {
    await this.#compare(write, place);
    const { id, formerId } = write;
    const entry = this.#entries.get(id);
    if (formerId !== undefined && entry !== undefined) {
      this.#entries.delete(id);
      this.#entries.set(formerId, entry);
    }
  }

  /** Adds the versions of a transaction, after its writes. */
  async addVersions(versions: readonly WrittenVersion[], place: LedgerPlace): Promise<void> {
    for (const version of versions) {
      const { chaincode, key, formerKey = key, hasField } = version;
      const id = keyId(place.channel, { chaincode, key: formerKey });
      if (this.#versions.delete(keyId(place.channel, version))) {
        this.#versions.set(id, place);
      } else if (this.#versions.size < this.#maxRecords && this.#keyCharacters < MAX_CHARACTERS) {
        this.#keyCharacters += id.length;
        this.#versions.set(id, place);
      } else if (!hasField && (await this.#isRewrite(version, place, formerKey !== key))) {
        this.#counts.earlier_record++;
      }
    }
  }

  async #isRewrite(key: StateKey, place: LedgerPlace, isMoved: boolean): Promise<boolean> {
    return isMoved || (await this.#versionsOf(place.channel)).writesBefore(key, place, 1).txIds.length > 0;
  }

  async #compare(write: RecordWrite, place: LedgerPlace): Promise<void> {
    const { id, figures } = write;
    const { channel, block, index } = place;
    const known = this.#entries.get(id);
    const own = { block, index, figures, shares: this.#sharesOf(write) };
    if (known === undefined) {
      if (this.#entries.size >= this.#maxRecords || this.#characters >= MAX_CHARACTERS) {
        const isRewrite = await this.#isRewrite(write, place, write.formerId !== undefined);
        this.#counts.earlier_record += Number(isRewrite);
        return;
      }
      this.#characters += id.length + figures.length;
    }
    const next = this.#versions.get(keyId(channel, write));
    const losesField = next !== undefined && (known === undefined || isBefore(next, known));
    const later: Entry | undefined = losesField ? { ...next, figures: null, shares: [] } : known;
    if (later === undefined) {
      this.#entries.set(id, own);
    } else if (isCutKey(write.key)) {
      this.#counts.earlier_record++;
    } else if ((await this.#versionsOf(channel)).isDeletedBetween(write, place, later)) {
      this.#entries.set(id, own);
    } else {
      const isSame = later.figures === figures;
      this.#leaveOut(isSame ? later.shares : own.shares, write);
      this.#entries.set(id, isSame ? own : { block, index, figures: null, shares: own.shares });
    }
  }

  *known(): Generator<KnownRecord> {
    for (const [id, { block, index }] of this.#entries) {
      const [channel, chaincode, key] = JSON.parse(id) as [string, string, string];
      yield { id, channel, chaincode, key, block, index };
    }
  }

  /** Compares a known record with its last write before the period. If the period has not changed its figures, it does not count. */
  addEarlier(write: RecordWrite): void {
    const { figures, shares } = this.#entries.get(write.id)!;
    this.#leaveOut(figures === write.figures ? shares : shares.map(([tally]) => [tally, '0']), write);
  }

  /** Counts a record whose version before the period is unknown. */
  addUnknown(): void {
    this.#counts.earlier_record++;
  }

  omissions(): Omission[] {
    return (['repeated', 'earlier_record'] as const)
      .map((kind) => ({ kind, count: this.#counts[kind] }))
      .filter(({ count }) => count > 0);
  }

  #sharesOf({ items }: RecordWrite): Share[] {
    return items.flatMap((item) => {
      const tally = this.#tallyOf(item);
      return tally === undefined ? [] : [[tally, item.amount ?? '0'] as const];
    });
  }

  /** A replaced 0 changes no sum, so it needs no warning. */
  #leaveOut(shares: readonly Share[], replaced: RecordWrite): void {
    if (replaced.items.some(({ amount }) => amount !== '0')) {
      this.#counts.repeated++;
      for (const [tally, amount] of shares) {
        tally.repeated = add(tally.repeated ?? '0', amount);
      }
    }
  }
}
