import { Alert } from 'antd';
import { Link } from 'react-router';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { userText } from '../shared/model/userText.ts';
import { rulePath } from '../shared/model/paths.ts';
import { useRulesOfPeriod } from '../shared/api/rules.ts';
import { tracePath } from '../shared/api/client.ts';
import type { Finding, Trace } from '../shared/api/types.ts';
import { FindingDecisions } from '../shared/decisions/findingDecisions.tsx';
import { type ServerText, serverText } from '../shared/model/serverText.ts';
import { findingExplanation, findingTitle } from '../shared/model/findingTitles.ts';
import { shortTxId } from '../shared/model/names.ts';
import { isHidden } from '../shared/model/hidden.ts';
import { gravestFirst, severityWord } from '../shared/model/outcome.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { withCode } from '../shared/parts/withCode.tsx';
import { keysNamed } from './model/keysNamed.ts';
import { transactionsIn } from './model/transactionsIn.ts';
import { traceTexts } from './texts.ts';
import { NamedText } from '../shared/names/namedText.tsx';

const ALERT_TYPES = { info: 'info', warning: 'warning', error: 'error', critical: 'error' } as const;

/** The custom rules that a transaction matches. `rules` is undefined while they are loading. */
function useMatchedRules({ channel, txId }: Trace) {
  const { data, error } = useRulesOfPeriod({ txId, channel: channel || undefined });
  return { rules: data?.items.filter(({ outcome }) => (outcome?.total ?? 0) > 0), error };
}

/** What FTL found wrong with the transaction. Renders nothing without a finding. */
export function Findings({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  const { rules = [], error } = useMatchedRules(trace);
  if (trace.findings.length + rules.length === 0 && error === null) {
    return null;
  }
  return (
    <Panel title={text('findings')} className="pad">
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
                type={ALERT_TYPES[severity]}
                title={<WithLinks text={name + title} channel={trace.channel} />}
                description={<FindingDetails finding={finding} message={message} trace={trace} />}
              />
              <FindingDecisions code={code} trace={trace} />
            </li>
          );
        })}
        <RuleFindings trace={trace} />
      </ul>
    </Panel>
  );
}

/** Appends the findings of custom rules to a list. Only after they are loaded can the list say that it is empty. */
export function RuleFindings({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  const { rules, error } = useMatchedRules(trace);
  if (rules === undefined || rules.length === 0) {
    const note = error ? <InlineError error={error} /> : rules && trace.findings.length === 0 && text('noFindings');
    return note && <li className="muted">{note}</li>;
  }
  return gravestFirst(rules).map(({ id, name, severity }) => (
    <li key={id}>
      <Alert
        showIcon
        type={ALERT_TYPES[severity]}
        title={<Link to={rulePath(id)}>{userText(name)}</Link>}
        description={`${severityWord(severity)} · ${text('ofRule')}`}
      />
    </li>
  ));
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
          <p>{withCode(findingExplanation(code))}</p>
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

/** Turns the transaction IDs in a text, such as the ID of a conflicting writer, into links. */
function WithLinks({ text, channel }: { readonly text: string; readonly channel: string }) {
  return <NamedText text={text} plain={(between) => withTransactions(between, channel)} />;
}

function withTransactions(text: string, channel: string) {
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
