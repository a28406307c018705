import { SpanKind } from '@opentelemetry/api';
import type { Edge, Trace } from '#trace/trace.ts';
import type { Resources } from './resources.ts';
import { type SpanTime, spanTime, type StepSpan } from './span.ts';

const receiveKey = (peer: string) => `receive ${peer}`;
const blockNumber = ({ block }: Edge) => (block === null ? {} : { 'fabric.block.number': block });

/** The spans for the first arrival of the transaction's block at each peer. Later copies do not affect the transaction. */
export function receiveSpans({ edges, participants }: Trace, resources: Resources): StepSpan[] {
  const received = new Set<string>();
  return edges.flatMap((edge): StepSpan[] => {
    const { point, from, to, redundant, method } = edge;
    const peer = participants.find(({ id }) => id === to);
    if ((point !== 'deliver' && point !== 'gossip') || redundant || received.has(to) || peer === undefined) {
      return [];
    }
    const time = deliveryTime(edge);
    if (time === null) {
      return [];
    }
    const isForwarded = from !== null && received.has(from);
    received.add(to);
    return [
      {
        stage: 'deliver',
        key: receiveKey(to),
        ...(isForwarded ? { parentKey: receiveKey(from) } : {}),
        name: 'receive block',
        kind: SpanKind.CONSUMER,
        time,
        resource: resources.node(peer),
        attributes: {
          ...blockNumber(edge),
          ...(from === null ? {} : { 'fabric.block.sender': from }),
          'fabric.block.delivery': method ?? point,
        },
      },
    ];
  });
}

/** The commit of the transaction's block by each peer. */
export function commitSpans({ edges, participants, commits }: Trace, resources: Resources): StepSpan[] {
  return edges.flatMap((edge): StepSpan[] => {
    const peer = participants.find(({ id }) => id === edge.to);
    const time = edge.point === 'commit' ? commitTime(edge) : null;
    if (time === null || peer === undefined) {
      return [];
    }
    const commit = commits.find((one) => one.peer === edge.to);
    return [
      {
        stage: 'commit',
        key: `commit ${edge.to}`,
        name: 'commit block',
        time,
        resource: resources.node(peer),
        attributes: {
          ...blockNumber(edge),
          ...(commit?.code == null ? {} : { 'fabric.transaction.validation_code': commit.code }),
          ...(commit?.catchUp ? { 'fabric.commit.catch_up': true } : {}),
        },
      },
    ];
  });
}

/** The time from sending to receiving a block. Without a record from the sender, only the arrival time is known. */
const deliveryTime = ({ at, respondedAt, durationUs }: Edge): SpanTime | null =>
  spanTime({ startedAt: durationUs === null ? null : at, endedAt: respondedAt ?? at, durationUs });

/** `at` is when the peer had committed the block. */
function commitTime({ at, durationUs }: Edge): SpanTime | null {
  const committed = spanTime({ startedAt: null, endedAt: at, durationUs: null });
  return committed === null || durationUs === null
    ? committed
    : { start: committed.start - Math.round(durationUs), end: committed.start, isDurationKnown: true };
}
