import type { Coverage, Statement, Total, Transfer } from '#ledger/assets/answers.ts';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { openState } from '#ledger/tables/stateTable.ts';
import { given } from '#server/http/given.ts';
import { requestedFilter } from '#server/state/requestedFilter.ts';
import { countEvents, eventPage } from '#server/sums/readEvents.ts';
import { readSums } from '#server/sums/readSums.ts';
import { sumSource } from '#server/sums/sumSource.ts';
import { uncheckedSource } from '#server/traces/columns.ts';
import { allPages } from '#store/conformance/readEverything.ts';
import { LedgerIndexes, type OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { TraceStore, UserStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { askChanges, type ChangeAnswer } from './askChanges.ts';
import { askLineage, type LineageAnswer } from './askLineage.ts';
import { askRecall, type RecallAnswer } from './askRecall.ts';
import type { Application } from './generator/application.ts';
import { CHANNEL } from './generator/ledgerRecords.ts';
import { applicationsIn } from './generator/questions.ts';
import type { Scenario } from './generator/scenario.ts';
import { filterText } from './model/filters.ts';
import {
  type AssetSubject,
  type BlockRange,
  type ChangeSubject,
  isAboutTables,
  line,
  type LineageSubject,
  type Question,
  type TableSubject,
} from './model/question.ts';

/** FTL's answer in the reference's form. */
export interface Answer {
  readonly lines: readonly string[];
  readonly omissions: readonly string[];
  /** The blocks that the answer says it covers. */
  readonly range: BlockRange | null;
}

const iso = (time: number | undefined) => (time === undefined ? undefined : new Date(time).toISOString());
const kindsOf = ({ omissions }: Pick<Coverage, 'omissions'>): string[] => omissions.map(({ kind }) => kind);

/** FTL keeps a reader's names of clients for a while if reading them was slow. A new reader makes the answers independent of the load. */
function readerOf(store: TraceStore, organization: string | null): UserStore {
  if (organization !== null) {
    const decisions = { shown: async () => [], check: async () => {} };
    return new VisibleStore(store, { organizations: [organization], channels: null }, decisions);
  }
  return new Proxy(store, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      return typeof member === 'function' ? (member.bind(target) as unknown) : member;
    },
  });
}

/** Asks the product as the scenario's account. Only the files that ask import from `ledger/`. */
export class Ftl {
  readonly #newReader: () => UserStore;
  #reader: UserStore;
  readonly #indexes: LedgerIndexes;
  readonly #applications: readonly Application[];
  #ledger: OpenLedger | undefined;
  readonly #assets = new Map<Application, AssetReader | null>();

