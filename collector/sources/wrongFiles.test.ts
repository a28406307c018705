import { appendFileSync, copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CollectorRig, ownLines } from '#test/kit/collector/collectorRig.ts';

const CASES = fileURLToPath(new URL('../../test/vectors/field-cases/', import.meta.url));

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

/** Follows a file as a log, and returns the resulting dead letters. */
async function toldOf(source: string): Promise<readonly { code: string; reason: string }[]> {
  copyFileSync(CASES + source, rig.path('given.log'));
  await rig.start({ deadLetters: { path: rig.path('dead.ndjson') } });
  await rig.collector.untilCaughtUp();
  await rig.stop();
  const letters = readFileSync(rig.path('dead.ndjson'), 'utf8').trimEnd().split('\n');
  return letters.map((line) => JSON.parse(line) as { code: string; reason: string });
}

describe('a followed file that is not a log', () => {
  it.each([
    ['blocks/genesis.block', /^a block, not a log. Pass it with --blocks/],
    ['files-given-in-the-wrong-place/connection-nordfracht.json', /^a connection profile/],
    ['archives/logs.zip', /^an archive\. Read it with `ftl import`/],
  ])('reports a followed file that is not a log once: %s', async (source, told) => {
    expect(await toldOf(source)).toEqual([
      expect.objectContaining({ code: 'no_log', reason: expect.stringMatching(told) }),
    ]);
  });

  it('reads a followed file once its content becomes a log', async () => {
    writeFileSync(rig.path('peer0.log'), 'services:\n');
    await rig.start();
    await rig.collector.untilCaughtUp();
    expect(await rig.metric('ftl_collector_dead_letters_total')).toBe(1);
    appendFileSync(rig.path('peer0.log'), ownLines(0, 3));
    expect(await rig.untilSequence(3)).toEqual([0, 1, 2]);
    expect(await rig.metric('ftl_collector_dead_letters_total')).toBe(1);
  });
});
