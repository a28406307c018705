import { useMemo, useState } from 'react';
import { useSearchParams } from 'react-router';
import type { HealthNow } from '../shared/api/monitoring.ts';
import { FoldButtons } from '../shared/graph/foldButtons.tsx';
import { readOpen, writeOpen } from '../shared/graph/openFolds.ts';
import { GraphCanvas, type Hovered } from '../shared/graph/graphCanvas.tsx';
import { healthState, isNode } from '../shared/graph/graphElements.ts';
import { healthLook, worstHealth } from '../shared/model/health.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { PALETTES, useDark } from '../shared/theme.ts';
import { HoverCard } from './hoverCard.tsx';
import { isLarge, shownFolded } from './model/foldTrace.ts';
import { graphModelOf } from './model/graphModel.ts';
import { namesOf, sentencesOf } from './model/sentences.ts';
import { reachedNodes } from './model/steps.ts';
import { traceTexts } from './texts.ts';
import { trajectoryOptions } from './trajectoryOptions.ts';
import type { SteppedViewProps } from './viewProps.ts';

/** The maximum height in pixels. Up to it, the page scrolls and labels keep their size. A higher graph is scaled down. */
const MAX_HEIGHT = 2400;

interface Props extends SteppedViewProps {
  /** Current health of the monitored nodes, by ID, not their health at the time of the transaction. */
  readonly health: ReadonlyMap<string, HealthNow>;
  /** Called when a peer or orderer is clicked. */
  readonly onNode: (id: string) => void;
}

/**
 * The graph of a trace. `graphModelOf` computes its contents. The list of sentences next to it provides the same information to screen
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
  const groups = folded?.groups ?? [];
  const options = useMemo(() => trajectoryOptions(model, palette), [model, palette]);
  const [hovered, setHovered] = useState<Hovered | null>(null);

  const states = useMemo(() => {
    const steps = trace.edges.map((one) => ({
      seq: one.seq,
      ...(folded?.endsOf(one) ?? { from: one.from, to: one.to }),
    }));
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
      found[node.id] = [...(state === undefined ? [] : [healthState(state)]), ...later, ...touched];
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
      if (isNode(node.identity.kind)) {
        onNode(node.identity.id);
      }
    } else {
      // Repeated clicks go through the steps of a folded edge.
      const steps = model.edges.find((edge) => edge.id === id)?.steps ?? [];
      onSelect(steps[(steps.indexOf(selected ?? -1) + 1) % Math.max(1, steps.length)] ?? null);
    }
  }
  return (
    <>
      {isLarge(trace) && (
        <FoldButtons
          folds={groups}
          isWhole={folded === null}
          onToggle={toggle}
          onAll={(all) => put({ open: all ? 'all' : null })}
        />
      )}
      <GraphCanvas
        options={options}
        // A full redraw, because another trace or colour scheme shares nothing with this one.
        drawing={`${trace.traceId} ${dark ? 'dark' : 'light'} ${open ?? ''}`}
        size={model}
        minHeight={260}
        maxHeight={MAX_HEIGHT}
        label={label}
        states={states}
        onChoose={choose}
        onHover={setHovered}
      >
        {hovered !== null && (
          <HoverCard
            trace={trace}
            drawn={model.nodes.find(({ id }) => id === hovered.id)}
            hovered={hovered}
            health={health}
          />
        )}
      </GraphCanvas>
    </>
  );
}
