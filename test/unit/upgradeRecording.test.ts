import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { harmedCount, type Incident } from '#diagnosis/basics/incident.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { replay } from '#test/perf/faults/score/replay.ts';
import { readAndClose, type ReadRecording } from '#test/truth/incidents/readAndClose.ts';
import { english } from '#trace/texts/render.ts';

const RECORDING = 'fabric-3.1.6-upgrade';

interface Step {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly nodesAtFault: readonly string[];
  readonly side: string | null;
  readonly victims: readonly string[];
}

const read = (name: string): unknown => JSON.parse(readFileSync(vectorPath(RECORDING, name), 'utf8'));
const stepOf = (id: string) => (read('incidents.json') as Step[]).find((step) => step.id === id)!;

let recording: ReadRecording;
beforeAll(async () => {
  recording = await readAndClose(await importedRecording(RECORDING));
}, 600_000);

/** The incidents that count calls which the step harmed. */
const incidentsOf = ({ victims }: Step): Incident[] =>
  recording.report.incidents.filter(({ id }) =>
    recording.report.affected.get(id)?.some(({ txId }) => victims.includes(txId.slice(0, 8))),
  );

test.for([
  ['a', 'General.Limits.Concurrency.DeliverService'],
  ['c', 'ledger.state.maxRWSetSize'],
  ['d', 'General.Limits.Concurrency.BroadcastPreAuth'],
  ['e', 'peer.gossip.maxRecvBytesInFlight'],
  ['f', 'ledger.state.totalQueryLimit'],
] as const)('the incident of the fault %s names %s, and blames only nodes at fault', ([id, setting]) => {
  const step = stepOf(id);
  const [incident, ...others] = incidentsOf(step);
  expect(others).toEqual([]);
  expect(english(incident!.cause)).toContain(setting);
  expect(incident!.responsibility?.side).toBe(step.side);
  expect(incident!.nodes).not.toEqual([]);
  expect(step.nodesAtFault).toEqual(expect.arrayContaining(incident!.nodes.map((node) => node.split('/')[1])));
});

test('the upgrade is one incident with its cost, and edits no setting', () => {
  const step = stepOf('upgrade');
  const during = recording.report.incidents.filter(({ from }) => from >= step.from && from <= step.to);
  expect(during.map(({ title }) => english(title))).toEqual(['Rolling upgrade to 3.1.6']);
  expect(harmedCount(during[0]!)).toBe(step.victims.length);
  expect(english(during[0]!.cause)).toMatch(/brought \d+ new defaults\. FTL saw no edited setting\./);
});

test('replayed as if live, the upgrade wakes nobody', async () => {
  const { from, to } = stepOf('upgrade');
  const since = Date.parse(from) - 60_000;
  const times = { since, from: since, to: Date.parse(to) + 30_000, stepMs: 2000 };
  const severities: string[] = [];
  for await (const { pages } of replay({ records: [...recording.records], metrics: [] }, times)) {
    severities.push(...pages.map(({ severity, summary }) => `${severity}: ${summary}`));
  }
  expect(severities.filter((one) => !one.startsWith('warning: Rolling upgrade'))).toEqual([]);
}, 600_000);
