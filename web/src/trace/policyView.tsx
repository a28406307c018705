import type { Trace } from '../shared/api/types.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { hiddenTexts, isHidden } from '../shared/model/hidden.ts';
import { userText } from '../shared/model/userText.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDuration } from '../shared/model/time.ts';
import { AppliedPolicies, PolicyParts } from './appliedPolicies.tsx';
import { type Answer, answersOf, differenceLines } from './model/endorsements.ts';
import { policyLook } from './model/policy.ts';
import { policySigners } from './model/sentences.ts';
import { policyTexts } from './model/policyTexts.ts';
import type { ViewProps } from './viewProps.ts';
import { NamedText } from '../shared/names/namedText.tsx';

/** Whether `PolicyView` has more to say than that the policy is unknown. */
export function knowsEndorsements(trace: Trace): boolean {
  const { expression, satisfied } = trace.policy;
  return expression !== null || satisfied !== null || trace.endorsers.length + answersOf(trace).length > 0;
}

/** The endorsements against each policy, and what each endorser answered. */
export function PolicyView({ trace, selected, onSelect }: ViewProps) {
  const text = policyTexts.useText();
  const { expression, satisfied, reason, translations, applied, parts } = trace.policy;
  const why = serverText(reason ?? '', translations);
  const { tone, words } = policyLook(trace);
  const answers = answersOf(trace);
  return (
    <div className="policy">
      {(satisfied !== null || expression !== null || reason === null) && (
        <p>
          <b className={`${tone}-text`}>{words}</b>{' '}
          {expression === null ? text('policyUnknown') : (applied?.length ?? 1) === 1 && <code>{expression}</code>}
        </p>
      )}
      {applied !== undefined ? (
        <AppliedPolicies trace={trace} applied={applied} />
      ) : parts !== undefined ? (
        <PolicyParts trace={trace} parts={parts} />
      ) : (
        <p className="signers">
          {policySigners(trace).map((signer) => (
            <span key={signer.id} title={signer.id}>
              {signer.organisation} ✔ {signer.name}
            </span>
          ))}
        </p>
      )}
      {reason && (
        <p className="muted" lang={why.lang}>
          {why.text}
        </p>
      )}
      {answers.length > 0 && (
        <>
          <h3>{text('answers')}</h3>
          <ul className="answers">
            {answers.map((answer) => (
              <AnswerLine key={answer.seq} answer={answer} selected={selected} onSelect={onSelect} />
            ))}
          </ul>
          <Differences trace={trace} count={answers.length} />
        </>
      )}
    </div>
  );
}

function AnswerLine({ answer, selected, onSelect }: Omit<ViewProps, 'trace'> & { readonly answer: Answer }) {
  const text = policyTexts.useText();
  const { seq, id, name, tone, words, durationUs, isInBlock } = answer;
  const on = seq === selected;
  return (
    <li className={on ? 'selected' : ''}>
      <button type="button" className="linkish" title={id} aria-pressed={on} onClick={() => onSelect(on ? null : seq)}>
        {name}
      </button>{' '}
      <span className={`${tone}-text`}>
        {tone === 'good' ? '✔ ' : tone === 'bad' ? '✘ ' : ''}
        <NamedText text={words} />
      </span>
      <span className="muted">
        {durationUs !== null && ` ${formatDuration(durationUs)}`}
        {isInBlock === false && ` ${text('answerNotInBlock')}`}
      </span>
    </li>
  );
}

function Differences({ trace, count }: { readonly trace: Trace; readonly count: number }) {
  const text = policyTexts.useText();
  const lines = differenceLines(trace);
  const noValue = isHidden(trace, 'endorsementDifferences') ? hiddenTexts.text('hidden') : text('valueUnknown');
  if (lines.length === 0) {
    return count < 2 ? null : <p className="muted">{text('noDifference')}</p>;
  }
  return (
    <>
      <h3>{text('differences')}</h3>
      <ul className="differences">
        {lines.map(({ key, place, stateKey, type, values }) => (
          <li key={key}>
            <code>
              {stateKey === null ? (
                place
              ) : (
                <>
                  {userText(stateKey.namespace)} / <KeyLink channel={trace.channel} {...stateKey} />
                </>
              )}
            </code>{' '}
            <span className="muted">{type}</span>
            <dl className="facts">
              {values.map(({ id, name, value, meaning }) => (
                <div key={id} className="fact">
                  <dt title={id}>{name}</dt>
                  <dd>
                    {meaning ??
                      (value === null ? (
                        noValue
                      ) : (
                        <code>
                          <NamedText text={value} />
                        </code>
                      ))}
                  </dd>
                </div>
              ))}
            </dl>
          </li>
        ))}
      </ul>
    </>
  );
}
