import { expect, test } from 'vitest';
import { readVerdict } from '#diagnosis/verdict/readVerdict.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { replay } from '#test/perf/faults/score/replay.ts';
import { readAndClose } from '#test/truth/incidents/readAndClose.ts';
import { english } from '#trace/texts/render.ts';

const FROM = Date.parse('2027-01-04T13:24:50Z');

test('replayed as if live, the verdict shows a missing chaincode and silent applications while they last, and pages nobody', async () => {
  const { records } = await readAndClose(await importedRecording('fabric-harmless-faults'));
  const changes = new Map<string, string>();
  let last = '';
  const times = { since: FROM - 120_000, from: FROM, to: Infinity, stepMs: 10_000 };
  const steps = replay({ records: [...records], metrics: [] }, times, async (store) => {
    const { at, state, headline } = await readVerdict(store);
    const shown = `${state}: ${english(headline)}`;
    if (shown !== last) {
      changes.set(at!.slice(11, 19), (last = shown));
    }
  });
  const pages = (await Array.fromAsync(steps)).flatMap((step) => step.pages);
  // The chaincode is missing from 13:24:56 to 13:25:41, and the applications are silent from 13:26:16 to 13:27:51.
  expect(Object.fromEntries(changes)).toEqual({
    '13:24:50': 'ok: The network is in order',
    '13:25:00': 'unknown: No open incident, but the chaincode catalog is not installed on peer1.pharmacy.example.com',
    '13:25:50': 'ok: The network is in order',
    '13:26:50': 'unknown: No open incident, but no transaction from PharmacyMSP has reached supply since 13:26:16.557',
    '13:28:00': 'ok: The network is in order',
  });
  expect(pages).toEqual([]);
}, 120_000);
