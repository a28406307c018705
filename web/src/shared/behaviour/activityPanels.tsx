import { Skeleton } from 'antd';
import { Link } from 'react-router';
import { tracePath } from '../api/client.ts';
import { calledText } from '../model/hidden.ts';
import { commonName, shortTxId } from '../model/names.ts';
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
import { actorSearch } from './actorSearch.ts';
import './behaviour.css';
import { type Activity, type Actor, useActivity, useUnusual } from './queries.ts';
import { activityTexts } from './texts.ts';
import { formatCount } from './words.ts';

interface Props {
  readonly actor: Actor;
  readonly period: RangeChoice;
}

/** What a client or an organisation did. */
export function ActivityPanels({ actor, period }: Props) {
  const text = activityTexts.useText();
  const noneVisible = useNoneVisible();
  const { data, error, refetch } = useActivity(actor, period);
  const unusual = useUnusual(actor, period).data?.items ?? [];
  const hasAny = data !== undefined && data.transactions > 0;
  return (
    <>
      <section className="panel pad behaviour-panel" aria-label={text('activity')}>
        <h2>{text('activity')}</h2>
        {error !== null && <InlineError error={error} onRetry={() => void refetch()} />}
        {error === null && data === undefined && <Skeleton active title={false} />}
        {data?.transactions === 0 && <p className="muted">{noneVisible ?? text('none')}</p>}
        {hasAny && (
          <>
            <p>
              {text('summary', {
                count: data.transactions,
                n: formatCount(data.transactions),
                failed: formatCount(data.failed),
                from: formatMinute(data.firstAt),
                to: formatMinute(data.lastAt),
              })}{' '}
              {data.isCut && <b>{text('cut')}</b>}
            </p>
            <ActivityChart actor={actor} activity={data} unusual={unusual} />
          </>
        )}
      </section>
      {hasAny && <Rankings actor={actor} period={period} activity={data} />}
      {hasAny && <Recent actor={actor} period={period} activity={data} />}
    </>
  );
}

type Called = Pick<Activity['functions']['items'][number], 'chaincode' | 'function' | 'isHidden'>;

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
          {
            title: text('function'),
            render: (row) =>
              row.function === null ? (
                calledWords(row)
              ) : (
                <Link to={actorSearch(actor, period, { chaincode: row.chaincode, function: row.function })}>
                  {calledWords(row)}
                </Link>
              ),
          },
          counted('transactions'),
          counted('failed'),
          { title: text('first'), render: ({ firstAt }) => formatMinute(firstAt) },
          last,
        ]}
      />
      {actor.identity === undefined && (
        <ActivityTable
          title={text('clients')}
          rows={clients}
          nothing={text('noClients')}
          columns={[client, counted('transactions'), counted('failed'), last]}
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
          {
            title: text('outcome'),
            render: ({ state, code }) => (
              <Link to={actorSearch(actor, period, { state, code })}>
                <OutcomeTag of={{ state, code, block: null }} />
              </Link>
            ),
          },
          counted('transactions'),
          last,
        ]}
      />
      <ActivityTable
        title={text('endorsers')}
        rows={endorsers}
        nothing={text('noEndorsers')}
        columns={[
          { title: text('peer'), render: ({ node }) => <NodeLink id={node}>{userText(node)}</NodeLink> },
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
      hint={<Link to={actorSearch(actor, period)}>{text('allTransactions')}</Link>}
      columns={[
        { title: text('when'), render: ({ startedAt }) => formatDateTime(startedAt).slice(0, 19) },
        {
          title: text('transaction'),
          render: (row) => (
            <Link className="mono" to={tracePath(row.channel, row.txId)}>
              {shortTxId(row.txId)}
            </Link>
          ),
        },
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
