import { useMemo, useState } from 'react';
import { formatShare } from '#trace/figures.ts';
import type { HealthNow } from '../shared/api/monitoring.ts';
import { GraphCanvas, type Hovered } from '../shared/graph/graphCanvas.tsx';
import { healthState } from '../shared/graph/graphElements.ts';
import { PointerCard } from '../shared/graph/pointerCard.tsx';
import { healthLook } from '../shared/model/health.ts';
import { modelTexts } from '../shared/model/texts.ts';
import { formatDuration } from '../shared/model/time.ts';
import { PALETTES, useDark } from '../shared/theme.ts';
import { type Call, type Participant } from './model/calls.ts';
import { kindWord } from './model/callWords.ts';
import { foldName } from './model/folding.ts';
import type { Leading } from './model/leading.ts';
import { countsText, type NetworkPicture, networkLooks } from './model/networkPicture.ts';
import { CallFacts, NodeFacts } from './networkFacts.tsx';
import { networkData, networkOptions } from './networkOptions.ts';
import { networkTexts } from './texts.ts';

const { text } = networkTexts;

export interface Choice {
  readonly element: 'node' | 'edge';
  /** Node ID, or the call's key. */
  readonly id: string;
}

interface Props {
  readonly picture: NetworkPicture;
  /** Statistics of the selected time range. */
  readonly calls: readonly Call[];
  readonly leading: ReadonlyMap<string, readonly Leading[]>;
  readonly health: ReadonlyMap<string, HealthNow>;
  readonly chosen: Choice | null;
  readonly onChoose: (choice: Choice | null) => void;
  /** Called with the MSP ID when a folded organisation or the area of an open one is clicked. */
  readonly onFold: (msp: string) => void;
}

type Counted = Exclude<Participant['kind'], 'organization'>;

/** Number of lines in the text for screen readers. The table contains all of them. */
const MAX_ARIA_LINES = 12;

/**
 * The graph of all calls. `networkPictureOf` and `networkLooks` compute its contents. The table below provides the same data to screen
 * readers.
 */
export function NetworkGraph({ picture, calls, leading, health, chosen, onChoose, onFold }: Props) {
  const dark = useDark();
  const palette = PALETTES[dark ? 'dark' : 'light'];
  const [hovered, setHovered] = useState<Hovered | null>(null);
  const options = useMemo(() => networkOptions(picture, palette), [picture, palette]);
  const data = useMemo(
    () => networkData(picture, networkLooks(picture, calls, leading), palette),
    [picture, calls, leading, palette],
  );
  // The graph is redrawn only if positions or routes change.
  const drawing = useMemo(
    () => JSON.stringify([dark, picture.nodes.map(({ id }) => id), picture.lines.map(({ way }) => way)]),
    [picture, dark],
  );
  const states = useMemo(() => {
    const found: Record<string, string[]> = {};
    for (const { way } of picture.lines) {
      const own = chosen?.element === 'edge' && chosen.id === way.key;
      const near = hovered?.id === way.key || chosen?.id === way.from || chosen?.id === way.to;
      found[way.key] = own ? ['selected'] : near ? ['active'] : [];
    }
    for (const { id } of picture.nodes) {
      const state = health.get(id)?.health;
      found[id] = [...(state === undefined ? [] : [healthState(state)]), ...(chosen?.id === id ? ['selected'] : [])];
    }
    return found;
  }, [picture, health, chosen, hovered?.id]);

  const names = new Map(picture.nodes.map(({ id, name }) => [id, name]));
  return (
    <GraphCanvas
      options={options}
      drawing={drawing}
      size={picture}
      minHeight={300}
      // A folded graph keeps the size of its labels, and the page scrolls.
      maxHeight={picture.nodes.some(({ participant }) => participant.kind === 'organization') ? 2400 : 760}
      label={spoken()}
      states={states}
      data={data}
      onChoose={(id, element) => {
        const folded = picture.nodes.find((one) => one.id === id)?.participant;
        if (folded?.kind === 'organization') {
          onFold(folded.msp ?? '');
        } else {
          onChoose(id === null || element === null ? null : { id, element });
        }
      }}
      onHover={setHovered}
    >
      {hovered !== null && <PointerCard at={hovered}>{factsOf(hovered)}</PointerCard>}
    </GraphCanvas>
  );

  function spoken(): string {
    const folded = picture.nodes.flatMap(({ participant: { counts } }) => counts ?? []);
    const inFolded = (kind: Counted) => folded.reduce((sum, counts) => sum + counts[`${kind}s`], 0);
    const count = (kind: Counted) =>
      picture.nodes
        .filter(({ participant }) => participant.kind === kind)
        .reduce((sum, { participant }) => sum + Math.max(1, participant.together.length), 0) + inFolded(kind);
    const told = picture.nodes.flatMap(({ id, name }) => {
      const one = health.get(id);
      return one === undefined ? [] : [`${name} ${healthLook(one.health).word}`];
    });
    const leaders = picture.nodes.filter(({ id }) => leading.get(id)?.some(({ last }) => last)).map(({ name }) => name);
    const between = calls.filter(({ from, to }) => from !== to);
    const comma = modelTexts.text('comma');
    return [
      text('spoken', {
        peers: count('peer'),
        orderers: count('orderer'),
        clients: count('client'),
        lines: between.length,
      }),
      ...(leaders.length === 0 ? [] : [text('spokenLeaders', { names: leaders.join(comma) })]),
      ...(told.length === 0 ? [] : [text('spokenHealth', { nodes: told.join(comma) })]),
      between
        .slice(0, MAX_ARIA_LINES)
        .map((call) => callWords(call, names))
        .join(text('separator')),
    ].join(' ');
  }

  function factsOf({ id, element }: Hovered) {
    if (element === 'edge') {
      const call = calls.find(({ key }) => key === id) ?? null;
      const line = picture.lines.find((one) => one.way.key === id);
      return line === undefined ? null : <CallFacts call={call} line={line.way} names={names} />;
    }
    const node = picture.nodes.find((one) => one.id === id);
    if (node?.participant.counts !== undefined) {
      return (
        <>
          <b>{foldName(node.participant.msp ?? '')}</b> {countsText(node.participant.counts)}
          <p className="muted">{text('folded')}</p>
        </>
      );
    }
    return node && <NodeFacts participant={node.participant} leading={leading.get(id)} health={health.get(id)} />;
  }
}

function callWords(
  { from, to, kind, count, errors, medianUs, parts }: Call,
  names: ReadonlyMap<string, string>,
): string {
  return text(parts === undefined ? 'spokenCall' : 'spokenPair', {
    from: names.get(from) ?? from,
    to: names.get(to) ?? to,
    number: count,
    kind: kindWord(kind),
    errors: errors === 0 ? '' : text('spokenErrors', { share: formatShare(errors, count) }),
    median: medianUs === null ? '' : text('spokenMedian', { duration: formatDuration(medianUs) }),
  });
}
