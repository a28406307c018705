import { CopyOutlined } from '@ant-design/icons';
import { Button } from 'antd';
import { useContext, useState } from 'react';
import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import type { Trace } from '../shared/api/types.ts';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { incidentText } from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { completenessOf } from '../shared/model/completeness.ts';
import { hiddenNote, isHidden } from '../shared/model/hidden.ts';
import { commonName, mspOf, organisation, shortTxId, withShortNames } from '../shared/model/names.ts';
import { blockPath, channelPath, comparePath, provenancePath, reportPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDateTime, formatDuration, ordinal } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { AreLinked } from '../shared/parts/nodeLink.tsx';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { Popup } from '../shared/parts/popup.tsx';
import { useNodeNames } from '../shared/parts/useNodeNames.ts';
import { TraceTransfers } from './contents/traceTransfers.tsx';
import { OpenedFile } from '../shared/traceFile/openedFile.ts';
import { policyLook } from './model/policy.ts';
import { conclusionOf, namesOf } from './model/sentences.ts';
import { sentenceTexts } from './model/sentenceTexts.ts';
import { calledOf } from './model/terms.ts';
import { anonymousText } from './anonymousText.ts';
import { SaveButtons } from './picture/saveButtons.tsx';
import { traceTexts } from './texts.ts';
import { useBlockSize } from './traceQueries.ts';
import { spanTexts } from './spans/texts.ts';
import { NamedText } from '../shared/names/namedText.tsx';

