import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { inTimeOrder } from '#trace/record/recordLists.ts';
import { timeOf } from './chains.ts';

/** Separates the records of a recreated network from its predecessor's records. Expects the export order of an SQLite store. */
export class NewRecords {
  readonly #since: number;
  readonly #hashes: ReadonlySet<string>;
  /** Transactions that are in new blocks but dated before the recreation, because their client's clock is behind. */
  readonly #backdated = new Set<string>();
  readonly #mentioned = new Set<string | undefined>();
  readonly #restated = new Set<string>();
  readonly #earlierFacts: StoredRecord[] = [];

  /** @param hashes of the new network's blocks */
  constructor(since: number, hashes: ReadonlySet<string>) {
    this.#since = since;
    this.#hashes = hashes;
  }

  claims(stored: StoredRecord): boolean {
    const { record } = stored;
    const { point, block, tx_id: txId } = record.ftl;
    const isLater = timeOf(record) >= this.#since;
    if (isLater || this.#hashes.has(block?.hash ?? '') || this.#backdated.has(txId ?? '')) {
      if (!isLater && txId !== undefined) {
        this.#backdated.add(txId);
      }
      this.#note(record);
      return true;
    }
    if (point === 'node.identity' || point === 'certificate.seen') {
      this.#earlierFacts.push(stored);
    }
    return false;
  }

  /** Returns the old facts that the new network needs too, because an identity from blocks or from a log is stored only once. */
  sharedFacts(): StoredRecord[] {
    // A node's settings are stored only when they change, so the last ones still hold.
    const dumps = this.#earlierFacts.filter(({ record }) => record.ftl.settings !== undefined);
    const lastDumps = new Map(inTimeOrder(dumps).map(({ record }) => [subjectOf(record), record]));
    return this.#earlierFacts.filter(({ record }) => {
      const { source, sender = {}, certificate } = record.ftl;
      if (source === 'block') {
        return this.#mentioned.has(certificate?.fingerprint ?? sender.fingerprint ?? sender.address ?? '');
      }
      const isInUse = this.#mentioned.has(sender.pki_id ?? sender.name ?? '');
      const isOutdated = record.ftl.settings !== undefined && lastDumps.get(subjectOf(record)) !== record;
      return source === 'log' && isInUse && !isOutdated && !this.#restated.has(subjectOf(record));
    });
  }

  #note(record: TraceRecord): void {
    const { point, sender, receiver, endorsers = [], signers = [], config } = record.ftl;
    if (point === 'node.identity') {
      this.#restated.add(subjectOf(record));
    }
    for (const one of [sender, receiver, ...endorsers, ...signers]) {
      this.#mentioned.add(one?.fingerprint).add(one?.pki_id).add(one?.name);
    }
    config?.consenters?.forEach(({ address }) => this.#mentioned.add(address));
  }
}

const subjectOf = ({ 'service.node.name': writer, ftl: { sender, settings } }: TraceRecord): string =>
  JSON.stringify([writer, sender?.pki_id ?? sender?.name, settings !== undefined]);
