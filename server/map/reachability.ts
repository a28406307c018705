import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { UserStore } from '#store/traceStore.ts';
import { filterIncidents } from '../incidents/findIncidents.ts';
import { probedLinks, probedOn } from './probedLinks.ts';
import { type Link, LINK_STATES } from './schemas.ts';

/** Who reached whom in a time range. A failure takes precedence over a success. */
export async function readReachability(store: UserStore, range: { from: string; to: string; channel?: string }) {
  const [since, until] = [Date.parse(range.from), Date.parse(range.to)];
  const probed = await probedOn(store, range.channel);
  const known = (await store.nodes()).filter(({ kind }) => kind === 'peer' || kind === 'orderer');
  const nodes = [...new Set([...known, ...probed].map(({ id }) => id))];
  const links = probed.flatMap((node) => probedLinks(node, since, until));
  // Only a response proves a link. Deliveries do not, because their sender may be derived, and a peer may get the block much later.
  for (const { point, from, to, count, errors, medianUs } of (await store.statistics(range)).edges) {
    const wasAnswered = (point === 'endorse' || point === 'broadcast') && medianUs !== null && errors < count / 2;
    if (wasAnswered && from !== to && nodes.includes(from)) {
      links.push({ from, to, state: 'reached' });
    }
  }
  const filter = { ...range, channel: range.channel === undefined ? undefined : [range.channel] };
  for (const { id, to: end, clues = [] } of filterIncidents((await shownIncidents(store)).incidents, filter)) {
    const state = end === null || Date.parse(end) >= until ? 'failed' : 'failed_earlier';
    for (const { from, to } of clues.flatMap((clue) => (Date.parse(clue.at) < until ? (clue.links ?? []) : []))) {
      links.push({ from, to, state, incident: id });
    }
  }
  const byPair = new Map<string, Link>();
  for (const link of links.toSorted((a, b) => LINK_STATES.indexOf(a.state) - LINK_STATES.indexOf(b.state))) {
    const key = `${link.from} ${link.to}`;
    const before = byPair.get(key);
    byPair.set(key, before?.state === link.state ? { ...link, ...before } : link);
  }
  return { nodes, items: [...byPair.values()] };
}