/** The transaction, its outcome, how many peers have committed it, when it began and who created it. */
export function TraceHeader({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  const linked = useContext(AreLinked);
  const file = useContext(OpenedFile);
  const peers = completenessOf(trace);
  const size = useBlockSize(trace.channel, trace.block?.number);
  const [copied, setCopied] = useState<'id' | 'link' | null>(null);
  const copy = (what: 'id' | 'link') => {
    const show = () => {
      setCopied(what);
      window.setTimeout(() => setCopied(null), 1500);
    };
    // Without permission to use the clipboard, nothing is copied, and the button does not claim success.
    navigator.clipboard.writeText(what === 'id' ? trace.txId : window.location.href).then(show, () => undefined);
  };
  const policy = policyLook(trace);
  const note = hiddenNote(trace);
  const ordered = !['rejected', 'lost', 'query', 'reported'].includes(trace.state);
  return (
    <section className="panel trace-header" aria-label={text('transaction')}>
      <div className="header-line">
        <OutcomeTag of={trace} />
        <h1 className="mono" title={trace.txId}>
          {shortTxId(trace.txId)}
        </h1>
        <Button size="small" aria-label={text('copyId')} onClick={() => copy('id')}>
          {copied === 'id' ? text('copied') : <CopyOutlined />}
        </Button>
        <span className="what">
          {trace.channel === '' ? (
            text('noChannel')
          ) : linked ? (
            <Link to={channelPath(trace.channel)}>{userText(trace.channel)}</Link>
          ) : (
            userText(trace.channel)
          )}{' '}
          · {calledOf(trace)}
        </span>
        {trace.chaincodeVersion !== undefined && (
          <span>{text('chaincodeVersion', { version: userText(trace.chaincodeVersion) })}</span>
        )}
        {trace.durationUs !== null && <span>{formatDuration(trace.durationUs)}</span>}
        <div className="actions">
          {file === null && (
            <>
              <Button size="small" onClick={() => copy('link')}>
                {copied === 'link' ? text('copied') : text('copyLink')}
              </Button>
              <FollowUpButton subject={{ type: 'transaction', channel: trace.channel, txId: trace.txId }} />
            </>
          )}
          <Popup className="trace-menu" button={`${text('more')} ▾`}>
            {() => (
              <>
                {file === null && (
                  <>
                    <Link to={reportPath(trace.channel, trace.txId)}>{text('report')}</Link>
                    <Link to={comparePath(trace.channel, trace.txId)}>{text('compare')}</Link>
                    {trace.readWriteSets.length > 0 && trace.block !== null && (
                      <Link to={provenancePath(trace.channel, trace.txId)}>{text('provenance')}</Link>
                    )}
                  </>
                )}
                <SaveButtons trace={trace} />
              </>
            )}
          </Popup>
        </div>
      </div>
      <TraceTransfers trace={trace} />
      <p className="conclusion">
        <NamedText text={conclusionOf(trace)} />
      </p>
      <Causes trace={trace} />
      <div className="header-line trace-facts">
        {trace.startedAt === null ? (
          <span className="muted">{text('timeUnknown')}</span>
        ) : (
          <time dateTime={trace.startedAt}>{text('began', { time: formatDateTime(trace.startedAt) })}</time>
        )}
        <span className="creator">
          {trace.creator === null || trace.type === 'CONFIG' ? (
            creatorOf(trace)
          ) : (
            <IdentityLink id={trace.creator}>{creatorOf(trace)}</IdentityLink>
          )}
        </span>
        {trace.block === null || !linked ? (
          <span>{placeOf(trace, size)}</span>
        ) : (
          <Link to={blockPath(trace.channel, trace.block.number)}>{placeOf(trace, size)}</Link>
        )}
        {ordered && (
          <span className={peers.lacking ? 'bad-text' : ''} title={peers.plain}>
            {peers.label}
            {!peers.complete && peers.unobserved > 0 && text('peersUnknown', { count: peers.unobserved })}
          </span>
        )}
        {(trace.policy.satisfied !== null || trace.policy.expression !== null) && (
          <span
            title={serverText(trace.policy.reason ?? '', trace.policy.translations).text}
            className={policy.tone === 'bad' ? 'bad-text' : ''}
          >
            {policy.words}
          </span>
        )}
      </div>
      {note !== null && <p className="muted">{note}</p>}
      {trace.txIdPrefix && trace.state !== 'reported' && (
        <p className="muted">{text('onlyPrefix', { prefix: trace.txIdPrefix })}</p>
      )}
    </section>
  );
}

function creatorOf(trace: Trace): string {
  const { text } = traceTexts;
  if (isHidden(trace, 'creator')) {
    return text('creatorHidden');
  }
  if (trace.creator === null && trace.anonymousCreator === undefined && trace.application?.creator != null) {
    return spanTexts.text('reportedCreator', { name: userText(trace.application.creator) });
  }
  if (trace.creator === null) {
    const member = anonymousText(trace);
    return member === null ? text('creatorUnknown') : text('createdByAnonymous', { member });
  }
  const [name, own] = [userText(commonName(trace.creator)), organisation(mspOf(trace.creator))];
  return own === null ? text('createdBy', { name }) : text('createdByOf', { name, organisation: userText(own) });
}

/** @param size transactions of the block, if known */
function placeOf({ block, state }: Trace, size: number | undefined): string {
  const { text } = traceTexts;
  if (block === null) {
    const isOpen = state === 'unknown' || state === 'reported';
    return text(state === 'in_progress' ? 'notInBlockYet' : isOpen ? 'notInAnyBlock' : 'notInBlock');
  }
  if (block.index === null) {
    return sentenceTexts.text('block', { number: block.number });
  }
  const place = currentLanguage() === 'zh' ? block.index + 1 : ordinal(block.index + 1);
  return size === undefined
    ? text('blockPlace', { number: block.number, place })
    : text('blockPlaceOf', { number: block.number, place, size });
}

/** Names the causes above the picture. The panels below it have the details. */
function Causes({ trace }: { readonly trace: Trace }) {
  const { channel, findings, conflictingWrites = [], incidents = [] } = trace;
  const names = new Map([...useNodeNames(), ...namesOf(trace)]);
  const slow = findings.find(({ code }) => code === 'slow_stage');
  const linked = useContext(AreLinked);
  const [write] = conflictingWrites;
  return (
    <>
      {write !== undefined && (
        <p>
          {traceTexts.rich(
            'changedFirst',
            {
              tx: linked ? <Link to={tracePath(channel, write.txId)} /> : <span />,
              changed: <NamedText text={write.key} isKey />,
            },
            { id: shortTxId(write.txId) },
          )}
        </p>
      )}
      {slow !== undefined && <p>{withShortNames(serverText(slow.message, slow.translations).text, names)}</p>}
      {incidents.map((incident) => (
        <p key={incident.id}>
          {incidentTexts.text(`ofTrace_${incident.effect}`)} ·{' '}
          <b>{withShortNames(incidentText(incident, 'title'), names)}</b>
        </p>
      ))}
    </>
  );
}
