import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { render } from '#trace/texts/render.ts';
import { CAUSE_ENTRIES } from './catalogue.ts';
import { explainText } from './explanation.ts';
import { findCause } from './findCause.ts';
import { isAffected } from './releases.ts';

const WAL = readFileSync('test/vectors/reported-faults/wal-entry-limit/error.txt', 'utf8');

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
