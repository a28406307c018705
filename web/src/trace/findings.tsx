import { Alert } from 'antd';
import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import type { Finding, Trace } from '../shared/api/types.ts';
import { FindingDecisions } from '../shared/decisions/findingDecisions.tsx';
import { CHINESE_EXPLANATIONS } from '../shared/model/findingExplanations.ts';
import { type ServerText, serverText } from '../shared/model/serverText.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { shortTxId } from '../shared/model/names.ts';
import { isHidden } from '../shared/model/hidden.ts';
import { gravestFirst, severityWord } from '../shared/model/outcome.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { keysNamed } from './model/keysNamed.ts';
import { transactionsIn } from './model/transactionsIn.ts';
import { traceTexts } from './texts.ts';

/** What FTL found wrong with the transaction, always visible. */
export function Findings({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  if (trace.findings.length === 0) {
    return <p className="muted">{text('noFindings')}</p>;
  }
  return (
    <ul className="findings">
      {gravestFirst(trace.findings).map((finding) => {
        const { code, severity } = finding;
        const message = serverText(finding.message, finding.translations);
        const title = message.lang === undefined ? message.text : findingTitle(code, message.text);
        // The server adds the title to a shortened message only in English.
        const name = isHidden(trace, 'creator') && title !== finding.message ? `${findingTitle(code, code)}。` : '';
        return (
          <li key={`${code} ${finding.message}`}>
            <Alert
              showIcon
              type={({ info: 'info', warning: 'warning', error: 'error', critical: 'error' } as const)[severity]}
              title={<WithLinks text={name + title} channel={trace.channel} />}
              description={<FindingDetails finding={finding} message={message} trace={trace} />}
            />
            <FindingDecisions code={code} trace={trace} />
          </li>
        );
      })}
    </ul>
  );
}

interface DetailsProps {
  readonly finding: Finding;
  readonly message: ServerText;
  readonly trace: Trace;
}

/** Below a message that is in English only, the catalogue's explanation says in Chinese what it is about. */
function FindingDetails({ finding, message: { text, lang }, trace }: DetailsProps) {
  const { code, severity } = finding;
  const { channel } = trace;
  return (
    <>
      {lang !== undefined && (
        <>
          <p lang={lang}>
            <WithLinks text={text} channel={channel} />
          </p>
          <p>{CHINESE_EXPLANATIONS[code]}</p>
        </>
      )}
      {keysNamed(finding, trace).map(({ namespace, key }) => (
        <p key={`${namespace} ${key}`}>
          {traceTexts.text('keyHistory')} <KeyLink channel={channel} namespace={namespace} name={key} />
        </p>
      ))}
      <span className="muted">{`${severityWord(severity)} · ${code}`}</span>
    </>
  );
}

/** The transactions that a text names, such as the one that won a conflict, are links. */
function WithLinks({ text, channel }: { readonly text: string; readonly channel: string }) {
  return transactionsIn(text).map((part) =>
    typeof part === 'string' ? (
      part
    ) : (
      <Link key={part.at} to={tracePath(channel, part.txId)} title={part.txId} className="mono">
        {shortTxId(part.txId)}
      </Link>
    ),
  );
}
