import { Link } from 'react-router';
import { nodePath } from '../shared/api/client.ts';
import { localSentence } from '../shared/incidents/localSentence.ts';
import { placeOf, stretchOf } from '../shared/incidents/timeAxis.ts';
import { withShortNames } from '../shared/model/names.ts';
import { blockPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatClock, isoOf } from '../shared/model/time.ts';
import { useNodeNames } from '../shared/parts/useNodeNames.ts';
import { incidentsTexts } from './texts.ts';
import { type Axis, type Charted, isOn, leftOf, Track } from './track.tsx';

type Clue = Charted['incident']['clues'][number];

/** The diagnosis counts log messages in steps of this length. */
const STEP_MS = 10_000;
const MAX_CAPTION = 150;

/** A caption ends with the first sentence or quote, or before the name of a metric. The list of clues has the rest. */
function captionOf(words: string): string {
  const [first = ''] = words.split(/(?<=”)|\. |。| ?[(（]`/);
  return first.length > MAX_CAPTION ? `${first.slice(0, MAX_CAPTION).replace(/ \S{0,40}$/, '')} …` : first;
}

/** A series may count only a part of what its metric's name says, such as one validation code. */
function metricCaption(words: string): string {
  const selector = /`\w+\{(.+?)\}`/.exec(words)?.[1] ?? '';
  const labels = selector.match(/\b(?!channel=)\w+="(?!unknown")[^"]+"/g)?.join(', ');
  const caption = captionOf(words);
  return labels === undefined ? caption : incidentsTexts.text('ofSeries', { caption, labels });
}

/** The changes as marks, and the best log message and metric over time. */
export function ClueTracks({ incident: { clues, channel }, timeline: { updates, from, to }, axis }: Charted) {
  const text = incidentsTexts.useText();
  const names = useNodeNames();
  const wordsOf = (one: Clue) => withShortNames(localSentence(one.message, one.translations['zh-CN'], one.text), names);
  const anchorOf = (clue: Clue) => `#clue-${clues.indexOf(clue) + 1}`;
  const open = (clue: Clue) => document.querySelector(`${anchorOf(clue)} details`)?.setAttribute('open', '');
  const { change = [], message: [message] = [], metric: [metric] = [] } = Object.groupBy(clues, ({ type }) => type);
  const marks = updates.toReversed().map(({ at, block, changes }) => ({
    at,
    isClue: change.some((one) => one.block === block),
    words: changes.map((one) => serverText(one.message, one.translations).text).join(' '),
    path: `/changes?from=${isoOf(Date.parse(at))}&to=${isoOf(Date.parse(at) + 1000)}`,
  }));
  for (const clue of change.filter((one) => !updates.some(({ block }) => one.block === block))) {
    const { block } = clue;
    marks.push({
      at: clue.at,
      isClue: true,
      words: wordsOf(clue),
      path: block && channel ? blockPath(channel, block) : anchorOf(clue),
    });
  }
  const captions = [
    ...(change[0] ? [`▲ ${captionOf(wordsOf(change[0]))}`] : []),
    ...(marks.every(({ isClue }) => isClue) ? [] : [text('otherChanges')]),
  ];
  return (
    <>
      {marks.length > 0 && (
        <Track axis={axis} name={text('clue_change')} caption={captions.join(' ')}>
          {marks.map(({ at, words, path, isClue }) => (
            <Link
              key={at + words}
              to={path}
              reloadDocument={path.startsWith('#')}
              className="lane-change"
              style={leftOf(at, axis)}
              title={`${formatClock(at)} · ${words}`}
              aria-label={words}
            >
              {Date.parse(at) < axis.from ? '◀' : isClue ? '▲' : '△'}
            </Link>
          ))}
        </Track>
      )}
      {message && (
        <Track axis={axis} name={text('clue_message')} caption={captionOf(wordsOf(message))} kind="series">
          <a href={anchorOf(message)} onClick={() => open(message)}>
            <span className="visually-hidden">{text('clueLog')}</span>
            {countBars(message, axis)}
          </a>
          <small>{text('perStep', { seconds: STEP_MS / 1000 })}</small>
        </Track>
      )}
      {metric?.node && (
        <Track axis={axis} name={text('clue_metric')} caption={metricCaption(wordsOf(metric))} kind="series">
          <Link to={`${nodePath(metric.node)}?from=${from}&to=${to}`} aria-label={wordsOf(metric)}>
            <svg viewBox="0 -5 100 110" preserveAspectRatio="none" aria-hidden="true">
              {metricLines(metric, axis)}
            </svg>
          </Link>
          {metric.series?.some(({ node }) => node !== metric.node) && <small>{text('siblings')}</small>}
        </Track>
      )}
    </>
  );
}

function countBars({ series = [] }: Clue, axis: Axis) {
  const shown = series.flatMap(({ points }) => points).filter(([at]) => isOn(axis, at!) || isOn(axis, at! + STEP_MS));
  const steps = [...Map.groupBy(shown, ([at]) => at!)];
  const counts = steps.map(([, points]) => points.reduce((sum, [, count]) => sum + count!, 0));
  const top = Math.max(...counts);
  return steps.map(([from], index) => {
    const style = { ...stretchOf({ from, to: from + STEP_MS }, axis), height: `${(100 * counts[index]!) / top}%` };
    return (
      <i key={from} style={style} title={incidentsTexts.text('lines', { count: counts[index]! })}>
        {index === counts.indexOf(top) && <b>{top}</b>}
      </i>
    );
  });
}

function metricLines({ series = [], node: own }: Clue, axis: Axis) {
  const shown = series.map(({ node, points }) => ({ node, points: points.filter(([at]) => isOn(axis, at!)) }));
  const top = Math.max(0, ...shown.flatMap(({ points }) => points.map(([, value]) => value!))) || 1;
  return shown.toReversed().map(({ node, points }) => {
    const line = points.map(([at, value]) => `${placeOf(at!, axis)},${100 - (100 * value!) / top}`);
    // The first point is repeated, so that a single sample is drawn as a dot.
    return <polyline key={node} data-own={node === own} points={[line[0], ...line].join(' ')} />;
  });
}
