import { describe, expect, it } from 'vitest';
import { O1, P01, P11, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import type { NodeEventKind } from '../record/nodeEvents.ts';
import type { StoredRecord } from '../record/record.ts';
import { buildNetwork } from './buildNetwork.ts';

function told(second: number, event: NodeEventKind, stage: string, more: object = {}, node = P01): StoredRecord {
  return stored(T0 + second * 1_000_000, node, { point: 'node.event', event, stage, ...more });
}

const eventsOf = (records: readonly StoredRecord[]) =>
  buildNetwork(records).events.map(({ node, kind, channel, other, from, to, ended, message }) => ({
    node: node.split('/').at(-1),
    kind,
    channel,
    other: other?.split('/').at(-1) ?? null,
    seconds: [from, to].map((at) => (Date.parse(at) - T0 / 1000) / 1000),
    ended,
    message,
  }));

const event = { node: P01.name, channel: 'c', other: null, ended: false };

describe('node events', () => {
  it('spans an event from its first report to its end report', () => {
    const at = { channel: 'c' };
    expect(
      eventsOf([
        told(0, 'orderer_unreachable', 'ended', at),
        told(10, 'orderer_unreachable', 'began', { ...at, error: 'connection refused' }),
        told(20, 'orderer_unreachable', 'began', { ...at, error: 'elsewhere' }, P11),
        told(70, 'orderer_unreachable', 'lasts', { ...at, error: 'certificate expired' }),
        told(90, 'orderer_unreachable', 'ended', at),
        told(95, 'orderer_unreachable', 'began', { ...at, error: 'again' }),
      ]),
    ).toEqual([
      { ...event, kind: 'orderer_unreachable', seconds: [10, 90], ended: true, message: 'certificate expired' },
      { ...event, node: P11.name, kind: 'orderer_unreachable', seconds: [20, 20], message: 'elsewhere' },
      { ...event, kind: 'orderer_unreachable', seconds: [95, 95], message: 'again' },
    ]);
  });

  it('starts a new event when the same kind is reported again hours later', () => {
    const of = { channel: 'c', error: 'x' };
    expect(eventsOf([told(0, 'behind', 'began', of), told(7200, 'behind', 'began', of)])).toHaveLength(2);
    expect(eventsOf([told(0, 'behind', 'began', of), told(60, 'behind', 'began', of)])).toHaveLength(1);
  });

  it('names the other party only if all reports of the event name it', () => {
    const orderer = { receiver: { kind: 'orderer', name: O1.name, msp: O1.msp } };
    const peer = { receiver: { kind: 'peer', name: P11.name, msp: P11.msp } };
    const kinds = (kind: NodeEventKind) =>
      eventsOf([told(0, kind, 'began', orderer), told(60, kind, 'lasts', peer)]).map(({ other }) => other);
    expect(kinds('orderer_unreachable')).toEqual([null]);
    // A problem with each other party is a separate event.
    expect(kinds('certificate_expired')).toEqual([O1.name, P11.name]);
  });
});
