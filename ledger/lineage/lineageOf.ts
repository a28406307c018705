import { giveWayIfDue } from '#base/priority.ts';
import { addOmissions, type Omission } from '../tables/omission.ts';
import type {
  ConnectedGroup,
  ConnectedRecord,
  ConnectedRecords,
  Direction,
  Lineage,
  LineageHead,
  LineageItem,
  LineageLink,
  RecallList,
  Reference,
} from './answers.ts';
import { type Connected, type ConnectionLimits, Connections, unknownGroups } from './connections.ts';
import { Descent, otherEnd } from './descent.ts';
import { LinkDescriber } from './describeLink.ts';
import { type LineageSources, RecordDescriber } from './describeRecord.ts';
import { inShownOrder } from './groupOrder.ts';
import type { LineageFields } from './lineageFields.ts';
import { LineageModel } from './lineageModel.ts';
import type { KnownRecord } from './linkStore.ts';
import { MAX_LINKING_FIELDS } from './statistics.ts';
import { isUnnamed } from './unnamedLinks.ts';
import { Walk, type WalkLimits } from './walk.ts';

/** A walk keeps all its records in memory, so even an export ends here. */
export const MAX_RECORDS = 500_000;
/** A page of the recall list passes at most this many deleted records. */
const MAX_DELETED = 20_000;
const MAX_REFERENCES = 100;

export interface ConnectedQuestion extends ConnectionLimits {
  readonly steps: number;
  /** The most descendants to start from. */
  readonly recall: number;
}

/** The limits of a page's connected records, and of an export's. */
export const CONNECTED_PAGE: ConnectedQuestion = { steps: 1, recall: 5000, group: 5000, all: 20_000 };
export const CONNECTED_EXPORT = { recall: MAX_RECORDS, group: MAX_RECORDS, all: MAX_RECORDS } as const;
/** A page describes this many records of each group. A group that belongs to the recall has the limit of the list. */
const SHOWN_OF_GROUP = 50;
/** After this many, the further groups of a page describe only their first record. */
const SHOWN_OF_ALL = 2000;

/** Groups whose records are described while they are read. */
export interface OpenGroups extends Omit<ConnectedRecords, 'groups'> {
  readonly groups: readonly (Omit<ConnectedGroup, 'records'> & {
    readonly records: (limit?: number) => AsyncIterable<ConnectedRecord>;
  })[];
}

/** A list that is computed while it is read. */
export interface OpenList {
  readonly items: AsyncIterable<LineageItem>;
  /** Call it after reading the items, because it describes those that were read. */
  head(): Promise<LineageHead & { readonly deleted: number; readonly overwritten: number }>;
}

export interface ListQuestion {
  readonly direction: Direction;
  /** Whether it leaves out deleted records. */
  readonly isRecall?: boolean;
  /** For a recall: the steps of connected records to list. */
  readonly steps?: number | undefined;
  readonly depth?: number | undefined;
  readonly limit?: number | undefined;
}

/** Answers the questions about one record. They let other work run meanwhile, and end if their asker has gone (`giveWay`). */
export class RecordLineage {
  readonly #sources: LineageSources;
  readonly #descent: Descent;
  readonly #records: RecordDescriber;
  readonly #links: LinkDescriber;
  readonly #start: KnownRecord | null;

  /** @param life the number of a life of the key. Without it, the questions are about the last life */
  constructor(sources: LineageSources, key: string, life?: number) {
    const { reader, choice } = sources;
    this.#sources = sources;
    this.#descent = new Descent(reader, new LineageModel(reader.statistics, choice, reader.omissions.length > 0));
    this.#records = new RecordDescriber(sources, this.#descent.model);
    this.#links = new LinkDescriber(this.#descent, this.#records);
    this.#start = reader.record(key, life);
  }

  get choice(): LineageFields {
    return this.#sources.choice;
  }

