import { useDeferredValue, useEffect, useMemo, useRef } from 'react';
import type { Trace } from '../shared/api/types.ts';
import { formatDuration } from '../shared/model/time.ts';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { EdgeDetails } from './edgeDetails.tsx';
import { nodesOf } from './model/aroundTrace.ts';
import { mentionFinder } from './model/mentions.ts';
import { namesOf, sentencesOf } from './model/sentences.ts';
import { traceTexts } from './texts.ts';
import type { SteppedViewProps } from './viewProps.ts';
import { NamedText } from '../shared/names/namedText.tsx';

/** The symbols for sentences that do not correspond to a call. */
const ENDING_SYMBOLS = { good: '✔', bad: '✘', calm: '–', unknown: '?' } as const;

/** A longer list draws only this many sentences at first. They fill more than the visible part of the panel. */
const FIRST = 50;

const clientsOf = ({ participants, creator }: Trace): string[] =>
  participants.filter(({ id, kind }) => kind === 'client' && id === creator).map(({ id }) => id);

interface Props extends SteppedViewProps {
  /** While the steps play, their evidence stays closed. */
  readonly playing: boolean;
}

/** The events of the trace as sentences, in order. The selected one expands and shows its evidence. Names of nodes and of the client link to their pages. */
export function SentenceList({ trace, selected, until, playing, onSelect }: Props) {
  const text = traceTexts.useText();
  const sentences = useMemo(() => sentencesOf(trace), [trace]);
  const isWhole = useDeferredValue(true, selected !== null || sentences.length <= FIRST);
  const mentions = useMemo(() => {
    const all = namesOf(trace);
    const ids = [...nodesOf(trace), ...clientsOf(trace)];
    return mentionFinder(new Map(ids.map((id) => [id, all.get(id) ?? id])));
  }, [trace]);
  const linked = (sentence: string) =>
    mentions(sentence).map((part) =>
      typeof part === 'string' ? (
        part
      ) : clientsOf(trace).includes(part.id) ? (
        <IdentityLink key={part.at} id={part.id}>
          {part.name}
        </IdentityLink>
      ) : (
        <NodeLink key={part.at} id={part.id}>
          {part.name}
        </NodeLink>
      ),
    );
  const list = useRef<HTMLOListElement>(null);
  const current = useRef<HTMLLIElement>(null);
  const stepping = until !== null;
  useEffect(() => {
    if (selected === null || current.current === null) {
      return;
    }
    if (stepping || !current.current.contains(document.activeElement)) {
      // Scroll only the list, not the page, because the reader may be looking at the graph.
      list.current?.scrollTo({
        top: current.current.offsetTop - list.current.offsetTop - list.current.clientHeight / 3,
      });
    } else {
      current.current.scrollIntoView({ block: 'nearest' });
    }
  }, [selected, stepping]);
  if (sentences.length === 0) {
    return null;
  }
  return (
    <section className="panel what-happened" aria-labelledby="h-sentences">
      <h2 id="h-sentences">{text('whatHappened')}</h2>
      <ol className="sentences" ref={list} aria-label={text('whatHappened')}>
        {(isWhole ? sentences : sentences.slice(0, FIRST)).map(({ seq, tone, text: sentence, afterUs }) => {
          if (seq === null) {
            return (
              <li key={sentence} className={`sentence ending ${tone}`}>
                <span className="seq" aria-hidden="true">
                  {ENDING_SYMBOLS[tone]}
                </span>
                <span>
                  <NamedText text={sentence} plain={linked} />
                </span>
                {afterUs !== null && <span className="after">+{formatDuration(afterUs)}</span>}
              </li>
            );
          }
          const open = seq === selected;
          const edge = open ? trace.edges.find((one) => one.seq === seq) : undefined;
          return (
            <li
              key={seq}
              className={`sentence ${tone}${open ? ' selected' : ''}${stepping && seq > until ? ' later' : ''}`}
              ref={open ? current : null}
              data-seq={seq}
            >
              <div className="sentence-line">
                {/* The button covers the whole line, below its links. */}
                <button
                  type="button"
                  className="seq"
                  aria-pressed={open}
                  aria-expanded={open && !playing}
                  aria-label={text('showStep', { seq })}
                  onClick={() => onSelect(open ? null : seq)}
                >
                  {seq}
                </button>
                <span>
                  {tone === 'bad' && (
                    <b className="bad-text" aria-hidden="true">
                      ✘{' '}
                    </b>
                  )}
                  <NamedText text={sentence} plain={linked} />
                </span>
                <span className="after">{afterUs === null ? '' : `+${formatDuration(afterUs)}`}</span>
              </div>
              {edge && !playing && <EdgeDetails trace={trace} edge={edge} />}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
