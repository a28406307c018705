import { Skeleton } from 'antd';
import { Link } from 'react-router';
import type { Scope } from '#trace/figures.ts';
import { Figure } from '../parts/figure.tsx';
import { TraceLink } from '../parts/transactionCells.tsx';
import { UnattributedFailures } from './searchCount.tsx';
import { calledText } from '../model/hidden.ts';
import { commonName } from '../model/names.ts';
import { formatDateTime, formatMinute } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { IdentityLink } from '../parts/identityLink.tsx';
import { InlineError } from '../parts/inlineError.tsx';
import { KeyLink } from '../parts/keyLink.tsx';
import { NodeLink } from '../parts/nodeLink.tsx';
import { OutcomeTag } from '../parts/outcomeTag.tsx';
import { useNoneVisible } from '../parts/useNoneVisible.ts';
import type { RangeChoice } from '../range/pageRange.ts';
import { ActivityChart } from './activityChart.tsx';
import { ActivityTable } from './activityTable.tsx';
import { actorPath, actorSearch } from './actorSearch.ts';
import './behaviour.css';
import { type Activity, type Actor, useActivity, useUnusual } from './queries.ts';
import { activityTexts } from './texts.ts';
import { formatCount } from './words.ts';

interface Props {
  readonly actor: Actor;
  readonly period: RangeChoice;
}

/** A count is not a link if no search selects it (a null scope), or if it covers only the newest transactions. */
const figuresOf = (of: Props, activity?: Activity) => (count: number, scope: Scope | null) => (
  <Figure count={count} search={activity?.isCut ? null : scope && actorSearch(of.actor, of.period, scope)} />
);

/** What a client or an organisation did. */
export function ActivityPanels({ actor, period }: Props) {
  const text = activityTexts.useText();
  const noneVisible = useNoneVisible();
  const { data, error, refetch } = useActivity(actor, period);
  const unusual = useUnusual(actor, period).data?.items ?? [];
  const figure = figuresOf({ actor, period }, data);
  const hasAny = data !== undefined && data.transactions > 0;
  return (
    <>
      <section className="panel pad behaviour-panel" aria-label={text('activity')}>
        <h2>{text('activity')}</h2>
        {error !== null && <InlineError error={error} onRetry={() => void refetch()} />}
        {error === null && data === undefined && <Skeleton active title={false} />}
        {data?.transactions === 0 && <p className="muted">{noneVisible ?? text('none')}</p>}
        {hasAny && (
          <p>
            {activityTexts.rich(
              'summary',
              { all: figure(data.transactions, {}), failed: figure(data.failed, { state: 'failed' }) },
              { count: data.transactions, from: formatMinute(data.firstAt), to: formatMinute(data.lastAt) },
            )}{' '}
            {data.isCut && <b>{text('cut')}</b>}
          </p>
        )}
        <UnattributedFailures actor={actor} period={period} />
        {hasAny && <ActivityChart actor={actor} activity={data} unusual={unusual} />}
      </section>
      {hasAny && <Rankings actor={actor} period={period} activity={data} />}
      {hasAny && <Recent actor={actor} period={period} activity={data} />}
    </>
  );
}

type RowOf<Table extends 'functions' | 'clients'> = Activity[Table]['items'][number];
type Called = Pick<RowOf<'functions'>, 'chaincode' | 'function' | 'isHidden'>;

const calledWords = ({ chaincode, function: name, isHidden }: Called): string =>
  chaincode === null
    ? activityTexts.text('noChaincode')
    : calledText({ chaincode, function: name, hidden: isHidden ? ['function'] : [] });

