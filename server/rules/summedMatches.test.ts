import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { type LedgerTransaction, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { RuleList } from './schemas.ts';

/** @param read the version of the key that the transaction read. Without it, the write is blind. */
const lot = (key: string, price: number, read?: string | null, more: Partial<LedgerTransaction> = {}) => ({
  ...(read !== undefined && { reads: { [key]: read } }),
  writes: { [key]: { price } },
  ...more,
});
const LATER = { ms: 10 * DAY_MS };
const FROM = at(9 * DAY_MS);

/** The outcomes of a rule on more than 100 in a day, by default and with `everyWrite`. */
async function outcomes(ledger: readonly LedgerTransaction[], from?: string) {
  const threshold = { sum: 'write.price', moreThan: 100, within: '1d', per: 'client' } as const;
  const rule = { search: '', severity: 'info', ...(from && { from }) } as const;
  const rules = [
    { ...rule, name: 'once', threshold },
    { ...rule, name: 'every', threshold: { ...threshold, everyWrite: true } },
  ];
  const server = await testServer({ rules }, ledgerWithContents(ledger));
  onTestFinished(() => server.stop());
  // An export waits for the whole ledger, so no later answer depends on the speed of the machine.
  await (await server.get('/api/v1/state.csv?chaincode=basic')).text();
  return (await expectAnswer(await server.get('/api/v1/rules'), RuleList)).items.map(({ outcome }) => outcome!);
}

it.each<[string, LedgerTransaction[], once: string[], every: string[], from?: string]>([
  ['a price that later writes repeat', [lot('a', 60, null), lot('a', 60, '1:0'), lot('a', 60, '2:0')], [], ['180']],
  ['two records', [lot('a', 60, null), lot('a', 60, '1:0'), lot('b', 60, null)], ['120'], ['180']],
  ['a number that grows', [lot('a', 60, null), lot('a', 90, '1:0')], [], ['150']],
  [
    'a number that is lowered afterwards',
    [lot('a', 60, null), lot('a', 120, '1:0'), lot('a', 1, '2:0')],
    ['120'],
    ['181'],
  ],
  [
    'a repeat by another client',
    [lot('a', 200, null), lot('a', 200, '1:0', { msp: 'Org2MSP' })],
    ['200'],
    ['200', '200'],
  ],
  ['a repeat on a later day', [lot('a', 200, null), lot('a', 200, '1:0', LATER)], ['200'], ['200', '200']],
  ['a repeat of a number from before the rule', [lot('a', 200, null), lot('a', 200, '1:0', LATER)], [], ['200'], FROM],
  [
    'a change of a number from before the rule',
    [lot('a', 200, null), lot('a', 300, '1:0', LATER)],
    ['300'],
    ['300'],
    FROM,
  ],
  [
    'a key that is deleted and written blindly',
    [lot('a', 60), { writes: { a: null } }, lot('a', 60)],
    ['120'],
    ['120'],
  ],
])('sums %s', async (_, ledger, once, every, from) => {
  const [ofOnce, ofEvery] = await outcomes(ledger, from);
  expect(ofOnce!.findings.map(({ sum, sumOnce }) => sumOnce ?? sum)).toEqual(once);
  expect(ofOnce!.omissions).toBeUndefined();
  expect(ofEvery!.findings.map(({ sum }) => sum)).toEqual(every);
});

it('counts a write whose earlier version is missing, and says so', async () => {
  const [outcome] = await outcomes([lot('a', 200, null, { missing: 'contents' }), lot('a', 200, '1:0')]);
  expect(outcome).toMatchObject({ findings: [{ sum: '200' }], omissions: [{ kind: 'earlier_record', count: 1 }] });
});
