import type { EdgeData, GraphOptions, NodeData } from '@antv/g6';
import { namedKeyLabel } from '#ledger/names/withNames.ts';
import { FONT, STILL } from '../shared/graph/graphElements.ts';
import { shortened } from '../shared/graph/textWidth.ts';
import { displayNames, shortTxId } from '../shared/model/names.ts';
import { userText } from '../shared/model/userText.ts';
import type { Palette } from '../shared/theme.ts';
import type { Flow, FlowEdge, FlowNode } from './model/flow.ts';
import { provenanceTexts } from './texts.ts';

/** Pixels. */
const BOX = [168, 66] as const;
const COLUMN = 296;
const ROW = 86;
const MARGIN = 24;
/** An edge that skips a column bends by this much, to avoid the boxes in that column. */
const BEND = 66;

type Point = readonly [x: number, y: number];

export interface Drawing {
  readonly options: GraphOptions;
  readonly size: { readonly width: number; readonly height: number };
}

/** Transactions in columns from the earlier to the later ones, and a line from each writer to its readers. */
export function flowOptions({ nodes, edges }: Flow, palette: Palette): Drawing {
  const columns = Map.groupBy(nodes, ({ column }) => column);
  const places = new Map<string, Point>(
    [...columns].flatMap(([column, own]) =>
      own.map(
        ({ transaction }, row) => [transaction.txId, [column * COLUMN, (row - (own.length - 1) / 2) * ROW]] as const,
      ),
    ),
  );
  const placeOf = (txId: string): Point => places.get(txId) ?? [0, 0];
  const names = displayNames(nodes.flatMap(({ transaction }) => transaction.creator ?? []));
  const rows = Math.max(...[...columns.values()].map(({ length }) => length));
  const readers = new Set(
    nodes.filter(({ direction }) => direction === 'readers').map(({ transaction }) => transaction.txId),
  );
  return {
    options: {
      ...STILL,
      data: {
        nodes: nodes.map((node) => nodeData(node, placeOf(node.transaction.txId), names, palette)),
        edges: edges.map((edge) =>
          edgeData(edge, [placeOf(edge.writer), placeOf(edge.reader)], readers.has(edge.reader), palette),
        ),
      },
      node: { type: 'rect' },
      edge: { type: 'ftl-route' },
    },
    size: { width: (columns.size - 1) * COLUMN + BOX[0] + 2 * MARGIN + 16, height: rows * ROW + 2 * MARGIN + BEND / 2 },
  };
}

function nodeData(node: FlowNode, [x, y]: Point, names: ReadonlyMap<string, string>, palette: Palette): NodeData {
  const { text } = provenanceTexts;
  const { transaction, direction, state } = node;
  const { txId, creator, code, block } = transaction;
  const called = userText(transaction.function ?? transaction.chaincode ?? shortTxId(txId));
  const outcome = code === 'VALID' ? '' : ` · ${text(code === null ? 'validityUnknown' : 'invalid')}`;
  const colour = code === 'VALID' ? palette.text : code === null ? palette.unknown : palette.bad;
  const sign = {
    text: state === 'closed' ? '+' : '−',
    placement: direction === 'sources' ? ('left-top' as const) : ('right-top' as const),
    fill: palette.panel,
    fontSize: 14,
    fontWeight: 700,
    fontFamily: FONT,
    padding: [0, 6, 0, 6],
    backgroundFill: state === 'closed' ? palette.accent : palette.unknown,
    cursor: 'pointer' as const,
  };
  return {
    id: txId,
    data: { state, direction },
    style: {
      x,
      y,
      zIndex: 3,
      size: [...BOX],
      radius: 8,
      fill: direction === null ? palette.highlight : palette.panel,
      stroke: direction === null ? palette.accent : code === 'VALID' ? palette.line : colour,
      lineWidth: direction === null ? 3 : 1.5,
      lineDash: code === 'VALID' ? 0 : [5, 4],
      cursor: 'pointer',
      icon: true,
      iconText: shortened(called, 20),
      iconFill: colour,
      iconFontSize: 13,
      iconFontWeight: 600,
      iconFontFamily: FONT,
      iconY: -18,
      labelText: `${shortened(names.get(creator ?? '') ?? text('unknown'), 22)}\n${text('block', { block })}${outcome}`,
      labelFill: palette.muted,
      labelFontSize: 12,
      labelLineHeight: 16,
      labelFontFamily: FONT,
      labelPlacement: 'center',
      labelOffsetY: 10,
      labelCursor: 'pointer',
      badges: direction === null || state === 'ended' ? [] : [sign],
    },
  };
}

/** Keeps the end too, because keys often differ only there, like the coins of one transaction. */
function shortKey(key: string, most: number): string {
  return shortened(key, most) === key ? key : shortened(key, most - 3) + Array.from(key).slice(-2).join('');
}

/** The label is placed near the end where a transaction's lines fan out. */
function edgeData(
  { writer, reader, links }: FlowEdge,
  [from, to]: readonly [Point, Point],
  isOnward: boolean,
  palette: Palette,
): EdgeData {
  const [start, end] = [
    [from[0] + BOX[0] / 2, from[1]],
    [to[0] - BOX[0] / 2, to[1]],
  ] as const;
  const reach = Math.min(COLUMN - BOX[0], end[0] - start[0]) / 2;
  const bend = to[0] - from[0] > COLUMN ? BEND : 0;
  const more = links.length > 1 ? ` +${links.length - 1}` : '';
  return {
    id: `${writer} ${reader}`,
    source: writer,
    target: reader,
    style: {
      routeStart: start,
      routeControl1: [start[0] + reach, start[1] - bend],
      routeControl2: [end[0] - reach, end[1] - bend],
      routeEnd: end,
      stroke: palette.muted,
      lineWidth: 1.5,
      endArrow: true,
      labelText: shortKey(userText(namedKeyLabel(links[0]?.key ?? '')), more === '' ? 13 : 9) + more,
      labelFill: palette.text,
      labelFontSize: 12,
      labelFontFamily: FONT,
      labelAutoRotate: false,
      labelPlacement: bend > 0 || from[1] === to[1] ? 0.5 : isOnward ? 0.62 : 0.38,
      labelOffsetX: 0,
      labelTextAlign: 'center',
      labelBackground: true,
      labelBackgroundFill: palette.panel,
      labelBackgroundOpacity: 1,
      labelPadding: [1, 4, 1, 4],
    },
  };
}
