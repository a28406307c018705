import { expect, it, vi } from 'vitest';
import { stored } from '../conformance/exampleRecords.ts';
import { openStore } from '../openStore.ts';
import { incidentsOf, settle } from '#test/truth/incidents/incidentsOf.ts';
import { CHANNEL, P01, P02, PEERS, stored as storedAt, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { exampleIncident, exampleReport } from '#test/kit/server/exampleIncident.ts';
import { FAULTS } from '#test/kit/trace/faults.ts';
import { on, recordsOf } from '#test/kit/trace/faultScenario.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { english } from '#trace/texts/render.ts';
import { VisibleIncidents } from './visibleIncidents.ts';
import { VisibleNetwork } from './visibleNetwork.ts';
import type { Visibility } from '#trace/visibility.ts';

it('names no function or chaincode of a hidden channel in an incident of two channels', async () => {
  const channels = ['north', 'south'];
  const records = recordsOf({ until: 92, fault: ({ isSettle }) => (isSettle ? { simulate: on(P02, 4) } : {}) });
  const store = await openStore('sqlite::memory:');
  for (const [n, channel] of channels.entries()) {
    const lines = records.map(({ record }) =>
      JSON.stringify(record)
        .replaceAll(CHANNEL, channel)
        .replaceAll(/basic|Settle/g, `$&Of${channel}`)
        .replaceAll(/"[\da-f](?=[\da-f]{63}")/g, `"${n}`),
    );
    await store.append(lines.map((line) => stored(JSON.parse(line) as TraceRecord)));
  }
  await settle(store);
  const seenWith = async (visible: string[]) => {
    const { incidents } = await new VisibleIncidents(store, store, { organizations: null, channels: visible }).report();
    expect(incidents).toMatchObject([{ kind: 'chaincode_slow', channel: null }]);
    return JSON.stringify(incidents);
  };
  expect(await seenWith(channels)).toMatch(/basicOf.*SettleOf/);
  expect(await seenWith(['north'])).not.toContain('south');
  expect(await seenWith(['south'])).not.toContain('north');
  await store.close();
});

it('hides the details of a subject, and the hidden channels among the standstills', async () => {
  const store = await openStore('sqlite::memory:');
  const incident = exampleIncident('a', {
    channel: null,
    subject: { type: 'error', cause: 'no_anchor_peers', details: { key: 'SECRET' } },
    standstills: ['north', 'south'].map((channel) => ({ channel, state: 'ordered_nothing', ms: 12 })),
  });
  const whole = Object.assign(store, { incidents: () => Promise.resolve(exampleReport([incident])) });
  const [shown] = (await new VisibleIncidents(whole, store, { organizations: null, channels: ['north'] }).report())
    .incidents;
  expect(shown!.subject).toEqual({ type: 'error', cause: 'no_anchor_peers' });
  expect(shown!.standstills).toEqual(['north', null].map((channel) => ({ channel, state: 'ordered_nothing', ms: 12 })));
  await store.close();
});

it('shows the error of a call without a trace to no limited account, because it may quote any request', async () => {
  const status = 'Endorse returned Unavailable after 1 ms';
  const error = `${status}: collection x/basic/SECRET could not be found`;
  const event = {
    point: 'node.event',
    event: 'call_failed',
    stage: 'began',
    source: 'log',
    sender: P01.full,
    error,
  } as const;
  const store = await openStore('sqlite::memory:');
  await store.append([
    ...recordsOf({ until: 92, fault: () => ({}) }),
    ...[0, 5, 10].map((duplicates) => storedAt(T0 + (60 + 2 * duplicates) * 1e6, P01, { ...event, duplicates })),
    storedAt(T0, P01, { ...event, event: 'unrecognised', error: 'odd', channel: 'other' }),
  ]);
  await settle(store);
  const seenWith = async (limits: Partial<Visibility>) => {
    const visibility = { organizations: null, channels: null, ...limits };
    const { incidents } = await new VisibleIncidents(store, store, visibility).report();
    return [incidents, await new VisibleNetwork(store, visibility, vi.fn<() => never>()).nodes()].map((one) =>
      JSON.stringify(one),
    );
  };
  expect(await seenWith({})).toEqual([expect.stringContaining('SECRET'), expect.stringContaining('SECRET')]);
  for (const limits of [
    { organizations: [P01.msp] },
    { organizations: [P02.msp] },
    { channels: [CHANNEL] },
    { channels: ['other'] },
  ]) {
    expect((await seenWith(limits)).join()).not.toContain('SECRET');
  }
  expect((await seenWith({ organizations: [P01.msp] }))[1]).toContain(status);
  await store.close();
});

it.each([
  [['Org1MSP'], { side: 'own_application', organizations: ['Org1MSP'], isCertain: true }],
  [['Org3MSP'], { side: 'other_member', organizations: ['Org2MSP'], isCertain: true }],
  [null, { side: 'own_application', organizations: ['Org2MSP'], isCertain: true }],
])(
  'gives an account of %j its own side, and names only the other organisations of the place',
  async (organizations, side) => {
    const store = await openStore('sqlite::memory:');
    const incident = exampleIncident('a', {
      place: { stage: 'commit', party: 'own', organization: 'Org2MSP', nodes: [], chaincode: null },
      responsibility: { side: 'own_application', organizations: ['Org1MSP', 'Org2MSP'], isCertain: true },
    });
    const whole = Object.assign(store, { incidents: () => Promise.resolve(exampleReport([incident])) });
    const { incidents } = await new VisibleIncidents(whole, store, { organizations, channels: ['mychannel'] }).report();
    expect(incidents[0]!.responsibility).toEqual(side);
    await store.close();
  },
);

const CALL_ORG2 = 'Call Org2MSP, and send them this incident’s report.';

it.each([
  ['a slow state database', 'Org2MSP', 'Org2MSP', /^(?!Call)/],
  ['a slow state database', 'Org2MSP', 'Org1MSP', new RegExp(`^${CALL_ORG2} The advice for them is: \\w`)],
  ['failures without a cause', 'Org1MSP', 'Org2MSP', /^Read the logs of your own nodes and applications[^.]*\.$/],
])('adapts the remedy for %s, with the logs of %s, to an account of %s', async (fault, reader, account, remedy) => {
  const unread = new Set<unknown>(PEERS.filter(({ msp }) => msp !== reader).map(({ name }) => name));
  const records = recordsOf(FAULTS[fault]!).filter(({ record }) => !unread.has(record['service.node.name']));
  const report = await incidentsOf(records);
  const store = await openStore('sqlite::memory:');
  const whole = Object.assign(store, { incidents: () => Promise.resolve(report) });
  const limited = { nodes: () => Promise.resolve([]), countTraces: () => Promise.resolve(1) };
  const { incidents } = await new VisibleIncidents(whole, limited, {
    organizations: [account],
    channels: null,
  }).report();
  expect(english(incidents[0]!.remedy)).toMatch(remedy);
  await store.close();
});
