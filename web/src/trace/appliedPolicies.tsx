import { useContext } from 'react';
import { Link } from 'react-router';
import type { AppliedPolicy, PolicyPart } from '#trace/trace.ts';
import { tracePath } from '../shared/api/client.ts';
import type { Trace } from '../shared/api/types.ts';
import { shortTxId } from '../shared/model/names.ts';
import { blockPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { userText } from '../shared/model/userText.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { AreLinked } from '../shared/parts/nodeLink.tsx';
import { policyLines } from './model/endorsements.ts';
import { policyTexts } from './model/policyTexts.ts';
import './appliedPolicies.css';

const SYMBOLS = { met: '✔', unmet: '✘', spare: '–', open: '…', absent: '–' } as const;
const TONES = { met: 'good-text', unmet: 'bad-text', spare: 'muted', open: 'muted', absent: 'muted' } as const;
/** The number of a policy's keys that link to their history. The tab of the read-write set lists all keys. */
const MAX_KEYS = 3;

/** A policy principal by principal. */
export function PolicyParts({ trace, parts }: { readonly trace: Trace; readonly parts: readonly PolicyPart[] }) {
  const text = policyTexts.useText();
  return (
    <ul className="policy-parts">
      {policyLines(trace, parts).map(({ key, depth, look, words, isGroup, isUsedUp, endorser }) => (
        <li key={key} style={{ paddingInlineStart: depth * 16 }}>
          <span className={TONES[look]}>{SYMBOLS[look]}</span> {words}
          {endorser !== null && <b title={endorser.id}> {endorser.name}</b>}
          {look === 'spare' && !isGroup && <span className="muted"> {text('partSpare')}</span>}
          {(look === 'unmet' || look === 'absent') && !isGroup && (
            <span className={TONES[look]}> {text(isUsedUp ? 'partUsedUp' : 'partMissing')}</span>
          )}
        </li>
      ))}
    </ul>
  );
}

/** Each policy that applied: why it applied, who set it, and who satisfied it or was missing. */
export function AppliedPolicies({
  trace,
  applied,
}: {
  readonly trace: Trace;
  readonly applied: readonly AppliedPolicy[];
}) {
  return (
    <ul className="applied-policies">
      {applied.map((policy, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- Entries with hidden names can be equal, and never move.
        <Policy key={index} trace={trace} policy={policy} isAlone={applied.length === 1} />
      ))}
    </ul>
  );
}

function Policy({
  trace,
  policy,
  isAlone,
}: {
  readonly trace: Trace;
  readonly policy: AppliedPolicy;
  readonly isAlone: boolean;
}) {
  const text = policyTexts.useText();
  const { channel } = trace;
  const {
    kind,
    chaincode,
    collection,
    keys = [],
    expression,
    parts,
    setBy,
    changedBy,
    satisfied,
    gap,
    isAssumed,
  } = policy;
  const why = serverText(policy.reason, policy.translations);
  const look = satisfied === null || gap || isAssumed ? 'open' : satisfied ? 'met' : 'unmet';
  // The heading of a chaincode, or of a few keys, already says why the policy applies.
  const isNamed = kind === 'chaincode' || (keys.length > 0 && keys.length <= MAX_KEYS);
  const isEvident = isNamed && look !== 'open' && changedBy === undefined && policy.plugin === undefined;
  return (
    <li>
      <p>
        <span className={TONES[look]}>{look === 'open' ? '?' : SYMBOLS[look]}</span> <b>{text(`kind_${kind}`)}</b>{' '}
        {kind !== 'chaincode' && chaincode !== null && chaincode !== trace.chaincode && `${userText(chaincode)} / `}
        {kind === 'key' && collection !== undefined && `${userText(collection)} / `}
        {kind === 'key'
          ? keys.slice(0, MAX_KEYS).map((name) => (
              <span key={name}>
                <KeyLink channel={channel} namespace={chaincode ?? ''} collection={collection} name={name} />{' '}
              </span>
            ))
          : `${userText(collection ?? chaincode ?? '')} `}
        {expression !== null && !isAlone && <code>{expression}</code>}
      </p>
      {parts !== undefined && changedBy?.isCertain !== true && (look !== 'open' || satisfied !== false) && (
        <PolicyParts trace={trace} parts={parts} />
      )}
      <p className="muted">
        {!isEvident && <span lang={why.lang}>{why.text} </span>}
        {setBy !== null && <Origin channel={channel} words={text('setIn', { block: `${setBy.block}` })} {...setBy} />}{' '}
        {changedBy?.txId && (
          <Origin channel={channel} words={text('changedBy')} txId={changedBy.txId} block={trace.block?.number ?? 0} />
        )}
      </p>
    </li>
  );
}

/** Links to the transaction that set a policy or, if its ID is unknown or hidden, to its block. */
function Origin({
  channel,
  words,
  txId,
  block,
}: { readonly channel: string; readonly words: string } & NonNullable<AppliedPolicy['setBy']>) {
  const label = txId === null ? words : `${words}: ${txId.startsWith('block:') ? txId : userText(shortTxId(txId))}`;
  return useContext(AreLinked) ? (
    <Link
      to={txId === null ? blockPath(channel, block) : tracePath(channel, txId)}
      title={txId ?? undefined}
      className="node-link"
    >
      {label}
    </Link>
  ) : (
    <span title={txId ?? undefined}>{label}</span>
  );
}
