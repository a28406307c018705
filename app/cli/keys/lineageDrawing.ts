import { appendTo } from '#base/getOrMake.ts';
import { terminalText } from '#base/terminalText.ts';
import type {
  ConnectedGroup,
  Direction,
  Lineage,
  LineageLink,
  LineageRecord,
  LinkingField,
  RecallList,
} from '#ledger/lineage/answers.ts';
import { idAtEnd, recordId } from '#ledger/lineage/recordIds.ts';
import { ruleTitle } from '#ledger/lineage/ruleTexts.ts';
import {
  guessedDescent,
  guessesIn,
  initialText,
  isInColumn,
  type RoleColumn,
  roleColumns,
  usedText,
} from '#ledger/lineage/guesses.ts';
import { CONNECTED_CUT, meaningText, reasonText } from '#ledger/lineage/lineageText.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { namedKeyLabel, withNames } from '#ledger/names/withNames.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { groupLine } from '#server/lineage/connectedLists.ts';
import { textTable } from '../terminal/textTable.ts';

/** A deeper record is indented no further, so that a long chain stays on the screen. */
const MAX_INDENT = 60;
const SHOWN_REFERENCES = 5;
const SHOWN_OF_CLOSED_GROUP = 10;

const table = (rows: readonly (readonly string[])[]): string => textTable(rows.map((row) => row.map(terminalText)));

/** The quantities and holders of some records, as columns. A guess is under the name of its field. */
function roleTable(records: readonly LineageRecord[], names: AccountNames) {
  const existing = records.filter(({ exists }) => exists);
  const columns = (['quantity', 'holder'] as const).flatMap((role) => roleColumns(existing, role));
  const cell = (record: LineageRecord, column: RoleColumn): string => {
    if (!record.exists || !isInColumn(record, column)) {
      return '';
    }
    return column.role === 'holder'
      ? withNames(record.holder!.account.id, names)
      : formatDecimal(record.quantity!.amount);
  };
  return {
    headings: columns.map(({ role, field }) => (field === null ? role : `value.${field}`)),
    cells: (record: LineageRecord | null) => columns.map((column) => (record ? cell(record, column) : '')),
  };
}

/** Says how to confirm each guess. */
function guessLine(records: readonly LineageRecord[]): string {
  const guesses = guessesIn(records.filter(({ exists }) => exists));
  const flags = guesses.map(({ role, field }) => `--${role}-field ${shellWord(field)}`).join(' ');
  const roles = [...new Set(guesses.map(({ role }) => role))].join(' and ');
  return flags && `To confirm FTL's guess of the ${roles}, add ${terminalText(flags)}\n`;
}

/** Says how to confirm the fields that FTL takes for descent. */
function descentLine(guessed: readonly LinkingField[]): string {
  const flags = guessed.map(
    ({ id, meaning }) => `--${meaning === 'madeFrom' ? 'input' : 'output'}-field ${shellWord(id)}`,
  );
  return flags.length === 0 ? '' : `The descent is FTL's guess. To confirm it, add ${terminalText(flags.join(' '))}\n`;
}

