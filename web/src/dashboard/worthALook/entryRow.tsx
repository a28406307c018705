import { useState } from 'react';
import { Link } from 'react-router';
import { SOURCE_NAMES } from '#trace/entrySources.ts';
import { renderIn } from '#trace/texts/render.ts';
import { TransferPath } from '../../shared/assets/transferPath.tsx';
import type { Entry, EntryReport } from '../../shared/api/worthALook.ts';
import { FollowUpButton } from '../../shared/decisions/followUpButton.tsx';
import { currentLanguage } from '../../shared/i18n/i18n.ts';
import { formatMinute } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { EntryTransactions } from './entryTransactions.tsx';
import { inWords, isAfter, isExpected } from './entryWords.ts';
import { ExpectedButton } from './expectedButton.tsx';
import { RuleButton } from './ruleButton.tsx';
import { entryTexts } from './texts.ts';

export const sourceName = (source: EntryReport['source']): string =>
  renderIn(currentLanguage(), SOURCE_NAMES[source]());

interface Props {
  readonly entry: Entry;
  readonly lastVisit: string | null;
}

export function EntryRow({ entry, lastVisit }: Props) {
  const text = entryTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const { at, reports } = entry;
  const first = reports[0]!;
  const { channel, chaincode, transactions, transactionCount: count, payments } = first;
  // Another report may have joined or taken the lead since the decision.
  const followed = reports.find(({ followUp }) => followUp !== null) ?? first;
  const isNew = isAfter(at, lastVisit);
  return (
    <li className={isNew ? 'entry is-new' : 'entry'} data-source={first.source}>
      <div className="entry-words">
        <p className="entry-sentence">
          {isNew && <b className="entry-new">{text('new')}</b>} {inWords(first)} <Expectation report={first} />
        </p>
        <p className="entry-facts muted">
          <span className="entry-source">{sourceName(first.source)}</span>
          <time dateTime={at}>{formatMinute(at)}</time>
          {(chaincode ?? channel) && (
            <span>{userText([...new Set([channel, chaincode])].filter(Boolean).join(' / '))}</span>
          )}
          {transactions.length > 0 && (
            <LinkButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span>{' '}
              {count === null ? text('manyTransactions') : text('transactions', { count })}
            </LinkButton>
          )}
          {first.path !== null && <Link to={first.path}>{text('details')}</Link>}
        </p>
        {reports.slice(1).map((one) => (
          <p className="entry-also" key={JSON.stringify(one.subject)}>
            <span className="entry-source">{sourceName(one.source)}</span> {inWords(one)} <Expectation report={one} />{' '}
            {one !== followed && one.followUp !== null && <FollowUpButton subject={one.subject} title={inWords(one)} />}
          </p>
        ))}
      </div>
      <div className="entry-actions">
        <ExpectedButton entry={entry} />
        <FollowUpButton subject={followed.subject} title={inWords(followed)} />
        <RuleButton entry={entry} />
      </div>
      {isOpen && (
        <div className="entry-opened">
          {reports
            .flatMap(({ notes }) => notes)
            .map((note) => (
              <p key={note.message}>{inWords(note)}</p>
            ))}
          {payments !== undefined && (
            <TransferPath
              transfers={payments.transfers}
              source={{ channel: channel!, chaincode: chaincode!, mapping: payments.mapping }}
            />
          )}
          <EntryTransactions report={first} />
        </div>
      )}
    </li>
  );
}

function Expectation({ report }: { readonly report: EntryReport }) {
  const text = entryTexts.useText();
  return (
    report.expectedUntil !== null && (
      <span className="entry-expected muted">
        {isExpected(report) ? text('marked') : text('again', { time: formatMinute(report.expectedUntil) })}
      </span>
    )
  );
}
