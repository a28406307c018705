import { useState } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { useChannels } from '../shared/api/channels.ts';
import type { Block } from '../shared/api/types.ts';
import { formatValue } from '../shared/metrics/panel.ts';
import { hiddenTexts } from '../shared/model/hidden.ts';
import { blockPath, blocksPath } from '../shared/model/paths.ts';
import { formatDuration } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { Notice, PendingPage } from '../shared/parts/states.tsx';
import { DataTable } from '../shared/parts/tables.tsx';
import { BLOCKS_PER_PAGE, useBlocks } from './blockQueries.ts';
import { GoToBlock } from './goToBlock.tsx';
import { contradictionsOf } from './model/contradictions.ts';
import { outcomeCounts } from './model/txRows.ts';
import { Moment } from './moment.tsx';
import { OutcomeCountsView } from './outcomeCountsView.tsx';
import { blockTexts } from './texts.ts';
import { UnknownChannel, useIsUnknown } from './unknownChannel.tsx';
import { useUnread } from './useUnread.ts';
import { Redirect } from '../shared/parts/redirect.tsx';
import './blocks.css';

/** `/channels` and `/blocks`: redirects to the channel with the most transactions. */
export function AllBlocksPage() {
  const channels = useChannels();
  if (channels.data === undefined) {
    return <PendingPage query={channels} paragraph={{ rows: 8 }} />;
  }
  const [busiest] = channels.data.items
    .filter(({ channel }) => channel !== '')
    .toSorted((a, b) => b.traces - a.traces || (a.channel < b.channel ? -1 : 1));
  return busiest === undefined ? <NoBlocks /> : <Redirect to={blocksPath(busiest.channel)} />;
}

/** `/blocks/:channel?before=32`: the channel's blocks, newest first. */
export function BlocksPage() {
  const text = blockTexts.useText();
  const { channel = '' } = useParams();
  const [params] = useSearchParams();
  const asked = params.get('before') ?? '';
  const before = /^\d{1,15}$/.test(asked) ? Number(asked) : null;
  const blocks = useBlocks(channel, before);
  const isUnknown = useIsUnknown(channel);
  const unread = useUnread(channel)((before ?? 1) - 1);
  if (isUnknown) {
    return <UnknownChannel channel={channel} />;
  }
  return (
    <div className="stack">
      <div className="header-line">
        <b>{userText(channel)}</b>
        <GoToBlock channel={channel} />
      </div>
      {blocks.data && <QueryError query={blocks} />}
      {blocks.data === undefined ? (
        <PendingPage query={blocks} title={false} paragraph={{ rows: 12, width: '100%' }} />
      ) : blocks.data.items.length === 0 ? (
        unread === null ? (
          <NoBlocks />
        ) : (
          <p className="panel pad">{unread}</p>
        )
      ) : (
        <section className="panel" aria-label={text('blocks')}>
          <BlockTable key={`${channel} ${before}`} channel={channel} blocks={blocks.data.items} />
          <Pages channel={channel} before={before} hasOlder={blocks.data.next !== null} blocks={blocks.data.items} />
        </section>
      )}
    </div>
  );
}

