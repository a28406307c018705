import { type CsvRow, DELIMITERS, readCsv } from '#base/readCsv.ts';
import { kindOf, kindOfName } from './registerItem.ts';

/** Headings of the columns, in lower case and without spaces, hyphens and the like. */
const HEADINGS = {
  kind: ['kind', 'type', 'art', 'typ', '类型'],
  msp: ['msp', 'mspid', 'mspname', 'org', 'orgid', 'organization', 'organisation', 'organizationid', '组织', '组织id'],
  // Every value in a column with one of these headings is an identity.
  identity: [
    'identity',
    'identityname',
    'commonname',
    'cn',
    'subject',
    'user',
    'username',
    'userid',
    'enrollmentid',
    'enrolmentid',
    'person',
    'participant',
    'client',
    'benutzer',
    'benutzername',
    'teilnehmer',
    'mitarbeiter',
    '身份',
    '用户',
    '用户名',
    '姓名',
    '通用名称',
  ],
  name: ['name', 'id', '名称'],
  note: ['note', 'notes', 'comment', 'remark', 'remarks', 'notiz', 'bemerkung', 'kommentar', '备注'],
} as const;
export type Column = keyof typeof HEADINGS;

export interface TableColumns {
  /** Null for columns that a register does not need. */
  readonly columns: readonly (Column | null)[];
  /** Without titles and headings. */
  readonly rows: readonly CsvRow[];
}

/** Exports have titles, times and filters above the headings. */
const MAX_TITLE_ROWS = 20;

/** Finds the table below the first row whose cells are known headings; null if there is none. */
export function tableWithHeadings(text: string): TableColumns | null {
  for (const delimiter of DELIMITERS) {
    const rows = readCsv(text, delimiter);
    const at = rows.slice(0, MAX_TITLE_ROWS).findIndex(({ cells }, n) => isHeading(cells, rows[n + 1]?.cells));
    if (at !== -1) {
      return { columns: rows[at]!.cells.map(columnOf), rows: rows.slice(at + 1) };
    }
  }
  return null;
}

/** Infers the meaning of the columns from their content. Returns the first row if it contains unknown headings. */
export function tableWithoutHeadings(text: string): TableColumns | CsvRow {
  const rows = readCsv(text).filter(({ cells }) => cells[0]?.startsWith('#') !== true);
  const firstCells = rows.map(({ cells: [cell = ''] }) => cell);
  const [first] = rows;
  if (first === undefined || first.cells.length === 1) {
    return { columns: ['name', 'note'], rows };
  }
  if (firstCells.slice(0, 2).every((cell) => kindOf(cell) !== null)) {
    return { columns: ['kind', 'name', 'note'], rows };
  }
  if (kindOfName(firstCells[0]!) === null && rows.length > 1) {
    return first;
  }
  // If an organisation appears in several rows, its column is followed by a column with the names of its members.
  const organizations = firstCells.filter((cell) => kindOfName(cell) === 'organization');
  const isRepeated = new Set(organizations).size < organizations.length;
  return { columns: isRepeated ? ['msp', 'identity', 'note'] : ['name', 'note'], rows };
}

function isHeading(cells: readonly string[], next: readonly string[] | undefined): boolean {
  const columns = cells.map(columnOf);
  const isKnown = columns.every((column, n) => column !== null || cells[n] === '');
  const hasNames = columns.includes('name') || columns.includes('identity');
  return (
    // A table without names is a list of organisations, unless an unknown column may contain the names.
    (isKnown ? hasNames || columns.includes('msp') : hasNames && next !== undefined) &&
    // Rows such as `identity,ann` also begin with a known word, so a cell that repeats in the next row is not a heading.
    cells.every((cell, n) => kindOfName(cell) === null && (cell === '' || cell !== next?.[n]))
  );
}

function columnOf(heading: string): Column | null {
  const word = heading.toLowerCase().replaceAll(/[\s_\-.*]/g, '');
  return (
    (Object.keys(HEADINGS) as Column[]).find((column) => (HEADINGS[column] as readonly string[]).includes(word)) ?? null
  );
}
