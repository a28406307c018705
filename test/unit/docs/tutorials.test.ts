import { describe, expect, it } from 'vitest';
import { translatedWordings } from '../../manual/wordings.ts';
import { codeBlocks } from './codeBlocks.ts';
import { tutorialSteps } from './tutorialSteps.ts';

/** A tutorial leaves out the arrow before a label, and the details in brackets after it. */
const bare = (wording: string): string => wording.replaceAll(/^← | ?[(（].*[)）]$/g, '');
const WORDINGS = translatedWordings().map(([english, chinese]) => [bare(english), bare(chinese)] as const);
/** A wording such as "{count} of {total}" would match almost any label. */
const MIN_LETTERS = 4;

/** The product's Chinese texts for an English label, with the label's values in their placeholders. */
function translationsOf(label: string): readonly string[] {
  // The sources have the singular of a text after its translation, so it is found by its plural.
  const sought = label.startsWith('1 ') ? `${label}s` : label;
  return WORDINGS.flatMap(([english, chinese]) => {
    const parts = english.split(/\{(\w+)\}/);
    const fixed = parts.filter((_, index) => index % 2 === 0);
    if (fixed.join('').length < MIN_LETTERS || !fixed.every((part) => sought.includes(part))) {
      return [];
    }
    const values = new RegExp(`^${fixed.map((part) => RegExp.escape(part)).join(String.raw`(\S+)`)}$`).exec(sought);
    const valueOf = (_: string, name: string) => values?.[(parts.indexOf(name) + 1) / 2] ?? '';
    return values === null ? [] : [chinese.replaceAll(/\{(\w+)\}/g, valueOf)];
  });
}

/** The parts of paths such as `Ledger → Assets`. The chaincode `token` has the same name in each language. */
const namesIn = (labels: readonly string[]): string[] =>
  labels.flatMap((label) => label.split(' → ')).filter((name) => name !== 'token');

const codeOf = (page: string) => [
  tutorialSteps(page).map(({ code }) => code.toSorted()),
  codeBlocks(page).map(({ text }) => text),
];

// test/browser/tutorials.test.ts follows the English tutorials, so a twin that names the same things holds too.
describe.each(['docs/tutorial', 'docs/audit/tutorial'])('the Chinese twin of %s.md', (name) => {
  const [english, chinese] = [`${name}.md`, `${name}.zh-CN.md`];

  it('has the same commands and code in each step', () => {
    expect(codeOf(chinese)).toEqual(codeOf(english));
  });

  it("has the product's translations of the same labels in each step", () => {
    const twins = tutorialSteps(chinese).map(({ labels }) => namesIn(labels));
    const expected = tutorialSteps(english).map(({ labels }, step) =>
      namesIn(labels).map((label) => {
        const translations = translationsOf(label);
        return twins[step]?.find((one) => translations.includes(one)) ?? `${label}: one of [${translations.join()}]`;
      }),
    );
    expect(twins.map((labels) => labels.toSorted())).toEqual(expected.map((labels) => labels.toSorted()));
  });
});
