import type { NetworkFinding, NetworkNode } from '../shared/api/types.ts';
import { eventWords } from '../shared/model/nodeEvents.ts';
import { severityWord } from '../shared/model/outcome.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatExact } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { networkFindingWords } from '../shared/networkFindings/networkFindingWords.ts';
import { ReportPart } from '../shared/report/reportHead.tsx';
import { reportsTexts } from './texts.ts';

interface Props {
  readonly findings: readonly NetworkFinding[];
  readonly nodes: readonly NetworkNode[];
  readonly period: TimeWindow;
  readonly msp: string | null;
}

/** What was wrong in the period apart from transactions: findings about the network itself, and problems that nodes logged. */
export function NetworkPart({ findings, nodes, period, msp }: Props) {
  const text = reportsTexts.useText();
  // What has no time may be of the period.
  const isDuring = (from: string | null, to: string | null) =>
    (from === null || Date.parse(from) < period.to) && (to === null || Date.parse(to) >= period.from);
  const found = findings.filter(
    (one) => isDuring(one.firstSeenAt, one.lastSeenAt) && (msp === null || one.organizations.includes(msp)),
  );
  const events = nodes
    .filter((node) => msp === null || node.msp === msp)
    .flatMap((node) => node.events)
    .filter(({ from, to }) => isDuring(from, to))
    .toSorted((a, b) => a.from.localeCompare(b.from));
  const when = (from: string | null, to: string | null) =>
    from === to ? formatExact(from) : text('fromTo', { from: formatExact(from), to: formatExact(to) });
  return (
    <ReportPart title={text('network')}>
      {found.length + events.length === 0 ? (
        <p>{text('noNetworkFindings')}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">{text('finding')}</th>
              <th scope="col">{text('when')}</th>
            </tr>
          </thead>
          <tbody>
            {found.map((finding) => {
              const message = serverText(finding.message, finding.translations);
              return (
                <tr key={finding.id}>
                  <td>
                    <b>{networkFindingWords(finding).title}</b> {`(${severityWord(finding.severity)})`}
                    <div lang={message.lang}>{message.text}</div>
                  </td>
                  <td>{when(finding.firstSeenAt, finding.lastSeenAt)}</td>
                </tr>
              );
            })}
            {events.map(({ node, kind, from, to, channel, other }) => (
              <tr key={`${node} ${kind} ${from} ${channel} ${other}`}>
                <td>
                  <b>{eventWords(kind)}</b>
                  <div>{userText(node)}</div>
                </td>
                <td>{when(from, to)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </ReportPart>
  );
}
