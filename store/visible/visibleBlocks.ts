import { withoutOrigin } from '#trace/verification/shownVerification.ts';
import type { Visibility } from '#trace/visibility.ts';
import { writeCursor } from '../core/cursor.ts';
import { compareTerms } from '../core/compareTerms.ts';
import { blocksOnPage, pageLimit, readBlockCursor } from '../core/pages.ts';
import type { BlockKey } from '../core/rows.ts';
import type { BlockDetails, BlockOverview } from '#trace/block.ts';
import type { Page } from '#trace/search/traceQuery.ts';
import type { TraceStore } from '../traceStore.ts';
import type { View } from '#trace/search/view.ts';

export type BlockQuery = Parameters<TraceStore['blocks']>[0];

const newestFirst = (a: BlockKey, b: BlockKey) => b.number - a.number || compareTerms(a.channel, b.channel);

const PAGE = 1000;

/** Lists blocks for a limited account. It sees the headers and commits of all blocks of its channels, but not all their transactions. */
export class VisibleBlocks {
  readonly #store: Pick<TraceStore, 'block' | 'blocks' | 'traces'>;
  readonly #channels: readonly string[] | null;
  readonly #view: () => Promise<View>;

  constructor(
    store: Pick<TraceStore, 'block' | 'blocks' | 'traces'>,
    { channels }: Visibility,
    view: () => Promise<View>,
  ) {
    this.#store = store;
    this.#channels = channels;
    this.#view = view;
  }

  async page(query: BlockQuery): Promise<Page<BlockOverview>> {
    const channels = this.#channels;
    if (channels === null || query.channel !== undefined || channels.length === 1) {
      const channel = query.channel ?? channels?.[0];
      if (channel !== undefined && channels?.includes(channel) === false) {
        return { items: [], next: null };
      }
      const { items, next } = await this.#store.blocks({ ...query, ...(channel !== undefined && { channel }) });
      return { items: await this.#shown(items), next };
    }
    return this.#pageOf(channels, query);
  }

  /** Merges one page from each visible channel, because any number of hidden channels' blocks may lie between their blocks. */
  async #pageOf(channels: readonly string[], query: BlockQuery): Promise<Page<BlockOverview>> {
    const pages = await Promise.all(
      Array.from(new Set(channels), (channel) => this.#store.blocks({ ...query, channel })),
    );
    // The merged list must end where the first channel's page ends, because that channel's next blocks were not read.
    const [end] = pages.flatMap(({ next }) => (next === null ? [] : readBlockCursor(next))).toSorted(newestFirst);
    const all = pages
      .flatMap(({ items }) => items)
      .filter((block) => end === undefined || newestFirst(block, end) <= 0)
      .toSorted(newestFirst);
    const items = all.slice(0, Math.min(pageLimit(query.limit), blocksOnPage(all)));
    const last = items.length < all.length ? items.at(-1) : end;
    return {
      items: await this.#shown(items),
      next: last === undefined ? null : writeCursor([last.number, last.channel]),
    };
  }

  async one(channel: string, number: number): Promise<BlockDetails | null> {
    const block = this.#channels?.includes(channel) === false ? null : await this.#store.block(channel, number);
    if (block === null) {
      return null;
    }
    const [shown] = await this.#shown([block]);
    const faults = block.faults
      ?.filter(({ tx }) => tx === undefined || shown?.txs.some(({ id }) => id === tx.id))
      .map(withoutOrigin);
    const { faults: _faults, ...whole } = shown ?? block;
    const seen = { ...whole, ...(faults !== undefined && faults.length > 0 && { faults }) };
    // Hide the peers' outcome counts, because they include the transactions of other organisations.
    return shown?.hidden === undefined
      ? seen
      : { ...seen, commits: shown.commits.map((commit) => Object.assign({}, commit, { outcomes: null })) };
  }

  #shown<T extends BlockOverview>(blocks: readonly T[]): Promise<T[]> {
    return Promise.all(blocks.map((block) => this.#withoutOthers(block)));
  }

  async #withoutOthers<T extends BlockOverview>(block: T): Promise<T> {
    const { channel, number, txCount } = block;
    const seen =
      txCount === 0 || block.txs.every(({ type }) => type === 'CONFIG') ? null : await this.#idsIn(channel, number);
    const txs = block.txs.filter(({ id, type }) => type === 'CONFIG' || seen?.has(id) === true);
    return txs.length === (txCount ?? txs.length)
      ? block
      : { ...block, txs, txCount: txs.length, dataBytes: null, hidden: ['txs'] };
  }

  async #idsIn(channel: string, block: number): Promise<ReadonlySet<string>> {
    const view = await this.#view();
    const ids = new Set<string>();
    for (let cursor: string | null | undefined; cursor !== null; ) {
      const page = await this.#store.traces({
        channel,
        block,
        view,
        limit: PAGE,
        ...(cursor !== undefined && { cursor }),
      });
      for (const { txId } of page.items) {
        ids.add(txId);
      }
      cursor = page.next;
    }
    return ids;
  }
}
