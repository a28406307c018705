import { queryOptions, useQueries } from '@tanstack/react-query';
import { Button, Input, Skeleton } from 'antd';
import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { useApi } from '../shared/api/useApi.ts';
import { modelTexts } from '../shared/model/texts.ts';
import { unassignedUs } from '#trace/figures.ts';
import { DAY_MS } from '../../../base/timeUnits.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import { traceRef } from '../shared/api/inputs.ts';
import type { Trace } from '../shared/api/types.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { outcomeOf } from '../shared/model/outcome.ts';
import { readPasted } from '../shared/model/pasted.ts';
import { displayNames, shortTxId } from '../shared/model/names.ts';
import { formatDateTime, formatDuration, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError, PendingPart } from '../shared/parts/inlineError.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import {
  calledOf,
  differs,
  durationOf,
  endedEarly,
  firstDifference,
  isStage,
  isTimed,
  MIN_TRANSACTIONS,
  ROWS,
  type RowName,
  speedOf,
  STAGES,
  valueOf,
} from './model/comparison.ts';
import { compareTexts } from './texts.ts';
import './compare.css';

const MAX_COMPARED = 6;

/** `mychannel/<id>`, or an ID alone. */
function splitRef(ref: string): { readonly channel: string | undefined; readonly txId: string } {
  const slash = ref.lastIndexOf('/');
  return slash < 0 ? { channel: undefined, txId: ref } : { channel: ref.slice(0, slash), txId: ref.slice(slash + 1) };
}

const isOf = ({ channel, txId }: Trace, data: Trace | undefined) => data?.txId === txId && data.channel === channel;

/** `/compare?tx=mychannel/<id>&tx=…`: shows transactions side by side, and compares each with other calls of its function. */
export function ComparePage() {
  const text = compareTexts.useText();
  const [params, setParams] = useSearchParams();
  const refs = params.getAll('tx').slice(0, MAX_COMPARED);
  usePageTitle(`FTL: ${text('title')}`);
  const answers = useQueries({
    queries: refs.map((ref) => {
      const { channel, txId } = splitRef(ref);
      return queryOptions<Trace, ApiError>({
        queryKey: ['trace', channel ?? null, txId, false],
        queryFn: ({ signal }) => ask('getTrace', traceRef(txId, channel), signal),
      });
    }),
  });
  const put = (next: readonly string[]) =>
    setParams(new URLSearchParams(next.map((ref) => ['tx', ref])), { preventScrollReset: true });
  const add = (ref: string) => put([...refs.filter((one) => one !== ref), ref]);
  // Remove duplicates, because the URL can name one transaction in several ways.
  const traces = [
    ...new Map(
      answers.flatMap(({ data }) => (data === undefined ? [] : [[`${data.channel}/${data.txId}`, data]])),
    ).values(),
  ];
  const [first] = traces;
  return (
    <div className="stack compare-page">
      <section className="panel pad page-head">
        <h1>{text('title')}</h1>
        {refs.length < MAX_COMPARED ? (
          <AddForm onAdd={add} />
        ) : (
          <p className="hint">{text('most', { count: MAX_COMPARED })}</p>
        )}
        {refs.length === 1 && first !== undefined && <Similar to={first} onAdd={add} />}
        {refs.length === 0 && <p className="hint">{text('empty')}</p>}
      </section>
      {answers.map(
        ({ error, refetch }, index) =>
          error !== null && (
            <div key={refs[index]} className="compare-error">
              <InlineError error={error} rest={refs[index] ?? ''} onRetry={() => void refetch()} />
              <Button size="small" onClick={() => put(refs.filter((_, at) => at !== index))}>
                {text('remove', { id: shortTxId(splitRef(refs[index] ?? '').txId) })}
              </Button>
            </div>
          ),
      )}
      {answers.some(({ isPending }) => isPending) && <Skeleton active className="panel pad" paragraph={{ rows: 8 }} />}
      {traces.length > 0 && (
        <>
          <Difference traces={traces} />
          <Table traces={traces} onRemove={(trace) => put(refs.filter((_, at) => !isOf(trace, answers[at]?.data)))} />
          <Panel title={text('speed')} className="pad">
            {traces.map((trace) => (
              <SpeedOf key={`${trace.channel} ${trace.txId}`} trace={trace} />
            ))}
          </Panel>
        </>
      )}
    </div>
  );
}

function AddForm({ onAdd }: { readonly onAdd: (ref: string) => void }) {
  const text = compareTexts.useText();
  const [typed, setTyped] = useState('');
  const submit = () => {
    const { txIds, shortIds } = readPasted(typed);
    const id = txIds[0] ?? shortIds[0]?.start ?? typed.trim();
    if (id !== '') {
      onAdd(id);
      setTyped('');
    }
  };
  return (
    <PlainForm className="compare-add" onSubmit={submit}>
      <Input
        aria-label={text('add')}
        placeholder={text('addHint')}
        value={typed}
        maxLength={512}
        onChange={({ target }) => setTyped(target.value)}
      />
      <Button htmlType="submit">{text('addButton')}</Button>
    </PlainForm>
  );
}

/** Offers a valid transaction of the same function, the usual counterpart of a failed or slow one. */
function Similar({ to, onAdd }: { readonly to: Trace; readonly onAdd: (ref: string) => void }) {
  const text = compareTexts.useText();
  const { channel, chaincode, function: name } = to;
  const found = useApi(
    ['similar', channel, chaincode, name],
    'searchTraces',
    {
      channel,
      state: 'valid',
      limit: 2,
      chaincode: chaincode ?? '',
      ...(name === null ? {} : { function: name }),
    },
    { enabled: chaincode !== null && channel !== '' },
  );
  const other = found.data?.items.find(({ txId }) => txId !== to.txId);
  const called = calledOf(to);
  return other === undefined || called === null ? null : (
    <p>
      <Button type="link" onClick={() => onAdd(`${other.channel}/${other.txId}`)}>
        {text('similar', { called: userText(called) })}
      </Button>
    </p>
  );
}