const shellWord = (text: string): string =>
  /^[\w.:/-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;

const deletedMark = ({ exists, life }: LineageRecord): string =>
  exists ? '' : life?.isOverwritten === true ? ' (overwritten)' : ' (deleted)';

/** A record that several paths reach has its branch only once, at its shortest path. */
export function drawLineage(graph: Lineage, direction: Direction, names: AccountNames): string {
  const start = graph.record!;
  const items = new Map(graph[direction].map((item) => [recordId(item), item]));
  const [near, far] = direction === 'madeFrom' ? (['to', 'from'] as const) : (['from', 'to'] as const);
  const branches = new Map<string, LineageLink[]>();
  graph.links.forEach((link) => appendTo(branches, idAtEnd(link, near), link));
  const label = (key: string) => namedKeyLabel(key, names);
  const roles = roleTable([start, ...items.values()], names);
  const guessed = guessedDescent(graph.links, graph.linkingFields);
  const rows = [
    [
      `${guessed.length > 0 ? 'probably ' : ''}${meaningText(direction).en}`,
      'used',
      'at creation',
      ...roles.headings,
      'step',
      'field',
      'transaction',
    ],
    [label(start.key) + deletedMark(start), '', initialText(start), ...roles.cells(start)],
  ];
  const below = (id: string, indent: string) =>
    (branches.get(id) ?? []).map((link, n, all) => ({ link, indent, isLast: n === all.length - 1 })).toReversed();
  const drawn = new Set([recordId(start)]);
  for (const open = below(recordId(start), ''); open.length > 0; ) {
    const { link, indent, isLast } = open.pop()!;
    const id = idAtEnd(link, far);
    const item = items.get(id);
    const isOwn = item !== undefined && idAtEnd(item.link, near) === idAtEnd(link, near) && !drawn.has(id);
    const more = isOwn ? (graph.continues.includes(link[far]) ? ' …' : '') : ' (again)';
    rows.push([
      `${indent}${isLast ? '└─' : '├─'} ${label(link[far])}${isOwn ? deletedMark(item) : ''}${more}`,
      link.quantity ? usedText(link.quantity.amount, link) : '',
      isOwn ? initialText(item) : '',
      ...roles.cells(isOwn ? item : null),
      link.step === null ? '' : label(link.step),
      link.place,
      `${link.txId.slice(0, 8)}${link.isRead === false ? ' (not read)' : ''}`,
    ]);
    if (isOwn) {
      drawn.add(id);
      open.push(...below(id, indent.length < MAX_INDENT ? indent + (isLast ? '   ' : '│  ') : indent));
    }
  }
  const references = graph.references.filter(({ namedBy }) => namedBy === start.key).map(({ named }) => label(named));
  const shown = [...references.slice(0, SHOWN_REFERENCES), ...(references.length > SHOWN_REFERENCES ? ['…'] : [])];
  return [
    items.size > 0
      ? table(rows)
      : `No record was found that ${terminalText(label(start.key))} ${verbOf(direction)}. --recall lists all connected records.\n`,
    shown.length > 0 ? `Refers to: ${terminalText(shown.join(', '))}\n` : '',
    descentLine(guessed),
    items.size > 0 ? guessLine([start, ...items.values()]) : '',
  ].join('');
}

const verbOf = (direction: Direction): string => (direction === 'madeFrom' ? 'was made from' : 'went into');

/** @param opensAll whether to list the records of all groups, and not only of those that a user has added to the recall */
export function drawRecallList(list: RecallList, names: AccountNames, opensAll: boolean): string {
  const { record, items, deleted, overwritten, omissions, connected } = list;
  const guessed = guessedDescent(
    items.map(({ link }) => link),
    list.linkingFields,
  );
  const ended = `${deleted - overwritten} deleted${overwritten > 0 ? `, ${overwritten} overwritten` : ''}`;
  const roles = roleTable(items, names);
  const rows = items.map((item) => [
    namedKeyLabel(item.key, names),
    item.kind,
    String(item.depth),
    ...roles.cells(item),
    item.last.signer ?? '',
  ]);
  const own = roleTable([record!], names);
  const facts = own
    .cells(record)
    .map((cell, n) => `${own.headings[n]} ${cell}`)
    .join(', ');
  const start = terminalText(`${namedKeyLabel(record!.key, names)}${deletedMark(record!)}${facts && `: ${facts}`}`);
  const isOpen = ({ settled }: ConnectedGroup) => opensAll || settled === 'recalled';
  const { groups, hasMoreSteps, isCut } = connected;
  return [
    `${start}\n${guessed.length > 0 ? 'Probable descendants' : 'Descendants'}: ${omissions.some(({ kind }) => kind === 'limit') ? 'at least ' : ''}${items.length} existing, ${ended}\n`,
    items.length > 0 ? table([['key', 'kind', 'depth', ...roles.headings, 'last signer'], ...rows]) : '',
    ...groups.map((group) => drawGroup(group, names, isOpen(group))),
    groups.length > 0 ? '\n' : '',
    groups.some(({ settled, step }) => settled === null && step === 1)
      ? 'Settle a group with --include-group or --exclude-group.\n'
      : '',
    hasMoreSteps ? `Further records are connected. Add --steps ${groups.at(-1)!.step + 1} to list them.\n` : '',
    isCut ? `${CONNECTED_CUT.en}\n` : '',
    descentLine(guessed),
    guessLine([record!, ...items, ...groups.filter(isOpen).flatMap(({ records }) => records)]),
  ].join('');
}

function drawGroup(group: ConnectedGroup, names: AccountNames, isOpen: boolean): string {
  const { id, step, count, records } = group;
  const label = (record: LineageRecord) => namedKeyLabel(record.key, names) + deletedMark(record);
  const heading = `\n${terminalText(`${groupLine(group)} [${step > 1 ? `step ${step}` : id}]`)}\n`;
  if (!isOpen) {
    const keys = records.slice(0, SHOWN_OF_CLOSED_GROUP).map(label);
    return `${heading}  ${terminalText(keys.join(', '))}${count > keys.length ? ', …' : ''}\n`;
  }
  const roles = roleTable(records, names);
  const rows = records.map((one) => [
    label(one),
    ...roles.cells(one),
    namedKeyLabel(one.via, names),
    one.txId.slice(0, 8),
  ]);
  const more = count > records.length ? '… Use --csv or --json with --steps for all records.\n' : '';
  return heading + table([['key', ...roles.headings, 'connected with', 'transaction'], ...rows]) + more;
}

export const drawFields = (fields: readonly LinkingField[]): string =>
  fields.length === 0
    ? 'No value of this chaincode names another of its records.\n'
    : table([
        ['field', 'names', 'links', 'meaning', 'rule', 'because'],
        ...fields.map(({ id, namedKinds, count, meaning, reason, rule }) => [
          id,
          namedKinds.join(', '),
          String(count),
          meaningText(meaning).en,
          ruleTitle(rule).en,
          reasonText(reason).en,
        ]),
      ]);
