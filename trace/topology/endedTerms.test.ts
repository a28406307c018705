import { expect, test } from 'vitest';
import {
  CHANNEL,
  type ExampleNode,
  exampleNode,
  O1,
  P01,
  P11,
  P12,
  stored,
  T0,
} from '#test/kit/trace/exampleNetwork.ts';
import type { StoredRecord } from '../record/record.ts';
import { buildNetwork } from './buildNetwork.ts';
import { endedTerms } from './endedTerms.ts';

const P21 = exampleNode('peer', 'Org1MSP', 'peer2.org1.example.com', 7071);
const at = (s: number) => T0 + s * 1_000_000;
const self = ({ kind, name, msp }: ExampleNode) => ({ kind, name, msp });

const leads = (s: number, one: ExampleNode) =>
  stored(at(s), one, { point: 'leader.gossip', channel: CHANNEL, stage: 'elected', sender: self(one) });
const seen = (s: number, by: ExampleNode, other: ExampleNode, stage: 'online' | 'offline') =>
  stored(at(s), by, { point: 'member.change', channel: CHANNEL, stage, sender: self(by), receiver: self(other) });
const starts = (s: number, one: ExampleNode) => stored(at(s), one, { point: 'node.start', sender: self(one) });
const exits = (s: number, one: ExampleNode, event: 'stopped' | 'panic') =>
  stored(at(s), one, { point: 'node.event', event, stage: 'began', sender: self(one) });

const leadsOrdering = (s: number, leader: number) =>
  stored(at(s), O1, {
    point: 'leader.consensus',
    channel: CHANNEL,
    sender: self(O1),
    consensus: { node: 1, leader },
  });

const ends = (...records: readonly StoredRecord[]) =>
  endedTerms(buildNetwork(records), CHANNEL, []).map(({ to }) =>
    to === null ? null : (Date.parse(to) - T0 / 1000) / 1000,
  );

const bothSeeIt = [seen(0, P11, P01, 'online'), seen(0, P21, P01, 'online'), leads(1, P01)];

test('a term ends when the last peer that saw the leader online reports it offline', () => {
  expect(ends(...bothSeeIt)).toEqual([null]);
  expect(ends(...bothSeeIt, seen(5, P11, P01, 'offline'))).toEqual([null]);
  const gone = [...bothSeeIt, seen(5, P11, P01, 'offline'), seen(6, P21, P01, 'offline')];
  expect(ends(...gone)).toEqual([6]);
  expect(ends(...gone, leads(9, P11))).toEqual([6, null]);
  expect(ends(...gone, starts(9, P01), seen(10, P11, P01, 'online'))).toEqual([6]);
});

test('a leader that was only disconnected still leads', () => {
  const lost = [...bothSeeIt, seen(5, P11, P01, 'offline'), seen(6, P21, P01, 'offline')];
  expect(ends(...lost, seen(8, P21, P01, 'online'))).toEqual([null]);
  // A peer that reports something must be running.
  expect(ends(...lost, seen(8, P01, P11, 'offline'))).toEqual([null]);
  expect(ends(...lost, seen(8, P21, P01, 'online'), leads(9, P11))).toEqual([9, null]);
});

test('a peer that went offline itself no longer vouches for the leader', () => {
  const first = [...bothSeeIt, seen(2, P11, P21, 'offline')];
  expect(ends(...first, seen(5, P11, P01, 'offline'))).toEqual([5]);
});

test('a term ends when the leader reports that it stops', () => {
  for (const event of ['stopped', 'panic'] as const) {
    expect(ends(leads(1, P01), leads(2, P12), exits(4, P01, event))).toEqual([4, null]);
    expect(ends(leads(1, P01), exits(4, P01, event), starts(7, P01), leads(8, P01))).toEqual([4, null]);
  }
  expect(ends(exits(0, P01, 'stopped'), leads(1, P01))).toEqual([null]);
  expect(ends(leadsOrdering(1, 1), exits(3, O1, 'stopped'))).toEqual([3]);
});
