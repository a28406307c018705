import { isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';
import { decodeText, EncodingError } from '#base/decodeText.ts';
import type { RegisterKind } from '../../shared/api/types.ts';
import { commonNameOf, isDer, isPem, lineAt, readPem } from './readCertificate.ts';
import { type ItemProblem, kindOf, kindOfName, makeItem, type NewItem } from './registerItem.ts';
import { type Column, type TableColumns, tableWithHeadings, tableWithoutHeadings } from './tableColumns.ts';

export interface FileProblem {
  /** The line number, starting at 1; null if the problem concerns the whole file. */
  readonly line: number | null;
  readonly kind:
    | ItemProblem
    | 'kindMissing'
    | 'kindUnknown'
    | 'workbook'
    | 'encoding'
    | 'syntax'
    | 'alias'
    | 'nothing'
    | 'headingsUnknown'
    | 'unclosed'
    | 'certificate';
  /** The offending text of the file, or the parser's message. */
  readonly found: string;
}

export interface RegisterFile {
  /** The items, without duplicates. */
  readonly items: readonly NewItem[];
  readonly problems: readonly FileProblem[];
}

/**
 * Reads a register from CSV, YAML or JSON, and the names in certificates. Wrong lines are left out and reported. Never throws.
 * @param msp for identities without an MSP ID; empty to report them as wrong
 */
export function readRegisterFile(bytes: Uint8Array, msp = ''): RegisterFile {
  const found = new FoundItems(msp);
  if (isWorkbook(bytes)) {
    found.report(null, 'workbook');
  } else if (isDer(bytes)) {
    readCertificates([{ line: 1, der: bytes }], found);
  } else {
    try {
      readText(decodeText(bytes), found);
    } catch (error) {
      if (!(error instanceof EncodingError)) {
        throw error;
      }
      found.report(null, 'encoding', String(error.line));
    }
  }
  return found.result();
}

/** Workbooks are archives or compound files, not text. */
function isWorkbook([a, b, c, d]: Uint8Array): boolean {
  return (a === 0x50 && b === 0x4b && c === 3 && d === 4) || (a === 0xd0 && b === 0xcf && c === 0x11 && d === 0xe0);
}

function readText(text: string, found: FoundItems): void {
  if (isPem(text)) {
    readCertificates(readPem(text), found);
    return;
  }
  const enrolled = [...text.matchAll(CA_IDENTITY)];
  if (enrolled.length > 0) {
    for (const { index, 1: name = '' } of enrolled) {
      found.add(lineAt(text, index), 'identity', name);
    }
    return;
  }
  const withHeadings = tableWithHeadings(text);
  if (withHeadings === null && looksLikeYaml(text)) {
    readYaml(text, found);
    return;
  }
  const table = withHeadings ?? tableWithoutHeadings(text);
  if ('columns' in table) {
    readTable(table, found);
  } else {
    found.report(table.line, 'headingsUnknown', table.cells.join(', '));
  }
}

/** Matches a line of the output of `fabric-ca-client identity list`. */
const CA_IDENTITY = /^\s*Name: (.+?), Type: \w*, Affiliation: /gm;

/** Matches JSON, a YAML list, or a line that ends with a colon. Identities and functions in CSV contain none of these. */
const looksLikeYaml = (text: string) => /^\s*(?:#[^\r\n]*[\r\n]\s*|---\s+)*(?:[[{]|-\s|[\w-]+:\s)/.test(text);

class FoundItems {
  readonly #items = new Map<string, NewItem>();
  readonly #problems: FileProblem[] = [];
  readonly #msp: string;

  constructor(msp: string) {
    this.#msp = msp;
  }

  add(line: number, kindWord: string, text: string, note = ''): void {
    const kind = kindWord === '' ? kindOfName(text) : kindOf(kindWord);
    const name =
      kind === 'identity' && this.#msp !== '' && text !== '' && !text.includes('/') ? `${this.#msp}/${text}` : text;
    if (kind === null) {
      this.report(line, kindWord === '' ? 'kindMissing' : 'kindUnknown', kindWord === '' ? name : kindWord);
      return;
    }
    const item = makeItem(kind, name, note);
    if (typeof item === 'string') {
      this.report(line, item, name);
    } else {
      this.#items.set(`${item.kind} ${item.name}`, item);
    }
  }

  report(line: number | null, kind: FileProblem['kind'], found = ''): void {
    this.#problems.push({ line, kind, found });
  }

  result(): RegisterFile {
    if (this.#items.size + this.#problems.length === 0) {
      this.report(null, 'nothing');
    }
    return { items: [...this.#items.values()], problems: this.#problems };
  }
}

function readTable({ columns, rows }: TableColumns, found: FoundItems): void {
  for (const { line, cells, isUnclosed } of rows) {
    if (isUnclosed === true) {
      found.report(line, 'unclosed');
      continue;
    }
    if (cells[0]?.startsWith('#') === true) {
      continue;
    }
    const cell = (column: Column) => plain(cells[columns.indexOf(column)] ?? '');
    const msp = cell('msp');
    const identity = cell('identity');
    const name = identity || cell('name');
    const kind = cell('kind') || (identity === '' ? '' : 'identity');
    if (msp === '' || name.startsWith(`${msp}/`)) {
      found.add(line, kind, name, cell('note'));
    } else if (name === '' && kindOf(kind) !== 'identity' && !columns.includes('identity')) {
      found.add(line, 'organization', msp, cell('note'));
    } else {
      found.add(line, kind || 'identity', name === '' ? '' : `${msp}/${name}`, cell('note'));
    }
  }
}

/** A certificate does not contain the MSP ID. */
function readCertificates(
  certificates: readonly { readonly line: number; readonly der: Uint8Array }[],
  found: FoundItems,
): void {
  for (const { line, der } of certificates) {
    const name = commonNameOf(der);
    if (name === null) {
      found.report(line, 'certificate');
    } else {
      found.add(line, 'identity', name);
    }
  }
}

/** Removes the apostrophe that spreadsheets put before text that begins like a formula. */
const plain = (cell: string) => (/^'[=+\-@\t\r\n＝＋－＠]/.test(cell) ? cell.slice(1) : cell);

/** Returns a string, number or boolean as text, and an empty text for any other node. */
function wordOf(node: unknown): string {
  const value = isScalar(node) ? node.value : null;
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}

/** A list of items or names, or such lists by kind: `identities: [Org1MSP/ann]`. */
function readYaml(text: string, found: FoundItems): void {
  const lines = new LineCounter();
  const document = parseDocument(text.replace(/^\uFEFF/, ''), { lineCounter: lines, prettyErrors: false });
  const [error] = document.errors;
  if (error !== undefined) {
    found.report(lines.linePos(error.pos[0]).line, 'syntax', error.message);
    return;
  }
  const lineOf = (node: unknown) =>
    lines.linePos((node as { readonly range?: readonly number[] }).range?.[0] ?? 0).line;
  const readList = (node: unknown, kind: RegisterKind | '', chaincode = ''): void => {
    if (isAlias(node)) {
      found.report(lineOf(node), 'alias');
    } else if (isSeq(node)) {
      for (const one of node.items) {
        readList(one, kind, chaincode);
      }
    } else if (isScalar(node)) {
      found.add(lineOf(node), kind, chaincode + wordOf(node));
    } else if (isMap(node) && node.has('credentials')) {
      // An identity in a wallet of Fabric's SDKs.
      const [certificate] = readPem(wordOf(node.getIn(['credentials', 'certificate'], true)));
      const name = certificate === undefined ? null : commonNameOf(certificate.der);
      found.add(lineOf(node), 'identity', [wordOf(node.get('mspId', true)), name ?? ''].filter(Boolean).join('/'));
    } else if (isMap(node) && node.has('name')) {
      const get = (key: string) => wordOf(node.get(key, true));
      found.add(lineOf(node), get('kind') || kind, chaincode + get('name'), get('note'));
    } else if (isMap(node)) {
      for (const { key, value } of node.items) {
        const name = wordOf(key);
        const own = kindOf(name);
        if (kind === 'function') {
          readList(value, kind, `${name}.`);
        } else if (own !== null) {
          readList(value, own);
        } else if (name === 'items') {
          readList(value, '');
        } else if (kind === '' && !IGNORED.has(name)) {
          found.report(lineOf(key), 'kindUnknown', name);
        }
      }
    }
  };
  readList(document.contents, '');
}

/** Other fields of the API's response. */
const IGNORED: ReadonlySet<string> = new Set(['mayChange', 'needsName', 'unregistered', 'unidentified']);
