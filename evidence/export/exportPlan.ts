import type { LedgerPosition } from '#ledger/assets/assetReader.ts';
import type { ExportedMapping } from '#ledger/assets/chooseMapping.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { Visibility } from '#trace/visibility.ts';
import { EvidenceError } from '../evidenceError.ts';
import { keyOf, LIMITS, type Missing, type Subject } from '../format.ts';
import { Selection } from '../selection.ts';
import type { BlockProvider } from './blockProvider.ts';
import type { ChannelRequest, WantedBlock } from './exportBlocks.ts';
import { findTransactions, type PlacedTransaction, requireAtMost } from './findTransactions.ts';
import { keyTransactions } from './keyTransactions.ts';
import { type BlockSearch, numbersFrom, searchBlocks, unlistedIn } from './searchBlocks.ts';

export interface PlanOptions {
  readonly subject: Subject;
  /** For the subject `statement`. The caller derives it, because that needs the right to see contents. */
  readonly statement?: {
    readonly transactions: readonly PlacedTransaction[];
    readonly missing: readonly Missing[];
    /** Without its functions, so that it can be passed between threads. */
    readonly mapping: ExportedMapping;
    /** The transactions that wrote the values from which the statement follows. */
    readonly earlier: readonly LedgerPosition[];
    /** The parts of a CSV file. */
    readonly table: readonly string[];
  };
  /** For the file of a case. The caller finds its steps, because that needs the right to see contents. */
  readonly steps?: { readonly transactions: readonly PlacedTransaction[]; readonly missing: readonly Missing[] };
  /** Leaves transactions that are not part of the subject out of blocks, and records about them out of the file. */
  readonly withoutOthers?: boolean;
  /**
   * What the recipient may see, if it is not everything. The store must show no more than this. Blocks then contain only transactions that
   * these organisations started.
   */
  readonly visibility?: Visibility | null;
  /** Largest number of transactions; default 10,000. */
  readonly mostTransactions?: number;
  /** Largest number of headers that connect the blocks of a channel; default 100,000. */
  readonly maxHeaders?: number;
}

export interface PlanModules {
  readonly store: Pick<TraceStore, 'trace' | 'traces' | 'keyHistory'>;
  readonly blocks: BlockProvider;
  readonly now?: () => Date;
}

/** Decides which transactions and blocks go into an evidence file. */
export class ExportPlan {
  readonly transactions: readonly PlacedTransaction[];
  readonly missing: readonly Missing[];
  /** The earlier versions of a statement. Undefined if they are left out. */
  readonly earlier: readonly LedgerPosition[] | undefined;
  /** The hashes of the blocks of `earlier` as the store has them, by number. */
  readonly #earlierBlocks = new Map<number, string | null>();
  readonly #options: PlanOptions;
  /** Null unless the file must list all transactions of its subject that its blocks contain. */
  readonly #search: (BlockSearch & { readonly selection: Selection }) | null;

  private constructor(
    options: PlanOptions,
    fromStore: readonly PlacedTransaction[],
    search: (BlockSearch & { readonly selection: Selection }) | null,
    missing: readonly Missing[] = search?.missing ?? [],
  ) {
    this.missing = missing;
    this.#options = options;
    const earlier = options.statement?.earlier;
    this.earlier = isWithoutOthers(options) || (earlier?.length ?? 0) > LIMITS.earlierVersions ? undefined : earlier;
    this.#search = search;
    this.transactions = [...fromStore, ...(search?.transactions ?? [])];
  }

