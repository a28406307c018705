import { Table, Tag } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { AdviceList } from '../shared/api/types.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { blocksPath } from '../shared/model/paths.ts';
import { formatDuration, formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { NothingYet } from '../shared/parts/states.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { adviceTexts } from './adviceTexts.ts';
import { type Advice, adviceWords, type BatchAdvice, type IndexAdvice, timeoutWords } from './adviceWords.ts';
import { AnalysisPage } from './analysisPage.tsx';
import { HotKey } from './names.tsx';
import { useAdvice } from './useAnalysis.ts';

const KINDS = ['batch', 'deltas', 'reorder', 'submitted_queries', 'slow_endorser', 'index'] as const;

/** `/advice?range=1h`: recommended changes, their expected gain, and the rules that could not be checked. */
export function AdvicePage() {
  return (
    <AnalysisPage query={useAdvice()}>
      {({ result, range }) =>
        range === null && result.items.length === 0 ? <NothingYet /> : <AdviceView {...result} />
      }
    </AnalysisPage>
  );
}

function AdviceView({ analysed, isCut, since, items, unchecked }: AdviceList) {
  const text = adviceTexts.useText();
  return (
    <>
      <p className="muted">
        {text('basis', { count: analysed, shown: formatCount(analysed) })}{' '}
        {isCut && text('cut', { time: formatMinute(since) })}
      </p>
      {items.length === 0 && <h2 className="panel pad">{text('none')}</h2>}
      {items.map((advice) => (
        <AdviceCard key={JSON.stringify(advice)} advice={advice} />
      ))}
      <OtherChecks items={items} unchecked={unchecked} />
    </>
  );
}

function AdviceCard({ advice }: { readonly advice: Advice }) {
  const text = adviceTexts.useText();
  const { title, seen, effect, limits } = adviceWords(advice);
  return (
    <article className="panel pad advice" aria-label={title}>
      <h2>{title}</h2>
      <dl>
        <dt>{text('effect')}</dt>
        <dd className="advice-effect">{effect}</dd>
        <dt>{text('seen')}</dt>
        <dd>{seen}</dd>
        {advice.kind === 'index' && <IndexFacts {...advice} />}
        <dt>{text('limits')}</dt>
        <dd>{limits}</dd>
        <dt>{text('evidence')}</dt>
        <dd className="advice-links">{linksOf(advice)}</dd>
      </dl>
      {advice.kind === 'batch' && <Alternatives advice={advice} />}
    </article>
  );
}

function linksOf(advice: Advice): ReactNode {
  if (advice.kind === 'batch') {
    return (
      <Link to={blocksPath(advice.channel)}>{adviceTexts.text('blocksOf', { channel: userText(advice.channel) })}</Link>
    );
  }
  const example = advice.kind === 'index' ? advice.recorded?.example : advice.example;
  return (
    <>
      {advice.kind === 'deltas' && <HotKey name={advice} />}
      {advice.kind === 'slow_endorser' && <NodeLink id={advice.node} />}
      {advice.kind === 'index' && advice.nodes.map((id) => <NodeLink key={id} id={id} />)}
      {example !== undefined && (
        <span>
          {adviceTexts.rich('example', { id: <TraceLink of={example} /> }, { channel: userText(example.channel) })}
        </span>
      )}
    </>
  );
}

function IndexFacts({ query, file }: IndexAdvice) {
  const text = adviceTexts.useText();
  return (
    <>
      <dt>{text('query')}</dt>
      <dd>{query === '?' ? text('unknown') : <code>{userText(query)}</code>}</dd>
      {file !== undefined && (
        <>
          <dt>{text('indexFile')}</dt>
          <dd>
            <code>{userText(file.content)}</code> {text('indexPlace', { path: userText(file.path) })}
          </dd>
        </>
      )}
    </>
  );
}

type Outcome = BatchAdvice['recorded'];

const settingsOf = ({ timeoutUs, maxMessageCount }: Outcome): string => `${timeoutUs} ${maxMessageCount}`;

function Alternatives({ advice: { channel, recorded, recommended, alternatives } }: { readonly advice: BatchAdvice }) {
  const text = adviceTexts.useText();
  const figure = (title: string, words: (row: Outcome) => string) =>
    ({ title, align: 'right', render: (_: unknown, row: Outcome) => words(row) }) as const;
  const timeout = (_: unknown, row: Outcome) => (
    <>
      {timeoutWords(row.timeoutUs)} {row === recorded && <Tag>{text('current')}</Tag>}
      {settingsOf(row) === settingsOf(recommended) && <Tag className="advised">{text('recommended')}</Tag>}
    </>
  );
  return (
    <section
      className="analysis-table advice-alternatives"
      aria-label={`${text('alternatives')}: ${userText(channel)}`}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls on a phone, and has no links to focus.
      tabIndex={0}
    >
      <h3>{text('alternatives')}</h3>
      <Table<Outcome>
        size="small"
        pagination={false}
        rowKey={settingsOf}
        dataSource={[recorded, ...alternatives]}
        columns={[
          { title: 'BatchTimeout', render: timeout },
          figure('MaxMessageCount', ({ maxMessageCount }) => formatCount(maxMessageCount)),
          figure(text('wait'), ({ waitUs }) => formatDuration(waitUs)),
          figure(text('latency'), ({ latencyUs }) => formatDuration(latencyUs)),
          figure(text('conflicts'), ({ conflicts }) => (conflicts === null ? text('unknown') : formatCount(conflicts))),
          figure(text('blocks'), ({ blocks }) => formatCount(blocks)),
        ]}
      />
    </section>
  );
}

/** Without this list, an empty list of advice would suggest that all is well, even if a rule had no data. */
function OtherChecks({ items, unchecked }: Pick<AdviceList, 'items' | 'unchecked'>) {
  const text = adviceTexts.useText();
  const clear = KINDS.filter((kind) => ![...items, ...unchecked].some((one) => one.kind === kind));
  if (clear.length + unchecked.length === 0) {
    return null;
  }
  return (
    <section className="panel pad advice" aria-labelledby="h-other-checks">
      <h2 id="h-other-checks">{text('others')}</h2>
      <ul>
        {clear.map((kind) => (
          <li key={kind}>
            <b>{text(kind)}</b> <span className="good-text">✔ {text('clear')}</span>
          </li>
        ))}
        {unchecked.map(({ kind, channel, reason }) => (
          <li key={`${kind} ${channel}`}>
            <b>{text(kind)}</b> {channel !== null && `(${userText(channel)}) `}
            <Tag>{text('unchecked')}</Tag> <span className="muted">{text(reason)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
