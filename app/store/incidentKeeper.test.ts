import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { CHECKS } from '#diagnosis/checks/checks.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openStore } from '#store/openStore.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { logRecords } from '#test/unit/assembleRecorded.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { startNetwork } from '../runningNetwork.ts';
import { KEEP_EVERY_MS } from './incidentKeeper.ts';

const RECORDS = logRecords(vectorPath('fabric-incidents/logs/orderer2.log.gz'), 'all');
/** A time at which the ordering service has no quorum. */
const CUT = '2026-12-25T22:13:40.000Z';

/** Runs on a store whose incidents nobody has read, an hour after the cut. */
async function start(serve: boolean, environment = {}) {
  const folder = temporaryFolder();
  const url = `sqlite:${folder.path}/ftl.db`;
  const filled = await openStore(url);
  await filled.append(RECORDS);
  await refreshAll(filled);
  await filled.close();
  vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'], now: Date.parse(CUT) + 3_600_000 });
  onTestFinished(() => void vi.useRealTimers());
  const log: { msg: string }[] = [];
  const logger = pino({}, { write: (line: string) => void log.push(JSON.parse(line)) });
  const { options } = loadOptions({ flags: {}, environment: { FTL_STORE: url, ...environment } });
  const network = await startNetwork({ name: null, options }, { collect: true, serve }, logger);
  onTestFinished(async () => {
    await network.stopCollecting();
    await network.close();
    folder.remove();
  });
  const { store } = network;
  return { log, rows: async () => store.incidentRows([...(await store.incidentVersions()).keys()]) };
}

test('ftl start stores incidents that nobody reads, and logs a check that throws', async () => {
  const check = vi.spyOn(CHECKS, 'overload').mockImplementation(() => {
    throw new TypeError('a defect');
  });
  onTestFinished(() => check.mockRestore());
  const { log, rows } = await start(true);
  vi.advanceTimersByTime(KEEP_EVERY_MS);
  await expect
    .poll(() => log.filter((line) => 'check' in line))
    .toMatchObject([{ check: 'overload', err: { message: 'a defect' } }]);
  expect(await rows()).not.toEqual([]);
});

test("ftl collect stores an incident before retention deletes the incident's earliest records", async () => {
  const { log, rows } = await start(false, { FTL_RETENTION: '1h' });
  await expect.poll(() => log.map(({ msg }) => msg)).toContain('deleted records older than the retention time');
  expect((await rows()).filter(({ json }) => JSON.parse(json).incident.from < CUT)).not.toEqual([]);
});