function BlockTable({ channel, blocks }: { readonly channel: string; readonly blocks: readonly Block[] }) {
  const text = blockTexts.useText();
  const [now] = useState(Date.now);
  const unread = useUnread(channel);

  return (
    <DataTable
      className="blocks"
      rows={blocks}
      keyOf={({ number }) => number}
      columns={[
        {
          title: text('number'),
          render: ({ number }) => (
            <Link className="block-number" to={blockPath(channel, number)}>
              {number}
            </Link>
          ),
        },
        { title: text('time'), render: ({ firstSeenAt }) => firstSeenAt && <Moment at={firstSeenAt} day={now} /> },
        { title: text('transactionCounts'), render: (block) => <Transactions block={block} /> },
        {
          title: text('size'),
          hint: text('sizeHint'),
          render: ({ dataBytes }) => (dataBytes === null ? '–' : formatValue(dataBytes, 'bytes')),
        },
        { title: text('committedOn'), render: (block) => <Peers block={block} /> },
        {
          title: text('spread'),
          // Each peer commits the first block when it joins, so the time between them has no meaning.
          render: ({ spreadUs, number }) => (spreadUs === null || number === 0 ? '–' : formatDuration(spreadUs)),
        },
        { title: text('createdBy'), render: ({ createdBy }) => createdBy && <NodeLink id={createdBy} /> },
        { title: text('blockHash'), render: ({ hash }) => hash && <code title={hash}>{hash.slice(0, 12)}…</code> },
      ]}
      noteBelow={({ number }, index) => (blocks[index + 1]?.number === number - 1 ? null : unread(number - 1))}
    />
  );
}

function Transactions({ block }: { readonly block: Block }) {
  const text = blockTexts.useText();
  const counts = outcomeCounts(block);
  if (block.txCount === null) {
    return <span className="muted">{text('unknown')}</span>;
  }
  return (
    <>
      {counts.valid + counts.invalid > 0 && <OutcomeCountsView counts={counts} />}
      {counts.unknown > 0 && <span className="muted">{` ${text('withoutCode', { count: counts.unknown })}`}</span>}
      {block.hidden !== undefined && <span className="muted">{` ${hiddenTexts.text('othersHidden')}`}</span>}
    </>
  );
}

function Peers({ block }: { readonly block: Block }) {
  const text = blockTexts.useText();
  const { commits, missing, unobserved, settlesAt } = block;
  const committed = commits.length;
  const count = committed + missing.length + unobserved.length;
  if (count === 0) {
    return <span className="muted">{text('unknown')}</span>;
  }
  return (
    <>
      {text(settlesAt !== null && committed < count ? 'peersSoFar' : 'peersOf', { committed, count })}
      {contradictionsOf(block).length > 0 && <b className="bad-text">{` ✘ ${text('hashesDifferShort')}`}</b>}
      {missing.length > 0 && settlesAt === null && (
        <b className="bad-text" title={missing.join('\n')}>
          {` ⚠ ${text('missingShort', { count: missing.length })}`}
        </b>
      )}
      {unobserved.length > 0 && (
        <span className="muted" title={unobserved.join('\n')}>
          {` ${text('unknownShort', { count: unobserved.length })}`}
        </span>
      )}
    </>
  );
}

interface PagesProps {
  readonly channel: string;
  readonly before: number | null;
  readonly hasOlder: boolean;
  readonly blocks: readonly Block[];
}

function Pages({ channel, before, hasOlder, blocks }: PagesProps) {
  const text = blockTexts.useText();
  const channels = useChannels();
  const height = channels.data?.items.find((one) => one.channel === channel)?.height ?? 0;
  const newer = before === null ? null : before + BLOCKS_PER_PAGE;
  const oldest = blocks.at(-1)?.number ?? 0;
  return (
    <nav className="pages" aria-label={text('pages')}>
      {newer !== null && (
        <>
          <Link to={blocksPath(channel)}>{text('newestBlocks')}</Link>
          <Link to={newer >= height ? blocksPath(channel) : `${blocksPath(channel)}?before=${newer}`}>
            {`← ${text('newer')}`}
          </Link>
        </>
      )}
      <span className="muted">{text('range', { from: blocks[0]?.number ?? 0, to: oldest })}</span>
      {hasOlder && <Link to={`${blocksPath(channel)}?before=${oldest}`}>{`${text('older')} →`}</Link>}
    </nav>
  );
}

function NoBlocks() {
  const text = blockTexts.useText();
  return (
    <Notice symbol="⇣" title={text('noBlocks')}>
      <p>{text('noBlocksWhy')}</p>
      <pre>
        <code>{"ftl start --logs '/var/log/fabric/*.log'"}</code>
      </pre>
    </Notice>
  );
}
