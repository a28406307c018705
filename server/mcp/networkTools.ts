import { z } from 'zod';
import { foreignCursor } from '#store/core/cursor.ts';
import { incidentPath, settingsPath } from '#trace/pagePaths.ts';
import { listLedgers } from '../blocks/ledgerRoutes.ts';
import { listChanges } from '../changes/routes.ts';
import type { IncidentSummaryJson } from '../incidents/describeIncident.ts';
import { getIncident, listIncidents } from '../incidents/routes.ts';
import { getStatus } from '../incidents/statusRoute.ts';
import { getSettings, listSettingChanges } from '../settings/routes.ts';
import { listCertificates } from '../topology/certificateRoutes.ts';
import { listLeaders, listNodes } from '../topology/routes.ts';
import { CHANNEL, omit, paging, TIME_RANGE, tool } from './tool.ts';

const LATEST_ENDED = 3;

function briefIncident(incident: IncidentSummaryJson) {
  const { id, title, severity, certainty, channel, nodes, from, to, transactions, isCountPartial } = incident;
  const whose = incident.responsibility?.message;
  const cost = { transactions, ...(isCountPartial && { isCountPartial }) };
  return { id, title, whose, severity, certainty, channel, nodes, from, to, ...cost, link: incidentPath(id) };
}

/** Pages a list that the API returns whole. */
function pageOf<T>(all: readonly T[], limit: number, cursor = '0') {
  if (!/^\d+$/.test(cursor)) {
    throw foreignCursor();
  }
  const end = Number(cursor) + limit;
  return { items: all.slice(Number(cursor), end), total: all.length, next: end < all.length ? String(end) : null };
}

const LISTS = { nodes: listNodes, ledgers: listLedgers, leaders: listLeaders, certificates: listCertificates };

export const NETWORK_TOOLS = {
  get_status: tool(
    'Is the network in order? Start here. Gives the verdict, open incidents with their causes, and the latest ended incidents. The verdict describes the time `at`, which is the present only if `about` is `now`.',
    {},
    async (_input, ask) => {
      const status = await ask(getStatus, {});
      const open = status.open.map((one) => Object.assign(briefIncident(one), { cause: one.cause }));
      const latestEnded = status.ended.slice(0, LATEST_ENDED).map(briefIncident);
      return { ...omit(status, 'ended'), open, latestEnded, link: '/' };
    },
  ),
  list_incidents: tool(
    'What went wrong, when, and how many transactions did it harm? Open incidents (`to` is null) come first, then the latest. With isCountPartial, say “at least”. get_incident has the cause.',
    { ...TIME_RANGE, ...CHANNEL, open: z.boolean().optional(), ...paging(20) },
    async (input, ask) => {
      const page = await ask(listIncidents, input);
      return { ...page, items: page.items.map(briefIncident), link: '/incidents' };
    },
  ),
  get_incident: tool(
    'Why did an incident happen, and what should be done? Gives whose problem it is, its cause, certainty, place, remedy, unproved candidates (the order of those with isUnranked means nothing), further observations, and a page of clues and evidence. search_traces lists its transactions.',
    { id: z.string(), ...paging(4) },
    async ({ id, limit, cursor }, ask) => {
      const incident = await ask(getIncident, { id });
      const clues = incident.clues.map(({ type, at, message }) => ({ type, at, message }));
      return {
        ...omit(incident, 'lanes', 'blockTimes'),
        errors: incident.errors.map(({ message }) => message),
        observations: incident.observations.map(({ at, message, relation }) => ({
          at,
          message,
          relation: relation.message,
        })),
        candidates: incident.candidates.filter(({ isStated }) => !isStated).map((one) => omit(one, 'isStated')),
        clues: pageOf(clues, limit, cursor),
        evidence: pageOf(incident.evidence, limit, cursor),
        link: incidentPath(incident.id),
      };
    },
  ),
  list_changes: tool(
    'What changed, and who signed it? Configuration updates and chaincode definitions, the latest first: policies, members, revocations, versions and settings. get_settings has the changes of nodes.',
    { ...TIME_RANGE, ...CHANNEL, ...paging(10) },
    async (input, ask) => ({ ...(await ask(listChanges, input)), link: '/changes' }),
  ),
  get_settings: tool(
    'Which release and settings does each node run? `table`: where twins differ, or the settings that match `name`. `changes`: upgrades and edits, the latest first. The origin `default` is assumed.',
    {
      part: z.enum(['table', 'changes']).default('table'),
      node: z.string().optional(),
      name: z.string().optional(),
      at: z.string().optional(),
      ...paging(15),
    },
    async ({ part, node, name, at, limit, cursor }, ask) => {
      const link = settingsPath({ node, name, at });
      if (part === 'changes') {
        return { ...(await ask(listSettingChanges, { node, name, to: at, limit, cursor })), link };
      }
      const table = await ask(getSettings, { node, name, at });
      const groups = table.groups.map(({ role, columns, rows, counts }) => ({
        role,
        columns: columns.map((one) => ({ ...one, warnings: one.warnings.map(({ message }) => message) })),
        rows: pageOf(rows, limit, cursor),
        counts,
      }));
      return { ...table, groups, link };
    },
  ),
  get_network: tool(
    'What does the network consist of? `nodes`: peers and orderers with their starts and heights. `ledgers`: the peers of each channel, and whether they agree or lag. `leaders`: who led when. `certificates`: the first to expire come first.',
    { part: z.enum(['nodes', 'ledgers', 'leaders', 'certificates']).default('nodes'), ...paging(15) },
    async ({ part, limit, cursor }, ask) => {
      const list = await ask(LISTS[part], {});
      const page = pageOf<Record<string, unknown>>(list.items, limit, cursor);
      const items = page.items.map((item) => omit(item, 'events', 'streamBreaks', 'addresses', 'pkiId', 'subject'));
      return { ...page, ...list, items, link: part === 'certificates' ? '/certificates' : '/network' };
    },
  ),
};
