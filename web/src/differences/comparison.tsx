import { Collapse } from 'antd';
import { Fragment, type ReactNode } from 'react';
import { Link } from 'react-router';
import { modelTexts } from '../shared/model/texts.ts';
import { unassignedUs } from '#trace/figures.ts';
import type { Differences } from '../shared/api/types.ts';
import { formatCount, formatShare } from '../shared/model/countWords.ts';
import { blockPath } from '../shared/model/paths.ts';
import { formatDuration } from '../shared/model/time.ts';
import { DimensionValue } from './dimensionValue.tsx';
import { areaWords, lossWords } from './model/words.ts';
import { differenceTexts } from './texts.ts';

type DimensionDifference = Differences['dimensions'][number];

/** The number of values that the summary names. */
const NAMED = 3;

const differs = ({ values }: DimensionDifference): boolean => values[0]?.isSignificant === true;

/** @param listPath the search that lists the selected transactions */
export function Comparison({ found, listPath }: { readonly found: Differences; readonly listPath: string }) {
  const text = differenceTexts.useText();
  const { selected, rest, area, selectedBy } = found;
  if (selected.read === 0 || rest.read === 0) {
    return <p>{text(selected.read === 0 ? 'noneSelected' : 'noRest')}</p>;
  }
  const names = (dimensions: readonly DimensionDifference['dimension'][]) =>
    dimensions.map((dimension) => text(dimension)).join(text('comma'));
  const alike = found.dimensions.filter((one) => !differs(one) && one.values.length > 0);
  const unknown = found.dimensions.filter(({ known }) => known.selected === 0 || known.rest === 0);
  return (
    <>
      <p>
        <Link to={listPath} className="node-link">
          {text('selected', { count: selected.total, number: formatCount(selected.total) })}
        </Link>
        {area !== null && text('inBrackets', { text: areaWords(area) })}
        {text(area === null ? 'againstOthers' : 'againstMap', { number: formatCount(rest.total) })}
      </p>
      <Answer found={found} />
      <p className="share-legend muted">
        <span className="share-bar of-selected" /> {text('these')} <span className="share-bar of-rest" /> {text('rest')}
      </p>
      <div className="difference-cards">
        <Stages stages={found.stages} />
        {found.dimensions.filter(differs).map((one) => (
          <Shares key={one.dimension} of={one} found={found} />
        ))}
      </div>
      {alike.length > 0 && (
        <Collapse
          size="small"
          items={[
            {
              key: 'alike',
              label: text('alike', { names: names(alike.map(({ dimension }) => dimension)) }),
              children: (
                <div className="difference-cards">
                  {alike.map((one) => (
                    <Shares key={one.dimension} of={one} found={found} />
                  ))}
                </div>
              ),
            },
          ]}
        />
      )}
      <p className="muted">
        {[
          unknown.length > 0 && text('notKnown', { names: names(unknown.map(({ dimension }) => dimension)) }),
          selectedBy.length > 0 && text('selectedBy', { names: names(selectedBy) }),
          (selected.read < selected.total || rest.read < rest.total) &&
            text('sampled', { selected: formatCount(selected.read), rest: formatCount(rest.read) }),
          rest.isEstimated === true && text('estimated'),
          text('method'),
        ]
          .filter(Boolean)
          .join(' ')}
      </p>
    </>
  );
}

/** Describes in sentences the stage that adds the most time, and the largest differences. */
function Answer({ found }: { readonly found: Differences }) {
  const text = differenceTexts.useText();
  const { dimensions, blocks, selected } = found;
  const lost = lossWords(found);
  const largest = dimensions.filter(differs).slice(0, NAMED);
  return (
    <ul className="difference-answer">
      {lost !== null && <li>{lost}</li>}
      {largest.flatMap(({ dimension, known, values }) =>
        values.slice(0, 1).map(({ value, transactions }) => (
          <li key={dimension}>
            {text(dimension)} <DimensionValue dimension={dimension} value={value} />
            {text('shares', {
              selected: formatShare(transactions.selected, known.selected),
              rest: formatShare(transactions.rest, known.rest),
            })}
          </li>
        )),
      )}
      {blocks.length > 0 && selected.read === selected.total && (
        <li>
          {text('inBlocks', { count: blocks.length })}{' '}
          {blocks.map(({ channel, number, transactions }, n) => (
            <Fragment key={`${channel} ${number}`}>
              {n > 0 && text('comma')}
              <Link to={blockPath(channel, number)} className="node-link">
                {text('block', { number })}
              </Link>
              {text('inBrackets', { text: formatCount(transactions) })}
            </Fragment>
          ))}
        </li>
      )}
      {largest.length === 0 && <li className="no-difference">{text('noDifference')}</li>}
    </ul>
  );
}

