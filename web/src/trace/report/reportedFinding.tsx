import type { Finding } from '../../shared/api/types.ts';
import { serverText } from '../../shared/model/serverText.ts';
import { findingExplanation, findingTitle } from '../../shared/model/findingTitles.ts';
import { severityWord } from '../../shared/model/outcome.ts';
import { withCode } from '../../shared/parts/withCode.tsx';
import { NamedText } from '../../shared/names/namedText.tsx';

/** A finding in the report of a transaction. Below a message in English only, its code is explained in Chinese. */
export function ReportedFinding({ finding }: { readonly finding: Finding }) {
  const { code, severity } = finding;
  const { text, lang } = serverText(finding.message, finding.translations);
  return (
    <li>
      <b>{lang === undefined ? <NamedText text={text} /> : findingTitle(code, text)}</b>{' '}
      {`(${severityWord(severity)}, ${code})`}
      {lang !== undefined && (
        <>
          <p lang={lang}>{text}</p>
          <p>{withCode(findingExplanation(code))}</p>
        </>
      )}
    </li>
  );
}
