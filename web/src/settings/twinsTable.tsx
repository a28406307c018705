import { useState } from 'react';
import type { Answer } from '../shared/api/types.ts';
import { userText } from '../shared/model/userText.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import '../shared/parts/plainTable.css';
import { ReleaseWarnings } from '../shared/settings/releaseWarnings.tsx';
import { settingsTexts } from '../shared/settings/texts.ts';

type Group = Answer<'getSettings'>['groups'][number];
type Row = Group['rows'][number];

interface Props {
  readonly group: Group;
  /** The rows were chosen by name, so none is folded. */
  readonly isFiltered: boolean;
}

/** The nodes of one role beside each other, with their differences first. */
export function TwinsTable({ group: { role, columns, rows, counts }, isFiltered }: Props) {
  const text = settingsTexts.useText();
  const releases = new Set(columns.flatMap(({ release }) => release ?? [])).size;
  const comparable = columns.flatMap(({ nodes, hasSettings }) => (hasSettings ? nodes : [])).length;
  const ofKind = (kind: Row['kind']) => rows.filter((row) => row.kind === kind);
  return (
    <Panel title={text(role)}>
      <div className="pad">
        <p>
          {releases > 1 && `${text('severalReleases', { count: releases })} `}
          {!isFiltered && comparable > 1 && (
            <b>{counts.different > 0 ? text('differ', { count: counts.different }) : text('alike')}</b>
          )}
          {isFiltered && rows.length === 0 && text('noMatch')}
        </p>
        <ReleaseWarnings warnings={columns.flatMap(({ warnings }) => warnings)} />
      </div>
      <div className="table-scroll">
        <table className="plain-table settings-table">
          <thead>
            <tr>
              <th scope="col">{text('setting')}</th>
              {columns.map(({ nodes }) => (
                <Heading key={nodes[0]} nodes={nodes} />
              ))}
            </tr>
          </thead>
          <tbody>
            <tr>
              <th scope="row">{text('release')}</th>
              {columns.map(({ nodes, release, warnings: own }) => (
                <td key={nodes[0]} className={own.length > 0 ? 'release-warning' : undefined}>
                  {release === null ? text('unknown') : userText(release)}
                  {own.length > 0 && ' ⚠'}
                </td>
              ))}
            </tr>
            <Rows rows={isFiltered ? rows : ofKind('different')} />
          </tbody>
          {(['own', 'partial', 'equal'] as const)
            .filter((kind) => !isFiltered && counts[kind] > 0)
            .map((kind) => (
              <Fold
                key={kind}
                label={text(kind === 'equal' && comparable < 2 ? 'single' : kind, { count: counts[kind] })}
                rows={ofKind(kind)}
              />
            ))}
        </table>
      </div>
    </Panel>
  );
}

function Heading({ nodes: [first = '', ...rest] }: Pick<Group['columns'][number], 'nodes'>) {
  const text = settingsTexts.useText();
  return (
    <th scope="col">
      <NodeLink id={first} />
      {rest.length > 0 && (
        <details>
          <summary>{text('more', { count: rest.length })}</summary>
          {rest.map((id) => (
            <div key={id}>
              <NodeLink id={id} />
            </div>
          ))}
        </details>
      )}
    </th>
  );
}

function Fold({ label, rows }: { readonly label: string; readonly rows: readonly Row[] }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <tbody>
      <tr>
        <td colSpan={rows[0]!.cells.length + 1}>
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span> {label}
          </button>
        </td>
      </tr>
      {isOpen && <Rows rows={rows} />}
    </tbody>
  );
}

const Rows = ({ rows }: { readonly rows: readonly Row[] }) =>
  rows.map(({ name, cells }) => (
    <tr key={name}>
      <th scope="row">{userText(name)}</th>
      {cells.map((cell, column) => (
        // oxlint-disable-next-line react/no-array-index-key -- A cell has no state, and only its column identifies it.
        <Value key={column} cell={cell} />
      ))}
    </tr>
  ));

function Value({ cell: { value, origin, isOdd } }: { readonly cell: Row['cells'][number] }) {
  const text = settingsTexts.useText();
  const hasValue = origin === 'stated' || origin === 'default' || origin === 'environment';
  return (
    <td data-odd={isOdd}>
      {value ? userText(value) : <span className="muted">{text(hasValue ? 'empty' : origin)}</span>}{' '}
      {hasValue && origin !== 'stated' && <small>{text(origin)}</small>}{' '}
      {isOdd && <span title={text('odd')}>{'◀'}</span>}
    </td>
  );
}
