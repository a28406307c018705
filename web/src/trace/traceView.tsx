import { useContext, useDeferredValue, useEffect } from 'react';
import { useNavigate, useSearchParams } from 'react-router';
import { nodePath } from '../shared/api/client.ts';
import { type HealthNow, useHealthNow } from '../shared/api/monitoring.ts';
import type { Trace } from '../shared/api/types.ts';
import { healthLook } from '../shared/model/health.ts';
import { shortTxId } from '../shared/model/names.ts';
import { outcomeOf } from '../shared/model/outcome.ts';
import { NodeEvents } from '../shared/parts/nodeEvents.tsx';
import { AreLinked } from '../shared/parts/nodeLink.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { BftView } from './bftView.tsx';
import { ConfigUpdateView } from './configUpdateView.tsx';
import { ContentsPanel, MissingContents } from '../shared/contents/contentsPanel.tsx';
import { FileFindings } from './file/fileFindings.tsx';
import { OpenedFile } from '../shared/traceFile/openedFile.ts';
import { Findings } from './findings.tsx';
import { DASHES, errorsOf } from './model/graphModel.ts';
import { selectedEdge } from './model/selection.ts';
import { namesOf } from './model/sentences.ts';
import { timeSummary } from './model/timeSpent.ts';
import { knowsEndorsements, PolicyView } from './policyView.tsx';
import { ReplayOffer } from './replayOffer.tsx';
import { SentenceList } from './sentenceList.tsx';
import { StepControls } from './steps/stepControls.tsx';
import { useSteps } from './steps/useSteps.ts';
import { traceTexts } from './texts.ts';
import { TimelineView } from './timelineView.tsx';
import { TraceHeader } from './traceHeader.tsx';
import { TraceIncidents } from './traceIncidents.tsx';
import { TABS, TraceTabs } from './traceTabs.tsx';
import { TrajectoryGraph } from './trajectoryGraph.tsx';
import { MARKED_HEALTH } from './trajectoryOptions.ts';
import { Panel } from '../shared/parts/panel.tsx';
import { ReportedCalls } from './spans/reportedCalls.tsx';
import { spanTexts } from './spans/texts.ts';
import './trace.css';
import { NamedText } from '../shared/names/namedText.tsx';

/** With more participants, the browser draws the parts below the window only when the reader scrolls to them. */
const MANY_PARTICIPANTS = 30;
const NO_HEALTH: ReadonlyMap<string, HealthNow> = new Map();

