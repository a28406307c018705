import { Skeleton } from 'antd';
import { Link, useParams } from 'react-router';
import { useChannels } from '../shared/api/channels.ts';
import { blockPath, blocksPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { ErrorNotice, Notice } from '../shared/parts/states.tsx';
import { useNoneVisible } from '../shared/parts/useNoneVisible.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { BftFacts } from './bftFacts.tsx';
import { BlockFaults } from './blockFaults.tsx';
import { BlockHeader, BlockNavigation } from './blockHeader.tsx';
import { useBlock, useBlockUpdates } from './blockQueries.ts';
import { fetchCommand } from './model/fetchCommand.ts';
import { HashFacts } from './hashFacts.tsx';
import { PeerTable } from './peerTable.tsx';
import { blockTexts } from './texts.ts';
import { TransactionTable } from './transactionTable.tsx';
import { UnknownChannel, useIsUnknown } from './unknownChannel.tsx';
import { useUnread } from './useUnread.ts';
import './blocks.css';

/** `/blocks/:channel/:number`: one block with its transactions, its hashes, and its path to the peers. */
export function BlockPage() {
  const text = blockTexts.useText();
  const { channel = '', number: asked = '' } = useParams();
  const number = /^\d{1,15}$/.test(asked) ? Number(asked) : null;
  usePageTitle(text('title', { number: asked, channel }));
  if (number === null) {
    return (
      <Notice symbol="∅" title={text('noNumber', { text: userText(asked) })}>
        <Link to={blocksPath(channel)}>{text('allBlocks')}</Link>
      </Notice>
    );
  }
  return <KnownNumber key={channel} channel={channel} number={number} />;
}

function KnownNumber({ channel, number }: { readonly channel: string; readonly number: number }) {
  const text = blockTexts.useText();
  const block = useBlock(channel, number);
  const isUnknown = useIsUnknown(channel);
  useBlockUpdates(channel, number);
  if (block.data === undefined) {
    if (block.error === null) {
      return (
        <section className="stack" aria-busy="true" aria-label={text('loading')}>
          <Skeleton active className="panel pad" paragraph={{ rows: 1 }} />
          <Skeleton active className="panel pad" paragraph={{ rows: 8 }} />
        </section>
      );
    }
    if (block.error.status === 404 && isUnknown) {
      return <UnknownChannel channel={channel} />;
    }
    if (block.error.status === 404) {
      return <NotFound channel={channel} number={number} />;
    }
    return <ErrorNotice error={block.error} onRetry={() => void block.refetch()} />;
  }
  return (
    <div className="stack">
      <QueryError query={block} />
      <BlockHeader block={block.data} />
      <BlockFaults block={block.data} />
      <div className="block-main">
        <div className="stack block-left">
          <Panel title={text('transactionList')}>
            <TransactionTable key={number} block={block.data} />
          </Panel>
          <Panel title={text('peers')}>
            <PeerTable block={block.data} />
          </Panel>
          <BftFacts block={block.data} />
        </div>
        <Panel title={text('hashes')}>
          <HashFacts block={block.data} />
        </Panel>
      </div>
    </div>
  );
}

/** Says which records would show the block. */
function NotFound({ channel, number }: { readonly channel: string; readonly number: number }) {
  const text = blockTexts.useText();
  const channels = useChannels();
  const noneVisible = useNoneVisible();
  const unread = useUnread(channel);
  const height = channels.data?.items.find((one) => one.channel === channel)?.height ?? 0;
  return (
    <Notice symbol="∅" title={text('notFound', { number })}>
      <p>
        {unread(number) ?? noneVisible ?? text('notFoundWhy', { number, channel: userText(channel) })}{' '}
        {height > 0 && <Link to={blockPath(channel, height - 1)}>{text('newest', { number: height - 1 })}</Link>}
      </p>
      {number >= height ? (
        <p>{text('notYet')}</p>
      ) : (
        <>
          <p>{text('wouldTell')}</p>
          <pre>
            <code>{fetchCommand(channel, number)}</code>
          </pre>
        </>
      )}
      <BlockNavigation channel={channel} number={number} />
    </Notice>
  );
}
