import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { IncidentTable } from './incidentTable.ts';
import type { StoredIncident } from './storedIncident.ts';

const incidentWith = (fields: object = {}) =>
  new Map([
    [
      'a',
      stub<StoredIncident>({
        derivedId: 'a',
        affected: [],
        related: [],
        incident: { id: 'a', kind: 'node_down', nodes: [], evidence: [], to: null, ...fields },
      }),
    ],
  ]);

/** A table that has just saved one incident, and a second table of the same store. */
async function tables() {
  const state = { now: 0, writes: 0, reads: 0, isFull: false, rows: [] as { id: string }[] };
  const store = {
    incidentStamp: () => `${state.writes} ${state.rows.length}`,
    incidentVersions: () => new Map(state.rows.map(({ id }) => [id, state.writes])),
    incidentRows() {
      state.reads++;
      return state.rows;
    },
    saveIncidents(rows: { id: string }[]) {
      if (state.isFull) {
        throw new Error('The disk is full.');
      }
      state.writes++;
      state.rows = rows;
    },
  };
  const open = () => new IncidentTable(stub(store), () => state.now);
  const table = open();
  table.update(incidentWith(), true);
  await table.save();
  return { state, table, other: open() };
}

test.for<[string, object, boolean, number, number]>([
  ['a growing count waits', { relapses: 1 }, true, 29_999, 1],
  ['it is saved after 30 s', { relapses: 1 }, true, 30_000, 2],
  ['an import saves it at once', { relapses: 1 }, false, 0, 2],
  ['a new node is saved at once', { nodes: ['p'] }, true, 0, 2],
  ['an equal incident is not saved again', {}, false, 30_000, 1],
])('%s', async ([, fields, isLive, now, writes]) => {
  const { state, table } = await tables();
  state.now = now;
  // Saving nothing must not postpone the next write.
  await table.save();
  table.update(incidentWith(fields), isLive);
  await table.save();
  expect(state.writes).toBe(writes);
});

test.for([
  [29_999, 1],
  [30_000, 2],
])('%i ms after a failed write, the store has had %i writes', async ([now, writes]) => {
  const { state, table } = await tables();
  state.isFull = true;
  table.update(incidentWith({ relapses: 1 }), false);
  await table.save();
  Object.assign(state, { now, isFull: false });
  table.update(incidentWith({ relapses: 2 }), false);
  await table.save();
  expect(state.writes).toBe(writes);
});

test('counts only the changes of other processes, and reads each row once', async () => {
  const { state, table, other } = await tables();
  expect([await table.load(), await other.load(), await other.load(), state.reads]).toEqual([0, 1, 1, 2]);
  expect(other.all).toEqual(incidentWith());
  state.rows = [];
  expect([await other.load(), other.all.size]).toEqual([2, 0]);
  state.writes++;
  expect(await other.load()).toBe(2);
});