/** Everything about one trace, from this FTL's store or from a file. */
export function TraceView({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const selected = selectedEdge(trace, params.get('edge'));
  const navigate = useNavigate();
  const file = useContext(OpenedFile);
  const linked = useContext(AreLinked);
  const healthHere = useHealthNow();
  // Show no health for a trace from a file, which may come from another network with nodes of the same names.
  const health = file === null ? healthHere : NO_HEALTH;
  const tab = TABS.find((one) => one === params.get('tab')) ?? 'commits';

  // Render the timeline and the tables later. They are below the first screen, and have thousands of elements in a large network.
  const isRestShown = useDeferredValue(true, false);

  const walk = useSteps(trace, selected);
  const { until } = walk;

  const select = (seq: number | null) => {
    if (until === null) {
      put({ edge: seq === null ? null : String(seq) });
    } else {
      walk.go(seq);
    }
  };

  const { label } = outcomeOf(trace);
  useEffect(() => {
    document.title = `FTL: ${shortTxId(trace.txId)} ${label}`;
  }, [trace.txId, label]);
  useEffect(() => {
    const escape = (event: KeyboardEvent) => {
      if (event.key === 'Escape') {
        select(null);
      }
    };
    window.addEventListener('keydown', escape);
    return () => window.removeEventListener('keydown', escape);
  });

  return (
    <div className={`trace-page${trace.participants.length > MANY_PARTICIPANTS ? ' large' : ''}`}>
      <TraceHeader trace={trace} />
      {trace.state !== 'reported' && (
        <section className="panel trajectory" aria-labelledby="h-trajectory">
          <div className="trajectory-head">
            <h2 id="h-trajectory">{text('trajectory')}</h2>
            <p>{timeSummary(trace)}</p>
            <StepControls trace={trace} selected={selected} walk={walk} />
          </div>
          <TrajectoryGraph
            trace={trace}
            selected={selected}
            until={until}
            onSelect={select}
            health={health}
            onNode={(id) => {
              if (linked) {
                void navigate(nodePath(id));
              }
            }}
          />
          <Legend trace={trace} health={health} />
          <Errors trace={trace} />
        </section>
      )}
      {trace.application !== undefined && (
        <Panel title={spanTexts.text('reportedTitle')}>
          <ReportedCalls report={trace.application} />
        </Panel>
      )}
      <ContentsPanel trace={trace} />
      <div className="trace-row">
        <TraceIncidents trace={trace} />
        {file === null ? <Findings trace={trace} /> : <FileFindings trace={trace} />}
      </div>
      <div className="trace-main">
        <div className="trace-left">
          <section className="panel" aria-labelledby="h-timeline">
            <h2 id="h-timeline">{text('timeline')}</h2>
            {isRestShown && <TimelineView trace={trace} selected={selected} until={until} onSelect={select} />}
          </section>
          {isRestShown && (
            <TraceTabs
              trace={trace}
              selected={selected}
              onSelect={select}
              tab={tab}
              onTab={(next) => put({ tab: next === 'commits' ? null : next })}
            />
          )}
        </div>
        <div className="trace-right">
          <BftView trace={trace} />
          <SentenceList trace={trace} selected={selected} until={until} playing={walk.playing} onSelect={select} />
        </div>
      </div>
      <div className="trace-row">
        {trace.configUpdate !== undefined && (
          <Panel title={text('configChanges')} className="pad">
            <ConfigUpdateView update={trace.configUpdate} />
          </Panel>
        )}
        {knowsEndorsements(trace) && (
          <Panel title={text('endorsementPolicy')} className="pad">
            <PolicyView trace={trace} selected={selected} onSelect={select} />
          </Panel>
        )}
        {trace.events.length > 0 && (
          <Panel title={text('nodeEvents')} className="pad">
            <NodeEvents events={trace.events} names={namesOf(trace)} />
          </Panel>
        )}
        <ReplayOffer trace={trace} />
      </div>
      <MissingContents trace={trace} />
    </div>
  );
}

/** Only the first message is open, because retries repeat it with small differences. */
function Errors({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  const [first, ...others] = errorsOf(trace);
  return first === undefined ? null : (
    <div className="trajectory-errors">
      <p className="bad-text">
        <NamedText text={first} />
      </p>
      {others.length > 0 && (
        <details>
          <summary>{text('moreErrors', { count: others.length })}</summary>
          {others.map((error) => (
            <p key={error}>
              <NamedText text={error} />
            </p>
          ))}
        </details>
      )}
    </div>
  );
}

function Legend({ trace, health }: { readonly trace: Trace; readonly health: ReadonlyMap<string, HealthNow> }) {
  const text = traceTexts.useText();
  const marks = MARKED_HEALTH.filter((state) => [...health.values()].some((one) => one.health === state));
  return (
    <p className="legend" aria-hidden="true">
      {(['recorded', 'gossip', 'derived'] as const).map((kind) => (
        <span key={kind}>
          <svg width="26" height="8">
            <line x1="0" x2="26" y1="4" y2="4" strokeWidth="1.5" strokeDasharray={DASHES[kind].join(' ')} />
          </svg>
          {text(`legend_${kind}`)}
        </span>
      ))}
      {trace.commits.length > 1 && <span>{text('legendDelay')}</span>}
      {marks.map((state) => (
        <span key={state}>
          {text('legendHealth', { symbol: healthLook(state).symbol, word: healthLook(state).word })}
        </span>
      ))}
    </p>
  );
}
