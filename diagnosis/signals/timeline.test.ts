import { expect, test } from 'vitest';
import { stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from './time.ts';
import { Timeline } from './timeline.ts';

const resolve = ({ name = '', seat = '', kind = 'peer' }) => ({ id: name || seat, kind });

/** The timeline of one record that `p` wrote at 5 ms. */
function timelineWith(ftl: { point: string }, writer: object = { 'service.node.name': 'p' }, evidence: object = {}) {
  const facts = [
    { id: 'r', record: { '@timestamp': isoOf(5), ...writer, ftl: { channel: 'c', source: 'log', ...ftl } } },
  ];
  const network = { nodes: [], facts, resolve, factsAt: (point: string) => (point === ftl.point ? facts : []) };
  return new Timeline(
    stub({ network, nodes: [], logEnds: new Map(), blocks: new Map(), transactions: [], ...evidence }),
  );
}
const contactsIn = ({ nodes }: Timeline) =>
  nodes.flatMap(({ id, contacts }) => contacts.map(({ by }) => `${id} by ${by}`)).join();
const membersIn = ({ nodes }: Timeline) =>
  nodes
    .filter(({ channels }) => channels.size > 0)
    .map(({ id }) => id)
    .join();
const q = { name: 'q' };
const ended = (event: string, fields: object = {}) => ({
  point: 'node.event',
  event,
  stage: 'ended',
  receiver: q,
  ...fields,
});

test.for<[string, { point: string } & Record<string, unknown>, string, string]>([
  ['a subscription', { point: 'deliver.subscribe', sender: q }, 'q by p', 'p'],
  ['a member that is online', { point: 'member.change', stage: 'online', receiver: q }, 'q by p', 'p'],
  [
    'a member that is offline',
    { point: 'member.change', stage: 'offline', sender: { name: 'p' }, receiver: q },
    '',
    'p',
  ],
  ['a leader that was heard', { point: 'leader.consensus', consensus: { leader: 2 } }, 'c/2 by p,p by null', 'p'],
  [
    'a computed leader',
    { point: 'leader.consensus', source: 'node', consensus: { leader: 2, view: 0 } },
    'p by null',
    'p',
  ],
  ['a lost leader', { point: 'leader.consensus', consensus: { leader: 0 } }, '', 'p'],
  ['a peer that is reached again', ended('peer_unreachable'), 'q by p', ''],
  ['a relayed list of consenters', ended('consenter_unreachable', { error: 'ActiveNodes' }), 'q by null', 'p,q'],
  ['an unreachable consenter', ended('consenter_unreachable', { stage: 'began', source: 'node' }), '', 'p,q'],
  ['an unnamed consenter', ended('consenter_unreachable', { receiver: undefined }), '', 'p'],
  ['a node’s own recovery', ended('no_leader', { source: 'node' }), 'p by null', ''],
  ['a recovery in a log', ended('no_leader'), '', ''],
  ['the end of a crash', ended('panic', { source: 'node' }), '', ''],
  ['the end of a stop', ended('stopped', { source: 'node' }), '', ''],
  ['a fact from a block', { point: 'member.change', source: 'block' }, '', ''],
  ['an identity', { point: 'node.identity' }, '', ''],
])('learns the contacts and the members of a channel from %s', ([, ftl, ...expected]) => {
  const timeline = timelineWith(ftl);
  expect([contactsIn(timeline), membersIn(timeline)]).toEqual(expected);
});

test.for([
  ['ended', 'q by null'],
  ['began', ''],
])('a probe whose failure %s gives the contact “%s” and no record of the node', ([stage, contacts]) => {
  const timeline = timelineWith(ended('no_leader', { stage, source: 'probe', sender: q }), {});
  expect([contactsIn(timeline), timeline.node('q').life]).toEqual([contacts, []]);
});

test('sorts the signs of life from all sources, and uses signatures only for orderers without a log', () => {
  const steps = [
    { at: 4, point: 'gateway.submit', by: { name: 'p' }, called: { name: 'o1' } },
    { point: 'endorse.result', by: null, called: q },
  ];
  const timeline = timelineWith({ point: 'node.event' }, undefined, {
    nodes: [{ id: 'p', starts: [isoOf(2)], firstSeenAt: isoOf(1), lastSeenAt: null, channels: [{ channel: 'd' }] }],
    logEnds: new Map([['p', 9]]),
    transactions: [{ at: 4, summary: summaryOf(1, { channel: 'c' }), details: { steps } }],
    blocks: new Map([
      [
        'c',
        [
          {
            number: 1,
            steps: [{ by: { name: 'r' }, at: 3000 }],
            signers: [{ name: 'p' }, { name: 'o2' }],
            requestedAt: null,
          },
        ],
      ],
    ]),
  });
  expect(timeline.node('p')).toMatchObject({
    starts: [{ at: 2 }],
    life: [1, 2, 4, 5, 9].map((at) => ({ at })),
    contacts: [],
  });
  expect(timeline.node('r')).toMatchObject({ life: [{ at: 3000 }], work: [{ at: 3000 }] });
  expect(timeline.node('o2').contacts).toMatchObject([{ at: 2000 }]);
  expect(membersIn(timeline)).toBe('o1,p,r');
});

test.for<[number[], number[], boolean]>([
  [[10, 30], [3031], true],
  [[10, 30], [3030], false],
  [[10, 30], [15], false],
  [[11, 30], [], false],
  [[10, 20], [], false],
])('with records at %j and starts at %j, a process ran from 10 to 20: %s', ([life, starts, hasRun]) => {
  expect(stubTimeline({ life: { p: life }, starts: { p: starts } }).ranThrough('p', 10, 20)).toBe(hasRun);
});
