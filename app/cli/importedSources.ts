import { sep } from 'node:path';
import { terminalText, terminalTexts } from '#base/terminalText.ts';
import type { ImportResult } from '#collector/importAll.ts';
import type { FileReport, LogOutline } from '#collector/report/fileReport.ts';
import { linesOfReports, markOf } from './fileReports.ts';
import { tableRows } from './textTable.ts';
import { beside } from './wrapText.ts';

type Sources = Pick<ImportResult, 'reports' | 'blockReports'>;

const HEADINGS = ['  LOG', 'NODE', 'LINES', 'LEVEL', 'FROM (UTC)', 'TO'];

const asText = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join('');

/** Everything that an import has learnt about each source. */
export const sourceDetails = ({ reports, blockReports }: Sources): string =>
  asText([...blockReports.map((text) => `✔ ${terminalText(text)}`), ...linesOfReports(reports).read]);

/** One row for each source. A log has further lines only if some of its lines were lost, or if the user must act. */
export function sourceTable(unsafe: Sources, width: number): string {
  const read = terminalTexts(unsafe.reports.filter(({ isRead }) => isRead));
  const folder = commonFolder(read.map(({ file }) => file));
  const nameOf = ({ file }: FileReport) => file.slice(folder.length);
  const sentence = (mark: string, text: string) => beside(mark, text, width);

  const logs = read.flatMap((report) => (report.outline ? [{ report, outline: report.outline }] : []));
  const counts = [HEADINGS[2]!, ...logs.map(({ report }) => (report.lines ?? 0).toLocaleString('en'))];
  const digits = Math.max(...counts.map(({ length }) => length));
  const [headings = '', ...rows] = tableRows(
    [
      HEADINGS,
      ...logs.map(({ report, outline }) => [
        `${markOf(report)} ${nameOf(report)}`,
        nodesOf(outline),
        '',
        outline.level ?? '-',
        ...periodOf(outline),
      ]),
    ].map((cells, n) => cells.with(2, counts[n]!.padStart(digits))),
    width,
  );
  const unknown = read.filter(({ unrecognised }) => unrecognised !== undefined).length;
  const lines = [
    ...(logs.length > 0 ? [headings] : []),
    ...logs.flatMap(({ outline }, n) => [rows[n]!].concat(outline.cautions.map((one) => sentence('    ', one)))),
    ...read.flatMap((one) => (one.outline ? [] : sentence(`${markOf(one)} `, `${nameOf(one)}: ${one.summary}`))),
    ...unsafe.blockReports.map((text) => sentence('✔ ', terminalText(text))),
    ...(unknown === 0
      ? []
      : [`  ${unknown === 1 ? '1 log has' : `${unknown} logs have`} further warnings. --verbose shows them.`]),
  ];
  return lines.length === 0 ? '' : `\n${asText(lines)}`;
}

function commonFolder([first = '', ...others]: readonly string[]): string {
  let folder = first.slice(0, first.lastIndexOf(sep) + 1);
  for (const other of others) {
    while (!other.startsWith(folder)) {
      folder = folder.slice(0, folder.slice(0, -1).lastIndexOf(sep) + 1);
    }
  }
  return folder;
}

const nodesOf = ({ nodes }: LogOutline): string =>
  nodes.length > 1 ? `${nodes.length} nodes` : (nodes[0] ?? 'unnamed (see --nodes)');

/** The end has a date only if it is on another day. */
function periodOf({ from, to }: LogOutline): string[] {
  const [first, last] = [from, to].map((time) => time.slice(0, 19).replace('T', ' ')) as [string, string];
  return [first, last.startsWith(first.slice(0, 10)) ? last.slice(11) : last];
}