function Stages({ stages }: Pick<Differences, 'stages'>) {
  const text = differenceTexts.useText();
  const longest = Math.max(1, ...stages.flatMap(({ meanUs }) => [meanUs.selected ?? 0, meanUs.rest ?? 0]));
  const bar = (us: number | null) => ({ share: (us ?? 0) / longest, label: formatDuration(us) });
  const unassigned = (side: 'selected' | 'rest') => {
    const usOf = (name: string) => stages.find(({ stage }) => stage === name)?.meanUs[side] ?? null;
    return bar(unassignedUs(usOf('total'), usOf));
  };
  return (
    <Card title={text('stages')}>
      {stages.map(({ stage, meanUs, isSignificant }) => (
        <Row key={stage} isMarked={isSignificant} selected={bar(meanUs.selected)} rest={bar(meanUs.rest)}>
          {text(stage)}
        </Row>
      ))}
      <Row isMarked={false} selected={unassigned('selected')} rest={unassigned('rest')}>
        {modelTexts.text('unassigned')}
      </Row>
    </Card>
  );
}

const shareBar = (count: number, all: number) => ({
  share: count / all,
  label: `${formatShare(count, all)} (${formatCount(count)})`,
});

function Shares({ of, found }: { readonly of: DimensionDifference; readonly found: Differences }) {
  const text = differenceTexts.useText();
  const { dimension, known, values, moreValues } = of;
  const notes = [
    moreValues > 0 && text('moreValues', { count: moreValues }),
    (known.selected < found.selected.read || known.rest < found.rest.read) &&
      text('knownFor', { selected: formatCount(known.selected), rest: formatCount(known.rest) }),
  ];
  return (
    <Card title={text(dimension)} note={notes.filter(Boolean).join(' ')}>
      {values.map(({ value, transactions, isSignificant }) => (
        <Row
          key={value}
          isMarked={isSignificant}
          selected={shareBar(transactions.selected, known.selected)}
          rest={shareBar(transactions.rest, known.rest)}
        >
          <DimensionValue dimension={dimension} value={value} />
          {!isSignificant && differs(of) && <small className="muted"> {text('mayBeChance')}</small>}
        </Row>
      ))}
    </Card>
  );
}

function Card({
  title,
  note = '',
  children,
}: {
  readonly title: string;
  readonly note?: string;
  readonly children: ReactNode;
}) {
  return (
    <div className="difference-card">
      <h3>{title}</h3>
      <ul>{children}</ul>
      {note !== '' && <p className="muted">{note}</p>}
    </div>
  );
}

interface Bar {
  /** 0 to 1. */
  readonly share: number;
  readonly label: string;
}

interface RowProps {
  readonly isMarked: boolean;
  readonly selected: Bar;
  readonly rest: Bar;
  readonly children: ReactNode;
}

function Row({ isMarked, selected, rest, children }: RowProps) {
  const text = differenceTexts.useText();
  const bar = ({ share, label }: Bar, group: 'selected' | 'rest') => (
    <span className="share-line">
      <span className={`share-bar of-${group}`} style={{ width: `${share * 45}%` }} />
      <span className="visually-hidden">{text(group === 'rest' ? 'rest' : 'these')}</span> {label}
    </span>
  );
  return (
    <li className={isMarked ? 'share-row differing' : 'share-row'}>
      <span>{children}</span>
      <span>
        {bar(selected, 'selected')}
        {bar(rest, 'rest')}
      </span>
    </li>
  );
}
