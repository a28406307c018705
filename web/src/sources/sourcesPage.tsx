import type { Coverage, NodeSources } from '../../../server/sources/schemas.ts';
import { useApi } from '../shared/api/useApi.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatWhen } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { ConnectCommands, Notice, PendingPage } from '../shared/parts/states.tsx';
import { PlainTable } from '../shared/parts/tables.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { withCode } from '../shared/parts/withCode.tsx';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { sourcesTexts } from './texts.ts';
import './sources.css';

const ASPECTS = ['log', 'blocks', 'metrics'] as const;
const COLUMNS = ['node', ...ASPECTS, 'container', 'step'] as const;
/** The live stream reports records, and a failing source writes none, so this page polls. */
const REFETCH_MS = 5000;

/** `/sources`: the data that FTL reads from each node, the data that is missing, and the step that adds it. */
export function SourcesPage() {
  const text = sourcesTexts.useText();
  const now = useNow(60_000);
  const { data, error, refetch } = useApi(['sources'], 'listSources', {}, { refetchInterval: REFETCH_MS });
  usePageTitle(`FTL: ${text('title')}`);
  if (data === undefined) {
    return <PendingPage query={{ error, refetch }} paragraph={{ rows: 8 }} />;
  }
  return (
    <div className="stack sources-page">
      <section className="panel pad page-head">
        <h1>{text('title')}</h1>
        <p className="muted">{text('plain')}</p>
        {data.sources.map(({ source, name, problems }) => (
          <div key={`${source} ${name}`} className="hint">
            <code>{`--${source}`}</code> {name !== source && userText(name)}
            {problems.map((problem) => (
              <p key={problem.message} className="bad-text">
                <span aria-hidden="true">✘</span> <Sentence of={problem} />
              </p>
            ))}
          </div>
        ))}
        <p className="muted">
          {withCode(data.probed ? text('probing', { count: data.probed.length }) : text('suggestProbe'))}
        </p>
        {data.probeGaps?.map((gap) => (
          <p key={gap.message} className="hint">
            <Sentence of={gap} />
          </p>
        ))}
      </section>
      <PartialNote />
      {error !== null && <InlineError error={error} onRetry={() => void refetch()} />}
      {data.nodes.length === 0 ? (
        <Notice symbol="∅" title={text('noNodes')}>
          <p>{text('connect')}</p>
          <ConnectCommands />
        </Notice>
      ) : (
        <section className="panel">
          <PlainTable aria-label={text('title')} columns={COLUMNS} text={text}>
            {data.nodes.map((node) => (
              <Row key={`${node.id} ${node.name}`} node={node} now={now} />
            ))}
          </PlainTable>
        </section>
      )}
    </div>
  );
}

function Row({ node, now }: { readonly node: NodeSources; readonly now: number }) {
  const text = sourcesTexts.useText();
  const { id, kind, log, blocks, metrics, container } = node;
  const name = userText(node.name);
  const lastRecord = log.lastRecordAt === null ? [] : [text('lastRecord', { time: formatWhen(log.lastRecordAt, now) })];
  return (
    <tr>
      <td>
        {kind === 'peer' || kind === 'orderer' ? (
          <NodeLink id={id}>{name}</NodeLink>
        ) : (
          <div className="source-name" title={name}>
            {name}
          </div>
        )}
        <div className="muted">{text(kind)}</div>
      </td>
      <Cell state={log.state} details={lastRecord} />
      <Cell state={blocks.state} details={blocks.channels} />
      <Cell state={metrics.state} details={[]} />
      <td>
        {container === null ? (
          '–'
        ) : (
          <span
            className={container.isRunning ? 'good-text' : 'bad-text'}
            title={`${container.name} (${container.image})`}
          >
            <span aria-hidden="true">{container.isRunning ? '✔' : '✘'}</span>{' '}
            {text(container.isRunning ? 'running' : 'stopped')}
          </span>
        )}
      </td>
      <td className="source-steps">
        {node.isExternal && <span className="muted">{text('external', { msp: node.msp ?? '' })}</span>}
        {ASPECTS.map((aspect) => {
          const { step } = node[aspect];
          return (
            step !== null && (
              <div key={aspect}>
                <b>{text(aspect)}</b> <Sentence of={step} />
              </div>
            )
          );
        })}
      </td>
    </tr>
  );
}

function Cell({ state, details }: { readonly state: Coverage['state']; readonly details: readonly string[] }) {
  const text = sourcesTexts.useText();
  if (state === 'none') {
    return <td>–</td>;
  }
  return (
    <td>
      <span className={state === 'read' ? 'good-text' : 'warn-text'}>
        <span aria-hidden="true">{state === 'read' ? '✔' : '✘'}</span> {text(state)}
      </span>
      {details.map((detail) => (
        <div key={detail} className="muted">
          {userText(detail)}
        </div>
      ))}
    </td>
  );
}

function Sentence({ of }: { readonly of: NonNullable<Coverage['step']> }) {
  const { text, lang } = serverText(of.message, of.translations);
  return <span lang={lang}>{withCode(text)}</span>;
}
