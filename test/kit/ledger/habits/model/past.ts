import type { Value } from '../../reference/generator/application.ts';
import type { TrueTransaction } from '../../reference/generator/trueLedger.ts';
import type { Evidence } from '../../reference/model/evidence.ts';
import { placeOf } from '../../reference/model/replay.ts';
import { groupOf, idOf } from './values.ts';

export interface Key {
  readonly chaincode: string;
  readonly key: string;
}

export interface Write extends Key {
  readonly transaction: TrueTransaction;
  /** Null for a deletion. */
  readonly after: Value | null;
  /** Null if there was no record, and undefined if the account cannot know. */
  readonly before: Value | null | undefined;
}

export interface Related extends Key {
  readonly by: 'id' | 'field' | 'read';
  readonly relation: string;
  readonly group: string;
  readonly value: Value;
}

const isSame = (a: Key, b: Key) => a.chaincode === b.chaincode && a.key === b.key;
export const relationName = (by: string, field: string | undefined, group: string): string =>
  `${by}${field === undefined ? '' : ` ${field}`} to ${group}`;

/** What an account knows of the ledger before a transaction. It keeps only the list of writes, and searches that for every answer. */
export class Past {
  readonly #evidence: Evidence;
  readonly #writes: (Write & { readonly id: string })[] = [];
  readonly #unreadable: readonly TrueTransaction[];

  constructor(evidence: Evidence) {
    this.#evidence = evidence;
    this.#unreadable = evidence.blocks
      .flatMap(({ transactions }) => transactions)
      .filter(
        (one) => !evidence.hasBlock(evidence.blockOf(one)) || (evidence.mayBeValid(one) && !evidence.isReadable(one)),
      );
  }

  add(writes: readonly Write[]): void {
    this.#writes.push(...writes.map((write) => ({ ...write, id: idOf(write.key) })));
  }

  writesTo(key: Key): Write[] {
    return this.#writes.filter((one) => isSame(one, key));
  }

  /** The writes of a transaction, sorted by key. */
  writesOf(transaction: TrueTransaction): Write[] {
    const chaincode = transaction.application.name;
    return transaction.writes
      .map(([key, after]) => ({
        chaincode,
        key,
        transaction,
        after,
        before: this.#valueOf({ chaincode, key }, transaction),
      }))
      .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  }

  /** Whether a write of one of these chaincodes may be missing between two transactions. */
  #mayLack(chaincodes: readonly string[], since: TrueTransaction | undefined, now: TrueTransaction): boolean {
    const evidence = this.#evidence;
    return (
      evidence.scenario.organization !== null ||
      this.#unreadable.some(
        (one) =>
          placeOf(one) > (since ? placeOf(since) : 0) &&
          placeOf(one) < placeOf(now) &&
          (chaincodes.includes(one.application.name) || !evidence.hasBlock(evidence.blockOf(one))),
      )
    );
  }

  #valueOf(key: Key, now: TrueTransaction): Write['before'] {
    const [last, read] = [this.writesTo(key).at(-1), now.readSet.get(key.key)];
    if (read !== undefined) {
      return read === null ? null : read.id === last?.transaction.id ? last.after : undefined;
    }
    return this.#mayLack([key.chaincode], last?.transaction, now) ? undefined : (last?.after ?? null);
  }

  isCompleteBefore(now: TrueTransaction): boolean {
    const stored = this.#evidence.blocks
      .slice(0, now.block)
      .flatMap(({ transactions }) => transactions.filter((one) => one.isValid && this.#evidence.isReadable(one)));
    return !this.#mayLack(
      stored.map(({ application }) => application.name),
      undefined,
      now,
    );
  }

  /** The earlier writes of a key, or null if they are not all known. */
  historyOf(key: Key, now: TrueTransaction): Write[] | null {
    const writes = this.writesTo(key);
    const isUnbroken = writes.every(({ before }, at) => before === (writes[at - 1]?.after ?? null));
    const isCurrent =
      isSame(key, { chaincode: now.application.name, key: key.key }) && now.writes.some(([one]) => one === key.key)
        ? this.#valueOf(key, now) === (writes.at(-1)?.after ?? null)
        : !this.#mayLack([key.chaincode], writes.at(-1)?.transaction, now);
    return writes.length <= 16 && isUnbroken && isCurrent ? writes : null;
  }

  caseOf(key: string): Key[] {
    const id = idOf(key);
    const writes = this.#writes.filter((one) => one.id === id);
    return writes.filter((one, at) => writes.findIndex((other) => isSame(one, other)) === at).slice(0, 6);
  }

  /** @param texts the text fields of the written value, or of the deleted one */
  relatedTo(write: Write, texts: readonly (readonly [path: string, text: string])[]): Related[] {
    const { chaincode, transaction } = write;
    const onlyRead = [...transaction.readSet.keys()].filter((key) => transaction.writes.every(([one]) => one !== key));
    const wholeCase = (key: string) => (this.caseOf(key).length < 6 ? this.caseOf(key) : []);
    const ways = [
      { keys: wholeCase(write.key), by: 'id' as const, field: undefined },
      ...texts.map(([field, text]) => ({ keys: wholeCase(text), by: 'field' as const, field })),
      { keys: onlyRead.slice(0, 8).map((key) => ({ chaincode, key })), by: 'read' as const, field: undefined },
    ];
    const unambiguous = ways.flatMap(({ keys, by, field }) => {
      const existing = keys.flatMap((key) => {
        const [last, group] = [this.writesTo(key).at(-1), groupOf(key.chaincode, key.key)];
        const relation = relationName(by, field, group);
        return last?.after == null ? [] : [{ ...last, by, relation, group, value: last.after }];
      });
      return existing.filter((one) => existing.filter(({ group }) => group === one.group).length === 1);
    });
    return unambiguous
      .filter((one, at) => !isSame(one, write) && unambiguous.findIndex((other) => isSame(other, one)) === at)
      .slice(0, 4)
      .filter((one) => !this.#mayLack([one.chaincode], one.transaction, transaction));
  }
}
