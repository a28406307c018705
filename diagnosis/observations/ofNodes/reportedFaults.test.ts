import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../../signals/reports.ts';
import { outageNarrative } from '../../wording/outageNarrative.ts';
import { caseOf } from './outageCase.ts';
import { REPORTED_FAULTS } from './reportedFaults.ts';

const panic = (at: number) => reportOf(at, 'p', 'panic');
const DISK = reportOf(5000, 'p', 'disk_full');
const DATABASE = reportOf(5000, 'p', 'state_database_unreachable');
const halted = (says: string) => reportOf(5000, 'p', 'channel_stopped', {}, says);

test.for<[string, Report[], number[], number | null, string, number?]>([
  ['two lines of one crash', [panic(5000), panic(6000)], [4000], null, 'crashed quote isDown readPanic', 0],
  ['two crashes', [panic(5000), panic(6001)], [], 9000, 'crashing quote readPanic', 1],
  ['a crash a second after the start', [panic(5000)], [4000, 7000], null, 'crashed quote noWorkYet readPanic', 0],
  ['crashes at the start', [panic(5000), panic(6000)], [5001], null, 'notStarting quote notStarting readPanic', 1],
  [
    'a past failed start',
    [reportOf(5000, 'p', 'start_failed')],
    [],
    9000,
    'didNotStart quote notStarting readPanic',
    0,
  ],
  ['a full disk and its crash', [DISK, panic(9000)], [], null, 'diskFull quote thenCrashed disk', 0],
  [
    'a full disk and a crash of the next process',
    [DISK, panic(9000)],
    [7000, 10_000],
    null,
    'diskWasFull quote thenCrashed disk',
    0,
  ],
  [
    'a full disk and a second crash',
    [panic(4001), DISK, panic(9000)],
    [],
    null,
    'diskWasFull quote thenCrashed disk',
    1,
  ],
  ['a lost database and its crash', [panic(4001), DATABASE], [], null, 'database quote thenCrashed database', 0],
  ['a database that is back', [DATABASE], [], 9000, 'hadNoDatabase quote database', 0],
  [
    'a ledger that the start did not load',
    [halted('ledger_not_loaded')],
    [8000],
    null,
    'channelStopped quote notLoaded loadAgain',
  ],
  [
    'a halted channel',
    [halted('chain_halted')],
    [8001],
    9000,
    'channelHadStopped quote channelStopped startedAgain repairChannel',
  ],
])('describes %s', ([, own, starts, to, texts, relapses]) => {
  const timeline = stubTimeline({ starts: { p: starts } });
  const known = caseOf(timeline, stub({ node: 'p', from: 5000, to, own, starts, probes: [], lags: [], signals: [] }));
  const state = REPORTED_FAULTS.flatMap((read) => read(known) ?? [])[0]!;
  const { title, statements, nextStep } = outageNarrative(timeline, { ...known, state, earlier: [], wasLeader: false });
  expect([textNames([title, statements, nextStep]), state.relapses]).toEqual([texts, relapses]);
});
