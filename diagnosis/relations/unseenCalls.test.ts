import { expect, test } from 'vitest';
import { exampleOutage, signalsOf } from '#test/kit/trace/exampleObservation.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { mayHaveUnseenCalls } from './unseenCalls.ts';

/** FTL has the log of the only peer, so nothing but the fault itself can hide a call. */
const TIMELINE = stubTimeline({
  life: { 'A/p': [0], o1: [0] },
  evidence: { traffic: { normalAt: () => null }, nodes: [{ id: 'A/p', observed: true }] },
});

test.for<[string, boolean, string, IncidentKind, string]>([
  ['a peer that is down', true, 'A/p', 'node_down', 'failed_contact'],
  ['a frozen peer', true, 'A/p', 'node_frozen', 'failed_contact'],
  ['a peer that only lacks blocks', false, 'A/p', 'peer_behind', 'lag'],
  ['an orderer that is down', false, 'o1', 'node_down', 'failed_contact'],
])('the count of %s is only a lower bound: %s', ([, isPartial, node, kind, type]) => {
  const outage = exampleOutage(node, { kind, channel: 'c' }, { signals: [{ type }] });
  expect(mayHaveUnseenCalls(signalsOf(TIMELINE), outage)).toBe(isPartial);
});
