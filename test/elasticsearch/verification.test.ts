import { resolve } from 'node:path';
import { expect, inject, it, onTestFinished } from 'vitest';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { answersOf, importInto, writeBlockFiles } from '#test/kit/verification/ledgers.ts';
import { dayOf, OwnLedger } from '#test/kit/verification/ownLedger.ts';
import { CHANNEL, org1 } from '#test/unit/commitNetwork.ts';
import { storePlace } from './freshStore.ts';

it('gives the answers of SQLite when blocks arrive out of order, and one breaks the rules', async () => {
  const { blocks } = new OwnLedger()
    .calls(3)
    .call({ writes: [{ key: 'k', value: 'v' }] }, { endorsers: [org1.node] })
    .calls(3);
  const parts = [
    writeBlockFiles(resolve('later'), blocks.slice(4)),
    writeBlockFiles(resolve('first'), blocks.slice(0, 4)),
  ];
  const periods = [2, 5, 7].map((day) => ({ from: dayOf(day).toISOString(), to: dayOf(day + 1).toISOString() }));
  async function stepsOf(store: TraceStore, name: string) {
    const answers = await Array.fromAsync(parts, async (part) => {
      await importInto(store, [part], { verification: { path: resolve(name) } });
      return Array.fromAsync(periods, async (period) => {
        const { told, coverage, policies } = await answersOf(store, period);
        return { coverage, policies, facts: (['yes', 'no', 'unknown', null] as const).flatMap((one) => told(one)) };
      });
    });
    const trace = await store.trace({ channel: CHANNEL, txId: blocks[5]!.envelopes[0]!.channelHeader.txId });
    return {
      answers,
      findings: trace!.findings.map(({ code }) => code),
      faults: (await store.block(CHANNEL, 5))!.faults,
    };
  }
  const [place, sqlite] = [storePlace(inject('elasticsearchUrl')), await openStore('sqlite::memory:')];
  onTestFinished(async () => void (await Promise.all([place.destroy(), sqlite.close()])));

  const found = await stepsOf(await place.open(), 'one');
  expect(found.answers.map((step) => step.map(({ policies }) => policies))).toEqual([
    ['unknown', 'unknown', 'unknown'],
    ['yes', 'no', 'yes'],
  ]);
  expect(found.findings).toEqual(['verification_failed']);
  expect(found).toEqual(await stepsOf(sqlite, 'other'));
});
