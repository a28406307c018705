import { memoised } from '#base/memoised.ts';
import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import { type IncidentSource, type LimitedIncidentSource, shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { isLimited, type WholeReader } from '#trace/reader.ts';
import type { Network } from '#trace/topology/network.ts';
import {
  eventsWithoutChaincodeText,
  incidentWithoutChaincodeText,
  quotesMessages,
  recordsWithoutChaincodeText,
  spansWithoutChaincodeText,
  traceWithoutChaincodeText,
} from './hideChaincodeText.ts';

type Quoting = Pick<LimitedIncidentSource, 'trace' | 'records' | 'spans' | 'nodes' | 'incidents'> &
  Partial<Pick<WholeReader, 'network'>>;

/** Replaces some members of an object. Its other methods run on the object itself, because they use private fields. */
function withMembers<T extends object>(whole: T, members: object): T {
  return new Proxy(whole, {
    has: (_, name) => Object.hasOwn(members, name) || name in whole,
    get(_, name) {
      const member: unknown = Reflect.get(Object.hasOwn(members, name) ? members : whole, name);
      return typeof member === 'function' ? member.bind(whole) : member;
    },
  });
}

const shownIncident = memoised(incidentWithoutChaincodeText);

const shownNetwork = memoised((network: Network) =>
  withMembers(network, { events: eventsWithoutChaincodeText(network.events) }),
);

export function reportWithoutChaincodeText(report: IncidentReport): IncidentReport {
  const { incidents, retired } = report;
  return {
    ...report,
    incidents: incidents.map(shownIncident),
    ...(retired && {
      retired: new Map(retired.entries().map(([id, one]) => [id, { ...one, incident: shownIncident(one.incident) }])),
    }),
  };
}

const shownStore = memoised((store: IncidentSource) =>
  withMembers(store, {
    async trace(key, options) {
      const trace = await store.trace(key, options);
      return trace && quotesMessages(trace) ? traceWithoutChaincodeText(trace, await store.records(key)) : trace;
    },
    records: async (key) => recordsWithoutChaincodeText(await store.records(key)),
    async spans(key) {
      const spans = await store.spans(key);
      return spans.items.length === 0 ? spans : spansWithoutChaincodeText(spans, await store.records(key));
    },
    nodes: async () =>
      (await store.nodes()).map((node) => Object.assign({}, node, { events: eventsWithoutChaincodeText(node.events) })),
    incidents: async () => reportWithoutChaincodeText(await shownIncidents(store)),
    ...(!isLimited(store) && { network: async () => shownNetwork(await store.network()) }),
  } satisfies Quoting),
);

/**
 * The store for a reader without the right to see contents: it does not quote what a chaincode wrote. Verdicts, searches and exports that
 * are computed from it therefore cannot reveal that text. A store always gives the same object, because caches belong to a store.
 */
export const withoutChaincodeText = <Store extends IncidentSource>(store: Store): Store => shownStore(store) as Store;
