import { expect, it } from 'vitest';
import { figureText } from '#trace/texts/figureText.ts';
import { english, render } from '#trace/texts/render.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { accountLabel } from '../names/accountLabel.ts';
import { OMISSION_KINDS } from '../tables/omission.ts';
import { type Basis, cannotTell, hasCertainFigures } from './certainty.ts';
import { periodText } from './periodText.ts';
import { withShortNames } from './shortNames.ts';
import { unmappedTexts } from './unmappedText.ts';

const ENDED = { by: 'clients', lastBlockAt: '2027-01-31T12:00:00Z' } as const;
const figures = (answer: Basis) => ['0', '2,900'].map((one) => english(figureText(one, hasCertainFigures(answer))));
const long = (middle: string) => `${'a'.repeat(1500)}${middle}${'z'.repeat(1500)}`;
const day = (iso: string) => iso.slice(0, 10);

it('gives a sound answer no caveat, even if its period has no blocks or has not ended', () => {
  for (const period of [
    {},
    { firstBlock: 5, lastBlock: 4, dating: { by: 'nodes' } },
    { firstBlock: 5, lastBlock: 5, dating: ENDED },
  ] as const) {
    expect(cannotTell({ ...period, omissions: [] })).toBeNull();
    expect(figures({ ...period, omissions: [] })).toEqual(['0', '2,900']);
  }
});

it.each(OMISSION_KINDS)('cannot tell from an empty answer with the omission %s', (kind) => {
  const { en, zh } = render(cannotTell({ omissions: [{ kind }] })!);
  expect(en).toMatch(/^Cannot tell, because \w.+\.$/);
  expect(zh).toMatch(/^无法判断，因为.+。$/);
});

it('gives each reason once, and does not take a period after the last block for empty', () => {
  const omissions = [{ kind: 'unmatched' }, { kind: 'unmapped' }] as const;
  expect(english(cannotTell({ firstBlock: 6, lastBlock: 5, dating: ENDED, omissions: [...omissions] })!)).toBe(
    'Cannot tell, because the collected ledger ends before this period; the mapping does not explain all transactions.',
  );
});

it('marks figures that rest on missing blocks, but not those of a list that was cut', () => {
  expect(figures({ omissions: [{ kind: 'retention', count: 3 }] })).toEqual(['unknown', '2,900?']);
  expect(figures({ firstBlock: 6, lastBlock: 5, dating: ENDED, omissions: [] })).toEqual(['unknown', '2,900?']);
  expect(figures({ omissions: [{ kind: 'limit', count: 3 }] })).toEqual(['0', '2,900']);
});

it('says which blocks a period has, whose clocks chose them, and where the ledger ends', () => {
  expect(english(periodText({ firstBlock: 0, lastBlock: 9 }, day))).toBe('blocks 0 to 9');
  expect(english(periodText({ firstBlock: 9, lastBlock: 9, dating: { by: 'nodes' } }, day))).toBe(
    'block 9, by the nodes’ clocks',
  );
  expect(english(periodText({ firstBlock: 10, lastBlock: 9, dating: ENDED }, day))).toBe(
    'no collected blocks, by the clients’ clocks; the collected ledger ends at 2027-01-31',
  );
});

it('says why the ledger contradicts a guess, and what to do', () => {
  const rejected = [
    { name: 'erc-20', reason: 'writes', rule: 'balance-unused', explained: 1, transactions: 40 },
  ] as const;
  expect(unmappedTexts([{ channel: 'trade', chaincode: 'lots', rejected }]).map(english)).toEqual([
    expect.stringMatching(
      /^FTL cannot read the assets of lots on trade\. .* erc-20, .* only 1 of the 40 .*“balance-unused”/,
    ),
    expect.stringContaining('add a mapping'),
  ]);
  expect(unmappedTexts([])).toEqual([]);
});

it('keeps long names apart that differ only in the middle, or that copy a short form', () => {
  const names = [long('1'), long('2'), shortName(long('1'))].map((name) => shortName(name));
  expect(new Set(names).size).toBe(3);
  expect(names[0]).toMatch(/^a{16}…z{6}#[\da-f]{6}$/);
  expect(shortName(`${'f'.repeat(64)}.12`)).toBe(`${'f'.repeat(64)}.12`);
  expect(shortName(`a${'😀'.repeat(100)}a`).isWellFormed()).toBe(true);
});

it("bounds the accounts and assets of an answer, and keeps a client's organisation", () => {
  const [name, short] = [long('1'), shortName(long('1'))];
  const from = { id: name, name: null, identity: null };
  const to = { id: 'x509::…', name, identity: `Org1MSP/${name}` };
  const [shown] = withShortNames([{ from, to, asset: name }]);
  expect([accountLabel(shown.from), accountLabel(shown.to), shown.asset]).toEqual([
    `"${short}"`,
    `${short} (Org1MSP)`,
    short,
  ]);
  expect(from.id).toBe(name);
});
