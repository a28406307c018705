import type { EdgeData, NodeData } from '@antv/g6';
import { useMemo } from 'react';
import type { LinkingField } from '#ledger/lineage/answers.ts';
import { guessedDescent } from '#ledger/lineage/guesses.ts';
import { GraphCanvas } from '../../shared/graph/graphCanvas.tsx';
import { STILL } from '../../shared/graph/graphElements.ts';
import { boxWidth, DRAWING_MARGIN, LINE_HEIGHT, textBox, textShapes } from '../../shared/graph/textBox.ts';
import { type Palette, PALETTES, useDark } from '../../shared/theme.ts';
import { type Folded, START } from './model/foldFans.ts';
import { type Arrow, type Box, layoutLineage } from './model/lineageLayout.ts';
import { lineageTexts } from './texts.ts';

interface Props {
  readonly folded: Folded;
  readonly fields: readonly LinkingField[];
  /** The ID of the arrow whose evidence is shown. */
  readonly chosen: string | null;
  readonly onChoose: (id: string | null) => void;
}

export function LineageGraph({ folded, fields, chosen, onChoose }: Props) {
  const text = lineageTexts.useText();
  const palette = PALETTES[useDark() ? 'dark' : 'light'];
  const { options, size, label, drawing } = useMemo(() => {
    const { boxes, arrows, width, height } = layoutLineage(folded);
    const data = {
      nodes: boxes.map((box) => nodeOf(box, palette)),
      edges: arrows.map((one) => edgeOf(one, guessedDescent(one.links, fields).length > 0, palette)),
    };
    const edge = { type: 'ftl-shapes', state: { chosen: { stroke: palette.accent, lineWidth: 3 } } };
    return {
      options: { ...STILL, data, node: { type: 'ftl-shapes' }, edge },
      size: { width: width + DRAWING_MARGIN, height: height + DRAWING_MARGIN },
      label: text('graph'),
      drawing: JSON.stringify(data),
    };
  }, [folded, fields, palette, text]);
  const states = useMemo(
    () => Object.fromEntries(folded.bundles.map(({ id }) => [id, id === chosen ? ['chosen'] : []])),
    [folded, chosen],
  );
  return (
    <GraphCanvas
      options={options}
      drawing={drawing}
      size={size}
      minHeight={110}
      maxHeight={720}
      label={label}
      states={states}
      focus={START}
      onHover={() => {}}
      onChoose={onChoose}
    />
  );
}

function nodeOf({ id, x, y, size, lines, records }: Box, palette: Palette): NodeData {
  const isStart = id === START;
  const isGone = records.every(({ exists }) => !exists);
  const inkOf = (row: number) => (isStart ? palette.panel : row === 0 && !isGone ? palette.text : palette.muted);
  return textBox({
    id,
    x,
    y,
    size,
    lines: lines.map((text, row) => ({ text, fill: inkOf(row), isBold: row === 0 })),
    caption: lines.slice(1).join(', '),
    isClickable: !isStart,
    frame: {
      fill: isStart ? palette.accent : palette.panel,
      stroke: isStart ? palette.accent : isGone ? palette.line : palette.muted,
      lineWidth: records.length > 1 ? 3 : 1,
      ...(isGone && !isStart && { lineDash: [4, 3] }),
    },
  });
}

function edgeOf(
  { id, from, to, path, labelAt: [x, y], amount, step }: Arrow,
  isGuessed: boolean,
  palette: Palette,
): EdgeData {
  const lines = [
    { text: amount, fill: palette.text, isBold: true },
    { text: step, fill: palette.muted },
  ].filter(({ text }) => text !== '');
  const [width, height] = [boxWidth([amount, step]) - 12, lines.length * LINE_HEIGHT];
  const cursor = 'pointer';
  const ground = { x: x - width / 2, y: y - height / 2, width, height, fill: palette.panel, radius: 4, cursor };
  return {
    id,
    source: from,
    target: to,
    data: { amount, step, labelAt: [x, y] },
    style: {
      route: path,
      shapes: lines.length === 0 ? [] : [ground, ...textShapes(lines, { x, y, cursor })],
      opacity: 1,
      stroke: palette.line,
      lineWidth: 1.5,
      ...(isGuessed && { lineDash: [6, 4] }),
      increasedLineWidthForHitTesting: 14,
      endArrow: true,
      endArrowSize: 7,
      cursor,
    },
  };
}
