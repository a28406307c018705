import type { EdgeData, NodeData } from '@antv/g6';
import { useMemo, useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import type { WhoDidWhat } from '../../../server/dashboard/schemas.ts';
import { GraphCanvas, type Hovered } from '../shared/graph/graphCanvas.tsx';
import { STILL } from '../shared/graph/graphElements.ts';
import { PointerCard } from '../shared/graph/pointerCard.tsx';
import { boxLine, boxWidth, DRAWING_MARGIN, textBox, textShapes } from '../shared/graph/textBox.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { organizationPath, searchPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { useWidth } from '../shared/parts/useWidth.ts';
import { type Palette, PALETTES, useDark } from '../shared/theme.ts';
import { type Flow, layoutFlows } from './model/flowLayout.ts';
import { dashboardTexts } from './texts.ts';

const NO_STATES = {};
/** In pixels. A wider drawing would be scaled down on paper. */
const MAX_WIDTH = 620;
/** The pixels that a letter of a name may take, with its share of the other column and of the arrows. */
const WIDTH_PER_LETTER = 27;

const { text } = dashboardTexts;
const flowWords = ({ from, to, count }: Flow) =>
  `${text('flow', { from: userText(from), to: userText(to) })}: ${formatCount(count)}`;

/** A click on an arrow lists its transactions, and a click on a box opens the organisation. */
export function ApprovalGraph({ flows }: Pick<WhoDidWhat, 'flows'>) {
  const palette = PALETTES[useDark() ? 'dark' : 'light'];
  const navigate = useNavigate();
  const container = useRef<HTMLDivElement>(null);
  const width = Math.min(MAX_WIDTH, useWidth(container) - DRAWING_MARGIN);
  const [hovered, setHovered] = useState<Hovered | null>(null);
  const layout = useMemo(() => layoutFlows(flows), [flows]);
  const options = useMemo(
    () => ({
      ...STILL,
      data: elementsOf(layout, width, palette),
      node: { type: 'ftl-shapes' },
      edge: { type: 'ftl-shapes' },
    }),
    [layout, width, palette],
  );
  const flowOf = (id: string | null | undefined) => layout.arrows.find((arrow) => arrow.id === id)?.flow;
  const pointed = flowOf(hovered?.id);
  const spoken = layout.arrows.map(({ flow }) => flowWords(flow)).join('; ');
  return (
    <div ref={container}>
      {width > 0 && (
        <GraphCanvas
          options={options}
          drawing={`${palette.panel} ${width} ${spoken}`}
          size={{ width: width + DRAWING_MARGIN, height: layout.height + DRAWING_MARGIN }}
          minHeight={80}
          maxHeight={2000}
          label={spoken}
          states={NO_STATES}
          onHover={setHovered}
          onChoose={(id) => {
            const [flow, box] = [flowOf(id), layout.boxes.find((one) => one.id === id)];
            const path = flow ? searchPath(flow.search) : box && organizationPath(box.msp);
            if (path !== undefined) {
              void navigate(path);
            }
          }}
        >
          {hovered && pointed && <PointerCard at={hovered}>{flowWords(pointed)}</PointerCard>}
        </GraphCanvas>
      )}
    </div>
  );
}

function elementsOf({ boxes, arrows }: ReturnType<typeof layoutFlows>, width: number, palette: Palette) {
  const nameOf = (msp: string) => boxLine(msp, Math.max(6, Math.floor(width / WIDTH_PER_LETTER)));
  const roles = { from: text('signer'), to: text('approver') };
  const widthOf = (side: keyof typeof roles) =>
    boxWidth([roles[side], ...boxes.filter((box) => box.side === side).map(({ msp }) => nameOf(msp))]);
  const widths = { from: widthOf('from'), to: widthOf('to') };
  const nodes = boxes.map(({ id, msp, side, y, height }): NodeData => {
    const lines = [
      { text: nameOf(msp), fill: palette.text, isBold: true },
      { text: roles[side], fill: palette.muted },
    ];
    const x = side === 'from' ? widths.from / 2 : width - widths.to / 2;
    const frame = { fill: side === 'from' ? palette.panel : palette.grid, stroke: palette.line, lineWidth: 1 };
    return textBox({ id, x, y, size: [widths[side], height], lines, caption: roles[side], isClickable: true, frame });
  });
  const countWidth = boxWidth(arrows.map(({ flow }) => formatCount(flow.count))) - 6;
  const [left, right] = [widths.from + countWidth, width - widths.to - 2];
  const middle = (left + right) / 2;
  const edges = arrows.map(
    ({ id, flow, start, end, share }): EdgeData => ({
      id,
      source: start.id,
      target: end.id,
      style: {
        route: `M${left} ${start.y} C${middle} ${start.y} ${middle - 10} ${end.y} ${right - 8} ${end.y} L${right} ${end.y}`,
        shapes: textShapes([{ text: formatCount(flow.count), fill: palette.accent, isBold: true }], {
          x: left - countWidth / 2,
          y: start.y,
          cursor: 'pointer',
        }),
        opacity: 1,
        stroke: palette.accent,
        strokeOpacity: 0.7,
        lineWidth: 1 + 5 * share,
        endArrow: true,
        endArrowSize: 7 + 5 * share,
        increasedLineWidthForHitTesting: 8,
        cursor: 'pointer',
      },
    }),
  );
  return { nodes, edges };
}
