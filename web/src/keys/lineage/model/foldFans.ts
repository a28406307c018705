import type { Direction, Lineage, LineageItem, LineageLink, LineageRecord } from '#ledger/lineage/answers.ts';
import { idAtEnd, recordId } from '#ledger/lineage/recordIds.ts';

/** More records of one kind that hang on one box are folded into a box of their own. */
const MAX_FAN = 6;
const MAX_BOXES_OF_DEPTH = 9;
/** The tables have the farther records. */
const MAX_DEPTH = 15;

export const START = 'start';
export const SIDES: readonly Direction[] = ['madeFrom', 'wentInto'];

/** The records of one box. */
export interface Group {
  readonly id: string;
  /** Null for the record whose lineage it is. */
  readonly side: Direction | null;
  readonly records: readonly LineageRecord[];
  /** It has links that are not drawn. */
  readonly continues: boolean;
}

/** The links of one arrow. */
export interface Bundle {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly links: readonly LineageLink[];
}

export interface Folded {
  readonly groups: readonly Group[];
  readonly bundles: readonly Bundle[];
}

/** Puts each record into one box, and each link between two boxes into one arrow. A record of a cycle is drawn once, as a source. */
export function foldFans(record: LineageRecord, lineage: Pick<Lineage, Direction | 'links' | 'continues'>): Folded {
  const boxOf = new Map([[recordId(record), START]]);
  const boxes: Omit<Group, 'continues'>[] = [{ id: START, side: null, records: [record] }];
  for (const side of SIDES) {
    const drawn = lineage[side].filter((item) => item.depth <= MAX_DEPTH && !boxOf.has(recordId(item)));
    // The nearest items come first, so the box on which an item hangs is known.
    for (const items of Map.groupBy(drawn, ({ depth }) => depth).values()) {
      for (const records of fansOf(items, ({ link }) =>
        boxOf.get(idAtEnd(link, side === 'madeFrom' ? 'to' : 'from')),
      )) {
        const id = `box ${boxes.length}`;
        boxes.push({ id, side, records });
        for (const one of records) {
          boxOf.set(recordId(one), id);
        }
      }
    }
  }
  const continued = new Set(lineage.continues);
  const open = new Set<string | undefined>(
    boxes.filter(({ records }) => records.some(({ key }) => continued.has(key))).map(({ id }) => id),
  );
  const bundles = new Map<string, Bundle & { links: LineageLink[] }>();
  for (const link of lineage.links) {
    const [from, to] = [boxOf.get(idAtEnd(link, 'from')), boxOf.get(idAtEnd(link, 'to'))];
    if (from === undefined || to === undefined) {
      open.add(from ?? to);
    } else if (from !== to) {
      const id = `${from} to ${to}`;
      const bundle = bundles.get(id) ?? { id, from, to, links: [] };
      bundle.links.push(link);
      bundles.set(id, bundle);
    }
  }
  const groups = boxes.map(({ id, side, records }) => ({ id, side, records, continues: open.has(id) }));
  return { groups, bundles: [...bundles.values()] };
}

/** Folds the items of one depth as little as their number allows. */
function fansOf(items: readonly LineageItem[], parentOf: (item: LineageItem) => string | undefined): LineageItem[][] {
  const groupedBy = (name: (item: LineageItem) => string) => [...Map.groupBy(items, name).values()];
  const fans = groupedBy((item) => `${parentOf(item)} ${item.kind}`);
  const foldings = [
    fans.flatMap((fan) => (fan.length > MAX_FAN ? [fan] : fan.map((item) => [item]))),
    fans,
    groupedBy(({ kind }) => kind),
  ];
  return foldings.find(({ length }) => length <= MAX_BOXES_OF_DEPTH) ?? [[...items]];
}
