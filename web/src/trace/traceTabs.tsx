import { Tabs } from 'antd';
import { useContext } from 'react';
import { isHidden } from '../shared/model/hidden.ts';
import { RawLogs } from '../shared/logs/rawLogs.tsx';
import { completenessOf } from '../shared/model/completeness.ts';
import { commonName } from '../shared/model/names.ts';
import { codeLook, type Outcome } from '../shared/model/outcome.ts';
import { formatDateTime, formatDuration } from '../shared/model/time.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { OpenedFile } from '../shared/traceFile/openedFile.ts';
import { type Arrival, arrivalsOf, methodWords } from './model/blockPath.ts';
import { keysOf } from './model/keysOf.ts';
import { namesOf } from './model/sentences.ts';
import { ReadWriteSets } from './readWriteSets.tsx';
import { Records } from './records.tsx';
import { queryTexts, RichQueries } from './richQueries.tsx';
import { traceTexts } from './texts.ts';
import { TraceMetrics } from './traceMetrics.tsx';
import type { ViewProps } from './viewProps.ts';

export const TABS = ['commits', 'rwset', 'queries', 'records', 'metrics'] as const;
export type TabName = (typeof TABS)[number];

interface Props extends ViewProps {
  readonly tab: TabName;
  readonly onTab: (tab: TabName) => void;
}

/** The tabs below the graph: commits, read-write set, rich queries, records, and node metrics. The raw logs follow. */
export function TraceTabs({ trace, selected, onSelect, tab, onTab }: Props) {
  const text = traceTexts.useText();
  const file = useContext(OpenedFile);
  const queryText = queryTexts.useText();
  const { richQueries = [] } = trace;
  const isAbsent = tab === 'metrics' ? file !== null : tab === 'queries' && richQueries.length === 0;
  const keys = trace.readWriteSets
    .map(keysOf)
    .reduce((sum, { reads, writes }) => sum + reads.length + writes.length, 0);
  return (
    <>
      <section className="panel tabs" aria-label={text('details')}>
        <Tabs
          destroyOnHidden
          activeKey={isAbsent ? 'commits' : tab}
          onChange={(key) => onTab(key as TabName)}
          items={[
            {
              key: 'commits',
              label: text('tabCommits'),
              children: <CommitTable trace={trace} selected={selected} onSelect={onSelect} />,
            },
            {
              key: 'rwset',
              label: isHidden(trace, 'readWriteSets') ? text('tabRwsetHidden') : text('tabRwset', { count: keys }),
              children: <ReadWriteSets trace={trace} />,
            },
            ...(richQueries.length > 0
              ? [
                  {
                    key: 'queries',
                    label: queryText('tab', { count: richQueries.length }),
                    children: <RichQueries queries={richQueries} />,
                  },
                ]
              : []),
            {
              key: 'records',
              label: text('tabRecords', { count: trace.recordCount }),
              children: <Records trace={trace} selected={selected} onSelect={onSelect} />,
            },
            // A file contains no metrics, and the metrics of this FTL's nodes are unrelated to it.
            ...(file === null
              ? [{ key: 'metrics', label: text('tabMetrics'), children: <TraceMetrics trace={trace} /> }]
              : []),
          ]}
        />
      </section>
      {file === null && <RawLogs txId={trace.txId} channel={trace.channel || '-'} />}
    </>
  );
}

/** For a peer that committed the block, but whose records do not mention this transaction. */
const codeUnknown = (): Outcome => ({
  state: 'unknown',
  tone: 'unknown',
  symbol: '?',
  label: traceTexts.text('codeUnknown'),
  plain: traceTexts.text('codeUnknownPlain'),
});

