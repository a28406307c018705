import { hypothesisFor } from '../../hypotheses/ofHarm/describeHarm.ts';
import type { Harm } from '../../harm/harm.ts';
import { shareOf } from '../../basics/statistics.ts';
import { type ContainerSignal, containersOf, mayRun } from '../../signals/containers.ts';
import { isWithin, MINUTE } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check } from '../../hypotheses/check.ts';
import { NOTICE_MS } from '../../signals/durations.ts';
import { delaysOf } from '../latency/peerPace.ts';
import { ledChannels } from '../../hypotheses/ofNodes/nodeIncidents.ts';
import { REMEDIES, seenOf, TEXTS, valuesOf } from './texts.ts';
import { containerFault } from '../../hypotheses/containerEvidence.ts';

/** High memory use is reported only after this time, because garbage collection may keep it near the limit for a while. */
const LASTING_MS = 5 * MINUTE;

/** Finds calls that are delayed by a throttled container. Throttling that delays no call is the normal effect of a CPU limit. */
export const cpuThrottling: Check = (signals) =>
  delaysOf(signals).flatMap((harm) => {
    const throttled = containersOf(signals.timeline).pressures.filter(
      (one) =>
        one.event === 'cpu_throttled' &&
        isAtPlace(signals.timeline, one, harm) &&
        shareOf(harm.transactions, ({ at }) => isWithin(at, one, NOTICE_MS)) > 0.5,
    );
    const onset = throttled.find(({ from }) => Math.abs(from - harm.from) <= MINUTE);
    const named = onset ?? throttled[0];
    if (named === undefined) {
      return [];
    }
    const title = throttlingText(named);
    return hypothesisFor(harm, {
      kind: 'resource_pressure',
      nodes: [...new Set(throttled.map(({ node }) => node))],
      title,
      cause: TEXTS.since({ what: title, time: valuesOf(named).time }),
      remedy: REMEDIES.cpu(),
      evidence: throttled.map((one) => seenOf(one, throttlingText(one))),
      ...(onset === undefined && { wouldTell: TEXTS.unsure() }),
    });
  });

function throttlingText(signal: ContainerSignal) {
  const { who, percent } = valuesOf(signal);
  return TEXTS.cpu_throttled({ who, percent });
}

function isAtPlace(timeline: Timeline, signal: ContainerSignal, harm: Harm): boolean {
  const { node, role } = signal;
  const { place, channel, from, located } = harm;
  if (place.stage === 'order') {
    return (
      role === 'orderer' && (place.nodes.includes(node) || ledChannels(timeline, { node, from }).includes(channel))
    );
  }
  const isOwn = ({ stage, nodes, transaction: { summary } }: Harm['located'][number]) =>
    (place.nodes.length > 0 ? place.nodes : nodes).includes(node) &&
    (role !== 'chaincode' || (stage === 'endorse' && mayRun(signal, summary.chaincode)));
  return shareOf(located, isOwn) > 0.5;
}

/** Memory or disk is nearly used up. This is a separate warning, unless it has led to an incident that lasts equally long. */
export const nearLimit: Check = ({ timeline }) =>
  containersOf(timeline).pressures.flatMap((pressure) => {
    const { event, slot, from, to } = pressure;
    if (event !== 'memory_pressure' && event !== 'disk_pressure') {
      return [];
    }
    const isDisk = event === 'disk_pressure';
    const { time, ...values } = valuesOf(pressure);
    const title = TEXTS[event](values);
    return containerFault(pressure, {
      kind: 'resource_pressure',
      severity: 'warning',
      subject: `${slot} ${event}`,
      from,
      to,
      title,
      cause: TEXTS.since({ what: title, time }),
      remedy: isDisk ? REMEDIES.disk() : REMEDIES.memory(),
      evidence: [seenOf(pressure, title)],
      ifHarmless: !isDisk && (to ?? timeline.at) - from < LASTING_MS ? 'drop' : null,
      proves: 'nothing',
      periods: [{ from: (to ?? timeline.at) - MINUTE, to }],
    });
  });
