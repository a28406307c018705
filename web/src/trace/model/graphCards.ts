import { type Area, LINE_HEIGHT, type Measure, type RectShape, type Shape, TextFlow } from '../picture/shapes.ts';
import type { ModelEdge, ModelNode } from './graphModel.ts';
import type { StageHead } from './stageHeads.ts';

/** Between a card's border and its texts, in pixels. */
export const PADDING = 8;
const METER_HEIGHT = 6;

type Place = Omit<Area, 'height'>;

/** A call's number and label. They are in the callee's card, where the call's line ends. */
export interface Label extends ModelEdge {
  readonly frame: RectShape;
  readonly shapes: readonly Shape[];
}
export interface Card extends ModelNode {
  readonly frame: RectShape;
  readonly shapes: readonly Shape[];
  readonly labels: readonly Label[];
}

/** A node's name and caption, and below them the calls that it received. */
export function cardOf(node: ModelNode, calls: readonly ModelEdge[], { x, y, width }: Place, measure: Measure): Card {
  const { name, caption, tone, isHollow, stage } = node;
  const title = new TextFlow(x + PADDING, y + 4, width - 2 * PADDING, measure)
    .write(name, { weight: 600 })
    .writeBeside(caption, { fill: tone ?? 'muted', weight: tone === undefined ? 400 : 600 });
  let bottom = title.y;
  const labels = calls.map((call) => {
    const label = labelOf(call, { x: x + PADDING / 2, y: bottom, width: width - PADDING }, measure);
    bottom += label.frame.height;
    return label;
  });
  const hasFailed = calls.some((call) => call.tone === 'bad');
  const stroke = tone ?? (hasFailed ? 'bad' : calls.some((call) => call.isSlow) ? 'warn' : 'line');
  const look = { fill: 'panel', stroke, radius: stage === 'client' ? 13 : 6, dashes: isHollow ? [5, 4] : [0] } as const;
  return { ...node, frame: { x, y, width, height: bottom + 4 - y, ...look }, shapes: title.shapes, labels };
}

function labelOf(call: ModelEdge, { x, y, width }: Place, measure: Measure): Label {
  const { edge, tone, label, isSlow } = call;
  const digits = Math.ceil(measure(String(edge.seq), 12, 600));
  const badge: RectShape = { x: x + 4, y: y + 1, width: digits + 8, height: LINE_HEIGHT - 2, radius: 8, fill: tone };
  const number = new TextFlow(badge.x + 4, y, width, measure).write(String(edge.seq), { fill: 'panel', weight: 600 });
  const indent = badge.width + 9;
  const font = { fill: tone === 'bad' ? 'bad' : isSlow ? 'warn' : 'text', weight: isSlow ? 600 : 400 } as const;
  const words = new TextFlow(x + indent, y, width - indent, measure).write(label, font);
  const frame: RectShape = { x, y, width, height: words.y - y, radius: 4, fill: 'accent', tint: 0 };
  return { ...call, frame, shapes: [badge, ...number.shapes, ...words.shapes] };
}

/** The headings of the columns, each with a bar that shows its share of the time. */
export function headShapes(
  heads: readonly StageHead[],
  columns: readonly Omit<Place, 'y'>[],
  measure: Measure,
): Shape[] {
  const titles = heads.map(({ title, duration, tone }, index) => {
    const font = { size: 14, weight: 600, fill: tone ?? 'text' } as const;
    return new TextFlow(columns[index]!.x, 0, columns[index]!.width, measure)
      .write(title, font)
      .writeBeside(duration, font);
  });
  const y = Math.max(...titles.map((title) => title.y)) + 3;
  return heads.flatMap(({ share, note, tone }, index) => {
    const { x, width } = columns[index]!;
    const meter: RectShape = { x, y, width, height: METER_HEIGHT, radius: 3, fill: tone ?? 'muted' };
    const below = new TextFlow(x, y + METER_HEIGHT + 2, width, measure).write(note, {
      fill: meter.fill,
      weight: tone === undefined ? 400 : 600,
    });
    const bars: Shape[] =
      share === null
        ? [{ ...meter, y: y + 2, height: 1, radius: 0, tint: 0.4 }]
        : [
            { ...meter, tint: 0.18 },
            { ...meter, width: Math.max(METER_HEIGHT, Math.round(width * share)) },
          ];
    return bars.concat(titles[index]!.shapes, below.shapes);
  });
}
