import { formatShare } from '#trace/figures.ts';
import { type Route, routeEdges } from '../../shared/graph/edgeRoutes.ts';
import { graphSize } from '../../shared/graph/graphSize.ts';
import { displayNames } from '../../shared/model/names.ts';
import { modelTexts } from '../../shared/model/texts.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { networkTexts } from '../texts.ts';
import { type Call, type CallKind, type Counts, type ErrorTone, errorTone, type Participant } from './calls.ts';
import type { Placed } from './foldedLayout.ts';
import { foldName } from './folding.ts';
import type { Leading } from './leading.ts';
import { type Hull, layoutNetwork } from './networkLayout.ts';
import { pairKey } from './pairs.ts';

const { text } = networkTexts;

/** Only the busiest calls are drawn. The table contains all of them. */
export const MAX_LINES = 240;

/** The parts of a call that do not change with its statistics. */
export interface Way extends Pick<Call, 'key' | 'kind' | 'from' | 'to'> {
  readonly gossip: boolean;
  /** Whether the line represents calls of all kinds in both directions. */
  readonly isPair?: true;
  /** A sample text with the length of the line's label, so that routing leaves space for the label. */
  readonly sample: string;
}
export interface PictureLine {
  readonly way: Way;
  readonly route: Route;
}
export interface PictureNode extends Placed {
  readonly id: string;
  readonly name: string;
}

/** The parts of the graph that do not change with the time range: the nodes' positions and the lines' routes. */
export interface NetworkPicture {
  readonly nodes: readonly PictureNode[];
  readonly lines: readonly PictureLine[];
  readonly hulls: readonly Hull[];
  /** Pixels at zoom 1. */
  readonly width: number;
  readonly height: number;
}

/**
 * The calls to draw. If there are too many, only the busiest are included.
 * @param calls of the slider's whole time range, busiest first
 */
