import type { ReactNode } from 'react';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { Sums } from '#ledger/tables/sumAnswers.ts';
import { countedText, periodTexts } from '#ledger/tables/sumsText.ts';
import { Omissions } from '../contents/omissions.tsx';
import { useWording } from '../i18n/i18n.ts';
import { formatMinute } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import './sums.css';

const INDEXING_POLL_MS = 2000;

/** When to ask again for an answer that FTL gave while it was still reading the ledger. */
export const pollInterval = (sums: Sums | undefined): number | false =>
  sums?.omissions.some(({ kind }) => kind === 'indexing') === true && INDEXING_POLL_MS;

interface Props {
  readonly sums: Sums;
  readonly isOfEvents?: boolean;
  readonly download: ReactNode;
}

/** Says which transactions and blocks were counted, and why the figures may be incomplete. */
export function SumsBasis({ sums, isOfEvents = false, download }: Props) {
  const { language } = useWording();
  // The tables lead with the sum that counts each record once, which is not incomplete.
  const repeated = sums.omissions.find(({ kind }) => kind === 'repeated');
  return (
    <>
      <div className="sums-head">
        <output>
          {countedText(sums, isOfEvents)[language]}
          {periodTexts(sums, formatMinute).map((text) => (
            <span key={text.en} className="sums-period muted">
              {userText(text[language])}
            </span>
          ))}
        </output>
        {download}
      </div>
      {repeated !== undefined && (
        <p className="omissions" role="note">
          {omissionText(repeated)[language]}
        </p>
      )}
      <Omissions items={sums.omissions.filter((one) => one !== repeated)} />
    </>
  );
}
