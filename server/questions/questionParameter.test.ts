import { expect, it } from 'vitest';
import { parseInput } from '../http/parseInput.ts';
import { QuestionQuery } from './schemas.ts';

const from = { chaincode: 'basic', of: 'records', name: 'asset' };

it.each<[question: unknown, path: string, cause: string]>([
  ['{"from": ', 'question', 'is not valid JSON'],
  ['{“from”: {}}', 'question', 'Use straight double quotes'],
  ['{"where": [{"value": 1.000000000000000001}]}', 'question.where[0].value', 'Put it in quotes'],
  ['{"having": [{"value": 12345678901234567891}]}', 'question.having[0].value', 'Put it in quotes'],
  ['null', 'question', 'expected object'],
  [{}, 'question.from', 'is missing'],
  [{ from, wher: [] }, 'question.wher', 'Did you mean where?'],
  [{ from: { ...from, lists: 'a' } }, 'question.from.lists', 'Known: channel, chaincode, of, name, list'],
  [{ from, where: [{ column: 'a', is: 'equal' }] }, 'question.where[0].is', 'Did you mean equals?'],
  [
    { from, where: [{ any: [{ column: 'a', is: 'empty' }, { is: 'empty' }] }] },
    'question.where[0].any[1].column',
    'is missing',
  ],
  [{ from, where: [{ column: 'a', is: 'above', value: 1e30 }] }, 'question.where[0].value', 'Too big'],
  [{ from, show: [] }, 'question.show', 'Too small'],
])('names the place and the cause of the mistake in %j', (given, path, cause) => {
  const question = typeof given === 'string' ? given : JSON.stringify(given);
  expect(parseInput(QuestionQuery, { question })).toEqual({
    issues: [
      {
        path,
        message: expect.stringContaining(cause),
        translations: { 'zh-CN': expect.stringMatching(/\p{sc=Han}/u) },
      },
    ],
  });
});
