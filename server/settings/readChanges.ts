import type { z } from 'zod';
import { memoised } from '#base/memoised.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { UserStore } from '#store/traceStore.ts';
import { type Rollout, rolloutsOf, transitionsOf } from '#trace/settings/transitions.ts';
import { messageOf } from '#trace/texts/render.ts';
import { isNamed, nodesNamed, readHistories } from './selection.ts';
import { rolloutText, valueChanges } from './rolloutText.ts';
import type { SettingChangeList, SettingChangesQuery } from './schemas.ts';

type Query = z.output<typeof SettingChangesQuery>;

const PAGE = 50;
const isoOf = (millis: number): string => new Date(millis).toISOString();
/** Sorts by time, and is the cursor. */
const keyOf = ({ from, transitions }: Rollout): string => `${isoOf(from)} ${transitions[0]!.node}`;
const transitionsOfNode = memoised(transitionsOf);

/** The changes of releases and settings, newest first. */
export async function readRollouts(store: UserStore, { from, to, node, name }: Query): Promise<Rollout[]> {
  const histories = await readHistories(store);
  const chosen = nodesNamed([...histories.keys()], node);
  const [start, end] = [from ? Date.parse(from) : -Infinity, to ? Date.parse(to) : Infinity];
  const isAsked = ({ node: id, edits, newDefaults }: Rollout['transitions'][number]) =>
    (node === undefined || chosen.has(id)) &&
    (name === undefined || [...edits, ...newDefaults].some((one) => isNamed(one.name, name)));
  return rolloutsOf([...histories.values()].flatMap((states) => transitionsOfNode(states)))
    .filter((one) => one.to >= start && one.from < end && one.transitions.some(isAsked))
    .toSorted((a, b) => b.from - a.from || (keyOf(a) < keyOf(b) ? 1 : -1));
}

export async function readSettingChanges(store: UserStore, query: Query): Promise<SettingChangeList> {
  const { limit = PAGE, cursor } = query;
  const all = await readRollouts(store, query);
  const left = all.filter((one) => cursor === undefined || keyOf(one) < cursor);
  const page = left.slice(0, limit);
  const incidents = page.length === 0 ? [] : (await shownIncidents(store)).incidents;
  const items = page.map((rollout) => itemOf(rollout, incidents));
  return { items, total: all.length, next: left.length > limit ? keyOf(page.at(-1)!) : null };
}

export const incidentsOfRollout = ({ from }: Rollout, incidents: readonly Incident[]): Incident[] =>
  incidents.filter(({ restart }) => Date.parse(restart?.rolloutAt ?? '') === from);

const itemOf = (rollout: Rollout, incidents: readonly Incident[]): SettingChangeList['items'][number] => ({
  from: isoOf(rollout.from),
  to: isoOf(rollout.to),
  kind: rollout.isOfRelease ? 'release' : 'settings',
  ...messageOf(rolloutText(rollout)),
  nodes: rollout.transitions.map(({ node, at, before, after }) => ({
    id: node,
    at: isoOf(at),
    releaseBefore: before.release ?? null,
    release: after.release ?? null,
  })),
  edits: valueChanges(rollout, 'edits'),
  newDefaults: valueChanges(rollout, 'newDefaults'),
  incidents: incidentsOfRollout(rollout, incidents).map(({ id, title, transactions, isCountPartial }) =>
    Object.assign({ id, transactions }, messageOf(title), isCountPartial && { isCountPartial }),
  ),
});
