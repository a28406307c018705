import { Button, Skeleton } from 'antd';
import { useMemo } from 'react';
import { useSearchParams } from 'react-router';
import { useLeaders } from '../shared/api/leaders.ts';
import { useHealthNow, useNodes } from '../shared/api/monitoring.ts';
import { useNewest } from '../shared/api/recorded.ts';
import type { Statistics } from '../shared/api/types.ts';
import { FoldButtons } from '../shared/graph/foldButtons.tsx';
import { readOpen, writeOpen } from '../shared/graph/openFolds.ts';
import { OpenIncidents } from '../shared/incidents/incidentsOf.tsx';
import { worstHealth } from '../shared/model/health.ts';
import { formatDateTime, isoOf } from '../shared/model/time.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, NothingYet, Notice, ParameterIssues } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { CallTable } from './callTable.tsx';
import { type Call, callsOf, type Participant, participantsOf } from './model/calls.ts';
import { type Folding, foldNetwork } from './model/folding.ts';
import { withOrganizations } from './model/groupHealth.ts';
import { leadingIn } from './model/leading.ts';
import { countsText, MAX_LINES, namesOf } from './model/networkPicture.ts';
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
import { drawnPairs, pairKey, pairsOf } from './model/pairs.ts';
import { NetworkChoices, type Show, showOf } from './networkChoices.tsx';
import { type Choice, NetworkGraph } from './networkGraph.tsx';
import { NetworkLegend } from './networkLegend.tsx';
import { useStatistics } from './networkQueries.ts';
import { NetworkSide } from './networkSide.tsx';
import { networkTexts } from './texts.ts';
import { TimeSlider } from './timeSlider.tsx';
import { usePicture } from './usePicture.ts';
import { usePlay } from './usePlay.ts';
import { SampleNote } from '../shared/parts/sampleNote.tsx';
import { ExpiredNote } from '../shared/parts/expiredNote.tsx';
import './network.css';

/**
 * `/network?channel=…&range=1h&until=…&from=…&to=…&show=blocks&node=…`: the calls between nodes in a time range, with their number, latency
 * and share of errors; the leaders; and the current health of the nodes.
 */
export function NetworkPage() {
  const text = networkTexts.useText();
  const [params] = useSearchParams();
  const channel = params.get('channel') || null;
  const show = showOf(params);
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
  return (
    <NetworkView
      channel={channel}
      show={show}
      range={range}
      until={until}
      ended={range.until === null && old ? newest.data : null}
      chosen={choiceOf(params)}
      now={now}
      put={put}
      open={params.get('open')}
    />
  );
}

function choiceOf(params: URLSearchParams): Choice | null {
  const [node, call] = [params.get('node'), params.get('call')];
  if (node !== null) {
    return { element: 'node', id: node };
  }
  return call === null ? null : { element: 'edge', id: call };
}

/** The calls of the chosen kind. A folded graph has one line for each pair of boxes. */
function linesOf(
  statistics: Pick<Statistics, 'edges' | 'states'> | undefined,
  participants: readonly Participant[],
  show: Show,
  asPairs: boolean,
): Call[] {
  const calls = callsOf(statistics?.edges ?? [], participants, statistics?.states.unknown).filter(
    ({ kind }) => show === 'all' || kind === show,
  );
  return asPairs ? pairsOf(calls) : calls;
}

/** Returns the box or line that contains the node or call selected in the table or the URL. */
function markedIn(drawnAs: Folding['drawnAs'], chosen: Choice | null, foldedCalls: readonly Call[]): Choice | null {
  if (chosen?.element === 'node') {
    return { element: 'node', id: drawnAs(chosen.id) };
  }
  const call = foldedCalls.find(({ key }) => key === chosen?.id);
  if (call === undefined) {
    return chosen;
  }
  const [from, to] = [drawnAs(call.from), drawnAs(call.to)];
  return from === to ? { element: 'node', id: from } : { element: 'edge', id: pairKey(from, to) };
}

