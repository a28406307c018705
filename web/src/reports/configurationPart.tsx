import { revokedWhat } from '../shared/certificates/revokedWords.ts';
import { formatExact } from '../shared/model/time.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { userText } from '../shared/model/userText.ts';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { ReportPart } from '../shared/report/reportHead.tsx';
import { ReportLoading } from '../shared/report/reportLoading.tsx';
import { useConfigChanges } from './reportQueries.ts';
import { reportsTexts } from './texts.ts';

interface Props {
  readonly channels: readonly string[];
  readonly period: TimeWindow;
  readonly msp: string;
}

/**
 * The updates of configurations that an organisation requested or signed. An orderer creates the transactions with these changes, so they are not among those that
 * an organisation started.
 */
export function ConfigurationPart({ channels, period, msp }: Props) {
  const text = reportsTexts.useText();
  const changes = useConfigChanges(channels, period, msp);
  return (
    <ReportPart title={text('configuration')}>
      {changes.data === undefined ? (
        changes.error === null ? (
          <ReportLoading rows={2} />
        ) : (
          <ErrorNotice error={changes.error} onRetry={() => void changes.refetch()} />
        )
      ) : changes.data.length === 0 ? (
        <p>{text('noConfiguration')}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">{text('block')}</th>
              <th scope="col">{text('requestedBy')}</th>
              <th scope="col">{text('signedBy')}</th>
              <th scope="col">{text('changed')}</th>
            </tr>
          </thead>
          <tbody>
            {changes.data.map(({ channel, block, at, author, signers, changes: parts, truncated, revoked }) => (
              <tr key={`${channel} ${block}`}>
                <td>
                  {block} {userText(channel)}
                  <br />
                  {formatExact(at)}
                </td>
                <td>{author === null ? text('unknown') : userText(author)}</td>
                <td>{signers.length === 0 ? text('unknown') : signers.map(userText).join(', ')}</td>
                <td>
                  {parts?.map(({ path }) => userText(path)).join(', ') ?? text('unknown')}
                  {truncated && ' …'}
                  {revoked.map((one) => (
                    <div key={`${one.msp} ${one.serial}`}>{revokedWhat(one)}</div>
                  ))}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </ReportPart>
  );
}