  /** @throws EvidenceError `not_found`, `too_large` */
  static async of(options: PlanOptions, { store, blocks, now }: PlanModules): Promise<ExportPlan> {
    const { subject, mostTransactions = LIMITS.transactions } = options;
    if (options.steps !== undefined) {
      return new ExportPlan(options, options.steps.transactions, null, options.steps.missing);
    }
    if (subject.kind === 'key') {
      const { transactions, missing } = await keyTransactions(store, subject, mostTransactions);
      return new ExportPlan(options, transactions, null, missing);
    }
    if (subject.kind === 'statement') {
      const { transactions = [], missing = [] } = options.statement ?? {};
      if (transactions.length === 0) {
        throw new EvidenceError('not_found', 'The account has no known transfers in this period.');
      }
      const plan = new ExportPlan(options, transactions, null, missing);
      for (const block of new Set(plan.earlier?.map((one) => one.block))) {
        const { items } = await store.traces({ channel: subject.channel, block, limit: 1 });
        plan.#earlierBlocks.set(block, items[0]?.block?.hash ?? null);
      }
      return plan;
    }
    const fromStore = await findTransactions(store, subject, mostTransactions);
    if (subject.kind === 'transaction' || isWithoutOthers(options)) {
      return new ExportPlan(options, fromStore, null);
    }
    const selection = new Selection(subject);
    const modules = { store, blocks, now: now?.() ?? new Date() };
    const search = await searchBlocks(selection, fromStore, 2 * mostTransactions, modules);
    requireAtMost(fromStore.length + search.transactions.length, mostTransactions);
    return new ExportPlan(options, fromStore, { ...search, selection });
  }

  get hasSearchedBlocks(): boolean {
    return this.#search !== null;
  }

  /**
   * On a running network, a planned transaction can get into a new block together with transactions that began after the plan was made. The
   * file then contains that block, so it must list them too.
   * @param listed the planned transactions, with the blocks that they have now
   */
  async latecomers(
    listed: readonly PlacedTransaction[],
    { store, blocks, now }: PlanModules,
  ): Promise<readonly PlacedTransaction[]> {
    if (this.#search === null) {
      return [];
    }
    const planned = new Map(this.channels(this.transactions).map((one) => [one.channel, one.blocks]));
    const added = this.channels(listed).flatMap(({ channel, blocks: wanted }) =>
      [...wanted.keys()].filter((number) => !planned.get(channel)?.has(number)).map((number) => ({ channel, number })),
    );
    const found = await unlistedIn(added, this.#search.selection, listed, {
      store,
      blocks,
      now: now?.() ?? new Date(),
    });
    // A file with more transactions than the limit could not be verified. Those that are left out are reported as missing.
    return found.slice(0, (this.#options.mostTransactions ?? LIMITS.transactions) - listed.length);
  }

  /** @param listed the transactions as the file lists them. On a running network, some have got into a block since the plan was made */
  channels(listed: readonly PlacedTransaction[]): readonly ChannelRequest[] {
    const { visibility, maxHeaders = 100_000 } = this.#options;
    const search = this.#search;
    const keys = new Set(listed.map(keyOf));
    return [...Map.groupBy(listed, ({ channel }) => channel)].map(([channel, transactions]) => ({
      channel,
      blocks: wantedBlocks(transactions, search?.ranges.get(channel), this.#earlierBlocks),
      withoutOthers: isWithoutOthers(this.#options),
      creators: visibility?.organizations ?? null,
      maxHeaders,
      isUnlisted:
        search === null ? null : (one) => search.selection.includes(one) && !keys.has(keyOf({ ...one, channel })),
    }));
  }
}

const isWithoutOthers = ({ withoutOthers, visibility }: PlanOptions): boolean =>
  withoutOthers ?? (visibility?.organizations ?? null) !== null;

function wantedBlocks(
  transactions: readonly PlacedTransaction[],
  range: { readonly first: number; readonly last: number } | undefined,
  further: ReadonlyMap<number, string | null>,
): ReadonlyMap<number, WantedBlock> {
  const wanted = new Map<number, WantedBlock>(
    Array.from(further, ([number, hash]) => [number, { transactions: [], hash }]),
  );
  const placed = transactions.flatMap(({ txId, block }) => (block === null ? [] : [{ txId, ...block }]));
  for (const [number, inBlock] of Map.groupBy(placed, (one) => one.number)) {
    wanted.set(number, { transactions: inBlock, hash: inBlock[0]?.hash ?? null });
  }
  if (range !== undefined) {
    for (const number of numbersFrom(range.first, Math.max(range.last, ...wanted.keys()))) {
      wanted.set(number, wanted.get(number) ?? { transactions: [], hash: null });
    }
  }
  return wanted;
}
