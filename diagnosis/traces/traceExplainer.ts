import { isDated } from '#trace/record/shortenedId.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import { eventSentence } from '#trace/findings/eventSentence.ts';
import { inPlainWords } from '#trace/findings/explanation.ts';
import { withMessage } from '#trace/findings/withMessages.ts';
import { isLimited } from '#trace/reader.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import { english } from '#trace/texts/render.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Finding, Trace } from '#trace/trace.ts';
import { memoised } from '#base/memoised.ts';
import { findCause } from '../causes/findCause.ts';
import { mayBeHarmed } from '../harm/mayBeHarmed.ts';
import type { Effect, Incident, IncidentReport, RelatedTransaction } from '../basics/incident.ts';
import { type IncidentSource, shownIncidents } from '../incidents/readIncidents.ts';
import { citedEvents, incidentsInTheWay } from './citedEvents.ts';

const TEXTS = defineTexts('traceExplainer', {
  incident: ['Incident: {title}. {cause} {remedy}', '故障：{title}。{cause}{remedy}'],
});

/** The findings that a problem of a node can explain, the most specific first. */
const OF_NODES: readonly FindingCode[] = [
  'endorsement_failed',
  'rejected_by_gateway',
  'rejected_by_orderer',
  'no_response',
  'never_ordered',
  'not_committed_by',
  'late_commit',
  'slow_stage',
  'outcome_unknown',
];
const MAX_SENTENCES = 2;

export interface Tie {
  readonly incident: Incident;
  readonly effect: Effect | RelatedTransaction['effect'];
}

/** Adds information from incidents to traces. It reads the incidents once, so create one object for each request or export. */
export class TraceExplainer {
  readonly #store: IncidentSource;
  #report: ReturnType<typeof shownIncidents> | undefined;
  #context: ReturnType<typeof readContext> | undefined;

  /** @param report replaces the incidents that the store shows */
  constructor(store: IncidentSource, report?: IncidentReport) {
    this.#store = store;
    this.#report = report && Promise.resolve(report);
  }

