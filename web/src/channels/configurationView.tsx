import { Link } from 'react-router';
import type { ChannelDetails } from '../shared/api/types.ts';
import { blockPath, organizationPath } from '../shared/model/paths.ts';
import { formatDuration } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { DataTable } from '../shared/parts/tables.tsx';
import { Policy } from './policy.tsx';
import { channelTexts } from './texts.ts';

type Configuration = NonNullable<ChannelDetails['configuration']>;

interface Props {
  readonly configuration: Configuration;
  readonly channel: string;
}

/** The organisations and the ordering service of the channel, by its newest collected configuration. */
export function ConfigurationView({ configuration, channel }: Props) {
  const text = channelTexts.useText();
  const { organizations, endorsementPolicy, block } = configuration;
  const members = organizations.filter(({ role }) => role === 'application');
  return (
    <div className="channel-configuration">
      <Panel title={text('organizations')}>
        <DataTable
          rows={members}
          columns={[
            {
              title: text('organization'),
              render: ({ msp }) => <Link to={organizationPath(msp)}>{userText(msp)}</Link>,
            },
            { title: text('anchorPeers'), render: ({ anchorPeers }) => <Names names={anchorPeers} /> },
            {
              title: text('endorsementPolicy'),
              render: (one) => <Policy expression={one.endorsementPolicy} members={members.length} />,
            },
          ]}
        />
        <dl className="facts pad">
          <dt>{text('wholeChannel')}</dt>
          <dd>
            <Policy expression={endorsementPolicy} members={members.length} />
          </dd>
        </dl>
        <p className="muted pad source">
          <Link to={blockPath(channel, block)}>{text('configFrom', { block })}</Link>{' '}
          {text('policyHow', { command: `peer channel fetch config -c ${userText(channel)}` })}
        </p>
      </Panel>
      <OrderingService configuration={configuration} />
    </div>
  );
}

function OrderingService({ configuration }: { readonly configuration: Configuration }) {
  const text = channelTexts.useText();
  const { organizations, ordererAddresses, consensus, consenters } = configuration;
  const orderers = organizations.filter(({ role }) => role === 'orderer');
  const endpoints = [...new Set([...ordererAddresses, ...orderers.flatMap((one) => one.ordererEndpoints)])];
  return (
    <Panel title={text('ordering')}>
      <dl className="facts pad">
        <dt>{text('consensus')}</dt>
        <dd>
          {consensus === null ? text('unknown') : userText(consensus)}
          {configuration.orderById && text('byId')}
        </dd>
        <dt>{text('batch')}</dt>
        <dd>{batchOf(configuration, text)}</dd>
        <dt>{text('ofOrganizations')}</dt>
        <dd>
          {orderers.map(({ msp }) => (
            <Link key={msp} to={organizationPath(msp)}>
              {userText(msp)}
            </Link>
          ))}
        </dd>
        <dt>{text('consenters')}</dt>
        <dd>
          {consenters.length === 0 && text('unknown')}
          <ul>
            {consenters.map(({ address, name, msp }) => (
              <li key={address}>
                {name === null || consenters.filter((one) => one.name === name && one.msp === msp).length > 1 ? (
                  userText(address)
                ) : (
                  <>
                    <NodeLink id={msp === null ? name : `${msp}/${name}`} />{' '}
                    <span className="muted">{userText(address)}</span>
                  </>
                )}
              </li>
            ))}
          </ul>
        </dd>
        <dt>{text('endpoints')}</dt>
        <dd>
          <Names names={endpoints} />
        </dd>
      </dl>
    </Panel>
  );
}

function Names({ names }: { readonly names: readonly string[] }) {
  const text = channelTexts.useText();
  return names.length === 0 ? <span className="muted">{text('noneGiven')}</span> : userText(names.join(', '));
}

function batchOf(
  { consensus, batchTimeoutUs, maxMessageCount: count }: Configuration,
  text: ReturnType<typeof channelTexts.useText>,
): string {
  // BFT orderers ignore `BatchTimeout`.
  if (consensus === 'BFT') {
    return count === null ? text('unknown') : text('batchBft', { count });
  }
  const time = formatDuration(batchTimeoutUs);
  if (count === null) {
    return batchTimeoutUs === null ? text('unknown') : text('batchTime', { time });
  }
  return batchTimeoutUs === null ? text('batchCount', { count }) : text('batchBoth', { count, time });
}
