import { keepPreviousData } from '@tanstack/react-query';
import { Input } from 'antd';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { settingsPath } from '#trace/pagePaths.ts';
import { useApi } from '../shared/api/useApi.ts';
import { frameTexts } from '../shared/frame/texts.ts';
import { formatDateTime, isoOf } from '../shared/model/time.ts';
import { readTime } from '../shared/model/timeZone.ts';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { useNodeName } from '../shared/parts/useNodeNames.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { SettingChanges } from '../shared/settings/settingChanges.tsx';
import { settingsTexts } from '../shared/settings/texts.ts';
import { TwinsTable } from './twinsTable.tsx';

type Choice = Parameters<typeof settingsPath>[0];

/** `/settings?node=ID&name=limit&at=TIME`: the releases and settings of the nodes beside each other, and their changes. */
export function SettingsPage() {
  const text = settingsTexts.useText();
  const title = frameTexts.useText()('nodeSettings');
  usePageTitle(`FTL: ${title}`);
  const [params, setParams] = useSearchParams();
  const [node, name, time] = ['node', 'name', 'at'].map((one) => params.get(one) || undefined);
  const millis = time === undefined ? null : readTime(time, 'end');
  const at = millis === null ? undefined : isoOf(millis);
  const choose = (changes: Choice) => setParams(settingsPath({ node, name, at, ...changes }).split('?')[1] ?? '');
  return (
    <div className="stack">
      <div className="header-line">
        <h1>{title}</h1>
        {node !== undefined && <Link to={settingsPath({ name, at })}>{text('allNodes')}</Link>}
      </div>
      <div className="settings-choices">
        <label>
          {text('name')}
          <Input
            key={name}
            defaultValue={name}
            maxLength={300}
            onPressEnter={({ currentTarget }) => choose({ name: currentTarget.value.trim() || undefined })}
          />
        </label>
        <TimeInput key={at} at={at} onChange={(next) => choose({ at: next })} />
      </div>
      <Tables node={node} name={name} at={at} />
      <Panel title={text('history')} className="pad">
        <SettingChanges node={node} name={name} />
      </Panel>
      <p className="muted">{text('method')}</p>
    </div>
  );
}

function Tables({ node, name, at }: Choice) {
  const text = settingsTexts.useText();
  const nodeName = useNodeName();
  const input = { node, name, at, all: 'true' } as const;
  const table = useApi(['nodes', 'settings', input], 'getSettings', input, { placeholderData: keepPreviousData });
  if (table.data === undefined) {
    return <PendingPart query={table} paragraph={{ rows: 6 }} />;
  }
  const { groups, unknownNodes, hiddenNodes } = table.data;
  return (
    <>
      {groups.length === 0 && <p className="panel pad">{text('none')}</p>}
      {groups.map((group) => (
        <TwinsTable key={group.role} group={group} isFiltered={name !== undefined} />
      ))}
      {unknownNodes.length > 0 && <p>{text('unknownNodes', { nodes: unknownNodes.map(nodeName).join(', ') })}</p>}
      {hiddenNodes.length > 0 && <p>{text('hiddenNodes', { count: hiddenNodes.length })}</p>}
    </>
  );
}

function TimeInput({ at, onChange }: Pick<Choice, 'at'> & { readonly onChange: (at: string | undefined) => void }) {
  const text = settingsTexts.useText();
  const [isInvalid, setInvalid] = useState(false);
  const apply = (typed: string) => {
    const millis = readTime(typed, 'end');
    setInvalid(typed !== '' && millis === null);
    if (typed === '' || millis !== null) {
      onChange(millis === null ? undefined : isoOf(millis));
    }
  };
  return (
    <>
      <label>
        {text('at')}
        <Input
          defaultValue={at && formatDateTime(at).slice(0, 19)}
          placeholder={text('now')}
          aria-invalid={isInvalid}
          onPressEnter={({ currentTarget }) => apply(currentTarget.value.trim())}
        />
      </label>
      {isInvalid && <p role="alert">{text('badTime')}</p>}
    </>
  );
}
