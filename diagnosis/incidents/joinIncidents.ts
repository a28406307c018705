import { paragraph } from '#trace/texts/templates.ts';
import { NOTICE_MS } from '../checks/durations.ts';
import type { Hypothesis, Seen } from '../checks/hypothesis.ts';
import { laterEnd } from '../signals/time.ts';
import { spanning } from './inhibitions.ts';
import { WITHOUT_CAUSE } from './kinds.ts';

/** Adds each hypothesis with `joins` to the incidents that pass its test. If none passes, the hypothesis becomes an incident itself. */
export const joinIncidents = (stated: readonly Hypothesis[], joining: readonly Hypothesis[]): Hypothesis[] =>
  joining.reduce(join, [...stated]);

function join(stated: Hypothesis[], added: Hypothesis): Hypothesis[] {
  const { as, test } = added.joins!;
  const linked = stated.filter((one) => one.joins?.as !== 'context' && test(one));
  if (linked.length === 0) {
    return added.needsTransactions === true ? stated : [...stated, added];
  }
  // An incident that began earlier, or that also concerns other nodes, keeps its title.
  const effects = linked.filter(
    ({ nodes, from, kind, joins }) =>
      as === 'cause' &&
      joins?.as !== 'cause' &&
      nodes.length <= 1 &&
      from >= added.from - NOTICE_MS &&
      kind !== 'quorum_lost' &&
      kind !== 'chaincode_unavailable',
  );
  const others = stated
    .filter((one) => !effects.includes(one))
    .map((one) => (linked.includes(one) ? told(one, added) : one));
  return effects.length === 0 ? others : [...others, explained(effects, added)];
}

/** Every restart in a restart loop adds the same context, so add it only once. */
const hasTold = ({ evidence }: Hypothesis, { node, text }: Seen): boolean =>
  evidence.some((one) => one.node === node && one.text.id === text.id);

const told = (incident: Hypothesis, { joins, cause, remedy, evidence }: Hypothesis): Hypothesis => ({
  ...incident,
  cause: joins!.as === 'context' && hasTold(incident, evidence[0]!) ? incident.cause : paragraph(incident.cause, cause),
  evidence: [...incident.evidence, ...evidence],
  ...(joins!.as !== 'context' && { needsTransactions: false, mayBePlanned: false }),
  ...(joins!.as === 'cause' && { remedy: paragraph(remedy, incident.remedy) }),
});

function explained(effects: readonly Hypothesis[], cause: Hypothesis): Hypothesis {
  const latest = effects.reduce((a, b) => (b.from > a.from ? b : a));
  return {
    ...effects.reduce(spanning, cause),
    channel: latest.channel,
    openUntil: [cause, ...effects]
      .map(({ openUntil, to }) => (openUntil === undefined ? to : openUntil))
      .reduce(laterEnd),
    // The text of a lag or a complaint says that the reason is unknown, so it is left out.
    cause: WITHOUT_CAUSE.has(latest.kind) ? cause.cause : paragraph(cause.cause, latest.cause),
  };
}
