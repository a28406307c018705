import { Alert } from 'antd';
import type { Trace } from '../../shared/api/types.ts';
import { serverText } from '../../shared/model/serverText.ts';
import { findingTitle } from '../../shared/model/findingTitles.ts';
import { gravestFirst, severityWord } from '../../shared/model/outcome.ts';
import { userText } from '../../shared/model/userText.ts';
import { Panel } from '../../shared/parts/panel.tsx';
import { traceTexts } from '../texts.ts';
import { NamedText } from '../../shared/names/namedText.tsx';

const TYPES = { info: 'info', warning: 'warning', error: 'error', critical: 'error' } as const;

/** The findings in a file, as another FTL wrote them. They are not in this FTL's lists, so nothing can be done with them here. */
export function FileFindings({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  if (trace.findings.length === 0) {
    return null;
  }
  return (
    <Panel title={text('findings')} className="pad">
      <ul className="findings">
        {gravestFirst(trace.findings).map((finding) => {
          const { code, severity } = finding;
          const message = serverText(finding.message, finding.translations);
          const title = message.lang === undefined ? message.text : findingTitle(code, message.text);
          return (
            <li key={`${code} ${finding.message}`}>
              <Alert
                showIcon
                type={TYPES[severity]}
                title={<NamedText text={title} />}
                description={
                  <>
                    {title !== message.text && <p lang={message.lang}>{message.text}</p>}
                    <span className="muted">{`${severityWord(severity)} · ${userText(code)}`}</span>
                  </>
                }
              />
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}
