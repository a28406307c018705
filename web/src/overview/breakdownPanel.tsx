import { Segmented } from 'antd';
import { type ReactNode, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { type CountName, figureOf, type Scope } from '#trace/figures.ts';
import { Figure } from '../shared/parts/figure.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { searchTimes } from '../shared/range/rangeAddress.ts';
import type { Statistics } from '../shared/api/types.ts';
import { hiddenTexts } from '../shared/model/hidden.ts';
import { formatCount, formatShare } from '../shared/model/countWords.ts';
import { organisation } from '../shared/model/names.ts';
import { organizationPath } from '../shared/model/paths.ts';
import { formatDuration } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { SampleNote } from '../shared/parts/sampleNote.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { longerThan } from './figureTiles.tsx';
import { searchFor } from '../shared/range/searchFor.ts';
import type { PageRange } from '../shared/range/pageRange.ts';
import { firstGroups, isUnnamed } from './model/groupOrder.ts';
import { failsMore, isSlower } from './model/standsOut.ts';
import type { RangeStatistics } from './overviewQueries.ts';
import { overviewTexts } from './texts.ts';

const KINDS = ['function', 'organization', 'node'] as const;
type Kind = (typeof KINDS)[number];
type Breakdown = NonNullable<Statistics['breakdown']>;
type Group = NonNullable<Breakdown['organization']>[number] | NonNullable<Breakdown['function']>[number];
const SHOWN = 6;
const MAX_EXCLUDED = 50;
const STANDS_OUT = '▲ ';

/** Functions, organisations or nodes, sorted by their number of failures. */
export function BreakdownPanel({ current: { statistics, range } }: { readonly current: RangeStatistics }) {
  const text = overviewTexts.useText();
  const put = usePutAddress();
  const [params] = useSearchParams();
  const [isWhole, setWhole] = useState(false);
  const kind = KINDS.find((one) => one === params.get('by')) ?? 'function';
  const { breakdown = {} } = statistics;
  const rows = kind === 'node' ? (breakdown.node ?? []) : (breakdown[kind] ?? []);
  const most = isWhole ? Infinity : SHOWN;
  return (
    <section className="panel overview-panel breakdown" aria-label={text('breakdown')}>
      <header>
        <Segmented
          aria-label={text('breakdown')}
          value={kind}
          options={KINDS.map((value) => ({ value, label: text(value) }))}
          onChange={(value) => put({ by: value === 'function' ? null : value })}
        />
        {rows.length > SHOWN && !isWhole && (
          <LinkButton onClick={() => setWhole(true)}>{text('more', { count: rows.length })}</LinkButton>
        )}
      </header>
      <div className="scrolled">
        {kind === 'node' ? (
          <NodeTable nodes={(breakdown.node ?? []).slice(0, most)} />
        ) : (
          <GroupTable kind={kind} groups={breakdown[kind] ?? []} most={most} range={range} />
        )}
      </div>
      <SampleNote of={rows.flatMap((row) => ('node' in row ? [row.endorse, row.commit] : [row.latency.total]))} />
      {kind === 'node' && (
        <p className="muted breakdown-note">
          {text('knownCalls')} <Link to="/nodes">{text('allPeers')}</Link>
        </p>
      )}
      {rows.some((row) => 'failed' in row && row.failed > 0 && isUnnamed(row)) && (
        <p className="muted breakdown-note">{text('unnamedFailures')}</p>
      )}
      {rows.length > 0 && (
        <p className="muted breakdown-note marks-rule" title={text('rule')}>
          {text('stands')}
        </p>
      )}
    </section>
  );
}

interface GroupsProps {
  readonly kind: Exclude<Kind, 'node'>;
  readonly groups: readonly Group[];
  readonly most: number;
  readonly range: PageRange;
}

function GroupTable({ kind, groups, most, range }: GroupsProps) {
  const text = overviewTexts.useText();
  const named = groups.filter((one) => !isUnnamed(one));
  const count = named.reduce((sum, one) => sum + one.submitted, 0);
  const failed = named.reduce((sum, one) => sum + one.failed, 0);
  const medians = groups.map(({ latency }) => latency.total);
  return (
    <table className="groups">
      <TableHead columns={[kind, 'failed', 'decided', 'open', 'queries', 'median', 'percentile']} text={text} />
      <tbody>
        {firstGroups(groups, most).map((group) => {
          const scope = scopeOf(group, groups);
          const figure = (name: CountName) => {
            const counted = figureOf(name, group.states, { ...scope, ...searchTimes(range) });
            return scope === null || counted.count === 0 ? formatCount(counted.count) : <Figure {...counted} />;
          };
          const { total } = group.latency;
          return (
            <tr key={JSON.stringify(tokensOf(group))}>
              <th scope="row">
                <GroupName group={group} range={range} />
              </th>
              <Marked
                isMarked={
                  !isUnnamed(group) && failsMore({ count: group.submitted, failed: group.failed }, { count, failed })
                }
                why={text('failsMore')}
              >
                {group.submitted === 0 ? '–' : figure('failed')}{' '}
                <Share part={isUnnamed(group) ? 0 : group.failed} all={group.submitted} />
              </Marked>
              <td>{figure('decided')}</td>
              <td>{figure('open')}</td>
              <td>{figure('query')}</td>
              <Marked isMarked={isSlower(total, medians)} why={text('slow')}>
                {time(total.p50)}
              </Marked>
              <td>
                {total.p95 === null || scope === null ? (
                  time(total.p95)
                ) : (
                  <Link to={searchFor(range, { ...scope, duration: longerThan(total.p95) })}>{time(total.p95)}</Link>
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function tokensOf(group: Group): Readonly<Record<string, string | null>> {
  return 'msp' in group ? { org: group.msp } : { chaincode: group.chaincode, function: group.function };
}

/** A search finds an unknown name by excluding the known names. Null if the search cannot list them all. */
function scopeOf(group: Group, groups: readonly Group[]): Scope | null {
  const own = tokensOf(group);
  const key = Object.keys(own).find((name) => own[name] === null);
  if (key === undefined) {
    return own;
  }
  const siblings = groups.map(tokensOf).filter(({ chaincode }) => key !== 'function' || chaincode === own['chaincode']);
  return groups.length > MAX_EXCLUDED
    ? null
    : { ...own, [`-${key}`]: [...new Set(siblings.flatMap((one) => one[key] ?? []))] };
}

function GroupName({ group, range }: { readonly group: Group; readonly range: PageRange }) {
  const text = overviewTexts.useText();
  if ('msp' in group) {
    return group.msp === null ? (
      text('noOrganization')
    ) : (
      <Link to={organizationPath(group.msp)}>{userText(organisation(group.msp) ?? group.msp)}</Link>
    );
  }
  if (group.chaincode === null) {
    return text('noChaincode');
  }
  if (group.hidden !== undefined) {
    return (
      <span className="muted">{hiddenTexts.text('functionHidden', { chaincode: userText(group.chaincode) })}</span>
    );
  }
  const chaincode = <span className="muted">{`${userText(group.chaincode)}.`}</span>;
  return group.function === null ? (
    <>
      {chaincode}
      {text('noFunction')}
    </>
  ) : (
    <Link to={searchFor(range, tokensOf(group))}>
      {chaincode}
      {userText(group.function)}
    </Link>
  );
}

const time = (us: number | null) => (us === null ? '–' : formatDuration(us));

interface NodesProps {
  readonly nodes: NonNullable<Breakdown['node']>;
}

function NodeTable({ nodes }: NodesProps) {
  const text = overviewTexts.useText();
  const all = {
    count: nodes.reduce((sum, { endorse }) => sum + endorse.count, 0),
    failed: nodes.reduce((sum, { endorse }) => sum + endorse.errors, 0),
  };
  const [endorsed, committed] = [nodes.map(({ endorse }) => endorse), nodes.map(({ commit }) => commit)];
  return (
    <table className="groups">
      <TableHead columns={['node', 'errors', 'endorsed', 'endorseMedian', 'commitMedian']} text={text} />
      <tbody>
        {nodes.map(({ node, endorse, commit }) => (
          <tr key={node}>
            <th scope="row">
              <NodeLink id={node} />
            </th>
            <Marked isMarked={failsMore({ count: endorse.count, failed: endorse.errors }, all)} why={text('failsMore')}>
              {formatCount(endorse.errors)} <Share part={endorse.errors} all={endorse.count} />
            </Marked>
            <td>{formatCount(endorse.count)}</td>
            <Marked isMarked={isSlower(endorse, endorsed)} why={text('slow')}>
              {time(endorse.p50)}
            </Marked>
            <Marked isMarked={isSlower(commit, committed)} why={text('slow')}>
              {time(commit.p50)}
            </Marked>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Share({ part, all }: { readonly part: number; readonly all: number }) {
  return <span className="muted share">{part > 0 && formatShare(part, all)}</span>;
}

interface MarkedProps {
  readonly isMarked: boolean;
  readonly why: string;
  readonly children: ReactNode;
}

/** A figure that stands out. */
function Marked({ isMarked, why, children }: MarkedProps) {
  return (
    <td className={isMarked ? 'stands-out' : undefined} title={isMarked ? why : undefined}>
      {isMarked && (
        <>
          <span aria-hidden="true">{STANDS_OUT}</span>
          <span className="visually-hidden">{why}: </span>
        </>
      )}
      {children}
    </td>
  );
}
