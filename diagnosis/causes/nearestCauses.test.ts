import { expect, it } from 'vitest';
import { explainText } from './explanation.ts';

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
