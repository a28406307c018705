import type { MapFacts } from './boxes.ts';
import { type Call, isFailing, sumOfCalls } from './calls.ts';
import { type Pair, pairKey } from './pairs.ts';

/** The calls and failed links between two boxes, or a bundle of all healthy calls between two organisations. */
export interface MapLine {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly state: 'broken' | 'failing' | 'used' | 'quiet';
  /** The end at which a single line meets others of its kind. Null for a bundle. */
  readonly hub: string | null;
  /** The ends whose links or calls failed. */
  readonly called: readonly string[];
  /** The calls of the time range, by kind and direction. */
  readonly parts: readonly Call[];
}

export interface Ends {
  readonly from: string;
  readonly to: string;
}

export interface LineSources {
  /** The pairs that have a line while the slider moves, busiest first. */
  readonly allPairs: readonly Pair[];
  /** The failed links of the open incidents. */
  readonly links: readonly Ends[];
  /** For each drawn box, the frame of its organisation, or the box itself if that is folded. */
  readonly anchors: ReadonlyMap<string, string>;
  /** The ID of the selected box, or the key of the selected line. */
  readonly chosen: string | undefined;
}

const keyOf = ({ from, to }: Ends) => pairKey(from, to);

/** Returns the faulty lines, then the selected lines, then the bundles. Healthy calls within an organisation have no line. */
export function mapLines(
  { pairs, recent, onlyKind }: MapFacts,
  { allPairs, links, anchors, chosen }: LineSources,
): MapLine[] {
  const partsOf = new Map(pairs.map(({ key, parts }) => [key, parts]));
  const broken = Map.groupBy(links, keyOf);
  // Each kind and direction is judged alone, so that many delivered blocks do not hide failing submissions.
  const shown = recent.filter(({ kind }) => onlyKind === undefined || kind === onlyKind);
  const failing = Map.groupBy(shown.filter(isFailing), keyOf);
  const isDrawn = ({ from, to }: Ends) => from !== to && anchors.has(from) && anchors.has(to);
  const ends = [...links, ...[...failing.values()].flat(), ...allPairs].filter(isDrawn);
  const singles = Array.from(Map.groupBy(ends, keyOf), ([key, [first]]): MapLine => {
    const { from, to } = first!;
    const parts = partsOf.get(key) ?? [];
    const called = (broken.get(key) ?? failing.get(key) ?? []).map((one) => one.to);
    const state = broken.has(key) ? 'broken' : failing.has(key) ? 'failing' : parts.length > 0 ? 'used' : 'quiet';
    return { key, from, to, state, hub: from === chosen ? from : to, called, parts };
  });
  const { faulty = [], healthy = [] } = Object.groupBy(singles, ({ called }) =>
    called.length > 0 ? 'faulty' : 'healthy',
  );

  const anchorsOf = ({ from, to }: Ends) => [anchors.get(from)!, anchors.get(to)!].toSorted() as [string, string];
  const bundleKeyOf = (line: Ends) => `bundle ${anchorsOf(line).join(' ↔ ')}`;
  const between = healthy.filter(({ from, to }) => anchors.get(from) !== anchors.get(to));
  const bundles = Array.from(Map.groupBy(between, bundleKeyOf), ([key, own]): MapLine => {
    const [from, to] = anchorsOf(own[0]!);
    const directions = Map.groupBy(
      own.flatMap((line) => line.parts),
      (call) => `${call.kind} ${anchors.get(call.from)}`,
    );
    const parts = Array.from(directions, ([direction, calls]) =>
      sumOfCalls(calls, { key: direction, from: anchors.get(calls[0]!.from)!, to: anchors.get(calls[0]!.to)! }),
    );
    return { key, from, to, state: parts.length > 0 ? 'used' : 'quiet', hub: null, called: [], parts };
  });
  const selected = healthy.filter(
    (line) => line.state === 'used' && [line.key, line.from, line.to, bundleKeyOf(line)].includes(chosen ?? ''),
  );
  return [...withSharedHubs(faulty), ...selected, ...bundles];
}

/** Lets each line meet the others at the end that has more faulty lines, so that a node that is cut off gets one track. */
function withSharedHubs(faulty: readonly MapLine[]): MapLine[] {
  const linesAt = Map.groupBy(
    faulty.flatMap(({ from, to }) => [from, to]),
    (id) => id,
  );
  const countAt = (id: string) => linesAt.get(id)!.length;
  return faulty.map((line) => ({ ...line, hub: countAt(line.from) > countAt(line.to) ? line.from : line.to }));
}
