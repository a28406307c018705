import type { Cell, SettingChangeList, SettingsTable } from '#server/settings/schemas.ts';
import { nameOf } from '#trace/findings/wording.ts';
import { secondOf } from '../terminal/secondOf.ts';
import { textTable } from '../terminal/textTable.ts';

type Group = SettingsTable['groups'][number];

const WITHOUT_VALUE: Partial<Record<Cell['origin'], string>> = {
  unset: 'not set',
  unknown: 'unknown',
  varies: 'varies',
};
const MARKS: Partial<Record<Cell['origin'], string>> = { default: ' (assumed)', environment: ' (variable)' };
const FOLDED = { own: 'names, addresses or files', partial: 'not known for all nodes', equal: 'equal' } as const;

const namesOf = (ids: readonly string[]): string => ids.map(nameOf).join(', ');
const headingOf = ({ nodes: [first = '', ...rest] }: Group['columns'][number]): string =>
  `${nameOf(first)}${rest.length === 0 ? '' : ` +${rest.length}`}`;
const cellText = ({ value, origin, isOdd }: Cell): string =>
  `${WITHOUT_VALUE[origin] ?? (value || 'empty')}${MARKS[origin] ?? ''}${isOdd ? ' ◀' : ''}`;

const warningText = ({ message, details }: Group['columns'][number]['warnings'][number], withFixes: boolean): string =>
  [`! ${message}`, ...(withFixes ? details : []).map((one) => `  ${one.kind}: ${one.message}`)].join('\n');

function drawGroup({ role, columns, rows, counts }: Group, withFixes: boolean): string {
  const releases = columns.map(({ release, warnings }) => `${release ?? 'unknown'}${warnings.length > 0 ? ' !' : ''}`);
  const table = textTable([
    [role === 'peer' ? 'PEERS' : 'ORDERERS', ...columns.map(headingOf)],
    ['release', ...releases],
    ...rows.map(({ name, cells }) => [name, ...cells.map(cellText)]),
  ]);
  const folded = (['equal', 'own', 'partial'] as const).flatMap((kind) =>
    counts[kind] > 0 && !rows.some((row) => row.kind === kind) ? `${counts[kind]} ${FOLDED[kind]}` : [],
  );
  const without = columns.flatMap(({ nodes, hasSettings }) => (hasSettings ? [] : nodes));
  const notes = [
    ...(folded.length > 0 ? [`Not shown: ${folded.join(', ')}. --all shows them.`] : []),
    ...columns.flatMap((one) => (one.nodes.length > 1 ? `${headingOf(one)} stands for ${namesOf(one.nodes)}.` : [])),
    ...(without.length > 0
      ? [`The settings of ${namesOf(without)} are unknown, because no start with them was collected.`]
      : []),
    ...new Set(columns.flatMap(({ warnings }) => warnings.map((one) => warningText(one, withFixes)))),
  ];
  return table + notes.map((note) => `${note}\n`).join('');
}

/** @param name the text by which the settings were chosen */
export function drawSettings(
  { groups, unknownNodes }: SettingsTable,
  name: string | undefined,
  withFixes: boolean,
): string {
  const matching = groups.filter(({ rows }) => name === undefined || rows.length > 0);
  const origins = new Set(
    matching.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells.map(({ origin }) => origin))),
  );
  const notes = [
    groups.length === 0 &&
      'No release or settings are known. FTL reads them from the lines that a node logs at its start.',
    groups.length > 0 && matching.length === 0 && 'No setting with a known value has such a name.',
    origins.has('default') && 'An assumed value is the default of the release. The node did not log this setting.',
    unknownNodes.length > 0 && `No start of these nodes up to that time was collected: ${namesOf(unknownNodes)}.`,
  ].flatMap((note) => (note ? `${note}\n` : []));
  return [...matching.map((group) => drawGroup(group, withFixes)), ...(notes.length > 0 ? [notes.join('')] : [])].join(
    '\n',
  );
}

type Change = SettingChangeList['items'][number];

const sideOf = (one: Change['edits'][number], side: 'before' | 'after'): string =>
  `${one[side] || 'not set'}${one.assumed.includes(side) ? MARKS.default : ''}`;

function incidentLine({ id, message, transactions, isCountPartial }: Change['incidents'][number]): string {
  const cost = Object.entries(transactions).flatMap(([effect, count]) => (count > 0 ? `${count} ${effect}` : []));
  return `incident ${id}: ${message}${cost.length > 0 ? ` (transactions: ${isCountPartial ? 'at least ' : ''}${cost.join(', ')})` : ''}`;
}

export function drawHistory(items: SettingChangeList['items'], withValues: boolean): string {
  const rows = items.flatMap(({ from, message, nodes, edits, newDefaults, incidents }) => {
    const valueLine = (kind: string) => (one: (typeof edits)[number]) =>
      `${kind} ${one.name} ${sideOf(one, 'before')} → ${sideOf(one, 'after')}${one.nodes.length < nodes.length ? ` on ${namesOf(one.nodes)}` : ''}`;
    const details = [
      ...incidents.map(incidentLine),
      ...(withValues ? [...edits.map(valueLine('edited')), ...newDefaults.map(valueLine('default'))] : []),
    ];
    return [[secondOf(from), message]].concat(details.map((line) => ['', `  ${line}`]));
  });
  return rows.length === 0
    ? 'The collected starts of nodes show no change of a release or a setting.\n'
    : textTable([['STARTED (UTC)', 'CHANGE'], ...rows]);
}
