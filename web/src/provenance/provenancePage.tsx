import { useQueries } from '@tanstack/react-query';
import { Button, Skeleton } from 'antd';
import { useMemo } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import type { Direction } from '../../../trace/keys/provenance.ts';
import { type ApiError, ask, tracePath } from '../shared/api/client.ts';
import { GraphCanvas } from '../shared/graph/graphCanvas.tsx';
import { shortTxId } from '../shared/model/names.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { TransactionLink, TransactionOutcome } from '../shared/parts/keyTransaction.tsx';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { PALETTES, useDark } from '../shared/theme.ts';
import { flowOptions } from './flowOptions.ts';
import { type Flow, flowOf, type FlowNode, MAX_NODES } from './model/flow.ts';
import { StepTable } from './stepTable.tsx';
import { provenanceTexts } from './texts.ts';
import '../shared/graph/graph.css';
import './provenance.css';

const DIRECTIONS = ['sources', 'readers'] as const satisfies readonly Direction[];
/** The limit per direction. The IDs of followed transactions are in the URL, whose length is limited. */
const MAX_FOLLOWED = 25;
const NO_STATES = {};

/** `/provenance/:channel/:txId?sources=ID,ID&readers=ID`: the parameters name the transactions that are followed further. */
export function ProvenancePage() {
  const text = provenanceTexts.useText();
  const { channel = '', txId = '' } = useParams();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const followed = (direction: Direction) =>
    [...new Set((params.get(direction) ?? '').split(','))]
      .filter((id) => id !== '' && id !== txId)
      .slice(0, MAX_FOLLOWED);
  const asked = DIRECTIONS.flatMap((direction) =>
    [txId, ...followed(direction)].map((id) => ({ txId: id, channel, direction })),
  );
  const { steps, isLoading, failed } = useQueries({
    queries: asked.map((input) => ({
      queryKey: ['provenance', input],
      queryFn: ({ signal }: { readonly signal: AbortSignal }) => ask('getProvenance', input, signal),
    })),
    combine: (results) => ({
      steps: results.map(({ data }) => data),
      isLoading: results.some(({ isPending }) => isPending),
      failed: results.find(({ isError }) => isError),
    }),
  });
  const first = steps[0]?.transaction;
  const flow = useMemo(
    () =>
      first &&
      flowOf(
        first,
        steps.flatMap((step) => step ?? []),
      ),
    [first, steps],
  );
  usePageTitle(text('pageTitle', { id: shortTxId(txId) }));
  const failure = failed && { error: failed.error as ApiError, onRetry: () => void failed.refetch() };
  if (first === undefined || flow === undefined) {
    return failure === undefined ? (
      <Skeleton active className="panel pad" paragraph={{ rows: 8 }} />
    ) : (
      <ErrorNotice {...failure}>
        <Link to={tracePath(channel, txId)}>{text('toTrace')}</Link>
      </ErrorNotice>
    );
  }
  const follow = (direction: Direction, ids: readonly string[]) =>
    put({ [direction]: ids.slice(0, MAX_FOLLOWED).join(',') || null });
  const toggle = ({ transaction: { txId: id }, direction }: FlowNode) => {
    if (direction !== null) {
      const open = followed(direction);
      follow(direction, open.includes(id) ? open.filter((other) => other !== id) : [...open, id]);
    }
  };
  const closed = (direction: Direction) =>
    flow.nodes
      .filter((node) => node.direction === direction && node.state === 'closed')
      .map(({ transaction }) => transaction.txId);
  const isFull = DIRECTIONS.some((direction) => followed(direction).length >= MAX_FOLLOWED);
  return (
    <div className="stack" aria-busy={isLoading}>
      <section className="panel">
        <div className="header-line pad">
          <h1>{text('title')}</h1>
          <span className="what">
            <TransactionLink channel={channel} of={first} /> · {text('block', { block: first.block })}
          </span>
          <TransactionOutcome of={first} />
          <span className="actions provenance-actions">
            {DIRECTIONS.map((direction) => (
              <Button
                key={direction}
                disabled={closed(direction).length === 0}
                onClick={() => follow(direction, [...new Set([...followed(direction), ...closed(direction)])])}
              >
                {text(`step_${direction}`)}
              </Button>
            ))}
          </span>
        </div>
        <p className="muted provenance-note">{text('help')}</p>
        {(isFull || flow.omitted > 0) && (
          <p className="warn-text provenance-note">{text('full', { nodes: MAX_NODES, followed: MAX_FOLLOWED })}</p>
        )}
        {flow.unknownWriters > 0 && (
          <p className="warn-text provenance-note">{text('unknownWriters', { count: flow.unknownWriters })}</p>
        )}
        <FlowGraph flow={flow} onToggle={toggle} />
      </section>
      {failure !== undefined && <InlineError {...failure} />}
      {DIRECTIONS.map((direction) => (
        <StepTable key={direction} flow={flow} direction={direction} onToggle={toggle} />
      ))}
    </div>
  );
}

/** The graph scrolls instead of shrinking, so that a long chain stays readable. */
function FlowGraph({ flow, onToggle }: { readonly flow: Flow; readonly onToggle: (node: FlowNode) => void }) {
  const text = provenanceTexts.useText();
  const dark = useDark();
  const { options, size } = useMemo(() => flowOptions(flow, PALETTES[dark ? 'dark' : 'light']), [flow, dark]);
  return (
    <div className="table-scroll">
      <div style={{ minWidth: size.width }}>
        <GraphCanvas
          options={options}
          drawing={`${dark} ${flow.nodes.map(({ transaction, state }) => transaction.txId + state).join(' ')}`}
          size={size}
          minHeight={size.height}
          maxHeight={size.height}
          label={text('graph', { count: flow.nodes.length })}
          states={NO_STATES}
          onChoose={(id) => flow.nodes.filter(({ transaction }) => transaction.txId === id).forEach(onToggle)}
          onHover={() => {}}
        />
      </div>
    </div>
  );
}
