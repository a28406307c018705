import { Button, InputNumber, Segmented, Skeleton } from 'antd';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { namedKeyLabel } from '#ledger/names/withNames.ts';
import type { KeyName } from '../../../trace/keys/keyHistory.ts';
import { TablesLink } from '../shared/contents/tablesLink.tsx';
import { addressOf } from '../shared/api/client.ts';
import type { KeyHistory } from '../shared/api/types.ts';
import { EvidenceButton } from '../shared/evidence/evidenceButton.tsx';
import { channelPath, keyReportPath, keysPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { KeyText } from '../shared/parts/keyLink.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { HistoryTable } from './historyTable.tsx';
import { KeyDoubts } from './keyDoubts.tsx';
import { KeyError } from './keyError.tsx';
import { keyQuery, useAddressedKey, useHashInAddress, useKeyHistory } from './keyQueries.ts';
import { KeyRules } from './keyRules.tsx';
import { countsText, FieldTrails, KeyState } from './keyState.tsx';
import { LineagePanel } from './lineage/lineagePanel.tsx';
import { RelatedPanel } from './record/relatedPanel.tsx';
import { type Extent, useRelated } from './record/useRelated.ts';
import { keyTexts } from './texts.ts';
import { ValueChecker } from './valueChecker.tsx';
import './keys.css';

const PAGE = 50;

/** `/keys/:channel/:namespace?key=…&block=…&only=…`: a record's fields, related records and lineage, and its history up to now or to a block. */
export function KeyPage() {
  const text = keyTexts.useText();
  const { name, block } = useAddressedKey();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const only = (['versions', 'failed'] as const).find((one) => one === params.get('only')) ?? null;
  const listed = useKeyHistory(name, { block, only, limit: PAGE });
  // Load the versions separately, because the fields' values come from them, and failed attempts can fill a whole page.
  const versions = useKeyHistory(name, { block, only: 'versions', limit: PAGE });
  useHashInAddress(versions.data?.key ?? name.key);
  usePageTitle(`FTL: ${namedKeyLabel(name.key)}`);
  if (versions.isError && versions.data === undefined) {
    return (
      <KeyError
        name={name}
        error={versions.error}
        onRetry={() => void Promise.all([versions.refetch(), listed.refetch()])}
      />
    );
  }
  return (
    <div className="stack keys-page">
      <RecordPanels
        key={JSON.stringify([name, block])}
        {...{ name, block }}
        history={versions.data}
        listedGaps={listed.data?.gaps ?? []}
      />
      {name.collection === undefined && versions.data !== undefined && <LineagePanel key={JSON.stringify(name)} />}
      <section className="panel" aria-label={text('history')}>
        <div className="header-line pad">
          <h2>{text('history')}</h2>
          <span>{versions.data && countsText(versions.data)}</span>
          <Segmented
            aria-label={text('show')}
            value={only ?? 'all'}
            options={(['all', 'versions', 'failed'] as const).map((value) => ({ value, label: text(value) }))}
            onChange={(value) => put({ only: value === 'all' ? null : value })}
          />
          <BlockChoice key={block} block={block} onChoose={(next) => put({ block: next })} />
        </div>
        {listed.isPending && <Skeleton active className="pad" title={false} paragraph={{ rows: 6, width: '100%' }} />}
        {listed.data !== undefined && listed.data.items.length + listed.data.gaps.length > 0 && (
          <HistoryTable history={listed.data} />
        )}
        {listed.data?.items.length === 0 && <p className="pad muted">{text('noEntries')}</p>}
        <QueryError query={listed} />
        {listed.hasNextPage && (
          <div className="pages">
            <Button loading={listed.isFetchingNextPage} onClick={() => void listed.fetchNextPage()}>
              {text('older')}
            </Button>
          </div>
        )}
      </section>
      {name.collection !== undefined && <ValueChecker key={JSON.stringify([name, block])} name={name} block={block} />}
    </div>
  );
}

interface RecordProps {
  readonly name: KeyName;
  readonly block: number | null;
  readonly history: KeyHistory | undefined;
  readonly listedGaps: KeyHistory['gaps'];
}

/** The record's fields, the page's line of doubts, and the related records. */
function RecordPanels({ name, block, history, listedGaps }: RecordProps) {
  const [extent, setExtent] = useState<Extent>({});
  const hasContents = history?.contents === 'shown';
  const related = useRelated(extent, hasContents);
  return (
    <>
      <section className="panel pad stack key-head">
        <KeyHeader name={name} block={block} />
        {history === undefined ? (
          <Skeleton active title={false} paragraph={{ rows: 2 }} />
        ) : (
          <>
            <KeyState history={history} block={block} showsFields />
            <KeyRules history={history} isBrief />
            <FieldTrails history={history} />
            <KeyDoubts history={history} listedGaps={listedGaps} related={related.data} />
          </>
        )}
      </section>
      {hasContents && <RelatedPanel query={related} onExtend={(more) => setExtent({ ...extent, ...more })} />}
    </>
  );
}

function KeyHeader({ name, block }: { readonly name: KeyName; readonly block: number | null }) {
  const text = keyTexts.useText();
  const { channel, namespace, collection, key } = name;
  return (
    <div className="header-line">
      <h1>
        <Link to={keysPath({ channel, namespace })} className="node-link">
          {userText(namespace)}
        </Link>
        {collection !== undefined && ` / ${userText(collection)}`} / <KeyText name={key} />
      </h1>
      <Link to={channelPath(channel)} className="what">
        {text('inChannel', { channel: userText(channel) })}
      </Link>
      <span className="actions key-actions">
        {collection === undefined && <TablesLink chaincode={namespace} />}
        <Button size="small" href={addressOf('exportKeyHistory', { ...keyQuery(name), block })} download>
          {text('csv')}
        </Button>
        <EvidenceButton size="small" about={keyQuery(name)} />
        <Link to={`${keyReportPath(name)}${block === null ? '' : `&block=${block}`}`}>{text('report')}</Link>
      </span>
    </div>
  );
}

interface BlockChoiceProps {
  readonly block: number | null;
  readonly onChoose: (block: string | null) => void;
}

function BlockChoice({ block, onChoose }: BlockChoiceProps) {
  const text = keyTexts.useText();
  return (
    <PlainForm
      className="actions key-actions"
      onSubmit={(field) => onChoose(/^\d{1,10}$/.exec(field('block'))?.[0] ?? null)}
    >
      <label htmlFor="key-block">{text('valueAfterBlock')}</label>
      <InputNumber
        id="key-block"
        name="block"
        placeholder={text('blockHint')}
        min={0}
        precision={0}
        controls={false}
        {...(block !== null && { defaultValue: block })}
      />
      <Button htmlType="submit">{text('show')}</Button>
      {block !== null && <Button onClick={() => onChoose(null)}>{text('backToNow')}</Button>}
    </PlainForm>
  );
}
