import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { causeIdOf } from '#diagnosis/basics/subject.ts';
import { explainText } from '#diagnosis/causes/explanation.ts';
import { readVerdict } from '#diagnosis/verdict/readVerdict.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { replay } from '#test/perf/faults/score/replay.ts';
import { readAndClose } from '#test/truth/incidents/readAndClose.ts';
import { english } from '#trace/texts/render.ts';

const RECORDING = 'fabric-3.1.6-upgrade';
const timeOf = (clock: string) => Date.parse(`2027-01-08T${clock}Z`);
const read = (name: string): unknown => JSON.parse(readFileSync(vectorPath(RECORDING, name), 'utf8'));

const prefixes = (ids: readonly string[]) => ids.map((id) => id.slice(0, 8)).toSorted();

type KnownError = { readonly id: string; readonly text: string; readonly mustContain: readonly string[] };

test.for(read('errors.json') as KnownError[])('explains the error $id', ({ text, mustContain }) => {
  const { causes, settings } = explainText(text);
  const said = causes.map(({ title, cause, remedy, alternatives }) => [title, cause, remedy, alternatives]);
  expect(mustContain.filter((word) => !JSON.stringify([said, settings]).includes(word))).toEqual([]);
});

test('gives the refused submissions their own incidents, with exactly their transactions', async () => {
  const { report } = await readAndClose(await importedRecording(RECORDING));
  const at = (clock: string) =>
    report.incidents.filter(({ from, to }) => Date.parse(from) <= timeOf(clock) && timeOf(clock) <= Date.parse(to!));
  const [denied, limited] = [at('14:08:00'), at('14:13:00')];
  expect(denied).toMatchObject([{ transactions: { rejected: 22 }, responsibility: { side: 'own_application' } }]);
  expect(english(denied[0]!.cause)).toMatch(/gateway\/Submit.*3\.1\.6.*Writers.*User1@org2/);
  expect(limited).toMatchObject([{ transactions: { rejected: 65 }, responsibility: { side: 'ordering_service' } }]);
  expect(english(limited[0]!.title)).toContain('BroadcastPreAuth');
  const steps = read('incidents.json') as { id: string; victims: string[] }[];
  for (const [step, [incident]] of [
    ['b', denied],
    ['d', limited],
  ] as const) {
    const affected = report.affected.get(incident!.id)!.map(({ txId }) => txId);
    expect(prefixes(affected)).toEqual(prefixes(steps.find(({ id }) => id === step)!.victims));
  }

  expect(at('14:04:30')).toMatchObject([{ kind: 'limit_reached', isNotice: true }]);
  expect(at('14:10:30')).toMatchObject([{ kind: 'repeated_warning', isNotice: true }]);
  const [starved] = at('14:23:00');
  expect(starved).toMatchObject({ transactions: { lost: 0 }, responsibility: { side: 'ordering_service' } });
  expect([starved!.isNotice, causeIdOf(starved!)]).toEqual([undefined, 'service_concurrency_limit']);
  expect(report.incidents.filter(({ kind }) => kind === 'no_leader')).toEqual([]);
});

test('replayed as if live, each run of refusals turns the verdict red and pages once, and a new warning does neither', async () => {
  const { records } = await readAndClose(await importedRecording(RECORDING));
  const verdicts = new Map<number, string>();
  const times = { since: timeOf('13:57:00'), from: timeOf('14:07:20'), to: timeOf('14:14:00'), stepMs: 10_000 };
  const steps = replay({ records: [...records], metrics: [] }, times, async (store) => {
    const { at, state, detail } = await readVerdict(store);
    verdicts.set(Date.parse(at!), `${state}: ${detail && english(detail)}`);
  });
  const pages = (await Array.fromAsync(steps)).flatMap(({ at, pages: sent }) =>
    sent.map(() => new Date(at).toISOString().slice(11, 16)),
  );
  expect(pages).toEqual(['14:08', '14:12']);
  expect(verdicts.get(timeOf('14:08:10'))).toMatch(/^incident/);
  expect(verdicts.get(timeOf('14:11:00'))).toMatch(/^ok: .*A new warning keeps repeating on peer0\.org1/);
  expect(verdicts.get(timeOf('14:13:00'))).toMatch(/^incident/);
}, 300_000);
