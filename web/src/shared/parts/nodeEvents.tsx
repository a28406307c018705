import type { NodeEvent } from '../api/types.ts';
import { eventHint, eventTime, eventWords, newestFirst } from '../model/nodeEvents.ts';
import { modelTexts } from '../model/texts.ts';
import { userText } from '../model/userText.ts';
import { NodeLink, NodeName } from './nodeLink.tsx';
import { useNow } from './useNow.ts';

const SHOWN = 20;

interface Props {
  readonly events: readonly NodeEvent[];
  /** Short names of nodes by ID. If omitted, all events belong to one node, which is not named. */
  readonly names?: ReadonlyMap<string, string>;
}

/** Problems that nodes logged about themselves, with their times and log messages. */
export function NodeEvents({ events, names }: Props) {
  const now = useNow(60_000);
  const shown = newestFirst(events).slice(0, SHOWN);
  return (
    <ul className="node-events">
      {shown.map((event) => (
        <li key={event.records[0] ?? `${event.node} ${event.kind} ${event.from}`} data-event={event.kind}>
          {names && <NodeLink id={event.node}>{names.get(event.node) ?? event.node}</NodeLink>}
          <details open={names !== undefined}>
            <summary>
              <b>{eventWords(event.kind)}</b>
              {event.other !== null && (
                <> ({names ? (names.get(event.other) ?? event.other) : <NodeName id={event.other} />})</>
              )}{' '}
              <span className="muted" title={eventHint(event)}>
                {eventTime(event, now)}
                {(event.count ?? 1) > 1 && ` · ${modelTexts.text('atLeastTimes', { number: event.count ?? 1 })}`}
              </span>
            </summary>
            <blockquote>{userText(event.message)}</blockquote>
          </details>
        </li>
      ))}
      {events.length > shown.length && (
        <li className="muted">{modelTexts.text('andOlder', { count: events.length - shown.length })}</li>
      )}
    </ul>
  );
}
