import type { z } from 'zod';
import type { UserStore } from '#store/traceStore.ts';
import type { CountProposals } from '#diagnosis/verdict/chaincodeCalls.ts';
import { readVerdict } from '#diagnosis/verdict/readVerdict.ts';
import { HEADLINES } from '#diagnosis/verdict/texts.ts';
import type { Verdict } from '#diagnosis/verdict/verdict.ts';
import { messageOf } from '#trace/texts/render.ts';
import { completenessText } from '#trace/history/completenessText.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import type { Frozen } from '#base/frozen.ts';
import type { Demonstration } from '../demonstration/demonstration.ts';
import type { Status } from './schemas.ts';
import { ACKNOWLEDGEMENTS } from '../journal/acknowledgements.ts';
import { Journal } from '../journal/journal.ts';
import { type MetricsSource, type NodeRef, nodeRefsOf } from '../monitoring/metricsSource.ts';
import type { MonitoringView } from '../monitoring/monitoring.ts';
import { type Acknowledgements, inLanguages, summarizeIncident } from './describeIncident.ts';

export type StatusJson = Frozen<z.infer<typeof Status>>;

const MAX_LISTED = 20;

/** Converts a verdict to the JSON of the API and the command line. */
export function describeVerdict(verdict: Verdict, acknowledgements: Acknowledgements): StatusJson {
  const { state, about, at, headline, detail, areas, open, ended, unrecognized, configurationFindings, lag, read } =
    verdict;
  return {
    state,
    about,
    at,
    ...inLanguages({ headline, detail }),
    areas: areas.map(({ summary, hint, ...area }) => Object.assign(area, inLanguages({ summary, hint }))),
    open: open.map((incident) => summarizeIncident(incident, acknowledgements)),
    ended: ended.slice(0, MAX_LISTED).map((incident) => summarizeIncident(incident, acknowledgements)),
    endedCount: ended.length,
    unrecognized: unrecognized.flatMap(({ cause, ...error }) => (cause === null ? [error] : [])).slice(0, MAX_LISTED),
    checks: configurationFindings.map(({ id, code, severity, text }) =>
      Object.assign({ id, code, severity }, messageOf(text)),
    ),
    ...(lag !== null && { lag }),
    read,
  };
}

export interface StatusSources {
  readonly store: UserStore;
  readonly journal?: Journal;
  readonly monitoring?: Pick<MonitoringView, 'targets'> & { readonly source?: Pick<MetricsSource, 'proposals'> };
  readonly options?: { readonly demonstration?: Demonstration };
}

export async function readStatus(sources: StatusSources): Promise<StatusJson> {
  const { store, journal = new Journal(store), monitoring, options } = sources;
  const isProbing = (monitoring?.targets().length ?? 0) > 0;
  const source = monitoring?.source;
  // Prefer the node's target, because it also has the address by which Prometheus may know the node.
  const refOf = (node: NodeRef) => monitoring?.targets().find(({ id }) => id === node.id) ?? node;
  const countProposals: CountProposals | undefined =
    source && ((peers, since) => source.proposals(nodeRefsOf(peers).map(refOf), since));
  const completeness = await completenessOf(store);
  const [verdict, acknowledgements] = await Promise.all([
    readVerdict(store, { isProbing, countProposals }),
    journal.state(ACKNOWLEDGEMENTS),
  ]);
  const isStarting = options?.demonstration?.phase() === 'starting' && verdict.state !== 'incident';
  return {
    ...describeVerdict(isStarting ? whileStarting(verdict) : verdict, acknowledgements),
    ...(completeness !== null && { completeness: { ...completeness, ...messageOf(completenessText(completeness)) } }),
  };
}

/** Replaces the verdict while the demonstration starts, because advice about missing logs and old records would mislead. */
function whileStarting(verdict: Verdict): Verdict {
  return {
    ...verdict,
    state: 'unknown',
    about: 'now',
    headline: HEADLINES.starting(),
    detail: HEADLINES.startingDetail(),
    areas: verdict.areas.map((area) => ({ ...area, state: 'unknown', hint: null })),
  };
}
