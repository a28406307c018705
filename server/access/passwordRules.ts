import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('passwordRules', {
  tooShort: ['must have at least {count} characters', '至少需要 {count} 个字符'],
  tooLong: ['must have at most {count} characters', '最多 {count} 个字符'],
  tooEasy: [
    'is too easy to guess: it is common, or based on the account name or a simple pattern',
    '太容易猜到：它很常见，或由用户名或规律的字符组成',
  ],
});

export const SHORTEST_PASSWORD = 12;
export const LONGEST_PASSWORD = 256;
/** A password is too easy if it takes fewer guesses than this to find (decimal logarithm). */
const EASY = 8;

/** Words that an attacker would try first for this product. */
const OWN_WORDS = ['ftl', 'fabric', 'hyperledger', 'blockchain'];

/** Returns why a password cannot be used, as the end of a sentence; null if it can. There are no rules about kinds of characters. */
export async function passwordProblem(password: string, name: string): Promise<Text | null> {
  const { length } = Array.from(password);
  if (length < SHORTEST_PASSWORD) {
    return TEXTS.tooShort({ count: SHORTEST_PASSWORD });
  }
  if (length > LONGEST_PASSWORD) {
    return TEXTS.tooLong({ count: LONGEST_PASSWORD });
  }
  return (await guessesLog10(password, name)) < EASY ? TEXTS.tooEasy() : null;
}

async function guessesLog10(password: string, name: string): Promise<number> {
  // The library is loaded on demand, because its dictionaries are large and hardly any process needs them.
  const [{ ZxcvbnFactory }, { adjacencyGraphs, dictionary }] = await Promise.all([
    import('@zxcvbn-ts/core'),
    import('@zxcvbn-ts/language-common'),
  ]);
  const estimator = new ZxcvbnFactory({ graphs: adjacencyGraphs, dictionary });
  return estimator.check(password.slice(0, 64), [name, ...name.split(/[._@+-]/), ...OWN_WORDS]).guessesLog10;
}
