import { Button } from 'antd';
import { useContext, useState } from 'react';
import { Link } from 'react-router';
import type { Effects } from '../../../../server/contents/schemas.ts';
import { TablesLink } from './tablesLink.tsx';
import { tracePath } from '../api/client.ts';
import type { Trace } from '../api/types.ts';
import { ContentsHint } from './contentsHint.tsx';
import { ContentValue } from './contentValue.tsx';
import { ValueChange } from './valueChange.tsx';
import { userText } from '../model/userText.ts';
import { InlineError } from '../parts/inlineError.tsx';
import { KeyLink } from '../parts/keyLink.tsx';
import './contentsPanel.css';
import { AreLinked } from '../parts/nodeLink.tsx';
import { effectTexts } from './effectTexts.ts';
import { useArgumentNames } from './useArgumentNames.ts';
import { useContents } from './useContents.ts';

/** The number of written keys shown before "Show more", so that the graph stays close by. */
const FOLDED_WRITES = 3;

/** Shows what the transaction did. Renders nothing if its contents are missing. */
export function ContentsPanel({ trace }: { readonly trace: Trace }) {
  const text = effectTexts.useText();
  const contents = useContents(trace).query.data?.contents;
  const isLinked = useContext(AreLinked);
  if (contents === null || contents === undefined) {
    return null;
  }
  const { outcome } = contents;
  return (
    <section className="panel pad effects" aria-labelledby="h-effects">
      <header>
        <h2 id="h-effects">{text(outcome)}</h2>
        {outcome !== 'applied' && <span className="warn-text">{text(`${outcome}Note`)}</span>}
        {isLinked && <TablesLink chaincode={contents.chaincode} />}
      </header>
      <Writes channel={trace.channel} contents={contents} />
      <Call trace={trace} contents={contents} />
    </section>
  );
}

/** Why the page does not show what the transaction did. */
export function MissingContents({ trace }: { readonly trace: Trace }) {
  const { query, missing } = useContents(trace);
  const reason = missing === 'not_in_block' ? undefined : missing;
  return (
    <>
      {reason !== undefined && <ContentsHint reason={reason} chaincode={trace.chaincode} />}
      {query.isLoadingError && <InlineError error={query.error} onRetry={() => void query.refetch()} />}
    </>
  );
}

function Writes({ channel, contents }: { readonly channel: string; readonly contents: Effects }) {
  const text = effectTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const { writes, policies = [], outcome, chaincode, privateWrites, otherChaincodes, omitted } = contents;
  const folded = <T,>(list: readonly T[]) => (isOpen ? list : list.slice(0, FOLDED_WRITES));
  const more = writes.length - folded(writes).length + policies.length - folded(policies).length;
  const notes = [
    privateWrites > 0 && text('privateWrites', { count: privateWrites }),
    otherChaincodes.length > 0 && text('otherChaincodes', { names: userText(otherChaincodes.join(', ')) }),
    omitted !== undefined && text('omitted', { count: omitted }),
  ].filter((note) => note !== false);
  return (
    <div className="effect-writes">
      {folded(writes).map((write) => (
        <Write key={`${write.namespace} ${write.key}`} channel={channel} contents={contents} write={write} />
      ))}
      {folded(policies).map(({ namespace, key }) => (
        <p key={`${namespace} ${key}`}>
          {text(`${outcome}Policy`)} {namespace !== chaincode && `${userText(namespace)} / `}
          <b>
            <KeyLink channel={channel} namespace={namespace} name={key} />
          </b>
        </p>
      ))}
      {more > 0 && (
        <Button size="small" onClick={() => setOpen(true)}>
          {text('moreWrites', { count: more })}
        </Button>
      )}
      {writes.length + policies.length + notes.length === 0 && <p className="muted">{text('noWrites')}</p>}
      {notes.map((note) => (
        <p key={note} className="muted">
          {note}
        </p>
      ))}
    </div>
  );
}

interface WriteProps {
  readonly channel: string;
  readonly contents: Effects;
  readonly write: Effects['writes'][number];
}

function Write({ channel, contents: { outcome, chaincode }, write }: WriteProps) {
  const text = effectTexts.useText();
  const { namespace, key, value, before } = write;
  const { writtenBy, unknown } = before;
  return (
    <div className="effect-write">
      <p>
        {text(`${outcome}${actionOf(write)}`)} {namespace !== chaincode && `${userText(namespace)} / `}
        <b>
          <KeyLink channel={channel} namespace={namespace} name={key} />
        </b>
        {writtenBy !== undefined && (
          <Link className="muted" to={tracePath(channel, writtenBy.txId)}>
            {text('writtenBy', { block: writtenBy.block })}
          </Link>
        )}
      </p>
      {(value !== null || before.value) && <ValueChange before={before.value} after={value} />}
      {unknown !== undefined && <p className="muted">{text(unknown)}</p>}
    </div>
  );
}

function actionOf({ value, before }: WriteProps['write']) {
  if (value === null) {
    return 'Delete';
  }
  if (before.value === null) {
    return 'Create';
  }
  return before.value === undefined || before.value.text === value.text ? 'Write' : 'Change';
}

function Call({ trace, contents }: { readonly trace: Trace; readonly contents: Effects }) {
  const names = useArgumentNames(trace, contents);
  const text = effectTexts.useText();
  const { arguments: given, isInit, status, message, response, event, outcome } = contents;
  return (
    <dl className="effect-call">
      {isInit === true && (
        <>
          <dt>{text('call')}</dt>
          <dd>{text('isInit')}</dd>
        </>
      )}
      {given !== undefined && (
        <>
          <dt>{text('arguments')}</dt>
          <dd>
            {given.length === 0 && <span className="muted">{text('noArguments')}</span>}
            {given.length > 0 && (
              <ol>
                {[...given.entries()].map(([position, value]) => (
                  <li key={position}>
                    {names[position] !== undefined && <bdi className="muted">{userText(names[position])}: </bdi>}
                    <ContentValue value={value} />
                  </li>
                ))}
              </ol>
            )}
          </dd>
        </>
      )}
      {status !== undefined && (
        <>
          <dt>{text('status')}</dt>
          <dd>{status}</dd>
        </>
      )}
      {message !== undefined && (
        <>
          <dt>{text('message')}</dt>
          <dd>
            <ContentValue value={message} />
          </dd>
        </>
      )}
      {response !== undefined && (
        <>
          <dt>{text('response')}</dt>
          <dd>
            <ContentValue value={response} />
          </dd>
        </>
      )}
      {event !== undefined && (
        <>
          <dt>{text('event')}</dt>
          <dd>
            <b>{userText(event.name)}</b> <ContentValue value={event.payload} />
            {outcome === 'failed' && <p className="muted">{text('eventNotSent')}</p>}
          </dd>
        </>
      )}
    </dl>
  );
}
