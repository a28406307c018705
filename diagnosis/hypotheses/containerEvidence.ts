import { paragraph } from '#trace/texts/templates.ts';
import { NOTICE_MS } from '../signals/durations.ts';
import { type Hypothesis, spanning } from './hypothesis.ts';
import { needsOf } from './dependencies.ts';
import { elementOf } from './elements.ts';
import { dependenceOn, isSymptom } from './explains.ts';
import { type ContainerSignal, mayRun } from '../signals/containers.ts';
import { laterEnd, overlaps, type Period } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { stressing } from './briefCause.ts';

/** What Docker or Kubernetes saw of an element. The logs may show the same fault from inside. */
export interface ContainerHypothesis extends Hypothesis {
  readonly container: ContainerSignal;
  /** When the container was affected. */
  readonly periods: readonly Period[];
  /** A `failure` rules out maintenance. A `reason`, such as a lack of memory, also gives the incident its title. */
  readonly proves: 'nothing' | 'failure' | 'reason';
}

export const isOfContainer = (one: Hypothesis): one is ContainerHypothesis => 'container' in one;

/** Adds the platform's evidence to the incidents of elements that need the container. Without any, it becomes an incident itself. */
export function withContainer(
  timeline: Timeline,
  stated: readonly Hypothesis[],
  added: ContainerHypothesis,
): readonly Hypothesis[] {
  const linked = stated.filter(
    (one) => added.periods.some((period) => overlaps(period, one)) && needs(timeline, one, added),
  );
  if (linked.length === 0) {
    return added.ifHarmless === 'drop' ? stated : [...stated, added];
  }
  // An incident that began earlier, or that concerns more than this node, keeps its title.
  const effects = linked.filter(
    (one) =>
      added.proves === 'reason' &&
      !(isOfContainer(one) && one.proves === 'reason') &&
      one.nodes.length <= 1 &&
      one.from >= added.from - NOTICE_MS &&
      one.kind !== 'quorum_lost' &&
      one.kind !== 'chaincode_unavailable',
  );
  const others = stated
    .filter((one) => !effects.includes(one))
    .map((one) => (linked.includes(one) ? mentioning(one, added) : one));
  return effects.length === 0 ? others : [...others, explained(effects, added)];
}

function needs(timeline: Timeline, one: Hypothesis, added: ContainerHypothesis): boolean {
  const element = elementOf(one);
  const { container, proves } = added;
  if (
    !element.nodes.includes(container.node) ||
    (isOfContainer(one) && one.proves === 'nothing') ||
    (proves === 'nothing' && one.ifHarmless === 'drop' && added.ifHarmless !== 'drop')
  ) {
    return false;
  }
  return container.role === 'chaincode'
    ? element.part === 'chaincode' && mayRun(container, element.chaincode)
    : element.part === 'supervisor' || dependenceOn(added, needsOf(timeline, element, one.from)) !== null;
}

function mentioning(incident: Hypothesis, { proves, cause, remedy, evidence }: ContainerHypothesis): Hypothesis {
  // Every restart of a restart loop would add the same sentence.
  const first = evidence[0]!;
  const isKnown = incident.evidence.some(({ node, text }) => node === first.node && text.id === first.text.id);
  // What the platform saw says more than other nodes' errors, but less than the node's own.
  const both = 'reports' in incident ? stressing(incident.cause, cause) : paragraph(cause, incident.cause);
  return {
    ...incident,
    cause: proves === 'nothing' && isKnown ? incident.cause : both,
    evidence: [...incident.evidence, ...evidence],
    ...(proves !== 'nothing' && { ifHarmless: null }),
    ...(proves === 'reason' && { remedy: paragraph(remedy, incident.remedy) }),
  };
}

function explained(effects: readonly Hypothesis[], cause: Hypothesis): Hypothesis {
  const latest = effects.reduce((a, b) => (b.from > a.from ? b : a));
  return {
    ...effects.reduce(spanning, cause),
    channel: latest.channel,
    openUntil: [cause, ...effects]
      .map(({ openUntil, to }) => (openUntil === undefined ? to : openUntil))
      .reduce(laterEnd),
    // The text of a lag or a complaint says that the reason is unknown, so it is left out.
    cause: isSymptom(latest) ? cause.cause : paragraph(cause.cause, latest.cause),
  };
}

const BY_ROLE = {
  peer: { kind: 'node_down', area: 'peers', severity: 'error' },
  orderer: { kind: 'node_down', area: 'ordering', severity: 'error' },
  couchdb: { kind: 'state_database_unavailable', area: 'peers', severity: 'error' },
  chaincode: { kind: 'chaincode_unavailable', area: 'chaincode', severity: 'warning' },
} as const;

type Particulars = Pick<ContainerHypothesis, 'from' | 'to' | 'title' | 'cause' | 'remedy' | 'evidence' | 'proves'>;

/** A hypothesis about a container. By default it says that the container's program is not running. */
export const containerFault = (
  container: ContainerSignal,
  fields: Particulars & Partial<ContainerHypothesis>,
): ContainerHypothesis => ({
  container,
  periods: [fields],
  ...BY_ROLE[container.role],
  ifHarmless: fields.proves === 'nothing' ? 'drop' : null,
  channel: null,
  nodes: [container.node],
  subject: container.slot,
  fit: () => null,
  ...fields,
});
