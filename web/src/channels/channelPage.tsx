import { Skeleton } from 'antd';
import { Link, useParams } from 'react-router';
import { useLedgers } from '../shared/api/ledgers.ts';
import type { ChannelDetails } from '../shared/api/types.ts';
import { IncidentsOf } from '../shared/incidents/incidentsOf.tsx';
import { blockPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { ChaincodeTable } from './chaincodeTable.tsx';
import { useChannel } from './channelQueries.ts';
import { ConfigHistory } from './configHistory.tsx';
import { ConfigurationView } from './configurationView.tsx';
import { ledgerWords } from './ledgerWords.ts';
import { LedgerTable } from './ledgerTable.tsx';
import { channelTexts } from './texts.ts';
import './channels.css';

/** `/channels/:channel`: members, orderers, policies, chaincodes, ledgers, and how the configuration changed. */
export function ChannelPage() {
  const { channel = '' } = useParams();
  const details = useChannel(channel);
  if (details.data === undefined) {
    if (details.error === null) {
      return <Skeleton active className="panel pad" paragraph={{ rows: 10 }} />;
    }
    // No error is shown for a 404, because the block list already says that the channel is unknown.
    return details.error.status !== 404 && <ErrorNotice error={details.error} onRetry={() => void details.refetch()} />;
  }
  return <ChannelView key={channel} details={details.data} />;
}

function ChannelView({ details }: { readonly details: ChannelDetails }) {
  const text = channelTexts.useText();
  const { channel, configuration, chaincodes } = details;
  const ledgers = useLedgers();
  const own = ledgers.data?.items.find((one) => one.channel === channel);
  const members = configuration?.organizations.filter(({ role }) => role === 'application').length ?? 0;
  return (
    <div className="stack channel-page">
      <section className="panel pad">
        <b>{userText(channel)}</b>
        {own !== undefined && (
          <p className={own.state === 'different' ? 'conclusion bad-text' : 'conclusion'}>
            {ledgerWords(own, text)}{' '}
            {own.conflict !== null && (
              <Link to={blockPath(channel, own.conflict.block)}>{text('block', { number: own.conflict.block })}</Link>
            )}
          </p>
        )}
      </section>
      <IncidentsOf channel={channel} />
      <QueryError query={ledgers} />
      {configuration === null ? (
        <NoConfiguration channel={channel} />
      ) : (
        <ConfigurationView configuration={configuration} channel={channel} />
      )}
      <Panel title={text('chaincodes')}>
        <ChaincodeTable channel={channel} chaincodes={chaincodes} members={members} />
      </Panel>
      {own !== undefined && (
        <Panel title={text('peers')}>
          <LedgerTable ledgers={own} />
        </Panel>
      )}
      <Panel title={text('history')}>
        <ConfigHistory channel={channel} />
      </Panel>
    </div>
  );
}

function NoConfiguration({ channel }: { readonly channel: string }) {
  const text = channelTexts.useText();
  return (
    <section className="panel pad no-configuration">
      <h2>{text('noConfig')}</h2>
      <p>{text('noConfigWhy')}</p>
      <pre>
        <code>{`peer channel fetch config config.block -c ${userText(channel)}\nftl import config.block`}</code>
      </pre>
    </section>
  );
}
