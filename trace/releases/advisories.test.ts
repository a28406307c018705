import { expect, it } from 'vitest';
import { render } from '../texts/render.ts';
import { advisoryOf, releaseNote } from './advisories.ts';
import { isAffected } from './affectedReleases.ts';
import { KNOWN_FAULTS } from './knownFaults.ts';
import { KNOWN_RELEASES, NEWEST_RELEASE } from './release.ts';

it('counts the faults of a role, and names the release with their fixes', () => {
  const advisory = advisoryOf('v3.1.5', 'orderer')!;
  expect(render(advisory.summary).en).toMatch(
    /^The orderer of Fabric 3\.1\.5 has \d+ known security faults and 2 known defects\. 3\.1\.6 has the fixes\.$/,
  );
  const items = advisory.items.map(({ text }) => render(text).en).join('\n');
  expect(items).toContain('Fixed in 3.1.6: with BFT');
  expect(items).not.toContain('gossip');
});

it('says what the newest patch of an older line fixes, and what only the newest release does', () => {
  const advisory = advisoryOf('2.5.16', 'peer')!;
  expect(render(advisory.summary).en).toMatch(/2\.5\.17 fixes 1 of them, and 3\.1\.6 fixes all\.$/);
  expect(advisory.items.slice(0, 2).map(({ fixedIn }) => fixedIn)).toEqual(['2.5.17', '3.1.6']);
});

it('claims for a line only the faults of all its patches, and none for a release that it does not know', () => {
  expect(advisoryOf('2.5', 'peer')!.items).toEqual(advisoryOf('2.5.17', 'peer')!.items);
  const clear = [NEWEST_RELEASE, '3.1', '2.5.99', '9.0.0', 'latest', undefined, '1.4.12'];
  expect(clear.filter((one) => advisoryOf(one, 'peer') !== null)).toEqual([]);
  expect(isAffected(KNOWN_FAULTS.negative_threshold, '2.5.99')).toBeNull();
});

it('notes a release that is newer than it knows, or no longer maintained', () => {
  const notes = ['2.5.99', '2.2.15', '2.5.0', 'latest'].map(releaseNote).map((one) => one && render(one).en);
  expect(notes).toEqual([
    expect.stringContaining('newer than FTL knows'),
    expect.stringContaining('no longer'),
    null,
    null,
  ]);
});

it('names for each fault only releases that exist, and a fix after each affected one', () => {
  for (const fault of Object.values(KNOWN_FAULTS)) {
    expect(KNOWN_RELEASES).toEqual(
      expect.arrayContaining([...fault.affected.flatMap((one) => one.split(' - ')), ...fault.fixedIn]),
    );
    expect(fault.fixedIn.filter((one) => isAffected(fault, one))).toEqual([]);
  }
  const items = KNOWN_RELEASES.flatMap((one) =>
    (['peer', 'orderer'] as const).flatMap((role) => advisoryOf(one, role)?.items ?? []),
  );
  expect(items.filter(({ fixedIn }) => !KNOWN_RELEASES.includes(fixedIn))).toEqual([]);
});
