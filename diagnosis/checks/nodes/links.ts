import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { APART_MS } from '../durations.ts';
import { endOfAll, type Period, runsOf, timeValue } from '../../signals/time.ts';
import { type Hypothesis, nodeList, seenIn, uniqueIds } from '../hypothesis.ts';
import { REMEDIES, TITLES } from '../../outages/outageTexts.ts';
import type { Report } from '../../signals/reports.ts';

const TEXTS = defineTexts('incident.links', {
  has: [
    '{node} has had no connection with {others} since about {time}.',
    '{node} 约自 {time} 起与 {others} 没有连接。',
  ],
  had: [
    '{node} had no connection with {others}, starting at about {time}.',
    '{node} 约自 {time} 起曾与 {others} 没有连接。',
  ],
});

/** A connection between two nodes that was broken for a period. */
export interface Link extends Period {
  readonly ends: readonly [string, string];
  readonly reports: readonly Report[];
}

export const nodesOf = (links: readonly Link[]): string[] => uniqueIds(links.flatMap(({ ends }) => ends));
export const othersOf = (links: readonly Link[], id: string) => nodeList(nodesOf(links).filter((one) => one !== id));

/** The nodes that are an end of every link. For a single link, returns both ends. */
export const centresOf = (links: readonly Link[]): string[] =>
  nodesOf(links).filter((id) => links.every(({ ends }) => ends.includes(id)));

/** Describes broken links from the point of view of one of their ends. The links must be sorted by start. */
export function cutOff(links: readonly Link[], id: string, isLeader = false) {
  const [node, others, to] = [{ node: id }, othersOf(links, id), endOfAll(links)];
  return {
    kind: 'node_cut_off',
    nodes: centresOf(links).length === 1 ? [id] : nodesOf(links),
    affectedNodes: nodesOf(links),
    from: links[0]!.from,
    to,
    title: (to === null ? TITLES.cutOff : TITLES.wasCutOff)({
      node: isLeader ? TITLES.leader({ node }) : node,
      others,
    }),
    remedy: REMEDIES.network({ node, others }),
    evidence: [...new Set(links.flatMap(({ reports }) => reports))].map(seenIn),
  } satisfies Partial<Hypothesis>;
}

const isApart = (a: Link, b: Link): boolean => b.from - a.from > APART_MS || (a.to === null) !== (b.to === null);

/** Names each broken link once, beginning with the node that has lost the most links. */
export function sentencesOf(links: readonly Link[]): Text[] {
  const ofNode = (id: string) => links.filter(({ ends }) => ends.includes(id));
  const [centre] = nodesOf(links).toSorted((a, b) => nodesOf(ofNode(b)).length - nodesOf(ofNode(a)).length);
  if (centre === undefined) {
    return [];
  }
  return [
    ...runsOf(ofNode(centre), isApart).map((run) =>
      (run[0]!.to === null ? TEXTS.has : TEXTS.had)({
        node: { node: centre },
        others: othersOf(run, centre),
        time: timeValue(run[0]!.from),
      }),
    ),
    ...sentencesOf(links.filter(({ ends }) => !ends.includes(centre))),
  ];
}