  /** The picture: the nearest ancestors and descendants, with all links between them. */
  async graph(
    directions: readonly Direction[],
    { depth, limit }: { depth?: number | undefined; limit: number },
  ): Promise<Lineage> {
    const lists = { madeFrom: [] as LineageItem[], wentInto: [] as LineageItem[] };
    const walks: Walk[] = [];
    for (const direction of directions) {
      const walk = this.#walk(direction, { records: limit, depth, keepsEdges: true });
      lists[direction] = await Array.fromAsync(this.#items(walk));
      walks.push(...(walk ? [walk] : []));
    }
    const links: LineageLink[] = [];
    for (const edge of new Map(walks.flatMap((walk) => [...walk.edges])).values()) {
      await giveWayIfDue();
      links.push(await this.#links.link(edge));
    }
    return {
      ...(await this.#head(walks, walks.some(({ isCut }) => isCut) ? limit : null)),
      ...lists,
      links,
      continues: [...new Set(walks.flatMap(({ unfinished }) => Array.from(unfinished)))],
      references: await this.#references(new Set(links.flatMap(({ from, to, step }) => [from, to, step]))),
    };
  }

  async recallList(limit: number, depth?: number, steps = CONNECTED_PAGE.steps): Promise<RecallList> {
    const list = this.list({ direction: 'wentInto', isRecall: true, limit, depth });
    const items = await Array.fromAsync(list.items);
    const head = await list.head();
    // A listed record must not come again as a connected one.
    const recall = Math.max(CONNECTED_PAGE.recall, items.length + head.deleted);
    const open = await this.connected({ ...CONNECTED_PAGE, recall, steps });
    const groups: ConnectedGroup[] = [];
    let left = SHOWN_OF_ALL;
    for (const { records, ...group } of open.groups) {
      const most = group.settled === 'recalled' ? limit : Math.min(limit, SHOWN_OF_GROUP);
      const shown = await Array.fromAsync(records(left > 0 ? most : 1));
      left -= shown.length;
      groups.push({ ...group, records: shown });
    }
    return { ...head, items, connected: { ...open, groups } };
  }

  /** Everything else that is connected with the record and its descendants, up to a number of steps. */
  async connected({ steps, recall, ...limits }: ConnectedQuestion): Promise<OpenGroups> {
    const walk = this.#walk('wentInto', { records: recall });
    if (walk === null) {
      return { groups: [], hasMoreSteps: false, isCut: false };
    }
    const records = [this.#start!, ...(await Array.fromAsync(walk.reached(), ({ record }) => record))];
    const connections = new Connections(this.#descent, records, this.#sources.choice, limits);
    const groups: OpenGroups['groups'][number][] = [];
    for await (const next of connections.steps(steps)) {
      for (const { members, ...group } of inShownOrder(next, this.#start!)) {
        groups.push({ ...group, count: members.length, records: (limit) => this.#described(members.slice(0, limit)) });
      }
    }
    return { groups, hasMoreSteps: connections.hasMoreSteps, isCut: walk.isCut || connections.isCut };
  }

  async *#described(members: readonly Connected[]): AsyncGenerator<ConnectedRecord> {
    for (const { record, via, place } of members) {
      await giveWayIfDue();
      const { txId, block } = this.#sources.reader.transaction(place);
      yield { ...this.#records.record(record), via: via.key, txId, block };
    }
  }

  list({ direction, isRecall = false, depth, limit = MAX_RECORDS }: ListQuestion): OpenList {
    const records = Math.min(MAX_RECORDS, isRecall ? limit + MAX_DELETED : limit);
    const walk = this.#walk(direction, { records, depth });
    const all = this.#items(walk);
    let [listed, deleted, overwritten, isFull] = [0, 0, 0, false];
    async function* items() {
      for await (const item of all) {
        if (isRecall && !item.exists) {
          deleted++;
          overwritten += Number(item.life?.isOverwritten === true);
        } else if (listed++ < limit) {
          yield item;
        } else {
          isFull = true;
          return;
        }
      }
    }
    return {
      items: items(),
      head: async () => ({
        ...(await this.#head(walk ? [walk] : [], isFull ? limit : walk?.isCut ? records : null)),
        deleted,
        overwritten,
      }),
    };
  }

  #walk(direction: Direction, limits: WalkLimits): Walk | null {
    return this.#start && new Walk(this.#descent, this.#start, direction, limits);
  }

  async *#items(walk: Walk | null): AsyncGenerator<LineageItem> {
    for await (const { record, depth, edge } of walk?.reached() ?? []) {
      const link = await this.#links.link(edge);
      const { key, exists, ...rest } = this.#records.record(record);
      yield { key, exists, depth, txId: link.txId, ...rest, link };
    }
  }

  /** @param limit the limit at which a list was cut */
  async #head(walks: readonly Walk[], limit: number | null): Promise<LineageHead> {
    const { reader, choice } = this.#sources;
    const { model } = this.#descent;
    // Any value that FTL cannot read may name any record.
    const hidden = Array.from(
      reader.statistics.omitted,
      ([kind, count]): Omission => ({ kind, count: kind === 'limit' ? MAX_LINKING_FIELDS : count }),
    ).filter(({ kind }) => kind !== 'limit' || limit === null);
    return {
      lastBlock: reader.lastBlock,
      record: this.#start && this.#records.record(this.#start),
      linkingFields: model.linkingFields(),
      choice,
      unknownFields: model.unknownNames(choice),
      unknownGroups: unknownGroups(model, choice),
      undecided: (await Array.fromAsync(walks, (walk) => walk.undecided())).flat(),
      omissions: addOmissions(reader.omissions, hidden, limit === null ? [] : [{ kind: 'limit', count: limit }]),
    };
  }

  /** @param shown the records that the picture has already */
  async #references(shown: Set<string | null>): Promise<Reference[]> {
    const { reader, model } = this.#descent;
    const [start, found] = [this.#start, [] as Reference[]];
    for (const side of ['by', 'named'] as const) {
      for (const number of start === null ? [] : this.#descent.fieldsOf(start, side)) {
        const { meaning } = model.fields.get(number)!;
        const { variant, named, path } = reader.statistics.fields[number]!;
        // A step without outputs, such as a shipment, is on no edge.
        const isShown =
          meaning === 'reference' || meaning === 'undecided' || model.isStep(side === 'by' ? named : variant);
        const limit = isShown && !isUnnamed(path) ? MAX_REFERENCES - found.length : 0;
        for (const link of limit > 0 ? await reader.links(start!, side, number, { limit }) : []) {
          const { key } = otherEnd(link, side);
          if (!shown.has(key)) {
            shown.add(key);
            found.push({ ...this.#links.evidence(link), isUndecided: meaning === 'undecided' });
          }
        }
      }
    }
    return found;
  }
}
