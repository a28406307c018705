import { SECOND_MS } from '#base/timeUnits.ts';
import { english } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

export const MAX_QUESTION_MS = 30 * SECOND_MS;
/** The rows after all joins and conditions. */
export const MAX_ROWS = 2_000_000;
/** The rows of a file or a command's output. They must fit in the heap of the process, together with their JSON. */
export const MAX_EXPORTED_ROWS = 50_000;
/** The copied facts, and the intermediate tables of one question. */
export const MAX_DATABASE_MB = 512;
/** The characters of a question's SQL. SQLite needs 20 times as much memory to compile it, which no other limit covers. */
export const MAX_SQL_LENGTH = 1_000_000;
/** The fields of a table that are listed. Their names can be data, so it may have any number of them. */
export const MAX_COLUMNS = 2000;

export const LIMIT_TEXTS = defineTexts('questionLimits', {
  time: [
    'The question takes longer than {seconds} s. Join on a column with fewer repeated values, or ask about records instead of versions.',
    '该问题耗时超过 {seconds} 秒。请改用重复值更少的列进行关联，或查询记录而非版本。',
  ],
  rows: [
    'The question has more than {count} rows. Add a condition, or join on a column with fewer repeated values.',
    '该问题的行数超过 {count}。请添加条件，或改用重复值更少的列进行关联。',
  ],
  complex: [
    'The question is too complex, because its joins, conditions and columns refer to earlier joins or computed columns too often. Use fewer of them, or move conditions from the joins to the question’s own `where`.',
    '该问题过于复杂，因为其中的关联、条件和列过多地引用了前面的关联或计算列。请减少这类引用，或将关联中的条件移到问题自身的 `where` 中。',
  ],
  memory: [
    'The question needs more than {megabytes} MB. Add a condition, or use fewer chaincodes, columns or joins.',
    '该问题需要超过 {megabytes} MB 的内存。请添加条件，或减少链码、列或关联。',
  ],
});

/** A question that is wrong, or that exceeds a limit. */
export class QuestionRefusal extends Error {
  override readonly name = 'QuestionRefusal';
  readonly text: Text;

  constructor(text: Text) {
    super(english(text));
    this.text = text;
  }
}

export const tooSlow = () => new QuestionRefusal(LIMIT_TEXTS.time({ seconds: MAX_QUESTION_MS / SECOND_MS }));
export const tooLarge = () => new QuestionRefusal(LIMIT_TEXTS.memory({ megabytes: MAX_DATABASE_MB }));
