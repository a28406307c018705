import { Link } from 'react-router';
import { TablesLink } from '../shared/contents/tablesLink.tsx';
import type { ChannelDetails } from '../shared/api/types.ts';
import { blockPath, searchPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { DataTable } from '../shared/parts/tables.tsx';
import { Policy } from './policy.tsx';
import { channelTexts } from './texts.ts';

interface Props {
  readonly channel: string;
  readonly chaincodes: ChannelDetails['chaincodes'];
  readonly members: number;
}

/** The chaincodes with their definitions. The newest collected one comes first, earlier ones follow in grey. */
export function ChaincodeTable({ channel, chaincodes, members }: Props) {
  const text = channelTexts.useText();
  if (chaincodes.length === 0) {
    return <p className="muted pad">{text('noChaincodes')}</p>;
  }
  const link = (name: string) => (
    <>
      <Link to={searchPath(withToken(withToken('', 'channel', channel), 'chaincode', name))}>{userText(name)}</Link>
      <div className="muted chaincode-tables">
        <TablesLink chaincode={name} />
      </div>
    </>
  );
  return (
    <DataTable
      rows={chaincodes.flatMap(({ name, definitions }) => definitions.map((one, age) => ({ ...one, name, age })))}
      columns={[
        {
          title: text('chaincode'),
          render: ({ name, age }) => (age === 0 ? link(name) : <span className="muted">{text('earlier')}</span>),
        },
        { title: text('version'), render: ({ version }) => version && userText(version) },
        { title: text('sequence'), render: ({ sequence }) => sequence },
        {
          title: text('endorsementPolicy'),
          render: (one) => <Policy expression={one.endorsementPolicy} members={members} />,
        },
        {
          title: text('since'),
          render: ({ block, at }) => (
            <Link to={blockPath(channel, block)} title={formatDateTime(at)}>
              {text('block', { number: block })}
            </Link>
          ),
        },
      ]}
    />
  );
}
