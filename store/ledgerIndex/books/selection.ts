import { getOrMake } from '#base/getOrMake.ts';
import { approximateTime, formatTime } from '#base/timestamps.ts';
import type { Coverage, MappingFit } from '#ledger/assets/answers.ts';
import type { AssetScope } from '#ledger/assets/assetReader.ts';
import { usedMapping } from '#ledger/assets/chooseMapping.ts';
import { type Objection, OBJECTION_RULES } from '#ledger/assets/objections.ts';
import type { Account } from '#ledger/names/account.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { addOmissions, type Omission, type OmissionKind } from '#ledger/tables/omission.ts';
import { TOLERANCE_US } from '#ledger/time/blockClocks.ts';
import type { BlockTimes } from '#ledger/time/blockTimes.ts';
import type { Period } from '#ledger/time/period.ts';
import { invalidQuery } from '../../core/searchQuery.ts';
import { joinSql, type Sql } from '../../sqlite/search/shapeSql.ts';
import { startOf } from '../indexDatabase.ts';
import type { IndexedLedger } from '../indexedLedger.ts';
import { countPrivate, countWriting } from '../shapes.ts';
import type { Book } from './book.ts';

/**
 * The kinds of rows in the table `doubt` that every answer reports as omissions. Each is a reason why a transaction's transfers may be
 * incomplete.
 */
const DOUBTS = [
  'cut',
  'earlier_value',
  'masked',
  'too_complex',
  'too_many_keys',
  'unattributed',
  'unreadable',
] as const;

type RuleName = (typeof OBJECTION_RULES)[number]['name'];

/**
 * The part of a book (book.ts) that one query is about: a range of blocks, and optionally one asset. It provides the SQL condition for that
 * part, and reports what the answer may lack.
 */
export class Selection {
  readonly book: Book;
  readonly ledger: IndexedLedger;
  readonly names: AccountNames;
  /** How well a guessed mapping fits the ledger. Undefined for a configured mapping. */
  readonly fit: MappingFit | undefined;
  readonly asset: string | undefined;
  readonly firstBlock: number;
  readonly lastBlock: number;
  /** Null unless the question is by date. */
  readonly period: Period | null;
  /** The selected places lie between these two. */
  readonly start: number;
  readonly end: number;
  /** Whether the question names a block that was not collected. */
  readonly #isBeyondEnd: boolean;
  /** The last block of the question, which is infinite if it has no end. */
  readonly #askedBlock: number;
  #times: BlockTimes | undefined;
  readonly #accounts = new Map<number, Account>();

