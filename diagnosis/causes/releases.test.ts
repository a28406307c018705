import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isAffected } from '#trace/releases/affectedReleases.ts';
import { render } from '#trace/texts/render.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { CAUSE_ENTRIES } from './catalogue.ts';
import { explainText } from './explanation.ts';
import { findCause } from './findCause.ts';
import { defectTexts } from './releases.ts';

const WAL = readFileSync(vectorPath('reported-faults/wal-entry-limit/error.txt'), 'utf8');

it.each([
  ['v2.5.3', /^This is a known defect of Fabric 2\.5\.3,/],
  [undefined, /^If the node runs Fabric 2\.5\.0 to 2\.5\.3,/],
  ['latest', /^If /],
  ['2.4.9', /^If /],
  ['2.5.10', /^The write-ahead log or the snapshots cannot be read/],
])('reports a defect of 2.5.0 to 2.5.3 correctly for release %s', (release, words) => {
  expect(render(findCause(WAL, release)!.cause).en).toMatch(words);
});

it('rules out each defect for the releases that fix it', () => {
  const defects = CAUSE_ENTRIES.flatMap(([, { defect = [], possibleDefects = [] }]) =>
    [defect, possibleDefects].flat(),
  );
  expect(new Set(defects.flatMap((one) => one.fixedIn.map((release) => isAffected(one, release))))).toEqual(
    new Set([false]),
  );
});

it.each([
  ['2.4.1', ['cause']],
  [undefined, ['releases']],
  ['2.2.5', []],
])('mentions a defect that is only one possible cause: for release %s, in the fields %j', (release, fields) => {
  const found = findCause('no peer combination can satisfy the endorsement policy', release)!;
  expect(
    (['cause', 'releases'] as const).filter(
      (name) => found[name] !== null && render(found[name]).en.includes('defect'),
    ),
  ).toEqual(fields);
});

it('takes the release from a pasted text', () => {
  expect(explainText(`orderer:\n Version: v2.5.9\n${WAL}`).causes).toMatchObject([{ id: 'raft_storage_damaged' }]);
});

it.each([
  [['gossip/util.RandomUInt64', 'gossip/algo.pull'], 'gossip_random_panic'],
  [['core/other.Read', 'gossip/util.RandomUInt64'], 'go_runtime_error'],
])('identifies a crash in %j by the first Fabric function in its stack trace', (names, id) => {
  const stack = names.map((name) => `github.com/hyperledger/fabric/${name}(...)\n\t/a.go:1`).join('\n');
  expect(findCause(`panic: runtime error: index out of range [-1]\n\ngoroutine 1 [running]:\n${stack}`)?.id).toBe(id);
});

it.each([
  ['2.1.9', null],
  ['2.2.0', true],
  ['2.4.99', true],
  ['2.5.10', true],
  ['2.5.11', false],
  ['3.0.0', true],
  ['3.0.1', false],
  ['3.0.0-beta', null],
])('includes both ends of each range of releases: %s is %s', (release, expected) => {
  expect(isAffected({ affected: ['2.2.0 - 2.5.10', '3.0.0'], fixedIn: [] }, release)).toBe(expected);
});

it('writes all ranges of releases in the notation that is parsed', () => {
  const ranges = CAUSE_ENTRIES.flatMap(([, { defect = [], possibleDefects = [] }]) =>
    [defect, possibleDefects].flat(),
  ).flatMap(({ affected }) => affected);
  expect(ranges.filter((range) => !/^\d\.\d\.\d+(?: - \d\.\d\.\d+)?$/.test(range))).toEqual([]);
});

it('advises an upgrade only for a release that is known to be affected', () => {
  const releases = { affected: ['2.2.0 - 2.5.10', '3.0.0'], fixedIn: ['3.1.0'] };
  const [known, unknown] = [defectTexts(releases, 'v2.3.0'), defectTexts(releases)];
  expect(render(known.asPossibleReason(known.remedy)).en).toMatch(/^In Fabric 2.3.0, .*: Upgrade the node/);
  expect(render(unknown.asPossibleReason(unknown.remedy)).en).toMatch(
    /^In Fabric 2.2.0 to 2.5.10 and 3.0.0, .*: Check/,
  );
});
