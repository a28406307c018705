import { useContext } from 'react';
import type { Finding, Trace } from '../api/types.ts';
import { microsOf } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { AreLinked } from '../parts/nodeLink.tsx';
import { AcknowledgeButton } from './acknowledgeButton.tsx';
import { DecidedBy } from './decisionHistory.tsx';
import './decisions.css';
import { FollowUpButton } from './followUpButton.tsx';
import { acknowledgementOf } from './model/acknowledgementOf.ts';
import { decisionTexts } from './texts.ts';
import { useAcknowledgements } from './useDecisions.ts';

interface Props {
  readonly code: Finding['code'];
  readonly trace: Pick<Trace, 'channel' | 'txId' | 'startedAt'>;
}

/** The decisions about a transaction's finding. Renders nothing for a trace from a file, which may come from another store. */
export function FindingDecisions({ code, trace }: Props) {
  const text = decisionTexts.useText();
  const isHere = useContext(AreLinked);
  const { channel, txId, startedAt } = trace;
  const list = useAcknowledgements(txId);
  if (!isHere || list.data === undefined) {
    return null;
  }
  const subject = { type: 'finding', code, channel, txId } as const;
  const acknowledgement = acknowledgementOf(list.data.items, subject, microsOf(startedAt));
  return (
    <div className="finding-decisions">
      {acknowledgement !== null && (
        <p>
          <span className="good-text" aria-hidden="true">
            ✓
          </span>{' '}
          {text('acknowledged')} · <DecidedBy entry={acknowledgement} />
          {acknowledgement.note !== null && (
            <span className="decision-note">{` · ${userText(acknowledgement.note)}`}</span>
          )}
        </p>
      )}
      <AcknowledgeButton subject={subject} isCovered={acknowledgement !== null} />
      <FollowUpButton subject={subject} />
    </div>
  );
}
