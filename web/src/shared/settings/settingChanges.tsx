import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { Button } from 'antd';
import { Link } from 'react-router';
import { incidentPath, settingsPath } from '#trace/pagePaths.ts';
import { type ApiError, ask } from '../api/client.ts';
import type { Answer } from '../api/types.ts';
import '../changes/changes.css';
import { IncidentCost } from '../incidents/incidentParts.tsx';
import { withShortNames } from '../model/names.ts';
import { serverText } from '../model/serverText.ts';
import { formatDateTime } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { PendingPart } from '../parts/inlineError.tsx';
import { useNodeName, useNodeNames } from '../parts/useNodeNames.ts';
import './settings.css';
import { settingsTexts } from './texts.ts';

type List = Answer<'listSettingChanges'>;
type Item = List['items'][number];
type Filter = Readonly<Partial<Record<'from' | 'to' | 'node' | 'name', string | undefined>>>;

const PAGE = 20;
const secondOf = (time: string): string => formatDateTime(time).slice(0, 19);

/** The upgrades of nodes and the edits of their settings, newest first. */
export function SettingChanges({ from, to, node, name }: Filter) {
  const text = settingsTexts.useText();
  const changes = useInfiniteQuery<List, ApiError, { readonly pages: readonly List[] }, unknown[], string | null>({
    queryKey: ['nodes', 'settingChanges', { from, to, node, name }],
    queryFn: ({ pageParam: cursor, signal }) =>
      ask('listSettingChanges', { from, to, node, name, limit: PAGE, cursor }, signal),
    initialPageParam: null,
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
  });
  if (changes.data === undefined) {
    return <PendingPart query={changes} paragraph={{ rows: 2 }} />;
  }
  const items = changes.data.pages.flatMap((page) => page.items);
  if (items.length === 0) {
    return <p className="muted">{text('noChanges')}</p>;
  }
  return (
    <>
      <ol className="setting-changes">
        {items.map((item) => (
          <Change key={`${item.from} ${item.nodes[0]?.id}`} item={item} />
        ))}
      </ol>
      {changes.hasNextPage && (
        <Button loading={changes.isFetchingNextPage} onClick={() => void changes.fetchNextPage()}>
          {text('older')}
        </Button>
      )}
    </>
  );
}

function Change({ item }: { readonly item: Item }) {
  const text = settingsTexts.useText();
  const [names, nodeName] = [useNodeNames(), useNodeName()];
  const said = ({ message, translations }: Pick<Item, 'message' | 'translations'>) =>
    withShortNames(serverText(message, translations).text, names);
  const values = [
    ...item.edits.map((one) => ['edited', one] as const),
    ...item.newDefaults.map((one) => ['newDefault', one] as const),
  ];
  const shown = (value: string | null, isAssumed: boolean) => (
    <>
      {value ? <code>{userText(value)}</code> : text('unset')}
      {isAssumed && <span className="muted"> {text('default')}</span>}
    </>
  );
  // The sentence already has the values of a single edit that all nodes share.
  const hasMore = item.newDefaults.length > 0 || item.edits.length > 1;
  return (
    <li>
      <div className="rule-update-place">
        <b>{secondOf(item.from)}</b>
        {item.to !== item.from && <span className="muted">{text('until', { time: secondOf(item.to).slice(11) })}</span>}
        <Link to={settingsPath({ at: item.to })}>{text('tableThen')}</Link>
      </div>
      <div>
        {said(item)}
        {item.incidents.map((one) => (
          <div key={one.id}>
            <span className="muted">{text('incident')}</span> <Link to={incidentPath(one.id)}>{said(one)}</Link>
            {' · '}
            <IncidentCost incident={one} />
          </div>
        ))}
        {hasMore && (
          <details>
            <summary>{text('values')}</summary>
            {values.map(([kind, { name, before, after, assumed, nodes }]) => (
              <div key={`${name} ${nodes[0]}`} className="rule-update-value">
                <span className="muted">{text(kind)}</span> <code>{userText(name)}</code>{' '}
                {shown(before, assumed.includes('before'))} {'→'} {shown(after, assumed.includes('after'))}
                {nodes.length < item.nodes.length && <span className="muted"> · {nodes.map(nodeName).join(', ')}</span>}
              </div>
            ))}
          </details>
        )}
      </div>
    </li>
  );
}