function Rankings({ actor, period, activity }: Props & { readonly activity: Activity }) {
  const text = activityTexts.useText();
  const { functions, keys, clients, counterparts, endorsers, failures, withoutKeys } = activity;
  const counted = <Name extends Parameters<typeof text>[0]>(name: Name) => ({
    title: text(name),
    isNumber: true as const,
    render: (row: Readonly<Record<Name, number>>) => formatCount(row[name]),
  });
  const figure = figuresOf({ actor, period }, activity);
  const linked = <Row extends Record<'transactions' | 'failed', number>>(scopeOf: (row: Row) => Scope | null) =>
    (['transactions', 'failed'] as const).map((name) => ({
      title: text(name),
      isNumber: true as const,
      render: (row: Row) =>
        figure(row[name], scopeOf(row) && { ...scopeOf(row), ...(name === 'failed' && { state: name }) }),
    }));
  const last = { title: text('last'), render: (row: { readonly lastAt: string }) => formatMinute(row.lastAt) };
  const client = {
    title: text('client'),
    render: (row: { readonly identity: string }) => <IdentityLink id={row.identity} />,
  };
  const followed = counterparts.transactions;
  return (
    <div className="activity-tables">
      <ActivityTable
        title={text('functions')}
        rows={functions}
        columns={[
          { title: text('function'), render: calledWords },
          ...linked<RowOf<'functions'>>(({ chaincode, function: name }) =>
            name === null ? null : { chaincode, function: name },
          ),
          { title: text('first'), render: ({ firstAt }) => formatMinute(firstAt) },
          last,
        ]}
      />
      {actor.identity === undefined && (
        <ActivityTable
          title={text('clients')}
          rows={clients}
          nothing={text('noClients')}
          columns={[client, ...linked<RowOf<'clients'>>(({ identity }) => ({ client: identity })), last]}
        />
      )}
      <ActivityTable
        title={text('keys')}
        rows={keys}
        nothing={text('noKeys')}
        hint={withoutKeys > 0 && text('withoutKeys', { count: withoutKeys, n: formatCount(withoutKeys) })}
        columns={[
          {
            title: text('key'),
            render: ({ channel, namespace, collection, key }) => (
              <>
                <span className="muted">{userText(namespace)} / </span>
                <KeyLink channel={channel} namespace={namespace} collection={collection} name={key} />
                {collection !== undefined && ` (${text('privateKey', { collection: userText(collection) })})`}
              </>
            ),
          },
          counted('reads'),
          counted('writes'),
          counted('deletions'),
        ]}
      />
      {followed > 0 && (
        <ActivityTable
          title={text('counterparts')}
          rows={counterparts}
          nothing={text('noCounterparts')}
          hint={text('followed', { count: followed, n: followed })}
          columns={[client, counted('sources'), counted('readers')]}
        />
      )}
      <ActivityTable
        title={text('failures')}
        rows={failures}
        nothing={text('noFailures')}
        columns={[
          { title: text('outcome'), render: ({ state, code }) => <OutcomeTag of={{ state, code, block: null }} /> },
          {
            ...counted('transactions'),
            render: ({ transactions, state, code }) => figure(transactions, { state, code }),
          },
          last,
        ]}
      />
      <ActivityTable
        title={text('endorsers')}
        rows={endorsers}
        nothing={text('noEndorsers')}
        columns={[
          { title: text('peer'), render: ({ node }) => <NodeLink id={node} /> },
          counted('transactions'),
          counted('failed'),
        ]}
      />
    </div>
  );
}

function Recent({ actor, period, activity: { recent } }: Props & { readonly activity: Activity }) {
  const text = activityTexts.useText();
  type Row = (typeof recent)[number];
  const client = {
    title: text('client'),
    render: ({ creator }: Row) =>
      creator !== null && <IdentityLink id={creator}>{userText(commonName(creator))}</IdentityLink>,
  };
  return (
    <ActivityTable<Row>
      title={text('recent')}
      rows={{ items: recent, total: recent.length }}
      hint={<Link to={actorPath(actor, period)}>{text('allTransactions')}</Link>}
      columns={[
        { title: text('when'), render: ({ startedAt }) => formatDateTime(startedAt).slice(0, 19) },
        { title: text('transaction'), render: (row) => <TraceLink of={row} /> },
        {
          title: text('function'),
          render: (row) => calledWords({ ...row, isHidden: row.hidden?.includes('function') === true }),
        },
        ...(actor.identity === undefined ? [client] : []),
        { title: text('outcome'), render: (row) => <OutcomeTag of={row} /> },
      ]}
    />
  );
}
