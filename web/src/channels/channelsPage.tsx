import { Skeleton } from 'antd';
import { useEffect } from 'react';
import { Link } from 'react-router';
import { Figure } from '../shared/parts/figure.tsx';
import { useLedgers } from '../shared/api/ledgers.ts';
import { useChannels } from '../shared/api/channels.ts';
import type { ChannelList, LedgerComparison } from '../shared/api/types.ts';
import { channelPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { userText } from '../shared/model/userText.ts';
import { ErrorNotice, Notice } from '../shared/parts/states.tsx';
import { ledgerWords } from './ledgerWords.ts';
import { BlockCount } from './blockCount.tsx';
import { channelTexts } from './texts.ts';
import '../shared/parts/plainTable.css';
import './channels.css';

/** `/channels`: all channels with their blocks and ledgers. */
export function ChannelsPage() {
  const text = channelTexts.useText();
  const channels = useChannels();
  const ledgers = useLedgers();
  useEffect(() => {
    document.title = text('listTitle');
  }, [text]);
  if (channels.data === undefined) {
    return channels.isError ? (
      <ErrorNotice error={channels.error} onRetry={() => void channels.refetch()} />
    ) : (
      <Skeleton active className="panel pad" paragraph={{ rows: 4 }} />
    );
  }
  const named = channels.data.items.filter(({ channel }) => channel !== '');
  if (named.length === 0) {
    return (
      <Notice symbol="⇣" title={text('none')}>
        <p>{text('noneWhy')}</p>
      </Notice>
    );
  }
  return (
    <div className="channels-page">
      <section className="panel pad page-head">
        <h1>{text('channels')}</h1>
      </section>
      {named.map((one) => (
        <ChannelRow
          key={one.channel}
          channel={one}
          ledgers={ledgers.data?.items.find(({ channel }) => channel === one.channel)}
        />
      ))}
    </div>
  );
}

interface RowProps {
  readonly channel: ChannelList['items'][number];
  /** Undefined until it is loaded. */
  readonly ledgers: LedgerComparison | undefined;
}

function ChannelRow({ channel: { channel, height, traces, peers }, ledgers }: RowProps) {
  const text = channelTexts.useText();
  return (
    <section className="panel pad" aria-label={userText(channel)}>
      <div className="header-line">
        <h2>
          <Link to={channelPath(channel)}>{userText(channel)}</Link>
        </h2>
        <BlockCount channel={channel} height={height} />
        <Figure count={traces} search={withToken('', 'channel', channel)}>
          {text('transactionCount', { count: traces })}
        </Figure>
        <span>{text('peerCount', { count: peers.length })}</span>
      </div>
      {ledgers !== undefined && (
        <p className={ledgers.state === 'different' ? 'bad-text' : 'muted'}>{ledgerWords(ledgers, text)}</p>
      )}
    </section>
  );
}
