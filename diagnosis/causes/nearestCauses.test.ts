import { expect, it } from 'vitest';
import { explainText } from './explanation.ts';
import { nearestCauses } from './nearestCauses.ts';

it('lists similar errors for an unknown error, separately from its causes', () => {
  const { causes, nearest } = explainText('Error: wallet holds no identity called ann');
  expect(causes).toEqual([]);
  expect(nearest[0]?.id).toBe('wallet_identity_missing');
});

it.each(['no Raft leader', 'the asset asset7 does not exist', 'what is for lunch today'])(
  'offers no similar error for “%s”',
  (text) => {
    expect(explainText(text).nearest).toEqual([]);
  },
);

it('never suggests a remedy that destroys data based on similar words alone', () => {
  expect(explainText('files of the ledger are damaged').nearest.map(({ id }) => id)).not.toContain(
    'ledger_files_damaged',
  );
});

it('compares the last 300 lines without stack frames, and lists at most three errors', () => {
  const line = 'wallet holds no identity called ann';
  expect(nearestCauses(line + '\n'.repeat(299))).not.toEqual([]);
  expect(nearestCauses(line + '\n'.repeat(300))).toEqual([]);
  expect(nearestCauses(`  at ${line}`)).toEqual([]);
  const ids = nearestCauses(`${line}\nno Raft leader\ntoo many open files\nno space left on device`).map(
    ({ id }) => id,
  );
  expect(ids.toSorted()).toEqual(['disk_full', 'no_raft_leader', 'too_many_open_files']);
});

it('needs two shared words, and ignores their endings', () => {
  expect(nearestCauses('wallet')).toEqual([]);
  expect(nearestCauses('wallets identification')[0]?.id).toBe('wallet_identity_missing');
});