  constructor({ book, ledger, names, fit }: Pick<Selection, 'book' | 'ledger' | 'names' | 'fit'>, scope: AssetScope) {
    const { asset, firstBlock = 0, block = Infinity, from, to } = scope;
    if (firstBlock > block) {
      throw invalidQuery('The first block must not be after the last block');
    }
    this.#isBeyondEnd = (scope.block ?? firstBlock) > ledger.lastBlock && !ledger.extent.isIndexing;
    this.book = book;
    this.ledger = ledger;
    this.names = names;
    this.fit = fit;
    this.asset = asset;
    this.period = (from ?? to) === undefined ? null : ledger.period(scope, book.chaincode);
    this.#askedBlock = Math.min(block, this.period?.lastBlock ?? Infinity);
    this.lastBlock = Math.min(this.#askedBlock, ledger.lastBlock);
    this.firstBlock = Math.min(this.lastBlock + 1, Math.max(firstBlock, this.period?.firstBlock ?? 0));
    this.start = startOf(this.firstBlock);
    this.end = startOf(this.lastBlock + 1);
  }

  /** In a question by date, the time of a block if it contradicts the timestamp of one of its transactions. */
  otherTimeOf(block: number, stated: string): string | null {
    const time = this.period && (this.#times ??= this.ledger.blockTimes()).timeOf(block);
    return time !== null && Math.abs(time - approximateTime(stated)) > TOLERANCE_US ? formatTime(time) : null;
  }

  account(row: number): Account {
    const sql = 'SELECT text FROM account WHERE id = ?';
    return getOrMake(this.#accounts, row, () => this.names.account(this.book.db.get(sql, row)![0] as string));
  }

  /** Null for the missing party of a mint or a burn. */
  party(row: number | null): Account | null {
    return row === null ? null : this.account(row);
  }

  /** The condition on a table that has the columns `book`, `place` and `asset`. The bounds can only narrow the selection. */
  where({
    asset = this.asset,
    start = 0,
    end = Infinity,
  }: {
    asset?: string | undefined;
    start?: number;
    end?: number;
  } = {}): Sql {
    return joinSql('all', [
      {
        sql: 'book = ? AND place BETWEEN ? AND ?',
        values: [this.book.id, Math.max(start, this.start), Math.min(end, this.end)],
      },
      ...(asset === undefined ? [] : [{ sql: 'asset = ?', values: [asset] }]),
    ]);
  }

  /** Counts the selected transactions about which the book has this doubt. */
  countDoubts(kind: OmissionKind | Objection | RuleName, start = this.start): number {
    const sql = 'SELECT count(*) FROM doubt WHERE book = ? AND kind = ? AND place BETWEEN ? AND ?';
    return this.book.db.number(sql, this.book.id, kind, start, this.end);
  }

  /** The transactions that may have changed holdings unseen, with the rules that say so. */
  #unmapped(start: number, hasPrivateBalances: boolean): Omission[] {
    const { db, chaincode } = this.book;
    const count = this.countDoubts('unmapped', start);
    // If no transfer has ever written a public key, the balances are not in those keys.
    const areKeysUnrelated = () =>
      this.countDoubts('unexplained_writes', 0) === countWriting(db, chaincode, this.end) &&
      db.get('SELECT 1 FROM transfer WHERE book = ? AND place < ?', this.book.id, this.end) !== undefined;
    if (count === 0 || (hasPrivateBalances && areKeysUnrelated())) {
      return [];
    }
    const rules = OBJECTION_RULES.map(({ name }) => name).filter((name) => this.countDoubts(name, start) > 0);
    return [{ kind: 'unmapped', count, ...(rules.length > 0 && { rules }) }];
  }

  /**
   * Describes which blocks an answer covers, and what it may lack (its omissions).
   * @param of `balances` if the answer also depends on the blocks before the selection
   * @param own further omissions of this kind of answer
   */
  coverage(of: 'transfers' | 'balances', ...own: readonly (Omission | false)[]): Coverage {
    const { book, ledger, firstBlock, lastBlock, period, fit } = this;
    const first = of === 'balances' ? 0 : firstBlock;
    const doubts = DOUBTS.map((kind) => ({ kind, count: this.countDoubts(kind, startOf(first)) }));
    // Only a configured mapping is used although it gives an item several owners.
    const shared = this.countDoubts('several_owners', startOf(first));
    const isUnmatched = book.mapping.isConfigured && !ledger.extent.isIndexing && hasUnmatchedRule(book);
    const isComputed = book.mapping.holdings === undefined;
    const isPrivate = isComputed && countPrivate(book.db, book.chaincode, this.end) > 0;
    const all: Omission[] = [
      ...(isPrivate && of === 'balances' ? [{ kind: 'private_balances' } as const] : []),
      ...(this.#isBeyondEnd ? [{ kind: 'blocks' } as const] : []),
      ...addOmissions(ledger.omissions(book.chaincode, this.#askedBlock, first), period?.omissions ?? []),
      ...addOmissions(doubts, [{ kind: 'unreadable', count: shared }]),
      ...this.#unmapped(startOf(first), isPrivate),
      ...(isUnmatched ? [{ kind: 'unmatched' } as const] : []),
      ...own.filter((one) => one !== false),
    ].filter((one) => !('count' in one) || one.count !== 0);
    const omissions = [...new Map(all.map((one) => [one.kind, one])).values()];
    return {
      channel: ledger.extent.channel,
      chaincode: book.chaincode,
      mapping: usedMapping(book.mapping),
      ...(fit && { fit }),
      ...(isComputed && { hasComputedBalances: true as const }),
      firstBlock,
      lastBlock,
      ...(period && { dating: period.dating }),
      omissions,
    };
  }
}

/** Whether a rule that has never applied suggests a mistake in the mapping. */
function hasUnmatchedRule({ db, id, mapping: { transfers = [], holdings } }: Book): boolean {
  const matched = ['holdings', ...transfers.keys()]
    .map(String)
    .filter((rule) => db.get('SELECT 1 FROM matched WHERE book = ? AND rule = ?', id, rule) !== undefined);
  if (holdings === undefined) {
    return matched.length < transfers.length;
  }
  // If the transfers explain all balances, an unused rule is merely for something that has not happened yet.
  const lacksTransferRule = matched.length <= transfers.length;
  return (
    !matched.includes('holdings') ||
    (lacksTransferRule && db.get('SELECT 1 FROM discrepancy WHERE book = ?', id) !== undefined)
  );
}
