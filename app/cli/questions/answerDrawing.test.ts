import { expect, it } from 'vitest';
import { NO_CERTIFICATES } from '#ledger/names/withNames.ts';
import { queryTables } from '#server/questions/routes.ts';
import { QuestionAnswer } from '#server/questions/schemas.ts';
import { drawAnswer } from './answerDrawing.ts';

it('marks unknown cells and partial totals, keeps all digits, and escapes control characters', () => {
  const example = QuestionAnswer.parse(queryTables.answer.example);
  const long = '9'.repeat(90);
  const drawn = drawAnswer(
    {
      ...example,
      sentence: { ...example.sentence, message: 'List \u001B[2J.' },
      rows: [{ cells: ['a\u001B[2J\nb', long], partial: [1] }, { cells: ['c', null] }],
    },
    NO_CERTIFICATES,
  );
  expect(drawn).not.toContain('\u001B');
  expect(drawn).toContain(String.raw`a\x1b[2J\nb  ${long} (partial)`);
  expect(drawn).toMatch(/^c +\(unknown\)$/m);
});
