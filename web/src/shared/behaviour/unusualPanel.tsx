import { Pagination, Segmented, Tag } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { HOUR_MS } from '../../../../base/timeUnits.ts';
import { tracePath } from '../api/client.ts';
import { formatDate, formatMinute } from '../model/time.ts';
import { IdentityLink } from '../parts/identityLink.tsx';
import { PendingPart } from '../parts/inlineError.tsx';
import { isChosen, type RangeChoice } from '../range/pageRange.ts';
import { actorPath, during } from './actorSearch.ts';
import './behaviour.css';
import { type Actor, type Observation, type UnusualList, useUnusual } from './queries.ts';
import { unusualTexts } from './texts.ts';
import { formatCount, wordsOf } from './words.ts';

interface Props {
  readonly actor: Actor;
  readonly period: RangeChoice;
}

const PAGE = 5;

/** What is unusual, and what FTL could not compare. */
function Observations({ actor, period }: Props) {
  const text = unusualTexts.useText();
  const { data, error, refetch } = useUnusual(actor, period);
  if (error !== null || data === undefined) {
    return <PendingPart query={{ error, refetch }} />;
  }
  if (!data.isComplete) {
    return <output>{text('reading', { n: formatCount(data.read.transactions) })}</output>;
  }
  const nothing = data.identities.compared === 0 ? 'tooLittle' : isChosen(period) ? 'nothingInRange' : 'nothing';
  return (
    <>
      {data.total === 0 ? <p>{text(nothing)}</p> : <List all={data.items} isNamed={actor.identity === undefined} />}
      <p className="muted behaviour-note">{limitsOf(data, actor).join(' ')}</p>
    </>
  );
}

export function UnusualPanel(props: Props) {
  const text = unusualTexts.useText();
  return (
    <section className="panel pad behaviour-panel" aria-label={text('title')}>
      <h2>
        {text('title')} <span className="muted">{text('plain')}</span>
      </h2>
      <Observations {...props} />
    </section>
  );
}

function limitsOf(list: UnusualList, { identity }: Actor): string[] {
  const { text } = unusualTexts;
  const { items, total, outside, identities, history, read, needed, values } = list;
  const counted = (key: 'outside' | 'compared' | 'tooNew', count: number) =>
    count > 0 && text(key, { count, n: formatCount(count) });
  const span = history && { from: formatDate(history.from), to: formatDate(history.to) };
  return [
    items.length < total && text('newest', { shown: formatCount(items.length), total: formatCount(total) }),
    counted('outside', outside),
    identity === undefined && counted('compared', identities.compared),
    identity === undefined && counted('tooNew', identities.tooNew),
    (identities.tooNew > 0 || identities.compared === 0) && text('needed', needed),
    history !== null &&
      (history.comparedFrom === null
        ? text('has', { n: formatCount(history.transactions), ...span })
        : text('comparedFrom', { date: formatDate(history.comparedFrom) })),
    read.isCut && text('cut', { date: formatDate(read.from), n: formatCount(read.transactions) }),
    identities.compared > 0 && text('occasional'),
    identities.compared > 0 && values !== 'compared' && text(values),
  ].filter((sentence) => sentence !== false);
}

interface ListProps {
  readonly all: readonly Observation[];
  readonly isNamed: boolean;
}

function List({ all, isNamed }: ListProps) {
  const text = unusualTexts.useText();
  const [choice, setChoice] = useState({ kind: 'all', page: 1 });
  const kinds = Map.groupBy(all, ({ kind }) => kind);
  const ofKind = kinds.get(choice.kind as Observation['kind']);
  const items = ofKind ?? all;
  const page = Math.min(choice.page, Math.ceil(items.length / PAGE));
  return (
    <>
      {all.length > 5 && kinds.size > 1 && (
        <Segmented<string>
          aria-label={text('kinds')}
          value={ofKind === undefined ? 'all' : choice.kind}
          options={[
            { value: 'all', label: `${text('all')} ${all.length}` },
            ...[...kinds].map(([kind, same]) => ({ value: kind, label: `${text(kind)} ${same.length}` })),
          ]}
          onChange={(kind) => setChoice({ kind, page: 1 })}
        />
      )}
      <ul className="observations">
        {items.slice((page - 1) * PAGE, page * PAGE).map((seen) => (
          <Item key={`${seen.transaction.txId} ${wordsOf(seen)[0]}`} seen={seen} isNamed={isNamed} />
        ))}
      </ul>
      <Pagination
        size="small"
        hideOnSinglePage
        showSizeChanger={false}
        current={page}
        pageSize={PAGE}
        total={items.length}
        onChange={(next) => setChoice({ ...choice, page: next })}
      />
    </>
  );
}

function Item({ seen, isNamed }: { readonly seen: Observation; readonly isNamed: boolean }) {
  const text = unusualTexts.useText();
  const { kind, identity, at, transaction, history, furtherHours } = seen;
  const [did, before] = wordsOf(seen);
  const hour = during(Math.floor(Date.parse(at) / HOUR_MS) * HOUR_MS, HOUR_MS);
  const span = { from: formatDate(history.from), to: formatDate(history.to), n: formatCount(history.transactions) };
  return (
    <li data-unusual={kind}>
      <time dateTime={at}>{formatMinute(at)}</time>
      <span>
        <Tag>{text(kind)}</Tag>
      </span>
      <div>
        <p>
          {isNamed && <IdentityLink id={identity} />}
          {isNamed && ' · '}
          <b>{did}</b>
        </p>
        <p>
          {before} {furtherHours > 0 && text('furtherHours', { count: furtherHours })}{' '}
          <span className="muted">{text('comparedWith', span)}</span>
        </p>
      </div>
      {kind === 'first_call' || kind === 'value' || kind === 'return' ? (
        <Link to={tracePath(transaction.channel, transaction.txId)}>{text('transaction')}</Link>
      ) : (
        <Link to={actorPath({ identity }, hour, { state: kind === 'failures' ? 'failed' : null })}>
          {text('transactions')}
        </Link>
      )}
    </li>
  );
}
