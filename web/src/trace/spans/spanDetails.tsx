import { Link } from 'react-router';
import type { SpanNode } from '../../../../trace/spans/spanTree.ts';
import { tracePath } from '../../shared/api/client.ts';
import type { Span } from '../../shared/api/types.ts';
import { shortTxId } from '../../shared/model/names.ts';
import { formatDateTime, formatDuration } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { clockDifference } from './clockDifference.ts';
import { spanTexts } from './texts.ts';

interface Props {
  readonly node: SpanNode;
  /** Whether the span names a transaction other than the displayed transaction. */
  readonly isOfOther: boolean;
}

/** Everything that the application reports about one span. */
export function SpanDetails({ node, isOfOther }: Props) {
  const text = spanTexts.useText();
  const { span, parent } = node;
  const difference = clockDifference(node);
  const facts: readonly (readonly [string, string])[] = [
    [text('service'), span.service ?? text('unnamed')],
    [text('operation'), span.name],
    ...(parent === null
      ? []
      : [[text('parent'), `${parent.span.service ?? text('unnamed')}: ${parent.span.name}`] as const]),
    [text('began'), formatDateTime(span.startedAt)],
    [text('took'), formatDuration(span.durationUs)],
    ...(span.status === 'error' ? [[text('error'), span.error ?? text('failed')] as const] : []),
    [text('traceId'), span.traceId],
  ];
  const links = span.links.map(({ traceId }) => traceId).join(', ');
  return (
    <div className="span-details">
      {difference !== null && (
        <p className="warn-text">
          {text(difference.side === 'before' ? 'isBefore' : 'isAfter', { duration: formatDuration(difference.us) })}
        </p>
      )}
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div className="fact" key={name}>
            <dt>{name}</dt>
            <dd>{userText(value)}</dd>
          </div>
        ))}
        {isOfOther && span.txId !== undefined && (
          <div className="fact">
            <dt>{text('transaction')}</dt>
            <dd>
              <Link to={tracePath(span.channel, span.txId)}>{shortTxId(span.txId)}</Link>
            </dd>
          </div>
        )}
        <AttributeFact name={text('attributes')} attributes={span.attributes} />
        <AttributeFact name={text('resource')} attributes={span.resource} />
        {span.events.length > 0 && (
          <div className="fact">
            <dt>{text('events')}</dt>
            <dd>
              {span.events.map((event) => (
                <div key={JSON.stringify(event)}>
                  {formatDateTime(event.at)} {userText(event.name)}
                  <Attributes attributes={event.attributes} />
                </div>
              ))}
            </dd>
          </div>
        )}
        {links !== '' && (
          <div className="fact">
            <dt>{text('links')}</dt>
            <dd>{links}</dd>
          </div>
        )}
      </dl>
      {span.truncated === true && <p className="muted">{text('cut')}</p>}
    </div>
  );
}

interface AttributesProps {
  readonly attributes: Span['attributes'];
}

function AttributeFact({ name, attributes }: AttributesProps & { readonly name: string }) {
  if (Object.keys(attributes).length === 0) {
    return null;
  }
  return (
    <div className="fact">
      <dt>{name}</dt>
      <dd>
        <Attributes attributes={attributes} />
      </dd>
    </div>
  );
}

function Attributes({ attributes }: AttributesProps) {
  return (
    <ul className="attributes">
      {Object.entries(attributes).map(([name, value]) => (
        <li key={name}>
          <code>
            {userText(name)}: {userText(String(value))}
          </code>
        </li>
      ))}
    </ul>
  );
}
