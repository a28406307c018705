import { Button, Segmented, Skeleton } from 'antd';
import { useEffect, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { paths } from '../shared/api/client.ts';
import type { FollowUp, FollowUpState } from '../shared/api/types.ts';
import { DecidedBy, DecisionHistory } from '../shared/decisions/decisionHistory.tsx';
import { FOLLOW_UP_STATES, FollowUpDialog, FollowUpStateTag } from '../shared/decisions/followUpButton.tsx';
import { findingsPath, type SubjectWords } from '../shared/decisions/subjects.ts';
import { decisionTexts } from '../shared/decisions/texts.ts';
import { useFollowUps } from '../shared/decisions/useDecisions.ts';
import { useSubjectWords } from '../shared/decisions/useSubjectWords.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, Notice } from '../shared/parts/states.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useMayOperate } from '../shared/session/useSession.ts';
import './followUp.css';
import { followUpTexts } from './texts.ts';

const FILTERS = ['active', ...FOLLOW_UP_STATES, 'all'] as const;
type Filter = (typeof FILTERS)[number];
const STATES: Readonly<Record<Filter, readonly FollowUpState[]>> = {
  active: ['open', 'in_progress'],
  open: ['open'],
  in_progress: ['in_progress'],
  closed: ['closed'],
  all: FOLLOW_UP_STATES,
};

/** `/follow-up?state=closed`: the transactions, identities and findings that people follow up. */
export function FollowUpPage() {
  const text = followUpTexts.useText();
  const stateText = decisionTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const list = useFollowUps();
  // Not in the item, which leaves the list if somebody else closes it meanwhile.
  const [changed, setChanged] = useState<FollowUp['subject'] | null>(null);
  useEffect(() => {
    document.title = text('pageTitle');
  }, [text]);
  const filter = FILTERS.find((one) => one === params.get('state')) ?? 'active';
  if (list.data === undefined) {
    return list.isError ? (
      <ErrorNotice error={list.error} onRetry={() => void list.refetch()} />
    ) : (
      <Skeleton active className="panel pad" paragraph={{ rows: 6 }} />
    );
  }
  const { items } = list.data;
  if (items.length === 0) {
    return (
      <Notice symbol="☐" title={text('nothing')}>
        <p>{text('how')}</p>
        <Link to={findingsPath()}>{text('findings')}</Link>
      </Notice>
    );
  }
  const shown = items.filter(({ state }) => STATES[filter].includes(state));
  const countOf = (one: Filter) => items.filter(({ state }) => STATES[one].includes(state)).length;
  return (
    <div className="follow-up-page">
      <div className="follow-up-head">
        <h1>{text('title')}</h1>
        <Segmented
          aria-label={stateText('state')}
          value={filter}
          options={FILTERS.map((value) => ({
            value,
            label: `${value === 'active' || value === 'all' ? text(value) : stateText(value)} ${countOf(value)}`,
          }))}
          onChange={(value) => put({ state: value === 'active' ? null : value })}
        />
        <a href={paths.followUpsCsv(STATES[filter])} download>
          {text('export')}
        </a>
      </div>
      {list.isError && <InlineError error={list.error} onRetry={() => void list.refetch()} />}
      {shown.length === 0 ? (
        <p className="panel pad">{text('noneInState')}</p>
      ) : (
        <Items items={shown} onChange={setChanged} />
      )}
      {changed !== null && <FollowUpDialog subject={changed} onClose={() => setChanged(null)} />}
    </div>
  );
}

interface ItemsProps {
  readonly items: readonly FollowUp[];
  readonly onChange: (subject: FollowUp['subject']) => void;
}

function Items({ items, onChange }: ItemsProps) {
  const wordsOf = useSubjectWords(items.map(({ subject }) => subject));
  return (
    <ul className="follow-ups">
      {items.map((item) => (
        <Item key={JSON.stringify(item.subject)} item={item} words={wordsOf(item.subject)} onChange={onChange} />
      ))}
    </ul>
  );
}

interface ItemProps extends Pick<ItemsProps, 'onChange'> {
  readonly item: FollowUp;
  readonly words: SubjectWords;
}

function Item({ item, words, onChange }: ItemProps) {
  const text = followUpTexts.useText();
  const stateText = decisionTexts.useText();
  const mayOperate = useMayOperate();
  const { kind, title, path } = words;
  const [latest] = item.history;
  const noted = item.history.find(({ note }) => note !== null);
  return (
    <li className="panel pad">
      <div className="follow-up-line">
        <FollowUpStateTag state={item.state} />
        <span className="muted">{kind}</span>
        <Link to={path}>{userText(title)}</Link>
        {mayOperate && (
          <Button size="small" onClick={() => onChange(item.subject)}>
            {text('change')}
          </Button>
        )}
      </div>
      {noted !== undefined && <p className="decision-note">{userText(noted.note ?? '')}</p>}
      {latest !== undefined && (
        <p className="muted">
          <DecidedBy entry={latest} />
        </p>
      )}
      {item.history.length > 1 && (
        <details>
          <summary>{text('entries', { count: item.history.length })}</summary>
          <DecisionHistory entries={item.history} what={(entry) => stateText(entry.state)} />
        </details>
      )}
    </li>
  );
}
