import { Link } from 'react-router';
import type { ChannelDetails } from '../shared/api/types.ts';
import { commonName } from '../shared/model/names.ts';
import { blockPath, organizationPath } from '../shared/model/paths.ts';
import { formatDuration } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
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
      <section className="panel" aria-labelledby="h-organizations">
        <h2 id="h-organizations">{text('organizations')}</h2>
        <div className="table-scroll">
          <table className="plain-table">
            <TableHead columns={['organization', 'anchorPeers', 'endorsementPolicy']} text={text} />
            <tbody>
              {members.map((one) => (
                <tr key={one.msp}>
                  <td>
                    <Link to={organizationPath(one.msp)}>{userText(one.msp)}</Link>
                  </td>
                  <td>
                    <Names names={one.anchorPeers} />
                  </td>
                  <td>
                    <Policy expression={one.endorsementPolicy} members={members.length} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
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
      </section>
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
    <section className="panel" aria-labelledby="h-ordering">
      <h2 id="h-ordering">{text('ordering')}</h2>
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
                    <NodeLink id={msp === null ? name : `${msp}/${name}`}>{userText(commonName(name))}</NodeLink>{' '}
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
    </section>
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
