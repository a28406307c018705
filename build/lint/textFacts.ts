/** The names of variables and fields that hold a `Text`. `cause` is left out, because entries of the catalogue have IDs too. */
const TEXT = /(?:^|\.)(?:text|\w+Text|title|headline|sentence|remedy|hint)[!?]?$/;
/** A call such as `TEXTS.down({ node })`. */
const WRITTEN = /^[A-Z][A-Z_]+(?:\.\w+|\[[^\]]+\])\(.*\)$/s;
const RENDERED = /^(?:english|renderIn)\(.*\)$/s;

const ADVICE = 'Decide on a typed field, or attach a rule to the template (trace/texts/templateRules.ts).';

/** Why code may not read this member; null if it may. @param object the source text of the member's object */
export function textMemberProblem(object: string, member: string): string | null {
  const isPart = (member === 'id' || member === 'values') && (TEXT.test(object) || WRITTEN.test(object));
  const isSearch = /^(?:includes|startsWith|endsWith|match)$/.test(member) && RENDERED.test(object);
  return isPart || isSearch ? `${object}.${member} depends on the wording of a text. ${ADVICE}` : null;
}

/** Why code may not compare these operands, which are source texts; null if it may. */
export const textComparisonProblem = (operator: string, ...operands: readonly string[]): string | null =>
  /^[!=]==$/.test(operator) && operands.some((one) => RENDERED.test(one))
    ? `This compares the words of a text. ${ADVICE}`
    : null;

/** Why code may not import this name from `mapValues.ts`; null if it may. */
export const textImportProblem = (name: string): string | null =>
  name === 'isText' || name === 'valuesIn' ? `${name} takes a text apart. ${ADVICE}` : null;
