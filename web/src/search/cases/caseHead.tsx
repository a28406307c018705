import type { ReactNode } from 'react';
import type { CaseFile } from '#ledger/cases/answers.ts';
import { caseDoubts, caseSummary } from '#ledger/cases/caseText.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { userText } from '../../shared/model/userText.ts';
import { Doubts } from '../../shared/parts/doubts.tsx';
import { KeyText } from '../../shared/parts/keyLink.tsx';
import { caseTexts } from './texts.ts';
import './cases.css';

interface Props {
  readonly file: CaseFile;
  readonly heading: 'h1' | 'h2';
  /** Buttons and links. */
  readonly children: ReactNode;
}

/** The value of a file, what its steps add up to, and why some may be missing. */
export function CaseHead({ file, heading: Heading, children }: Props) {
  const text = caseTexts.useText();
  const { language } = useWording();
  return (
    <>
      <header className="case-head">
        <Heading>
          {text('fileOf')} <KeyText name={file.value} isPassive />
        </Heading>
        <output>{caseSummary(file)[language]}</output>
        <span className="case-tools">{children}</span>
      </header>
      <Doubts items={caseDoubts(file).map((doubt) => userText(doubt[language]))} />
    </>
  );
}
