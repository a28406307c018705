import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import type { Explanation } from '../shared/api/types.ts';
import { shortTxId } from '../shared/model/names.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { ErrorMessages } from './errorMessages.tsx';
import { withCode } from '../shared/parts/withCode.tsx';
import { searchTexts } from './texts.ts';

interface Props {
  readonly text: string;
  readonly explanation: Explanation;
}

/** Cause and remedy of a pasted error, and the transactions that it names. */
export function ErrorExplanation({ text, explanation }: Props) {
  const { unexplained, context, further, settings, nearest, txIds, traces } = explanation;
  const causes = explanation.causes.filter(({ isContext }) => !isContext);
  const unknown = causes.length === 0 ? 'unknownError' : 'unknownPart';
  const words = searchTexts.useText();
  const [txId] = txIds;
  return (
    <section className="panel pad explanation" aria-label={words('explanation')}>
      {(causes.length === 0 || unexplained !== null) && (
        <div>
          <h2>{words(context === null ? unknown : 'unknownInnerError')}</h2>
          {unexplained !== null && <blockquote>{userText(unexplained)}</blockquote>}
          {context !== null && <p>{withCode(serverText(context.text, context.translations).text)}</p>}
          {settings.map(({ name, role, default: usual }) => (
            <p key={name}>
              {withCode(words(role === 'peer' ? 'settingOfPeer' : 'settingOfOrderer', { name }))}{' '}
              {usual !== null && words('settingDefault', { value: usual })}
            </p>
          ))}
          <p>{words(context === null ? 'unknownErrorHint' : 'unknownInnerErrorHint')}</p>
        </div>
      )}
      {causes.map((cause) => (
        <CauseView key={cause.id} of={cause} />
      ))}
      {further.length > 0 && (
        <div>
          <h3>{words('furtherErrors')}</h3>
          <ul>
            {further.map(({ id, title, translations }) => (
              <li key={id}>{serverText(title, translations).text}</li>
            ))}
          </ul>
        </div>
      )}
      {nearest.map((cause) => (
        <CauseView key={cause.id} of={cause} isOnlySimilar />
      ))}
      {traces.length > 0 && (
        <div>
          <h3>{words('namedTransactions')}</h3>
          <ul>
            {traces.map((trace) => (
              <li key={`${trace.channel} ${trace.txId}`}>
                <Link to={tracePath(trace.channel, trace.txId)}>
                  {words('choiceTransaction', { id: shortTxId(trace.txId) })}
                </Link>{' '}
                <OutcomeTag of={trace} />{' '}
                {trace.startedAt !== null && <span className="muted">{formatDateTime(trace.startedAt)}</span>}
              </li>
            ))}
          </ul>
        </div>
      )}
      {traces.length === 0 && txId !== undefined && <p>{words('notCollected', { id: shortTxId(txId) })}</p>}
      {txId === undefined && <ErrorMessages text={text} />}
    </section>
  );
}

interface CauseProps {
  readonly of: Explanation['causes'][number];
  readonly isOnlySimilar?: boolean;
}

function CauseView({ of: cause, isOnlySimilar = false }: CauseProps) {
  const words = searchTexts.useText();
  const chinese = cause.translations['zh-CN'];
  const inLanguage = (field: 'title' | 'cause' | 'remedy' | 'releases') =>
    serverText(cause[field] ?? '', { 'zh-CN': chinese[field] ?? undefined }).text;
  const alternatives = isOnlySimilar ? [] : cause.alternatives;
  return (
    <div data-cause={isOnlySimilar ? undefined : cause.id}>
      {isOnlySimilar ? (
        <h3>{words('similarError', { title: inLanguage('title') })}</h3>
      ) : (
        <h2>{inLanguage('title')}</h2>
      )}
      {cause.line !== null && <blockquote>{userText(cause.line)}</blockquote>}
      <dl>
        {(['cause', 'remedy', 'releases'] as const)
          .filter((field) => cause[field] !== null && (field !== 'remedy' || alternatives.length === 0))
          .map((field) => (
            <div key={field}>
              <dt>{words(field)}</dt>
              <dd>{withCode(inLanguage(field))}</dd>
            </div>
          ))}
      </dl>
      {alternatives.map((one, n) => (
        <dl key={one.cause} className="alternative">
          {(['cause', 'test', 'remedy'] as const).map((field) => (
            <div key={field}>
              <dt>{words(field === 'cause' ? (n === 0 ? 'firstAlternative' : 'nextAlternative') : field)}</dt>
              <dd>{withCode(serverText(one[field], { 'zh-CN': chinese.alternatives[n]?.[field] }).text)}</dd>
            </div>
          ))}
        </dl>
      ))}
    </div>
  );
}
