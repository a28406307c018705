import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checkSetup } from '#doctor/checkSetup.ts';
import { writeNodeMaterial } from '#test/kit/settings/spelledNode.ts';
import { changesOf, generateSpellings } from '#test/kit/settings/spellings.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { goNodes, goRefusal } from './goVerdicts.ts';

const SEED = Number(process.env['SETTINGS_SEED'] ?? 1);
const COUNT = Number(process.env['SETTINGS_COUNT'] ?? 200);

/** Every spelling of what a patch release has changed, because a random choice has only a few of them. */
const OF_PATCH_RELEASES = (['peer', 'orderer'] as const).flatMap((kind) =>
  changesOf(kind)
    .filter(([change]) =>
      /^tab |^repeated|maxConcurrentStreams|General.Limits|maxRWSetSize|maxRecvBytes|StateDatabase/i.test(change![1]),
    )
    .map((changes) => ({ kind, changes })),
);

it("reports an error for exactly those settings with which Go's node does not start", {
  ...needs('FABRIC_BIN'),
  timeout: 1_800_000,
}, async () => {
  using root = temporaryFolder();
  const material = join(root.path, 'material');
  writeNodeMaterial(material);
  const verdicts = new Set<boolean>();
  const disagreements = [];
  for (const [number, go] of goNodes().entries()) {
    for (const [index, spelling] of [...generateSpellings(SEED, COUNT), ...OF_PATCH_RELEASES].entries()) {
      const folder = join(root.path, `${number}-${index}`);
      const refusal = await goRefusal(go, spelling, folder, material);
      const { ok, findings } = checkSetup([folder]);
      verdicts.add(refusal === null);
      if (ok !== (refusal === null)) {
        disagreements.push({ ...spelling, starts: { [go.release]: refusal === null }, refusal, findings });
      }
    }
  }
  expect(disagreements).toEqual([]);
  expect(verdicts).toEqual(new Set([true, false]));
});