interface ViewProps {
  readonly channel: string | null;
  readonly show: Show;
  readonly range: NetworkRange;
  /** End of the slider's range in milliseconds since 1970. */
  readonly until: number;
  /** Time of the newest transaction if the slider's range ends there instead of now; else null. */
  readonly ended: number | null;
  readonly chosen: Choice | null;
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly put: (changes: Readonly<Record<string, string | null>>) => void;
  /** The open organisations, as in the URL. */
  readonly open: string | null;
}

function NetworkView({ channel, show, range, until, ended, chosen, now, put, open }: ViewProps) {
  const text = networkTexts.useText();
  const { from: reachFrom, to: reachTo } = reachWindow(range.reach, until);
  const reach = useMemo(() => ({ from: reachFrom, to: reachTo }), [reachFrom, reachTo]);
  const [first, end] = range.steps;
  const whole = first === 0 && end === STEPS;
  const nodes = useNodes();
  const leaders = useLeaders();
  const health = useHealthNow();
  const all = useStatistics({ channel, window: reach, bucketMs: stepOf(range.reach) });
  const part = useStatistics({ channel, window: windowOfSteps(reach, range.steps), enabled: !whole });
  const shown = whole ? all : part;

  const known = nodes.data?.items;
  const allEdges = all.data?.statistics.edges;
  const participants = useMemo(() => {
    const told = (known ?? []).filter(
      // Clients are included only if they made calls in this time range.
      ({ kind, channels: joined }) =>
        kind !== 'client' && (channel === null || kind !== 'peer' || joined.some((one) => one.channel === channel)),
    );
    // Include monitored nodes without any records, because the user may be looking for exactly such a node.
    const others = [...health.values()].filter(({ id }) => !(known ?? []).some((one) => one.id === id));
    return participantsOf([...told, ...others], allEdges ?? []);
  }, [known, health, allEdges, channel]);
  const {
    participants: drawn,
    organizations,
    drawnAs,
  } = useMemo(() => foldNetwork(participants, readOpen(open)), [participants, open]);
  const isFolded = drawn !== participants;
  const allCalls = linesOf(all.data?.statistics, drawn, show, isFolded);
  const picture = usePicture(drawn, isFolded ? drawnPairs(allCalls, drawn) : allCalls);
  const throughput = all.data?.statistics.throughput;
  const counts = useMemo(() => stepCounts(throughput ?? [], reach), [throughput, reach]);
  // Calls within a folded organisation count as folded, not as omitted.
  const omitted = allCalls.filter(({ from, to }) => from !== to).length - picture.lines.length;
  const statistics = shown.data?.statistics;
  const calls = useMemo(() => linesOf(statistics, participants, show, false), [statistics, participants, show]);
  const drawnCalls = useMemo(
    () => (isFolded ? linesOf(statistics, drawn, show, true) : calls),
    [calls, statistics, drawn, isFolded, show],
  );
  const drawnHealth = useMemo(() => withOrganizations(health, drawn), [health, drawn]);
  const terms = leaders.data?.items;
  const window = shown.data?.window ?? reach;
  const leading = useMemo(
    () =>
      leadingIn(
        (terms ?? []).filter((term) => channel === null || term.channel === channel),
        window,
      ),
    [terms, window, channel],
  );
  const names = useMemo(() => new Map([...namesOf(drawn), ...namesOf(participants)]), [drawn, participants]);
  const byId = useMemo(() => new Map([...drawn, ...participants].map((one) => [one.id, one])), [drawn, participants]);

  const move = (next: Partial<NetworkRange>) => put(writeNetworkRange({ ...range, ...next }));
  // Pins the end of the range, so that the selected part does not move as time passes.
  const moveTo = (steps: readonly [number, number]) => move({ steps, until: reach.to });

  const arrived = shown.data !== undefined && !shown.isPlaceholderData;
  const [playing, setPlaying] = usePlay(arrived ? range.steps : null, moveTo);
  const play = (on: boolean) => {
    if (on) {
      moveTo(
        firstPlayed(
          range.steps,
          counts.map((count) => count.all),
        ),
      );
    }
    setPlaying(on);
  };
  const choose = (choice: Choice | null) =>
    put({
      node: choice?.element === 'node' ? choice.id : null,
      call: choice?.element === 'edge' ? choice.id : null,
    });

  const fold = (msp: string) => put({ open: writeOpen(organizations, msp), node: null, call: null });

  const marked = useMemo(() => markedIn(drawnAs, chosen, isFolded ? calls : []), [drawnAs, chosen, isFolded, calls]);

  const failed = [all, part, nodes, leaders].find((one) => one.isError);
  const rows = calls.filter(({ from, to }) => chosen?.element !== 'node' || from === chosen.id || to === chosen.id);
  return (
    <div className="network-page">
      <section className="panel pad page-head">
        <NetworkChoices
          channel={channel}
          show={show}
          range={range}
          put={put}
          onRange={(next) => {
            setPlaying(false);
            move(next);
          }}
        />
        <TimeSlider
          reach={reach}
          steps={range.steps}
          onSteps={(steps) => {
            setPlaying(false);
            moveTo(steps);
          }}
          counts={counts}
          playing={playing}
          onPlay={play}
          now={now}
        />
        {ended !== null && <p className="hint">{text('noneSince', { time: formatDateTime(isoOf(ended)) })}</p>}
        <PartialNote />
      </section>
      <OpenIncidents />
      {failed?.error && <InlineError error={failed.error} onRetry={() => void failed.refetch()} />}
      {(all.data !== undefined || failed === undefined) && (
        <div className="network-main" aria-busy={!arrived}>
          <section className="panel" aria-labelledby="h-calls">
            <h2 id="h-calls" className="panel-title">
              {text('callsBetween')} <NetworkLegend health={health.size > 0} isFolded={isFolded} />
            </h2>
            <FoldButtons
              folds={organizations.map(({ id, name, isOpen, peers, clients, orderers, nodes: own }) => ({
                id,
                name,
                isOpen,
                contents: countsText({ peers, clients, orderers }),
                health: worstHealth(own.flatMap((node) => health.get(node)?.health ?? [])),
              }))}
              isWhole={!isFolded}
              onToggle={fold}
              onAll={(on) => put({ open: on ? 'all' : null, node: null, call: null })}
            />
            {all.data === undefined || nodes.data === undefined ? (
              <Skeleton active className="pad" paragraph={{ rows: 8 }} />
            ) : (
              <NetworkGraph
                picture={picture}
                calls={drawnCalls}
                leading={leading}
                health={drawnHealth}
                chosen={marked}
                onChoose={choose}
                onFold={fold}
              />
            )}
            {omitted > 0 && (
              <p className="muted pad">
                {text(isFolded && picture.lines.length < MAX_LINES ? 'busiestPairs' : 'busiest', {
                  drawn: picture.lines.length,
                  omitted,
                })}
              </p>
            )}
          </section>
          <NetworkSide
            statistics={statistics}
            window={window}
            channel={channel}
            chosen={chosen}
            calls={isFolded ? [...drawnCalls, ...calls] : calls}
            lines={picture.lines}
            participants={byId}
            names={names}
            leading={leading}
            health={health}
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
              participants={byId}
              names={names}
              selected={chosen?.element === 'edge' ? chosen.id : null}
              onSelect={(key) => choose(key === null ? null : { element: 'edge', id: key })}
            />
          ) : (
            <p className="muted pad">{text(shown.data === undefined ? 'loadingTable' : 'noCalls')}</p>
          )}
        </section>
      )}
      <ExpiredNote expired={shown.data?.statistics.expired} />
      <SampleNote of={statistics?.edges ?? []} />
    </div>
  );
}