export function waysOf(calls: readonly Call[]): Way[] {
  return calls
    .filter(({ from, to }) => from !== to)
    .slice(0, MAX_LINES)
    .map(({ key, kind, from, to, points, errors, medianUs, parts }): Way => {
      const sample = `${medianUs === null ? '000×' : '0.00 ms'}${errors === 0 ? '' : ' ✘ 00 %'}`;
      // A pair gets a fixed kind, because the kind of its busiest call may change, which must not cause a redraw.
      return parts === undefined
        ? { key, kind, from, to, gossip: points.includes('gossip'), sample }
        : {
            key,
            kind: 'proposals',
            from,
            to,
            gossip: false,
            sample: errors === 0 ? '000×' : '000× ✘ 000',
            isPair: true,
          };
    })
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

/** The same participants and calls always give the same graph. With hundreds of calls, this takes half a second. */
export function networkPictureOf(participants: readonly Participant[], ways: readonly Way[]): NetworkPicture {
  const { placed, hulls } = layoutNetwork(participants);
  const names = namesOf(participants);
  const nodes = placed.map(({ participant, x, y, hull }): PictureNode => {
    const { id } = participant;
    return { id, name: names.get(id) ?? id, participant, x, y, hull };
  });
  const places = new Map(nodes.map((node) => [node.id, node]));
  const drawn = ways.toSorted((a, b) => lengthOf(a) - lengthOf(b) || (a.key < b.key ? -1 : 1));
  const edges = drawn.map(({ kind, from, to }, seq) => ({ seq, from, to, point: POINTS[kind] }));
  const labels = new Map(drawn.map(({ sample }, seq) => [seq, sample]));
  const routed = nodes.map(({ id, x, y, hull }) => ({ id, x, y, msp: hull }));
  const lines = routeEdges(routed, edges, labels).flatMap((route): PictureLine[] => {
    const way = drawn[route.seq];
    return way === undefined ? [] : [{ way, route }];
  });
  return {
    nodes,
    lines,
    hulls,
    ...graphSize(
      nodes,
      lines.map(({ route }) => route),
    ),
  };

  /** Routes the shortest lines first. They are straight, and the longer ones can bend around them. */
  function lengthOf({ from, to }: Way): number {
    const [a, b] = [places.get(from), places.get(to)];
    return a === undefined || b === undefined ? 0 : Math.hypot(a.x - b.x, a.y - b.y);
  }
}

/** The trace point to route for each kind of call. Blocks use `deliver`, because a commit would be drawn as a mark under its node. */
const POINTS: Readonly<Record<CallKind, 'endorse' | 'broadcast' | 'deliver'>> = {
  proposals: 'endorse',
  ordering: 'broadcast',
  blocks: 'deliver',
};

/** The shortest unique names. Clients that are shown as one participant are named by their number. */
export function namesOf(participants: readonly Participant[]): Map<string, string> {
  const names = displayNames(participants.filter(({ together }) => together.length === 0).map(({ id }) => id));
  for (const { id, kind, msp, together } of participants) {
    if (kind === 'organization') {
      names.set(id, `▸ ${foldName(msp ?? '')}`);
    } else if (together.length > 0) {
      names.set(id, text('countClients', { number: together.length }));
    }
  }
  return names;
}

export interface LineLook {
  /** Pixels. */
  readonly width: number;
  /** Whether the label is shown without hovering. */
  readonly labelled: boolean;
  readonly tone: ErrorTone;
  readonly label: string;
  /** Whether there were no calls in the selected time range. */
  readonly quiet: boolean;
  /** Statistics of the selected time range; null without calls. */
  readonly call: Call | null;
}
export interface NodeLook {
  readonly caption: string;
  /** The error level of the calls within a folded organisation. */
  readonly tone: ErrorTone;
  readonly quiet: boolean;
}
export interface NetworkLooks {
  /** By the call's key. */
  readonly lines: ReadonlyMap<string, LineLook>;
  /** By the node's ID. */
  readonly nodes: ReadonlyMap<string, NodeLook>;
}

/** If there are more lines, only lines with errors or under the pointer have labels. */
const MAX_LABELS = 80;
/** Enough for all pairs among six organisations and the ordering service. */
const MAX_PAIR_LABELS = 21;
const THIN = 1.2;
const WIDE = 9;
/** The maximum width of a pair's line. Many pairs are about equally busy, and that many wide lines would fill the graph. */
const WIDE_PAIR = 4;

/** The appearance of the graph in a part of its time range, to which `calls` belong. */
export function networkLooks(
  { nodes, lines }: Pick<NetworkPicture, 'nodes' | 'lines'>,
  calls: readonly Call[],
  leading: ReadonlyMap<string, readonly Leading[]>,
): NetworkLooks {
  const now = new Map(calls.map((call) => [call.key, call]));
  const most = Math.max(1, ...lines.map(({ way: { key } }) => now.get(key)?.count ?? 0));
  const isFolded = lines.some(({ way }) => way.isPair === true);
  const few = lines.filter(({ way: { key } }) => now.has(key)).length <= (isFolded ? MAX_PAIR_LABELS : MAX_LABELS);
  const busy = new Set(calls.flatMap(({ from, to }) => [from, to]));
  return {
    lines: new Map(
      lines.map(({ way: { key } }): [string, LineLook] => {
        const call = now.get(key);
        if (call === undefined) {
          return [key, { width: THIN, tone: 'none', label: '', labelled: false, quiet: true, call: null }];
        }
        // The square root keeps lines visible that have a hundredth of the busiest line's calls.
        const width = THIN + ((isFolded ? WIDE_PAIR : WIDE) - THIN) * Math.sqrt(call.count / most);
        const tone = errorTone(call);
        const labelled = few || tone !== 'none';
        return [key, { width, tone, label: labelOf(call), labelled, quiet: false, call }];
      }),
    ),
    nodes: new Map(
      nodes.map(({ id, participant }): [string, NodeLook] => {
        // Folding must not hide errors.
        const within = participant.kind === 'organization' ? now.get(pairKey(id, id)) : undefined;
        return within === undefined || within.errors === 0
          ? [id, { caption: captionOf(participant, leading.get(id)), tone: 'none', quiet: !busy.has(id) }]
          : [id, { caption: text('errorsWithin', { count: within.errors }), tone: errorTone(within), quiet: false }];
      }),
    ),
  };
}

/** The median latency, or the number of calls if it is unknown, and the share of errors. For a pair, the numbers of calls and errors. */
export function labelOf(call: Call): string {
  if (call.parts !== undefined) {
    return call.errors === 0 ? `${call.count}×` : `${call.count}× ✘ ${call.errors}`;
  }
  const size = call.medianUs === null ? `${call.count}×` : formatDuration(call.medianUs);
  return call.errors === 0 ? size : `${size} ✘ ${formatShare(call.errors, call.count)}`;
}

/** `5 peers, 30 clients`. */
export const countsText = ({ peers, clients, orderers }: Counts): string =>
  (
    [
      ['boxOrderers', orderers],
      ['boxPeers', peers],
      ['boxClients', clients],
    ] as const
  )
    .flatMap(([key, count]) => (count === 0 ? [] : text(key, { count })))
    .join(modelTexts.text('comma'));

function captionOf({ kind, together, counts }: Participant, leading: readonly Leading[] | undefined): string {
  if (counts !== undefined) {
    return countsText(counts);
  }
  const leads = (leading ?? []).filter(({ last }) => last);
  if (leads.length > 1) {
    return text('leadsChannels', { number: leads.length });
  }
  if (leads.length === 1) {
    return text('leader', { kind: text(kind) });
  }
  return text(together.length > 0 ? 'clients' : kind);
}
