import { Button, Segmented, Skeleton } from 'antd';
import { useSearchParams } from 'react-router';
import { useIncidents, useStatus } from '../shared/api/incidents.ts';
import { useLeaders } from '../shared/api/leaders.ts';
import { useHealthNow, useNodes } from '../shared/api/monitoring.ts';
import { useNewest } from '../shared/api/recorded.ts';
import { FoldButtons } from '../shared/graph/foldButtons.tsx';
import { readOpen, writeOpen } from '../shared/graph/openFolds.ts';
import { OpenIncidents } from '../shared/incidents/incidentsOf.tsx';
import { formatDateTime, isoOf } from '../shared/model/time.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, NothingYet, Notice, ParameterIssues } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { observedMs, observedTime } from '../shared/range/observedTime.ts';
import { useRecorded } from '../shared/range/useRecorded.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { CallTable } from './callTable.tsx';
import { type Call, callsOf, nodesOn, participantsOf } from '../shared/map/calls.ts';
import { countsText, type Folding, foldNetwork, namesOf, openWhileFitting } from '../shared/map/folding.ts';
import { leadingIn } from '../shared/map/leading.ts';
import {
  firstPlayed,
  type NetworkRange,
  reachWindow,
  readNetworkRange,
  STEPS,
  stepCounts,
  stepOf,
  windowOfSteps,
  writeNetworkRange,
} from './model/networkRange.ts';
import { pairKey, pairsOf } from '../shared/map/pairs.ts';
import { NetworkChoices, showOf } from './networkChoices.tsx';
import { rangeQuery, useNodeStates, useStatistics } from '../shared/map/networkQueries.ts';
import { laterPeers, mapModel, openAt } from '../shared/map/mapModel.ts';
import { type Choice, NetworkMap } from '../shared/map/networkMap.tsx';
import { CallFacts, NodeFacts } from './networkFacts.tsx';
import { ReachMatrix } from './reachMatrix.tsx';
import { NetworkSide } from './networkSide.tsx';
import { networkTexts } from '../shared/map/texts.ts';
import { TimeSlider } from './timeSlider.tsx';
import { usePlay } from './usePlay.ts';
import { SampleNote } from '../shared/parts/sampleNote.tsx';
import { ExpiredNote } from '../shared/parts/expiredNote.tsx';
import './network.css';

/** The state at a time includes the calls of this period before it. */
const RECENT_MS = 60_000;
const VIEWS = ['map', 'matrix'] as const;

/** `/network?channel=…&range=1h&until=…&from=…&to=…&show=blocks&node=…&view=matrix`: the calls of a time range, and the state at its end. */
export function NetworkPage() {
  const text = networkTexts.useText();
  const [params] = useSearchParams();
  const channel = params.get('channel') || null;
  const range = readNetworkRange(params);
  const newest = useNewest(channel === null ? {} : { channel, strict: true });
  const now = useNow(5000);
  usePageTitle(text('pageTitle'));
  const put = usePutAddress();

  if (newest.data === undefined) {
    if (newest.isError) {
      const showAll = channel !== null && (
        <Button onClick={() => put({ channel: null })}>{text('showAllChannels')}</Button>
      );
      const issues = newest.error.problem.issues?.filter(({ path }) => path === 'channel') ?? [];
      // A channel that is misspelt or not used yet is not a failure, and a retry would not help.
      return issues.length > 0 ? (
        <Notice symbol="∅" title={text('unknownChannel')} role="alert">
          <ParameterIssues issues={issues} />
          {showAll}
        </Notice>
      ) : (
        <ErrorNotice error={newest.error} onRetry={() => void newest.refetch()}>
          {showAll}
        </ErrorNotice>
      );
    }
    return <Skeleton active className="panel pad" paragraph={{ rows: 10 }} />;
  }
  if (newest.data === null && channel === null) {
    return <NothingYet />;
  }
  // For an old recording, the range ends with its last transaction, because the last minutes before now would be empty.
  const old = newest.data !== null && newest.data < now - stepOf(range.reach) * STEPS;
  const until = range.until ?? (old && newest.data !== null ? newest.data + 1 : now);
  const ended = range.until === null && old ? newest.data : null;
  return <NetworkView channel={channel} range={range} until={until} ended={ended} now={now} />;
}

function choiceOf(params: URLSearchParams): Choice | null {
  const [node, call] = [params.get('node'), params.get('call')];
  if (node !== null) {
    return { element: 'node', id: node };
  }
  return call === null ? null : { element: 'edge', id: call };
}

/** Returns the box or line that contains the node or call selected in the table or the URL. */
function markedIn(drawnAs: Folding['drawnAs'], chosen: Choice | null, calls: readonly Call[]): Choice | null {
  if (chosen?.element === 'node') {
    return { element: 'node', id: drawnAs(chosen.id) };
  }
  const call = calls.find(({ key }) => key === chosen?.id);
  if (call === undefined) {
    return chosen;
  }
  const [from, to] = [drawnAs(call.from), drawnAs(call.to)];
  return from === to ? { element: 'node', id: from } : { element: 'edge', id: pairKey(from, to) };
}

