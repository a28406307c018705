import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ConsenterEvents } from './consenterEvents.ts';

const MEMBERS = [1, 2, 3].map((id) => ({ id, endpoint: `orderer${id}:7050` }));
let written: string[];
let events: ConsenterEvents;

const line = (...words: (string | number | undefined)[]) =>
  void written.push(words.filter((word) => word !== undefined).join(' '));

let lastSilenceMs: number | undefined;
beforeEach(() => {
  vi.useFakeTimers();
  written = [];
  events = new ConsenterEvents(
    {
      nodeEvent: ({ event, other, silenceMs }, stage, error) => {
        lastSilenceMs = silenceMs;
        line(event, other?.seat, stage, error);
      },
      leaderConsensus: (_channel, _node, leader, raft) => line('leader', leader, 'term', raft?.term, raft?.silenceUs),
    },
    'c',
    1,
  );
  events.configure(MEMBERS, 5000);
});
afterEach(() => {
  events.close();
  vi.useRealTimers();
});

async function run(seconds: number, ...heard: number[]): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    heard.forEach((id) => events.heard(id));
    await vi.advanceTimersByTimeAsync(1000);
  }
}

async function ledBy(leader: number): Promise<void> {
  events.leader(leader, 2);
  await run(1, 2, 3);
  written.length = 0;
}

test('records the leader once per term, and records no term without a leader', () => {
  for (const [leader, term] of [
    [0, 1],
    [0, 2],
    [2, 2],
    [2, 2],
    [2, 3],
    [0, 4],
    [0, 5],
  ] as const) {
    events.leader(leader, term);
  }
  expect(written).toEqual(['leader 2 term 2', 'no_leader ended', 'leader 2 term 3', 'leader 0 term 4']);
});

test('records how long the leader was silent before a follower gave up on it', async () => {
  await ledBy(2);
  await run(5);
  events.leader(0, 2);
  expect(written).toEqual([
    'leader 0 term 2 6000000',
    'no_leader began no Raft leader: the last one has been silent for 6 s',
  ]);
});

test('reports no problem on a follower that hears only its leader', async () => {
  await ledBy(2);
  events.sendFailed(3, 'connect ECONNREFUSED');
  await run(120, 2);
  expect(written).toEqual([]);
});

test('reports a follower that stops responding to the leader, and its return', async () => {
  await ledBy(1);
  await run(30, 2);
  expect(written[0]).toContain(`for ${lastSilenceMs! / 1000} s`);
  events.heard(3);
  expect(written).toEqual([
    expect.stringMatching(/^consenter_unreachable c\/3 began consenter 3 has not responded for \d+ s$/),
    'consenter_unreachable c/3 ended',
  ]);
});

test('reports a lost quorum with the reason for each consenter', async () => {
  await ledBy(2);
  events.leader(0, 2);
  events.sendFailed(2, 'connect ECONNREFUSED');
  await run(30);
  expect(written.slice(1).map((one) => one.replace(/\d+ s$/, 'some s'))).toEqual([
    'no_leader began no Raft leader for some s',
    'consenter_unreachable c/2 began connect ECONNREFUSED',
    'consenter_unreachable c/3 began consenter 3 has not responded for some s',
  ]);
});

test('ends its report about a dead leader when it follows a new leader, because only the leader calls other consenters', async () => {
  await ledBy(2);
  events.sendFailed(2, 'refused');
  await run(4);
  events.leader(3, 3);
  await run(120, 3);
  expect(written).toEqual([
    'consenter_unreachable c/2 began refused',
    'leader 3 term 3',
    'consenter_unreachable c/2 ended no longer attempted',
  ]);
});

test('reports a removed consenter as removed, not as unreachable', async () => {
  await ledBy(1);
  events.sendFailed(3, 'closed');
  await run(1, 2);
  events.configure(MEMBERS.slice(0, 2), 5000);
  await run(60, 2);
  expect(written).toEqual(['consenter_removed c/3 began a configuration update removed consenter 3']);
});

test('reports a full disk again every minute until a write succeeds, and blames no other consenter meanwhile', async () => {
  await ledBy(1);
  events.stopped('ENOSPC');
  events.stopped('ENOSPC');
  await run(70);
  events.resumed();
  expect(written).toEqual(['disk_full began ENOSPC', 'disk_full lasts ENOSPC', 'disk_full ended']);
});
