import { Button, Tag } from 'antd';
import { useState } from 'react';
import type { Direction, Lineage, LineageItem, LineageLink } from '#ledger/lineage/answers.ts';
import { type RoleColumn, usedText } from '#ledger/lineage/guesses.ts';
import { idAtEnd, lifeAtEnd, recordId } from '#ledger/lineage/recordIds.ts';
import { namedKeyLabel } from '#ledger/names/withNames.ts';
import { formatCount } from '../../shared/model/countWords.ts';
import { shownName } from '../../shared/names/longNames.tsx';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { TableHead } from '../../shared/parts/tableHead.tsx';
import { evidenceKey, LinkEvidence } from './linkEvidence.tsx';
import { recordsText, sideText } from './model/captions.ts';
import { nearestFirst } from './model/records.ts';
import { RecordState } from './recallTable.tsx';
import { columnsOf, RecordFields, RecordLink, RoleCell, roleHeading } from './recordParts.tsx';
import { lineageTexts } from './texts.ts';

const FIRST_ROWS = 12;

/** One side of the graph as a table. The origins come first, with their fields. */
export function LineageTable({ lineage, side }: { readonly lineage: Lineage; readonly side: Direction }) {
  const text = lineageTexts.useText();
  const [isWhole, setWhole] = useState(false);
  const items = lineage[side];
  if (items.length === 0) {
    return null;
  }
  const [own, other, towards] =
    side === 'madeFrom' ? (['from', 'to', 'wentInto'] as const) : (['to', 'from', 'madeFrom'] as const);
  const linksOf = Map.groupBy(lineage.links, (link) => idAtEnd(link, own));
  const hasSources = new Set(lineage.links.map((link) => idAtEnd(link, 'to')));
  const isOrigin = (item: LineageItem) =>
    side === 'madeFrom' && !hasSources.has(recordId(item)) && !lineage.continues.includes(item.key);
  const rows = items.toSorted((a, b) => Number(isOrigin(b)) - Number(isOrigin(a)) || nearestFirst(a, b));
  const shown = isWhole ? rows : rows.slice(0, FIRST_ROWS);
  const roles = columnsOf(shown, ['quantity', 'holder']);
  const headings = [text('record'), sideText(lineage, side, towards), ...roles.map(roleHeading), text('details')];
  return (
    <section aria-label={text(side)}>
      <h3 className="pad">
        {sideText(lineage, side)} <span className="muted">{recordsText(items.length)}</span>
      </h3>
      <table className="stacking-table lineage-table">
        <TableHead columns={Object.keys(headings)} text={(index) => headings[Number(index)]!} />
        {shown.map((item) => (
          <Row
            key={recordId(item)}
            {...{ item, other, roles }}
            towards={headings[1]!}
            links={linksOf.get(recordId(item)) ?? []}
            isOrigin={isOrigin(item)}
          />
        ))}
      </table>
      {shown.length < rows.length && (
        <div className="pages">
          <Button size="small" onClick={() => setWhole(true)}>
            {text('showAll', { number: formatCount(rows.length) })}
          </Button>
        </div>
      )}
    </section>
  );
}

interface RowProps {
  readonly item: LineageItem;
  readonly links: readonly LineageLink[];
  /** The end of the links that is not the item, and the heading of its column. */
  readonly other: 'from' | 'to';
  readonly towards: string;
  readonly roles: readonly RoleColumn[];
  readonly isOrigin: boolean;
}

function Row({ item, links, other, towards, roles, isOrigin }: RowProps) {
  const text = lineageTexts.useText();
  const [isOpen, setOpen] = useState(false);
  return (
    <tbody>
      <tr>
        <td>
          <RecordLink name={item.key} life={item.life?.number} />{' '}
          {isOrigin && <Tag title={text('originHint')}>{text('origin')}</Tag>}{' '}
          {item.life ? <RecordState of={item} /> : !item.exists && <span className="muted">{text('deleted')}</span>}
        </td>
        <td data-label={towards}>
          {links.map((link) => (
            <span key={evidenceKey(link)} className="lineage-link">
              {link.quantity === null ? (
                <RecordLink name={link[other]} life={lifeAtEnd(link, other)} />
              ) : (
                lineageTexts.rich(`amount_${other}`, {
                  amount: <b>{shownName(usedText(link.quantity.amount, link))}</b>,
                  record: <RecordLink name={link[other]} life={lifeAtEnd(link, other)} />,
                })
              )}
              {link.step !== null && (
                <span className="muted">
                  {' '}
                  {lineageTexts.rich('through', { step: <RecordLink name={link.step} /> })}
                </span>
              )}
            </span>
          ))}
        </td>
        {roles.map((column) => (
          <RoleCell key={`${column.role} ${column.field}`} of={item} column={column} />
        ))}
        <td>
          <LinkButton
            aria-expanded={isOpen}
            aria-label={text('detailsOf', { record: shownName(namedKeyLabel(item.key)) })}
            onClick={() => setOpen(!isOpen)}
          >
            {text('details')}
          </LinkButton>
        </td>
      </tr>
      {(isOrigin || isOpen) && (
        <tr className="lineage-details">
          <td colSpan={roles.length + 3}>
            <RecordFields of={item} />
            {isOpen && links.map((link) => <LinkEvidence key={evidenceKey(link)} of={link} />)}
          </td>
        </tr>
      )}
    </tbody>
  );
}