interface ViewProps {
  readonly channel: string | null;
  readonly range: NetworkRange;
  /** End of the slider's range in milliseconds since 1970. */
  readonly until: number;
  /** Time of the newest transaction if the slider's range ends there instead of now; else null. */
  readonly ended: number | null;
  /** Milliseconds since 1970. */
  readonly now: number;
}

function NetworkView({ channel, range, until, ended, now }: ViewProps) {
  const text = networkTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const [show, chosen, open] = [showOf(params), choiceOf(params), params.get('open')];
  const view = VIEWS.find((one) => one === params.get('view')) ?? 'map';
  const reach = reachWindow(range.reach, until);
  const [first, end] = range.steps;
  const whole = first === 0 && end === STEPS;
  const nodes = useNodes();
  const leaders = useLeaders();
  const health = useHealthNow();
  const all = useStatistics({ channel, window: reach, bucketMs: stepOf(range.reach) });
  const part = useStatistics({ channel, window: windowOfSteps(reach, range.steps), enabled: !whole });
  const shown = whole ? all : part;
  const { statistics, window = reach } = shown.data ?? {};
  // The slider's last step ends in the future.
  const at = Math.min(window.to, now);
  // The recent calls advance in steps, so that they are not requested again and again.
  const recentEnd = reachWindow('15m', Math.min(windowOfSteps(reach, range.steps).to, now)).to;
  const recent = useStatistics({ channel, window: { from: recentEnd - RECENT_MS, to: recentEnd } });
  const states = useNodeStates(channel, windowOfSteps(reach, range.steps).to);
  const incidents = useIncidents(rangeQuery(channel, window));
  const [recorded, status] = [useRecorded(), useStatus()];
  const observed =
    recorded.data && observedTime(recorded.data, status.data ?? { about: 'now', at: null }, now, [statistics]);
  const openIncidents = openAt(incidents.data?.items ?? [], window.to);

  const known = nodes.data?.items ?? [];
  // Include monitored nodes without any records, because the user may be looking for exactly such a node.
  const others = [...health.values()].filter(({ id }) => !known.some((one) => one.id === id));
  const isLatest = range.until === null || window.to >= now;
  const later = laterPeers(isLatest ? [] : known, window.to, statistics?.edges ?? [], openIncidents);
  const everybody = (maxClients?: number) =>
    participantsOf([...nodesOn(known, channel), ...others], all.data?.statistics.edges ?? [], maxClients);
  const participants = everybody();
  const existed = ({ id }: { readonly id: string }) => !later.has(id);
  const boxes = (open === 'all' ? participants : everybody(1)).filter(existed);
  const folding = foldNetwork(boxes, open === null ? openWhileFitting(boxes) : readOpen(open));
  const { participants: drawn, organizations, drawnAs } = folding;
  const allCallsIn = (counted: typeof statistics, among = drawn) =>
    callsOf(counted?.edges ?? [], among, counted?.states.unknown);
  const callsIn = (counted: typeof statistics, among = drawn) =>
    allCallsIn(counted, among).filter(({ kind }) => show === 'all' || kind === show);
  const calls = callsIn(statistics, participants);
  const facts = {
    incidents: openIncidents,
    states: states.data?.items ?? [],
    leading: leadingIn(leaders.data?.items ?? [], window, channel),
    health: isLatest ? health : new Map<string, never>(),
    pairs: pairsOf(callsIn(statistics)),
    recent: allCallsIn(recent.data?.statistics),
    onlyKind: show === 'all' ? undefined : show,
    recentFrom: recentEnd - RECENT_MS,
    seconds: Math.max(1, observedMs(window, observed ?? { from: window.from, to: at }) / 1000),
  };
  const marked = markedIn(drawnAs, chosen, calls);
  const model = mapModel(folding, facts, pairsOf(callsIn(all.data?.statistics)), marked?.id);
  const counts = stepCounts(all.data?.statistics.throughput ?? [], reach);
  const frames = model.groups.flatMap(({ frame }) => (frame === null ? [] : [[frame.id, frame.name] as const]));
  const names = new Map([...frames, ...namesOf(drawn), ...namesOf(participants)]);
  const byId = new Map([...drawn, ...participants].map((one) => [one.id, one]));

  const move = (next: Partial<NetworkRange>) => put(writeNetworkRange({ ...range, ...next }));
  // Pins the end of the range, so that the selected part does not move as time passes.
  const moveTo = (steps: readonly [number, number]) => move({ steps, until: reach.to });

  const arrived =
    [shown, recent, states, incidents].every((one) => !one.isPending && !one.isPlaceholderData) && !shown.isError;
  const [playing, setPlaying] = usePlay(arrived ? range.steps : null, moveTo);
  const stopAt = (next: Partial<NetworkRange>) => {
    setPlaying(false);
    move(next);
  };
  const play = (on: boolean) => {
    if (on) {
      const totals = counts.map((count) => count.all);
      moveTo(firstPlayed(range.steps, totals));
    }
    setPlaying(on);
  };
  const unfold = (groups: string | null) => put({ open: groups ?? 'none', node: null, call: null });
  const choose = (choice: Choice | null) => {
    const box = byId.get(choice?.id ?? '');
    if (box?.kind === 'organization') {
      unfold(writeOpen(organizations, box.msp ?? ''));
    } else {
      put({ node: box?.id ?? null, call: choice?.element === 'edge' ? choice.id : null });
    }
  };
  const details = ({ id, element }: Choice) => {
    if (element === 'edge') {
      const line = model.lines.find(({ key }) => key === id);
      return <CallFacts calls={line?.parts ?? []} names={names} seconds={facts.seconds} />;
    }
    const box = byId.get(id);
    return box?.kind === 'organization' ? text('folded') : box && <NodeFacts participant={box} facts={facts} />;
  };

  const failed = [all, part, recent, nodes, leaders, states, incidents].find((one) => one.isError);
  const isChosen = (id: string) => chosen?.element !== 'node' || [id, drawnAs(id)].includes(chosen.id);
  const rows = calls.filter(({ from, to }) => isChosen(from) || isChosen(to));
  return (
    <div className="network-page">
      <section className="panel pad page-head">
        <NetworkChoices channel={channel} show={show} range={range} put={put} onRange={stopAt} />
        <TimeSlider
          reach={reach}
          steps={range.steps}
          onSteps={(steps) => stopAt({ steps, until: reach.to })}
          counts={counts}
          playing={playing}
          onPlay={play}
          now={now}
        />
        {ended !== null && <p className="hint">{text('noneSince', { time: formatDateTime(isoOf(ended)) })}</p>}
        <PartialNote />
      </section>
      <OpenIncidents />
      {failed && <QueryError query={failed} />}
      {(all.data !== undefined || failed === undefined) && (
        <div className="network-main" aria-busy={!arrived}>
          <section className="panel" aria-labelledby="h-calls">
            <div className="panel-title">
              <h2 id="h-calls">{text('asOf', { time: formatDateTime(isoOf(at)).replace(/\.\d+/, '') })}</h2>
              <Segmented
                size="small"
                value={view}
                onChange={(next) => put({ view: next === 'map' ? null : next })}
                options={VIEWS.map((value) => ({ value, label: text(`view_${value}`) }))}
              />
            </div>
            {view === 'matrix' ? (
              <ReachMatrix channel={channel} window={window} />
            ) : [all, shown, recent, nodes, leaders, states, incidents, recorded, status].some(
                (one) => one.isPending,
              ) ? (
              <Skeleton active className="pad" paragraph={{ rows: 8 }} />
            ) : (
              <>
                <NetworkMap model={model} chosen={marked} onChoose={choose} details={details} />
                <FoldButtons
                  folds={organizations.map((one) => Object.assign({ contents: countsText(one) }, one))}
                  isWhole={
                    drawn.length === participants.filter(existed).length && organizations.every(({ isOpen }) => isOpen)
                  }
                  onToggle={(id) => unfold(writeOpen(organizations, id))}
                  onAll={(on) => unfold(on ? 'all' : null)}
                />
                <p className="legend pad">
                  {text('legend')} {model.omitted > 0 && text('omitted', { omitted: model.omitted })}
                </p>
              </>
            )}
          </section>
          <NetworkSide
            statistics={statistics}
            window={window}
            channel={channel}
            chosen={chosen}
            calls={calls}
            lines={model.lines}
            participants={byId}
            names={names}
            facts={facts}
            incidents={incidents.data?.items ?? []}
          />
        </div>
      )}
      {(shown.data !== undefined || failed === undefined) && (
        <section className="panel" aria-labelledby="h-table">
          <h2 id="h-table" className="panel-title">
            {chosen?.element === 'node'
              ? text('callsOf', { name: names.get(chosen.id) ?? chosen.id })
              : text('allCalls')}{' '}
            {shown.data !== undefined && <span className="muted">{text('inThisRange', { number: rows.length })}</span>}
          </h2>
          {rows.length > 0 ? (
            <CallTable
              calls={rows}
              seconds={facts.seconds}
              participants={byId}
              names={names}
              selected={chosen?.element === 'edge' ? chosen.id : null}
              onSelect={(key) => choose(key === null ? null : { element: 'edge', id: key })}
            />
          ) : (
            <p className="muted pad">{text(shown.data === undefined ? 'loading' : 'noCalls')}</p>
          )}
        </section>
      )}
      <ExpiredNote statistics={shown.data?.statistics} />
      <SampleNote of={statistics?.edges ?? []} />
    </div>
  );
}