  /** Returns the incidents of a trace, and the trace with the nodes' reports about them added to `events` and to a finding. */
  async explain(trace: Trace): Promise<{ readonly trace: Trace; readonly ties: readonly Tie[] }> {
    // The status and the list of incidents report a failed diagnosis. Traces and their exports must work without it.
    const report = await (this.#report ??= shownIncidents(this.#store)).catch(() => null);
    if (report === null) {
      return { trace, ties: [] };
    }
    const ties = tiesOf(trace, report);
    if (findingAbout(trace, []) === undefined) {
      return { trace, ties };
    }
    const { events, orderers, hiddenNodes } = await (this.#context ??= readContext(this.#store));
    const incidents =
      ties.length > 0 ? ties.map(({ incident }) => incident) : incidentsInTheWay(trace, report.incidents, orderers);
    const finding = findingAbout(trace, incidents)!;
    const cited = citedEvents(trace, incidents, events);
    const sentences = cited
      .filter(isNews)
      .slice(0, MAX_SENTENCES)
      .map((event, n) => eventSentence(event, n === 0 ? explanationOf(event, finding.message, ties) : null));
    const hasHidden = incidents.some(({ evidence }) => evidence.some(({ node }) => hiddenNodes.has(node ?? '')));
    return {
      trace: {
        ...withSentences(trace, finding, sentences),
        events: cited.toSorted((a, b) => a.from.localeCompare(b.from)),
        ...(hasHidden && { hidden: [...new Set(trace.hidden).add('events')] }),
      },
      ties,
    };
  }

  /** For formats without a field for incidents. The incident is described in a finding instead. */
  async selfContained(stored: Trace): Promise<Trace> {
    if (stored.findings.length === 0) {
      return stored;
    }
    const { trace, ties } = await this.explain(stored);
    const incidents = ties.map(({ incident }) => incident);
    const sentences = incidents.map(({ title, cause, remedy }) => TEXTS.incident({ title, cause, remedy }));
    return withSentences(trace, findingAbout(trace, incidents) ?? trace.findings[0]!, sentences);
  }
}

const tiesOf = (trace: Trace, { incidents, affected, related }: IncidentReport): Tie[] =>
  incidents.flatMap((incident) => {
    const found = findIn(affected.get(incident.id), trace) ?? findIn(related?.get(incident.id), trace);
    return found === undefined ? [] : [{ incident, effect: found.effect }];
  });

/**
 * Whether no incident can concern a trace, so that an earlier report suffices for it. An incident that has ended does not suffice, because
 * later evidence may revise it.
 */
export function isUnaffected(report: IncidentReport, trace: Trace): boolean {
  return (
    !mayBeHarmed(trace, trace.stages.order.durationUs, () => true) &&
    findingAbout(trace, []) === undefined &&
    tiesOf(trace, report).length === 0
  );
}

type Tied = Pick<Trace, 'channel' | 'txId'> & Pick<Tie, 'effect'>;
/** Caches an index by ID, because an export looks up each of an incident's transactions, and there may be 100,000. */
const byId = memoised((all: readonly Tied[]) => Map.groupBy(all, (one) => one.txId));

function findIn(all: readonly Tied[] | undefined, { channel, txId, txIdPrefix }: Trace): Tied | undefined {
  // Do not look up the shortened ID of a trace whose ID includes a date, because without the date it names an earlier trace.
  const ids = txIdPrefix === undefined || isDated(txId, txIdPrefix) ? [txId] : [txId, txIdPrefix];
  return ids.flatMap((id) => (all && byId(all).get(id)) ?? []).find((one) => one.channel === channel);
}

async function readContext(store: IncidentSource) {
  const nodes = await store.nodes();
  return {
    // For a limited user, take the nodes' summaries. They have only the latest events, but leave out those that the user may not see.
    events: isLimited(store) ? nodes.flatMap((node) => node.events) : (await store.network()).events,
    orderers: nodes.flatMap(({ id, kind }) => (kind === 'orderer' ? id : [])),
    hiddenNodes: new Set(nodes.flatMap(({ id, hidden }) => (hidden?.includes('events') === true ? id : []))),
  };
}

function findingAbout({ findings }: Trace, incidents: readonly Incident[]): Finding | undefined {
  const candidates = OF_NODES.flatMap((code) => findings.filter((finding) => finding.code === code));
  const atFault = new Set(incidents.flatMap(({ nodes }) => nodes));
  return candidates.find(({ identities }) => identities?.some((id) => atFault.has(id))) ?? candidates[0];
}

function withSentences(trace: Trace, finding: Finding, sentences: readonly Text[]): Trace {
  if (sentences.length === 0 || finding.text === undefined) {
    return trace;
  }
  const longer = withMessage({ ...finding, text: paragraph(finding.text, ...sentences) });
  return { ...trace, findings: trace.findings.map((one) => (one === finding ? longer : one)) };
}

/** The catalogue's explanation, unless the message already contains it or it competes with the incident's cause. */
function explanationOf({ message }: NodeEvent, told: string, ties: readonly Tie[]): Text | null {
  const cause = findCause(message);
  if (cause === null || cause.isSymptom || told.includes(english(cause.cause))) {
    return null;
  }
  return ties.every(({ incident }) => incident.kind === cause.incident) ? inPlainWords(cause) : null;
}

/**
 * Removes duplicates. Several nodes report the same problem of a third node or of the ordering service, and one line can produce two
 * events.
 */
const isNews = ({ kind, node, other, message }: NodeEvent, index: number, all: readonly NodeEvent[]): boolean =>
  all.findIndex((one) =>
    one.kind === kind
      ? kind === 'no_leader' || (one.other ?? one.node) === (other ?? node)
      : one.node === node && message !== '' && one.message === message,
  ) === index;
