import type { ExplainedCause, ExplainedText } from '#diagnosis/causes/explanation.ts';
import { terminalText } from '#base/terminalText.ts';
import { wrapBeside } from '../terminal/wrapText.ts';

const LABEL_WIDTH = 12;
const ADVICE =
  "If this is part of a longer message, give the whole text, including the `details` of a gateway error. `ftl status LOGS` shows what the nodes' logs report.";
const INNER_ADVICE =
  "Search for these words in the logs and the source of the programs named above. `ftl status LOGS` shows what the nodes' logs report.";
const SETTING_ADVICE = 'Check the value on the node that wrote the error. `ftl settings` shows it for each node.';

/** The causes of an error for the terminal. */
export function explanationText(
  { causes, further, unexplained, context, settings, nearest, programs }: ExplainedText,
  width: number,
): string {
  const row = (label: string, text: string | null) => {
    const lines = wrapBeside(LABEL_WIDTH, terminalText(text ?? ''), width);
    return lines.map((line, n) => (n === 0 ? `  ${label}` : '').padEnd(LABEL_WIDTH) + line);
  };
  const pointers = settings.flatMap(({ name, role, default: usual }) =>
    row('Setting', `Its words point to \`${name}\` of the ${role}${usual === null ? '' : ` (default: ${usual})`}.`),
  );
  const advice = (otherwise: string) => [
    ...pointers,
    ...row('Advice', settings.length > 0 ? SETTING_ADVICE : otherwise),
  ];
  const unknown =
    context === null
      ? ['FTL does not know this error', ...row('Line', unexplained), ...advice(ADVICE)]
      : [
          'FTL does not know the innermost error',
          ...row('Error', unexplained),
          ...row('Where', context.text),
          ...advice(INNER_ADVICE),
        ];
  const rowsOf = ({ title, line, cause, remedy, alternatives, releases }: ExplainedCause) => [
    terminalText(title),
    ...row('Line', line),
    ...row('Cause', cause),
    ...row('Remedy', alternatives.length === 0 ? remedy : null),
    ...row('Releases', releases),
    ...alternatives.flatMap((one, n) => [
      '',
      ...row(n === 0 ? 'Either' : 'Or', one.cause),
      ...row('Test', one.test),
      ...row('Remedy', one.remedy),
    ]),
  ];
  const known = causes.filter(({ isContext }) => !isContext).map(rowsOf);
  const [first = [], ...others] = causes.length === 0 || unexplained !== null ? [unknown, ...known] : known;
  const writers = row('Program', programs.map(({ name }) => name).join(', '));
  // The programs end the first paragraph. An empty row begins each possible cause.
  const parts = [first.toSpliced([...first, ''].indexOf(''), 0, ...writers), ...others];
  const titles = ['further known errors', ...further.flatMap(({ title }) => row('', title))];
  return [
    [...parts, ...(further.length === 0 ? [] : [titles])].map((rows) => rows.join('\n')).join('\n\nAlso in the text: '),
    ...nearest.map((one) => rowsOf({ ...one, alternatives: [] }).join('\n')),
  ].join('\n\nA similar known error, which may not apply: ');
}
