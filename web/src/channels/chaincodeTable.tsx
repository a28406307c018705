import { Link } from 'react-router';
import type { ChannelDetails } from '../shared/api/types.ts';
import { blockPath, searchPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { TableHead } from '../shared/parts/tableHead.tsx';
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
  return (
    <div className="table-scroll">
      <table className="plain-table">
        <TableHead columns={['chaincode', 'version', 'sequence', 'endorsementPolicy', 'since']} text={text} />
        <tbody>
          {chaincodes.flatMap(({ name, definitions }) =>
            definitions.map(({ sequence, version, endorsementPolicy, block, at }, age) => (
              <tr key={`${name} ${sequence}`} className={age === 0 ? '' : 'earlier'}>
                <td>
                  {age === 0 ? (
                    <Link to={searchPath(withToken(withToken('', 'channel', channel), 'chaincode', name))}>
                      {userText(name)}
                    </Link>
                  ) : (
                    <span className="muted">{text('earlier')}</span>
                  )}
                </td>
                <td>{version === null ? <span className="muted">{text('unknown')}</span> : userText(version)}</td>
                <td>{sequence}</td>
                <td>
                  <Policy expression={endorsementPolicy} members={members} />
                </td>
                <td>
                  <Link to={blockPath(channel, block)} title={formatDateTime(at)}>
                    {text('block', { number: block })}
                  </Link>
                </td>
              </tr>
            )),
          )}
        </tbody>
      </table>
    </div>
  );
}
