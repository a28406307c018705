import { Skeleton } from 'antd';
import { Link, useParams } from 'react-router';
import { useChannels } from '../shared/api/channels.ts';
import { blockPath, blocksPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, Notice } from '../shared/parts/states.tsx';
import { useNoneVisible } from '../shared/parts/useNoneVisible.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { BftFacts } from './bftFacts.tsx';
import { BlockHeader, BlockNavigation } from './blockHeader.tsx';
import { useBlock, useBlockUpdates } from './blockQueries.ts';
import { fetchCommand } from './model/fetchCommand.ts';
import { HashFacts } from './hashFacts.tsx';
import { PeerTable } from './peerTable.tsx';
import { blockTexts } from './texts.ts';
import { TransactionTable } from './transactionTable.tsx';
import { UnknownChannel, useIsUnknown } from './unknownChannel.tsx';
import { useUnread } from './useUnread.ts';
import '../shared/parts/plainTable.css';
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
        <section className="block-page" aria-busy="true" aria-label={text('loading')}>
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
    <div className="block-page">
      {block.isError && <InlineError error={block.error} onRetry={() => void block.refetch()} />}
      <BlockHeader block={block.data} />
      <div className="block-main">
        <div className="block-left">
          <section className="panel" aria-labelledby="h-transactions">
            <h2 id="h-transactions">{text('transactionList')}</h2>
            <TransactionTable key={number} block={block.data} />
          </section>
          <section className="panel" aria-labelledby="h-peers">
            <h2 id="h-peers">{text('peers')}</h2>
            <PeerTable block={block.data} />
          </section>
          <BftFacts block={block.data} />
        </div>
        <section className="panel" aria-labelledby="h-hashes">
          <h2 id="h-hashes">{text('hashes')}</h2>
          <HashFacts block={block.data} />
        </section>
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
