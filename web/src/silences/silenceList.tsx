import { Tag } from 'antd';
import { DecidedBy } from '../shared/decisions/decisionHistory.tsx';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { useLimits } from '../shared/session/useSession.ts';
import { Coverage, SilenceButton } from '../shared/silences/silenceButton.tsx';
import { silenceTexts } from '../shared/silences/texts.ts';
import { type Silence, useSilences } from '../shared/silences/useSilences.ts';

/** Lists all silences. Accounts with limits cannot see silences, so the list does not tell them that there are none. */
export function SilenceList() {
  const text = silenceTexts.useText();
  const { data, error } = useSilences();
  const isLimited = useLimits() !== null;
  const current = data?.items.filter(({ state }) => state !== 'ended');
  const ended = data?.items.filter(({ state }) => state === 'ended') ?? [];
  return isLimited ? null : (
    <section className="panel pad" aria-labelledby="h-silences">
      <div className="header-line">
        <h2 id="h-silences">{text('title')}</h2>
        {current?.length === 0 && <span className="muted">{text('none')}</span>}
        <span className="actions">
          <SilenceButton label={text('add')} />
        </span>
      </div>
      {error !== null && <InlineError error={error} />}
      <ul className="decision-history">{current?.map(rowOf)}</ul>
      {ended.length > 0 && (
        <details>
          <summary>{`${text('ended')} (${ended.length})`}</summary>
          <ul className="decision-history">{ended.map(rowOf)}</ul>
        </details>
      )}
    </section>
  );
}

const rowOf = (silence: Silence) => (
  <li key={silence.id}>
    <div className="header-line">
      <Tag>{silenceTexts.text(silence.state)}</Tag>
      <Coverage silence={silence} />
      <span className="actions">
        {silence.state !== 'ended' && <SilenceButton label={silenceTexts.text('end')} silence={silence} />}
      </span>
    </div>
    <p className="muted">
      <DecidedBy entry={silence.created} /> {silence.created.note && `· ${userText(silence.created.note)}`}
    </p>
    {silence.ended !== null && (
      <p className="muted">
        {silenceTexts.text('endedEarly')} <DecidedBy entry={silence.ended} />{' '}
        {silence.ended.note && `· ${userText(silence.ended.note)}`}
      </p>
    )}
  </li>
);