function CommitTable({ trace, selected, onSelect }: ViewProps) {
  const text = traceTexts.useText();
  const names = namesOf(trace);
  const edges = new Map(trace.edges.filter((edge) => edge.point === 'commit').map((edge) => [edge.to, edge.seq]));
  const name = (id: string) => names.get(id) ?? commonName(id);
  const { lacking, plain } = completenessOf(trace);
  const arrivals = arrivalsOf(trace);
  if (trace.commits.length + trace.missing.length + trace.unobserved.length === 0) {
    return <p className="muted pad">{plain}</p>;
  }
  return (
    <div className="commit-table">
      <table className="trace-table">
        <thead>
          <tr>
            <th scope="col">{text('columnPeer')}</th>
            <th scope="col">{text('columnResult')}</th>
            <th scope="col">{text('columnFrom')}</th>
            <th scope="col">{text('columnAt')}</th>
            <th scope="col" className="number">
              {text('columnBehind')}
            </th>
            <th scope="col">{text('columnHash')}</th>
          </tr>
        </thead>
        <tbody>
          {trace.commits.map((commit) => {
            const seq = edges.get(commit.peer);
            const outcome = commit.code === null ? codeUnknown() : codeLook(commit.code);
            return (
              <tr
                key={`${commit.peer} ${commit.at}`}
                className={seq !== undefined && seq === selected ? 'selected' : ''}
              >
                <th scope="row" title={commit.peer}>
                  {seq === undefined ? (
                    name(commit.peer)
                  ) : (
                    <button type="button" className="linkish" onClick={() => onSelect(seq === selected ? null : seq)}>
                      {name(commit.peer)}
                    </button>
                  )}
                </th>
                <td className={`${outcome.tone}-text`} title={outcome.plain}>
                  {outcome.symbol} {outcome.label}
                  {commit.role !== undefined && <span className="muted"> {text(`role_${commit.role}`)}</span>}
                </td>
                <BlockSource arrival={arrivals.get(commit.peer)} duplicates={commit.duplicates ?? 0} nameOf={name} />
                <td title={commit.rawAt ? text('originalTime', { time: formatDateTime(commit.rawAt) }) : ''}>
                  {commit.at === null ? text('timeUnknown') : formatDateTime(commit.at)}
                  {commit.rawAt && <span className="muted">{text('corrected')}</span>}
                </td>
                <td className="number">
                  {commit.delayUs === null
                    ? text('unknown')
                    : commit.delayUs === 0
                      ? text('firstCommit')
                      : `+${formatDuration(commit.delayUs)}`}
                  {commit.catchUp === true && (
                    <span className="muted" title={text('catchUpPlain')}>
                      {' '}
                      {text('catchUp')}
                    </span>
                  )}
                </td>
                <td className="mono muted" title={commit.commitHash}>
                  {commit.commitHash ? `${commit.commitHash.slice(0, 16)}…` : ''}
                </td>
              </tr>
            );
          })}
          {trace.missing.map((peer) => (
            <tr key={peer} className={lacking ? 'missing' : ''}>
              <th scope="row">
                <NodeLink id={peer}>{name(peer)}</NodeLink>
              </th>
              <td colSpan={5}>{text(lacking ? 'peerHasNot' : 'peerHasNotYet')}</td>
            </tr>
          ))}
          {trace.unobserved.map((peer) => (
            <tr key={peer} className="unobserved">
              <th scope="row">
                <NodeLink id={peer}>{name(peer)}</NodeLink>
              </th>
              <td colSpan={5}>{text('unobserved')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface Source {
  readonly arrival: Arrival | undefined;
  readonly duplicates: number;
  readonly nameOf: (id: string) => string;
}

function BlockSource({ arrival, duplicates, nameOf }: Source) {
  const text = traceTexts.useText();
  const from = arrival?.from ?? null;
  if (arrival === undefined || from === null) {
    return (
      <td className="muted" title={text('sourceUnknown')}>
        {text('unknown')}
      </td>
    );
  }
  const details = [
    arrival.method === null ? '' : methodWords(arrival.method),
    arrival.hops === null || arrival.hops === 1 ? '' : text('hops', { count: arrival.hops }),
    duplicates === 0 ? '' : text('copies', { count: duplicates }),
  ].filter((detail) => detail !== '');
  return (
    <td title={from}>
      {nameOf(from)} <span className="muted">{details.join(', ')}</span>
    </td>
  );
}
