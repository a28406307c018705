import { Link, useParams } from 'react-router';
import { Figure } from '../shared/parts/figure.tsx';
import { useLedgers } from '../shared/api/ledgers.ts';
import { useChannels } from '../shared/api/channels.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { blocksPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { userText } from '../shared/model/userText.ts';
import { ledgerWords } from './ledgerWords.ts';
import { channelTexts } from './texts.ts';
import './channels.css';

/** Lists all channels with their ledgers. The rest of the page shows the selected channel. */
export function ChannelList() {
  const text = channelTexts.useText();
  const chosen = useParams()['channel'];
  const { data, error, refetch } = useChannels();
  const ledgers = useLedgers().data?.items;
  if (data === undefined) {
    return error && <InlineError error={error} onRetry={() => void refetch()} />;
  }
  return (
    <ul className="panel channel-list">
      {data.items
        .filter(({ channel }) => channel !== '')
        .map(({ channel, height, traces, peers }) => {
          const own = ledgers?.find((one) => one.channel === channel);
          return (
            <li key={channel} className="header-line pad" aria-current={channel === chosen}>
              <Link className="what" to={blocksPath(channel)}>
                {userText(channel)}
              </Link>
              <span>{text('blockCount', { count: height })}</span>
              <Figure count={traces} search={withToken('', 'channel', channel)}>
                {text('transactionCount', { count: traces })}
              </Figure>
              <span>{text('peerCount', { count: peers.length })}</span>
              {own && (
                <span className={own.state === 'different' ? 'bad-text' : 'muted'}>{ledgerWords(own, text)}</span>
              )}
            </li>
          );
        })}
    </ul>
  );
}