  constructor(store: TraceStore, { blocks, organization, isConfigured }: Scenario) {
    this.#newReader = () => readerOf(store, organization);
    this.#reader = this.#newReader();
    this.#applications = applicationsIn(blocks);
    const mappings = this.#applications.flatMap(({ name, assets }) =>
      isConfigured && assets?.mapping ? ({ chaincode: name, use: assets.mapping } as AssetEntry) : [],
    );
    this.#indexes = new LedgerIndexes({ mappings });
  }

  /** Brings the index and its books up to date with the store. */
  async read(): Promise<void> {
    this.#reader = this.#newReader();
    this.#ledger = await this.#indexes.open(this.#reader, CHANNEL);
    for (const application of this.#applications) {
      this.#assets.set(application, await this.#ledger.assets(application.name));
    }
  }

  hasAssets(application: Application): boolean {
    return this.#assets.get(application) !== null;
  }

  async answer(question: Question<AssetSubject | TableSubject>): Promise<Answer> {
    if (!isAboutTables(question)) {
      return assetAnswer(this.#assets.get(question.application)!, question);
    }
    return ['state', 'stateGroups', 'filteredState'].includes(question.kind)
      ? this.#state(question)
      : this.#search(question);
  }

  async changes(question: Question<ChangeSubject>): Promise<ChangeAnswer> {
    return askChanges({ ledger: this.#ledger!, names: await accountNamesOf(this.#reader) }, question);
  }

  async lineage(question: Question<LineageSubject>): Promise<LineageAnswer> {
    return askLineage(this.#ledger!, await accountNamesOf(this.#reader), question);
  }

  async recall(application: Application, key: string): Promise<RecallAnswer> {
    return askRecall(this.#ledger!, await accountNamesOf(this.#reader), application.name, key);
  }

  close(): void {
    this.#indexes.close();
  }

  async #search({ kind, application, scope }: Question<TableSubject>): Promise<Answer> {
    const source = sumSource(uncheckedSource(this.#reader), async () => this.#ledger!);
    const query = { chaincode: application.name, ...given({ from: iso(scope.from), to: iso(scope.to) }) };
    const [root, grouping] = kind === 'writeSums' ? ['write', application.ofValues!] : ['event', application.ofEvents!];
    const sums = await (kind === 'events'
      ? countEvents(source, query)
      : kind === 'eventsByMonth'
        ? readSums(source, query, { groupBy: ['month', 'event'], sum: null })
        : readSums(source, query, { groupBy: [`${root}.${grouping.groupBy}`], sum: `${root}.${grouping.sum}` }));
    const events =
      kind === 'events' ? await allPages((cursor) => eventPage(source, { ...query, ...given({ cursor }) })) : [];
    const groupLines = sums.tables.flatMap(({ event, groups }) =>
      groups.map(({ values, count, sum, sumOnce = sum }) => {
        const texts = values.map((value) => value?.text ?? null);
        return sum === null ? line(...texts, count) : line(event, ...texts, count, sum, sumOnce);
      }),
    );
    // A listed payload says by itself that it is masked or cut.
    const marks = events.flatMap(({ payload }) => [
      payload.cut && 'cut',
      (payload.masked ?? payload.form === 'masked') && 'masked',
    ]);
    const [period] = sums.periods ?? [];
    return {
      lines: [...groupLines, ...events.map(({ block, name, payload }) => line(block, name, payload.text))],
      omissions: [...new Set([...kindsOf(sums), ...marks.filter((mark) => typeof mark === 'string')])],
      range: period === undefined ? null : { first: period.firstBlock, last: period.lastBlock },
    };
  }

  async #state(question: Question<TableSubject>): Promise<Answer> {
    const { kind, application, scope } = question;
    const grouping = kind === 'stateGroups' ? application.ofValues : undefined;
    const conditions = requestedFilter(question.kind === 'filteredState' ? filterText(question.filter) : '');
    const selection = { conditions, groupBy: grouping ? [grouping.groupBy] : [], sum: grouping?.sum };
    const asked = { ...selection, chaincode: application.name, block: scope.block, time: iso(scope.to) };
    const state = await openState(
      this.#ledger!,
      { ...asked, offset: 0, limit: Infinity },
      await accountNamesOf(this.#reader),
    );
    const items = await Array.fromAsync(state.items());
    return {
      lines: [
        ...items.map(({ key, value, block, creator }) =>
          kind === 'filteredState' ? key : line(key, value.text, block, creator),
        ),
        ...(state.head.groups ?? []).map(({ values, count, sum }) => line(...values, count, sum)),
      ],
      omissions: kindsOf(state.head),
      range: { first: 0, last: state.head.block },
    };
  }
}

const answer = (coverage: Coverage, lines: readonly string[], ...more: string[]): Answer => ({
  lines,
  omissions: [...new Set([...kindsOf(coverage), ...more])],
  range: { first: coverage.firstBlock, last: coverage.lastBlock },
});

const cellsOf = (total: Total | undefined) => (total === undefined ? [] : [total.count, total.amount]);

/** Small pages make the cursors part of the comparison. */
async function paged<Item>(
  page: (paging: { limit: number; cursor: string | undefined }) => Coverage & { items: Item[]; next: string | null },
  lineOf: (item: Item) => string,
): Promise<Answer> {
  const first = page({ limit: 8, cursor: undefined });
  const items = await allPages(async (cursor) => (cursor === undefined ? first : page({ limit: 8, cursor })));
  return answer(first, items.map(lineOf));
}

async function assetAnswer(assets: AssetReader, question: Question<AssetSubject>): Promise<Answer> {
  const scope = { ...question.scope, from: iso(question.scope.from), to: iso(question.scope.to) };
  const named = (asset: string) => question.application.assets?.lastingName?.(asset) ?? asset;
  const transferLine = ({ block, txIndex, signer, from, to, asset, amount, balance }: Transfer) =>
    line(
      `${block}:${txIndex}`,
      signer?.id ?? null,
      from?.id ?? null,
      to?.id ?? null,
      named(asset),
      amount,
      ...(balance === undefined ? [] : [balance]),
    );
  switch (question.kind) {
    case 'overview': {
      const overview = assets.overview(scope);
      const { assetCount, transferCount, reconciliation } = overview;
      const lines = overview.assets.flatMap(({ asset, supply, holders, minters, minted, burnt, paid, paidToSelf }) => [
        line(named(asset), 'supply', supply, holders, ...cellsOf(paidToSelf)),
        ...Object.entries({ minted, burnt, paid }).map(([what, one]) =>
          line(named(asset), what, one.count, one.amount),
        ),
        ...minters.map(({ account, count, amount }) =>
          line(named(asset), 'minted by', account?.id ?? null, count, amount),
        ),
      ]);
      const all = line('all', assetCount, transferCount, reconciliation?.differing ?? null);
      return answer(overview, [all, ...lines], ...(reconciliation?.unchecked ? ['unchecked'] : []));
    }
    case 'holders':
      return paged(
        (paging) => assets.holders({ ...scope, ...paging }),
        ({ account, asset, amount, paid, received, paidToSelf }) =>
          line(account.id, named(asset), amount, paid, received, ...cellsOf(paidToSelf)),
      );
    case 'transfers':
      return paged(
        (paging) => assets.transfers({ ...scope, ...paging, type: question.type, account: question.account }),
        transferLine,
      );
    case 'statement': {
      const statement = assets.statement(question.account, scope);
      const sideLines = (asset: string, name: string, side: Statement['assets'][number]['in']) => [
        line(named(asset), name, side.count, side.amount),
        ...side.counterparties.map(({ account, count, amount }) =>
          line(named(asset), name, account?.id ?? null, count, amount),
        ),
      ];
      const lines = statement.assets.flatMap((one) => [
        line(named(one.asset), 'balances', one.opening, one.closing, one.ledgerBalance, ...cellsOf(one.paidToSelf)),
        ...sideLines(one.asset, 'in', one.in),
        ...sideLines(one.asset, 'out', one.out),
      ]);
      return answer(statement, lines);
    }
    case 'flows': {
      const { account, direction, at } = question;
      const names = at === undefined ? [] : assets.overview({}).assets.map(({ asset }) => asset);
      const asset = names.find((name) => named(name) === at?.asset) ?? at?.asset;
      const step = assets.flows({
        ...scope,
        account,
        direction,
        asset,
        at: at && `${at.block}:${at.index}`,
        limit: 100,
      });
      const lines = step.flows.map((one) =>
        line(one.account?.id ?? null, named(one.asset), one.count, one.amount, one.firstBlock, one.lastBlock),
      );
      return answer(step, lines);
    }
    case 'patterns': {
      const patterns = assets.patterns(scope);
      const lines = patterns.items.map(({ kind, count, transfers }) =>
        line(kind, count, ...transfers.map(transferLine)),
      );
      return answer(patterns, lines);
    }
    default: {
      const list = assets.discrepancies(scope);
      const lines = list.items.map((one) => line(one.block, one.account.id, one.asset, one.claimed, one.written));
      return answer(list, lines);
    }
  }
}
