import { Link } from 'react-router';
import { useChannels, useConfigUpdates } from '../shared/api/channels.ts';
import { blockPath, channelPath } from '../shared/model/paths.ts';
import { formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { Panel } from '../shared/parts/panel.tsx';
import { organizationsTexts } from './texts.ts';

/**
 * Changes of channels that members of the organisation requested or signed. They are not among the organisation's transactions, because an
 * orderer creates each configuration transaction.
 */
export function ConfigurationChanges({ msp }: { readonly msp: string }) {
  const text = organizationsTexts.useText();
  const channels = useChannels();
  return (
    <Panel title={text('configuration')} className="pad">
      <ul>
        {channels.data?.items.map(({ channel }) => (
          <ChannelChanges key={channel} channel={channel} msp={msp} />
        ))}
      </ul>
    </Panel>
  );
}

function ChannelChanges({ channel, msp }: { readonly channel: string; readonly msp: string }) {
  const text = organizationsTexts.useText();
  const updates = useConfigUpdates(channel, null);
  const isOwn = (id: string | null) => id?.startsWith(`${msp}/`) === true;
  const own = updates.data?.items.filter(({ author, signers }) => isOwn(author) || signers.some(isOwn)) ?? [];
  return (
    <>
      {own.map(({ block, at, author, changes }) => (
        <li key={block}>
          <Link to={blockPath(channel, block)}>{text('blockOf', { channel, block })}</Link>{' '}
          <span className="muted">{formatMinute(at)}</span> {text(isOwn(author) ? 'requested' : 'signed')}
          {changes?.slice(0, 3).map(({ path, kind }) => (
            <code key={`${kind} ${path}`}> {userText(path)}</code>
          ))}
          {(changes?.length ?? 0) > 3 && ' …'}
        </li>
      ))}
      <li>
        <Link to={channelPath(channel)}>{text('allChanges', { channel })}</Link>
      </li>
    </>
  );
}
