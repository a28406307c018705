import { appendFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CollectorRig, ownLine, ownLines, range } from '#test/kit/collector/collectorRig.ts';
import { FileStates } from './fileStates.ts';
import { FolderVersions } from './folderVersions.ts';
import { RotatedNames } from './rotatedNames.ts';
import { stateOf } from './fileState.ts';

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

const logOf = (index: number) => rig.path(`node${index}.log`);
const sorted = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b);

function writeLogs(count: number): void {
  for (const index of range(0, count)) {
    writeFileSync(logOf(index), ownLine(index));
  }
}

describe('many followed files', () => {
  it('keeps reading all files while only a few are open', async () => {
    writeLogs(600);
    await rig.start({ openFiles: 3 });
    expect(sorted(await rig.untilSequence(600))).toEqual(range(0, 600));
    for (const index of range(0, 600)) {
      appendFileSync(logOf(index), ownLine(600 + index));
    }
    renameSync(logOf(7), rig.path('node7.log.1'));
    writeFileSync(logOf(7), ownLine(1200));
    expect(sorted(await rig.untilSequence(1201))).toEqual(range(0, 1201));
    expect(await rig.metric('ftl_collector_lines_total')).toBe(1201);
  });

  it('does not write the checkpoints of idle files', async () => {
    writeLogs(20);
    await rig.start({ openFiles: 3 });
    await rig.untilSequence(20);
    rig.store.saved.clear();
    appendFileSync(logOf(5), ownLine(20));
    await rig.untilSequence(21);
    expect([...rig.store.saved.keys()].filter((key) => key.startsWith('tail:'))).toEqual([`tail:${logOf(5)}`]);
  });

  it('refuses to start with more files than the limit, not counting rotated files', async () => {
    writeLogs(4);
    writeFileSync(rig.path('node0.log.1'), ownLines(10, 12));
    const logs = [rig.path('*.log*')];
    await expect(rig.start({ logs, maxLogs: 3 })).rejects.toMatchObject({
      code: 'too_many_files',
      message: expect.stringMatching(/^4 logs match, but a collector can follow at most 3\. /),
    });
    await rig.start({ logs, maxLogs: 4 });
    expect(sorted(await rig.untilSequence(6))).toEqual([0, 1, 2, 3, 10, 11]);
  });
});

describe('the state of files', () => {
  it('gets the same file states from the worker thread as from the main thread', async () => {
    writeLogs(2);
    const watched = [logOf(0), `${logOf(1)}\0${rig.path('nothing')}`, rig.path('nothing')];
    const few = await Promise.all(watched.map(stateOf));
    const states = new FileStates();
    const many = await states.of(range(0, 999).map((index) => watched[index % 3]!));
    await states.stop();
    expect(many).toEqual(range(0, 999).map((index) => few[index % 3]));
    expect(new Set(few).size).toBe(3);
  });
});

describe('the names in a large folder', () => {
  it('sees every change of the folder, and does not list it again without a change', async () => {
    writeLogs(300);
    const names = new RotatedNames(new FolderVersions(20));
    const rotated = () => names.of(logOf(0));
    for (const number of range(1, 5)) {
      writeFileSync(rig.path(`node0.log.${number}`), '');
      expect(await rotated()).toHaveLength(number);
      // Wait until the folder's modification time is old enough for its listing to be cached.
      await new Promise((wake) => {
        setTimeout(wake, 30);
      });
      expect(await Promise.all([rotated(), rotated()])).toMatchObject([{ length: number }, { length: number }]);
    }
    const list = await rotated();
    expect(await rotated()).toBe(list);
    mkdirSync(rig.path('other'));
    expect(await rotated()).not.toBe(list);
  });
});