function Difference({ traces }: { readonly traces: readonly Trace[] }) {
  const text = compareTexts.useText();
  if (traces.length < 2) {
    return null;
  }
  const row = firstDifference(traces);
  if (row === null) {
    return <p className="panel pad compare-difference">{text('same')}</p>;
  }
  const values = [...new Set(traces.map((trace) => wordOf(trace, row)))].join(text('versus'));
  return (
    <p className="panel pad compare-difference">
      {text('firstDifference', { what: text('differs', { name: text(row), values }) })}
    </p>
  );
}

function wordOf(trace: Trace, row: RowName): string {
  const { text } = compareTexts;
  if (isStage(row)) {
    const us = durationOf(trace, row);
    const isSkipped = endedEarly(trace) && row !== 'endorse' && row !== 'total';
    return us === null ? text(isSkipped ? 'skipped' : 'unknown') : formatDuration(us);
  }
  if (row === 'outcome') {
    return outcomeOf(trace).label;
  }
  if (row === 'findings') {
    const codes = [...new Set(trace.findings.map(({ code }) => code))].toSorted();
    return codes.map((code) => findingTitle(code)).join('; ') || text('none');
  }
  if (row === 'endorsers') {
    const names = displayNames(trace.endorsers);
    return trace.endorsers.map((id) => names.get(id) ?? id).join(', ') || text('unknown');
  }
  const value = valueOf(trace, row);
  return value === '' ? text(row === 'block' ? 'none' : 'unknown') : userText(value);
}

function restOf(trace: Trace): string {
  const us = unassignedUs(trace.durationUs, (stage) => durationOf(trace, stage));
  return us ? ` · ${modelTexts.text('unassigned')} ${formatDuration(us)}` : '';
}

interface TableProps {
  readonly traces: readonly Trace[];
  readonly onRemove: (trace: Trace) => void;
}

function Table({ traces, onRemove }: TableProps) {
  const text = compareTexts.useText();
  const longest = Math.max(1, ...traces.map(({ durationUs }) => durationUs ?? 0));
  return (
    <section className="panel compare-table" aria-label={text('title')}>
      <table>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">{text('title')}</span>
            </th>
            {traces.map((trace) => (
              <th key={`${trace.channel} ${trace.txId}`} scope="col">
                <TraceLink of={trace} />{' '}
                <LinkButton aria-label={text('remove', { id: shortTxId(trace.txId) })} onClick={() => onRemove(trace)}>
                  {'×'}
                </LinkButton>
                <div className="muted">{formatDateTime(trace.startedAt)}</div>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ROWS.map((row) => (
            <tr key={row} className={differs(traces, row) ? 'differs' : ''}>
              <th scope="row">{text(row)}</th>
              {traces.map((trace) => (
                <td key={`${trace.channel} ${trace.txId}`}>
                  {row === 'outcome' ? <OutcomeTag of={trace} /> : wordOf(trace, row)}
                  {row === 'total' && <span className="muted">{restOf(trace)}</span>}
                  {isStage(row) && (
                    <span
                      className={`compare-bar ${row}`}
                      style={{ width: `${(100 * (durationOf(trace, row) ?? 0)) / longest}%` }}
                    />
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Compares a transaction with all others of its function that began within a day before or after it. */
function SpeedOf({ trace }: { readonly trace: Trace }) {
  const text = compareTexts.useText();
  const began = Date.parse(trace.startedAt ?? '');
  const called = calledOf(trace);
  const isKnown = Number.isFinite(began) && called !== null && trace.channel !== '';
  const around = useApi(
    ['statistics', 'function', trace.channel, began],
    'getStatistics',
    () => ({
      channel: trace.channel,
      from: isoOf(began - DAY_MS),
      to: isoOf(began + DAY_MS),
      by: ['function'],
    }),
    { enabled: isKnown, staleTime: 60_000 },
  );
  if (!isKnown) {
    return null;
  }
  if (!isTimed(trace)) {
    return <p>{text('notTimed', { id: shortTxId(trace.txId) })}</p>;
  }
  if (around.data === undefined) {
    return <PendingPart query={around} paragraph={{ rows: 1 }} />;
  }
  const { count, slow, figures } = speedOf(trace, around.data.breakdown?.function ?? []);
  const values = { id: shortTxId(trace.txId), called: userText(called), count };
  if (slow === null || figures === null) {
    return <p>{text('tooFew', { ...values, least: MIN_TRANSACTIONS })}</p>;
  }
  return (
    <>
      <p>
        {slow.length === 0
          ? text('notSlow', values)
          : text('slow', { ...values, stages: slow.map((stage) => text(stage)).join(', ') })}
      </p>
      <table className="compare-usual">
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">{text('title')}</span>
            </th>
            <th scope="col" className="mono">
              {values.id}
            </th>
            <th scope="col">{text('usual', { called: values.called })}</th>
          </tr>
        </thead>
        <tbody>
          {STAGES.map((stage) => {
            const { p50, p95 } = figures.latency[stage];
            return (
              <tr key={stage} className={slow.includes(stage) ? 'differs' : ''}>
                <th scope="row">{text(stage)}</th>
                <td>{wordOf(trace, stage)}</td>
                <td>
                  {p50 === null || p95 === null
                    ? text('unknown')
                    : text('usualRange', { p50: formatDuration(p50), p95: formatDuration(p95) })}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </>
  );
}
