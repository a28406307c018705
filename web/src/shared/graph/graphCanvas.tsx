/* oxlint-disable jsx-a11y/prefer-tag-over-role -- SVG and canvas have no such tags. */
import type { Graph, GraphOptions, IElementEvent, IPointerEvent } from '@antv/g6';
import { Button } from 'antd';
import { type CSSProperties, type ReactNode, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { useBusyWhile } from '../busy/pendingWork.ts';
import { loadedLater } from '../parts/loadedLater.tsx';
import { useWidth } from '../parts/useWidth.ts';
import { graphTexts } from './texts.ts';
import { fit, fitReadably, MIN_READABLE_ZOOM } from './viewport.ts';

const loadLibrary = async () => (await import('./graphLibrary.ts')).Graphin;
const Graphin = loadedLater(loadLibrary);
// The library loads while the page waits for its data, so text is not delayed. A failure is reported when the graph is drawn.
void loadLibrary().catch(() => {});

declare global {
  interface Window {
    /** The G6 graph on the page, for tests and debugging. It is removed when the page is closed. */
    __ftlGraph?: Graph;
  }
}

/** Pixels below the drawing, so that the zoom buttons cover nothing. */
const TOOLS_HEIGHT = 34;
/** In pixels: the width of A4 between margins of 15 mm, and a drawing's empty margin that need not be printed. */
const [PAPER_WIDTH, PAPER_SLACK] = [680, 28];

/** The hovered element. */
export interface Hovered {
  readonly id: string;
  readonly element: 'node' | 'edge';
  /** Position in the window, pixels. */
  readonly x: number;
  readonly y: number;
}

/** Changes of elements that need no full redraw, by ID. */
export type GraphData = Pick<NonNullable<GraphOptions['data']>, 'nodes' | 'edges'>;

interface Props {
  /** Options for the first drawing. */
  readonly options: GraphOptions;
  /** A new value causes a full redraw. */
  readonly drawing: string;
  /** Pixels at zoom 1. */
  readonly size: { readonly width: number; readonly height: number };
  /** Pixels. */
  readonly minHeight: number;
  readonly maxHeight: number;
  /** Text alternative for screen readers. */
  readonly label: string;
  /** Names of the states of each element. */
  readonly states: Readonly<Record<string, string[]>>;
  /** Appearance of the elements, which may change while their positions stay. */
  readonly data?: GraphData;
  /** The ID of the node to show first if the graph does not fit. The default is the top left node. */
  readonly focus?: string;
  /** Called when an element is clicked; null for the background. */
  readonly onChoose: (id: string | null, element: 'node' | 'edge' | null) => void;
  readonly onHover: (hovered: Hovered | null) => void;
  readonly children?: ReactNode;
}

/** A static graph that fits its container as long as it stays readable, with zoom buttons. The parent defines its contents. */
export function GraphCanvas(props: Props) {
  const { options, drawing, size, minHeight, maxHeight, label, states, data, focus, onChoose, onHover, children } =
    props;
  const text = graphTexts.useText();
  const [graph, setGraph] = useState<Graph | null>(null);
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  /** Number of full drawings. */
  const [ready, setReady] = useState(0);
  const [fitted, setFitted] = useState(false);
  const [isPartial, setPartial] = useState(false);
  useBusyWhile(width > 0 && !fitted);
  const zoom = width < MIN_READABLE_ZOOM * size.width ? 1 : Math.min(1, width / size.width);
  const paperZoom = Math.min(1, PAPER_WIDTH / Math.max(1, Math.min(width, size.width) - PAPER_SLACK));
  const height = Math.round(Math.min(maxHeight, Math.max(minHeight, size.height * zoom)));

  useEffect(() => {
    if (graph === null || graph.destroyed || width === 0) {
      return;
    }
    graph.resize(width, height);
    void fitReadably(graph, focus)
      .then(setPartial)
      .then(() => setFitted(true));
  }, [graph, width, height, focus]);

  const chosen = useEffectEvent(onChoose);
  const hovered = useEffectEvent(onHover);
  useEffect(() => {
    if (graph === null) {
      return undefined;
    }
    const left = () => hovered(null);
    const empty = () => chosen(null, null);
    for (const element of ['node', 'edge'] as const) {
      graph.on(`${element}:click`, ({ target }: IElementEvent) => chosen(target.id, element));
      graph.on(`${element}:pointerleave`, left);
      graph.on(`${element}:pointerenter`, ({ target, client }: IElementEvent & IPointerEvent) =>
        hovered({ id: target.id, element, x: client.x, y: client.y }),
      );
    }
    graph.on('canvas:click', empty);
    return () => {
      if (!graph.destroyed) {
        graph.off();
      }
    };
  }, [graph]);

  // A full drawing includes the appearance and states from the start, because updating an element takes as long as drawing it.
  // oxlint-disable-next-line react/exhaustive-deps -- Changes of `data` and `states` are drawn separately below.
  const whole = useMemo(() => wholeDrawing(options, data, states), [options]);

  // Draws only the changes, one after the other.
  const drawn = useRef<Drawn>({ drawing: -1, looks: new Map(), states: new Map(), last: Promise.resolve() });
  useEffect(() => {
    if (graph === null) {
      return;
    }
    if (drawn.current.drawing !== ready) {
      const { looks, states: own } = whole;
      drawn.current = { drawing: ready, looks: new Map(looks), states: new Map(own), last: Promise.resolve() };
    }
    const { looks, states: known, last } = drawn.current;
    const fresh = {
      nodes: (data?.nodes ?? []).filter((one) => changed(looks, one.id, one)),
      edges: (data?.edges ?? []).filter((one) => changed(looks, one.id ?? '', one)),
    };
    const moved = Object.fromEntries(Object.entries(states).filter(([id, own]) => changed(known, id, own)));
    drawn.current.last = drawAfter(last, graph, fresh, moved);
  }, [graph, ready, whole, data, states]);

  const scale = (factor: number) => {
    if (graph !== null && !graph.destroyed) {
      void graph.zoomBy(factor);
    }
  };
  const showWhole = () => {
    if (graph !== null) {
      void fit(graph).then(() => setPartial(false));
    }
  };
  const style = {
    height: height + TOOLS_HEIGHT,
    '--paper-zoom': paperZoom,
    '--drawn-width': `${width}px`,
  } as CSSProperties;
  return (
    <div className="graph" ref={box} style={style} data-fitted={fitted}>
      <div role="img" aria-label={label}>
        {width > 0 && (
          <Graphin
            key={drawing}
            options={whole.options}
            style={{ height }}
            onInit={(made) => {
              window['__ftlGraph'] = made;
            }}
            onReady={(made) => {
              if (made.destroyed) {
                return;
              }
              // G6 puts each canvas layer first in the tab order, although no key does anything there.
              for (const layer of box.current?.querySelectorAll('canvas') ?? []) {
                layer.tabIndex = -1;
              }
              setGraph(made);
              setReady((before) => before + 1);
            }}
            onDestroy={() => {
              delete window['__ftlGraph'];
              setGraph(null);
              onHover(null);
              setFitted(false);
            }}
          />
        )}
      </div>
      {isPartial && <p className="graph-partial">{text('partial')}</p>}
      <div className="graph-tools">
        <Button size="small" aria-label={text('zoomIn')} onClick={() => scale(1.25)}>
          +
        </Button>
        <Button size="small" aria-label={text('zoomOut')} onClick={() => scale(0.8)}>
          −
        </Button>
        <Button size="small" aria-label={text('fitToView')} onClick={showWhole}>
          {text('fit')}
        </Button>
      </div>
      {children}
    </div>
  );
}

interface Drawn {
  /** Number of the full drawing that this state belongs to. */
  readonly drawing: number;
  /** By element ID, as JSON. */
  readonly looks: Map<string, string>;
  readonly states: Map<string, string>;
  last: Promise<void>;
}

interface WholeDrawing extends Pick<Drawn, 'looks' | 'states'> {
  readonly options: GraphOptions;
}

function wholeDrawing(options: GraphOptions, data: GraphData = {}, states: Props['states']): WholeDrawing {
  const [looks, known] = [new Map<string, string>(), new Map<string, string>()];
  const finished = <Element extends { id?: string }>(
    elements: readonly Element[] = [],
    own: readonly Element[] = [],
  ) => {
    const looksById = new Map(own.map((one) => [one.id, one]));
    return elements.map((element) => {
      const [id = '', look] = [element.id, looksById.get(element.id)];
      if (look !== undefined) {
        looks.set(id, JSON.stringify(look));
      }
      known.set(id, JSON.stringify(states[id] ?? []));
      return { ...element, ...look, states: [...(states[id] ?? [])] };
    });
  };
  const { nodes, edges, ...rest } = options.data ?? {};
  return {
    options: { ...options, data: { ...rest, nodes: finished(nodes, data.nodes), edges: finished(edges, data.edges) } },
    looks,
    states: known,
  };
}

async function drawAfter(
  last: Promise<void>,
  graph: Graph,
  { nodes = [], edges = [] }: GraphData,
  states: Record<string, string[]>,
): Promise<void> {
  await last;
  if (graph.destroyed) {
    return;
  }
  if (nodes.length + edges.length > 0) {
    graph.updateData({ nodes, edges });
    await graph.draw();
  }
  if (!graph.destroyed && Object.keys(states).length > 0) {
    await graph.setElementState(states);
  }
}

/** Whether the value differs from the remembered value, which it then replaces. */
function changed(known: Map<string, string>, id: string, value: unknown): boolean {
  const text = JSON.stringify(value);
  if (known.get(id) === text) {
    return false;
  }
  known.set(id, text);
  return true;
}
