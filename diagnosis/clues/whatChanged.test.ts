import { describe, expect, test } from 'vitest';
import { textSeenBy } from '#store/visible/hideText.ts';
import { CHANNEL, hex, P01, P02, policyFacts, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { type FaultScenario, on, recordsOf } from '#test/kit/trace/faultScenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { english } from '#trace/texts/render.ts';
import { callOf, stub } from '#test/kit/trace/exampleHarm.ts';
import { failedCall, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { whatChanged } from './whatChanged.ts';

/** Updates that switch one element of the configuration back and forth. The scenarios' faults last from second 60 to 92. */
const updates = (path: string, ...seconds: number[]): StoredRecord[] =>
  seconds.flatMap((second, index) => {
    const [before, after] = index % 2 === 0 ? ['old:7050', 'new:7050'] : ['new:7050', 'old:7050'];
    const [at, id, place] = [T0 + second * 1e6, hex(`${index}`), { channel: CHANNEL, block: { number: 4 + index } }];
    const changes = [{ path: `/Channel/${path}`, kind: 'value', change: 'changed', before, after } as const];
    const config = { ...policyFacts()[0]!.record.ftl.config!, sequence: 2 + index };
    return [
      stored(at, null, { ...place, point: 'channel.config', config }),
      stored(at, null, { ...place, point: 'block.header', txs: [{ id, type: 'CONFIG', code: 'VALID' }] }),
      stored(at, null, {
        ...place,
        point: 'block.tx',
        tx_id: id,
        tx_index: 0,
        tx_type: 'CONFIG',
        config_update: { changes, signers: [] },
      }),
    ];
  });

async function only(...records: StoredRecord[][]) {
  const { incidents } = await incidentsOf(records.flat());
  expect(incidents).toHaveLength(1);
  const { kind, certainty, title, cause, clues = [], to } = incidents[0]!;
  const changes = clues.filter(({ type }) => type === 'change').map(({ text }) => text);
  const role = /after a change|Most likely: The change of/.test(english(title))
    ? certainty
    : changes.length > 0
      ? 'clue'
      : 'none';
  return { kind, role, to, cause: english(cause), changes };
}

function failing(error: string, more: Partial<FaultScenario> = {}): StoredRecord[] {
  const records = recordsOf({ fault: () => ({ error }), until: 170, ...more });
  for (const { record } of records.filter((one) => one.record.ftl.stage === 'returned')) {
    Reflect.deleteProperty(record.ftl, 'stage');
  }
  return records;
}

describe('a configuration update', () => {
  test.for([
    ['undoing it ended the harm', 'Application/ACLs', [59, 92], 'established'],
    ['the harm ended while it stayed in force', 'Application/ACLs', [59], 'clue'],
    ['it was undone long after the harm', 'Application/ACLs', [59, 130], 'clue'],
    ['it concerns another stage', 'Orderer/BatchSize', [59], 'clue'],
    ['it only undid an earlier update', 'Application/ACLs', [30, 56], 'clue'],
    ['calls went well after it', 'Application/ACLs', [40, 92], 'none'],
    ['it came after the harm had begun', 'Application/ACLs', [70, 92], 'none'],
  ] as const)('is ranked if %s', async ([, path, seconds, role]) => {
    expect(await only(failing('odd'), updates(path, ...seconds))).toMatchObject({ role });
  });

  test.for([
    ['cannot use new:7050', 59, true],
    ['cannot use renew:7050', 59, false],
    ['cannot use old:7050', 59, false],
    ['cannot use new:7050', 30, false],
    ['cannot use new:7050', 75, false],
  ] as const)('is the cause of “%s” if it came at second %i: %s', async ([error, second, isCause]) => {
    const { role } = await only(failing(error), updates('Orderer/Org/Endpoints', second));
    expect(role === 'established').toBe(isCause);
  });

  test('is just before the harm if no call was made in between', async () => {
    const records = failing('odd', { rate: (second) => (second === 28 ? 1 / 32 : 1) });
    const { cause, changes } = await only(records, updates('Application/ACLs', 29, 92));
    expect(cause).toContain('(block 4) changed /Channel/Application/ACLs from old:7050 to new:7050. The harm began');
    expect(changes.map((one) => english(one))).toEqual([expect.stringContaining('was undone at')]);
  });

  test.for([
    ['Application/ACLs', [59], 'suspected'],
    ['Application/ACLs', [30, 56], 'clue'],
    ['Application/Admins', [59], 'clue'],
    ['Orderer/BatchSize', [59], 'clue'],
  ] as const)('of %s at %j is ranked for an open harm as: %s', async ([path, seconds, role]) => {
    expect(await only(failing('odd', { until: 90 }), updates(path, ...seconds))).toMatchObject({ role });
  });

  test('keeps its incident open while some calls fail and others succeed', async () => {
    const records = failing('', { fault: ({ isSettle }) => (isSettle ? { error: 'no new:7050' } : {}), until: 90 });
    expect(await only(records, updates('Application/ACLs', 59))).toMatchObject({ role: 'established', to: null });
  });
});

test.for([
  [true, [P01, P02], true],
  [false, [P01, P02], false],
  [true, [P01], false],
] as const)(
  'blames a key-level policy only if one was set and the chaincode’s is satisfied (%#)',
  async ([isSet, endorsers, isCause]) => {
    const records = recordsOf({ fault: () => ({ code: 'ENDORSEMENT_POLICY_FAILURE', endorsers }) });
    const setter = records.find(({ record: { ftl } }) => ftl.point === 'block.tx' && ftl.block?.number === 68)!;
    setter.record.ftl.rw_sets![0]!['metadata_writes'] = [{ key: isSet ? 'asset' : 'other' }];
    const { kind, cause } = await only(records, policyFacts());
    expect([kind === 'policy_changed', cause.includes('(block 68) changed a key-level')]).toEqual([isCause, isCause]);
  },
);

test('shows the settings that differ, and their values only to the node’s organisation', async () => {
  const dumps = [0, 59].map((second) =>
    stored(T0 + second * 1e6, P01, {
      point: 'node.identity',
      sender: P01.full,
      settings: ['peer.a=1', `peer.b=${second}`],
    }),
  );
  const { changes } = await only(recordsOf({ fault: () => ({ simulate: on(P01, 4) }) }), dumps);
  expect(english(changes[0]!)).toMatch(/changed peer.b from 0 to 59\.$/);
  expect(english(textSeenBy({ organizations: [P02.msp] }, changes[0]!))).not.toContain('peer.b');
});

test.for([
  [59, true],
  [80, false],
] as const)('suspects a setting of second %i for an open harm, and hides it from others: %s', async ([at, isFirst]) => {
  const dumps = [0, at].map((second) =>
    stored(T0 + second * 1e6, P01, { point: 'node.identity', sender: P01.full, settings: [`peer.b=${second}`] }),
  );
  const records = recordsOf({ fault: () => ({ simulate: on(P01, 4) }), until: 95 });
  const { title, cause, remedy } = (await incidentsOf([...records, ...dumps])).incidents[0]!;
  expect(english(cause).includes('changed peer.b')).toBe(isFirst);
  const seen = [title, cause, remedy].map((text) => english(textSeenBy({ organizations: [P02.msp] }, text)));
  expect(seen.join()).not.toContain('peer.b');
});

test.for([
  ['slow', 59, true],
  ['slow', 80, false],
  ['failed', 59, false],
] as const)('lists new log levels for %s calls at second %i, and blames them: %s', async ([harm, second, isBlamed]) => {
  const trait = { name: 'logging', of: 'info', value: 'debug' };
  const probe = stored(T0 + second * 1e6, P01, { point: 'node.identity', sender: { id: P01.id, kind: 'peer' }, trait });
  delete probe.record['service.node.name'];
  delete probe.record.ftl.source;
  const slow = recordsOf({ fault: () => ({ simulate: on(P01, 4) }), until: 95 });
  const { cause, changes } = await only(harm === 'slow' ? slow : failing('odd', { until: 90 }), [probe]);
  expect(english(changes[0]!)).toContain(`${P01.name} changed the log levels from info to debug.`);
  expect(cause.includes('log levels')).toBe(isBlamed);
  expect(english(textSeenBy({ organizations: [P02.msp] }, changes[0]!))).not.toContain('debug');
});

function answerTo(change: object, scene: object, channels = ['c']) {
  const ledgerChanges = [{ at: 100_000, element: 'x', words: ['word'], text: { id: 'example.text' }, ...change }];
  const timeline = stubTimeline({ evidence: { ledgerChanges } });
  const usual = { from: 100_000, to: 200_000, channel: 'c', place: { nodes: ['p'] }, transactions: [] };
  const ask = whatChanged(stub({ timeline: Object.assign(timeline, { channels }) }));
  return ask(stub({ ...usual, involved: new Set(), ...scene }))[0]!;
}

describe('the score of a change for a fault of the peer p from 100 s to 200 s', () => {
  const OPEN = { to: null };
  const UNPLACED = { to: null, place: { nodes: [] } };
  const ENDING = { next: { at: 200_000 } };

  test.for<[object, object, number]>([
    [{ node: 'p', element: 'start' }, OPEN, 0.4],
    [{ node: 'q', element: 'start' }, OPEN, 0],
    [{ node: 'p', element: 'channel', after: 'served' }, OPEN, 0.4],
    [{ node: 'p', element: 'channel', after: 'gone' }, OPEN, 0.95],
    [{ node: 'p', element: 'logging' }, OPEN, 0.4],
    [{ node: 'p', element: 'logging', at: 115_000 }, { ...OPEN, transactions: [callOf(100_000)] }, 0.946],
    [{ node: 'p', isUndoing: true, ...ENDING }, {}, 0.28],
    [{ node: 'p', isUndoing: true, isUndone: true, ...ENDING }, {}, 1],
    [{ node: 'q', ...ENDING }, {}, 0.7],
    [{ node: 'p' }, {}, 0.4],
    [{ node: 'p', at: 115_000 }, OPEN, 0.946],
    [{ node: 'p', at: 115_001 }, OPEN, 0.396],
    [{ node: 'p', at: 0, isUndone: true, ...ENDING }, {}, 0.98],
    [{ node: 'q' }, OPEN, 0.3],
    [{ node: 'q' }, UNPLACED, 0.7],
    [{}, OPEN, 0.7],
    [{ element: '/Admins' }, UNPLACED, 0.3],
  ])('is right for %j (%#)', ([change, scene, expected]) => {
    const { score, suspicion } = answerTo(change, scene);
    expect([+score.toFixed(3), suspicion !== undefined]).toEqual([expected, expected > 0.5]);
  });

  test.for<[string[], string[], string, string | undefined]>([
    [['c'], ['c'], 'word', 'public'],
    [['c', 'd'], ['c'], 'word', 'c'],
    [['c', 'd'], ['c', 'd'], 'word', undefined],
    [['c', 'd'], ['c'], 'other', undefined],
  ])('does not reveal a channel among %j for calls on %j that say %s', ([channels, called, message, expected]) => {
    const transactions = called.map((channel) => failedCall(100_000, message, { channel }));
    const { suspicion } = answerTo({ channel: 'c' }, { ...OPEN, channel: null, transactions }, channels);
    expect(suspicion && (suspicion.channel ?? 'public')).toBe(expected);
  });
});

test.for([
  [1, 0],
  [2, 1],
] as const)('the definition %i of a chaincode that works for other calls gives %i clues', async ([sequence, count]) => {
  const calls = recordsOf({ fault: ({ isSettle }) => (isSettle ? { simulate: () => 3 } : {}) });
  const definition = { name: 'basic', sequence, expression: 'MAJORITY Endorsement' };
  const defined = stored(T0 + 58e6, null, {
    point: 'chaincode.definition',
    channel: CHANNEL,
    block: { number: 4 },
    definition,
  });
  const { changes } = await only(
    calls.filter(({ record }) => record.ftl.point !== 'chaincode.definition'),
    [defined],
  );
  expect(changes).toHaveLength(count);
});

test.for([
  [0, 'valid', 0],
  [0, 'rejected', 1],
  [5, 'valid', 1],
] as const)('a start with %i earlier calls and a %s later one gives %i clues', ([earlier, state, count]) => {
  const ledgerChanges = [{ at: 99_000, node: 'p', element: 'start', words: [], text: { id: 'example.text' } }];
  const traffic = { count: () => earlier, calls: () => [{ summary: { state } }] };
  const ask = whatChanged(stub({ timeline: stubTimeline({ evidence: { ledgerChanges, traffic } }) }));
  const transactions = [failedCall(100_000, 'odd', { channel: 'c', chaincode: 'basic' })];
  const scene = { from: 100_000, to: null, channel: 'c', place: { nodes: ['p'] }, involved: new Set(), transactions };
  expect(ask(stub(scene))).toHaveLength(count);
});
