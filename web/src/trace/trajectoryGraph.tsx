import { useMemo, useRef, useState } from 'react';
import { useSearchParams } from 'react-router';
import type { HealthNow } from '../shared/api/monitoring.ts';
import { FoldButtons } from '../shared/graph/foldButtons.tsx';
import { readOpen, writeOpen } from '../shared/graph/openFolds.ts';
import { GraphCanvas, type Hovered } from '../shared/graph/graphCanvas.tsx';
import { healthLook, worstHealth } from '../shared/model/health.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useWidth } from '../shared/parts/useWidth.ts';
import { PALETTES, useDark } from '../shared/theme.ts';
import { HoverCard } from './hoverCard.tsx';
import { isLarge, shownFolded } from './model/foldTrace.ts';
import { layOut, PAPER_WIDTH } from './model/graphLayout.ts';
import { graphModelOf } from './model/graphModel.ts';
import { namesOf, sentencesOf } from './model/sentences.ts';
import { reachedNodes } from './model/steps.ts';
import { measureText } from './picture/savePicture.ts';
import { traceTexts } from './texts.ts';
import { trajectoryOptions } from './trajectoryOptions.ts';
import type { SteppedViewProps } from './viewProps.ts';

/** In pixels. A higher graph is scaled down, because browsers limit the size of a canvas. */
const MAX_HEIGHT = 6000;
const MAX_WIDTH = 1500;
/** The canvas needs this much more room than the drawing to show it unscaled. */
const MARGINS = 32;
/** The width changes in steps, so that resizing the window does not redraw the graph at every pixel. */
const WIDTH_STEP = 20;

interface Props extends SteppedViewProps {
  /** Current health of the monitored nodes, by ID, not their health at the time of the transaction. */
  readonly health: ReadonlyMap<string, HealthNow>;
  /** Called when a peer or orderer is clicked. */
  readonly onNode: (id: string) => void;
}

/**
 * The graph of a trace. `graphModelOf` computes its contents. The list of sentences below it provides the same information to screen
 * readers.
 */
export function TrajectoryGraph({ trace, selected, until, onSelect, health, onNode }: Props) {
  const text = traceTexts.useText();
  const dark = useDark();
  const palette = PALETTES[dark ? 'dark' : 'light'];
  const [params] = useSearchParams();
  const put = usePutAddress();
  const open = params.get('open');
  const folded = useMemo(() => shownFolded(trace, readOpen(open)), [trace, open]);
  const model = useMemo(() => graphModelOf(trace, folded), [trace, folded]);
  const { groups } = folded;
  const box = useRef<HTMLDivElement>(null);
  const room = useWidth(box);
  const width = Math.min(MAX_WIDTH, Math.max(PAPER_WIDTH, Math.floor((room - MARGINS) / WIDTH_STEP) * WIDTH_STEP));
  const drawing = useMemo(() => layOut(model, width, measureText()), [model, width]);
  const options = useMemo(() => trajectoryOptions(drawing, palette), [drawing, palette]);
  const [hovered, setHovered] = useState<Hovered | null>(null);

  const states = useMemo(() => {
    const steps = trace.edges.map((one) => ({ seq: one.seq, ...folded.endsOf(one) }));
    const edge = steps.find((one) => one.seq === selected);
    const found: Record<string, string[]> = {};
    const touching = edge === undefined ? [] : [edge.from, edge.to];
    const reached = until === null ? null : reachedNodes(steps, until);
    for (const one of model.edges) {
      const active = hovered?.id === one.id ? ['active'] : [];
      const later = until !== null && one.edge.seq > until ? ['later'] : [];
      found[one.id] = selected !== null && one.steps.includes(selected) ? ['selected'] : [...later, ...active];
    }
    for (const node of model.nodes) {
      const state = worstHealth(node.members.flatMap((id) => health.get(id)?.health ?? []));
      const touched = touching.includes(node.id) ? ['selected'] : [];
      const later = reached === null || reached.has(node.id) ? [] : ['later'];
      found[node.id] = [...(state === undefined ? [] : [`health-${state}`]), ...later, ...touched];
    }
    return found;
  }, [model, folded, trace, selected, until, hovered?.id, health]);

  const told = [...namesOf(trace)].flatMap(([id, name]) => {
    const one = model.nodes.some(({ members }) => members.includes(id)) ? health.get(id) : undefined;
    return one === undefined ? [] : [`${name} ${healthLook(one.health).word}`];
  });
  const label = [
    text('graphLabel', { participants: model.nodes.length, calls: model.edges.length }),
    ...sentencesOf(trace).map((sentence) => sentence.text),
    ...(told.length === 0 ? [] : [text('graphHealth', { health: told.join(', ') })]),
  ].join(' ');

  const toggle = (id: string) => put({ open: writeOpen(groups, id) });
  function choose(id: string | null, element: 'node' | 'edge' | null): void {
    const node = element === 'node' ? model.nodes.find((one) => one.id === id) : undefined;
    if (node?.group !== undefined) {
      toggle(node.group);
    } else if (node !== undefined) {
      if (node.identity.kind === 'peer' || node.identity.kind === 'orderer') {
        onNode(node.identity.id);
      }
    } else {
      // Repeated clicks go through the steps of a folded edge.
      const steps = model.edges.find((edge) => edge.id === id)?.steps ?? [];
      onSelect(steps[(steps.indexOf(selected ?? -1) + 1) % Math.max(1, steps.length)] ?? null);
    }
  }
  return (
    <div ref={box}>
      {isLarge(trace) && (
        <FoldButtons
          folds={groups}
          isWhole={open === 'all'}
          onToggle={toggle}
          onAll={(all) => put({ open: all ? 'all' : null })}
        />
      )}
      <GraphCanvas
        options={options}
        // A full redraw, because another trace, size or colour scheme shares nothing with this one.
        drawing={`${trace.traceId} ${dark ? 'dark' : 'light'} ${open ?? ''} ${width} ${drawing.height}`}
        size={{ width: width + MARGINS, height: drawing.height + MARGINS }}
        minHeight={0}
        maxHeight={MAX_HEIGHT}
        label={label}
        states={states}
        onChoose={choose}
        onHover={setHovered}
      >
        {hovered !== null && hovered.id in states && (
          <HoverCard
            trace={trace}
            drawn={model.nodes.find(({ id }) => id === hovered.id)}
            hovered={hovered}
            health={health}
          />
        )}
      </GraphCanvas>
    </div>
  );
}
