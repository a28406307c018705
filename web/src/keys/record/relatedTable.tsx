import { useState } from 'react';
import { Link } from 'react-router';
import type { RelatedGroup, RelatedRecords } from '#ledger/related/answers.ts';
import { connectionText, rowConnectionText } from '#ledger/related/relatedText.ts';
import { shortParts } from '#trace/keys/keysInValues.ts';
import { keyPath, questionPath } from '#trace/pagePaths.ts';
import { LongText } from '../../shared/contents/contentValue.tsx';
import { formatCount } from '../../shared/model/countWords.ts';
import { userText } from '../../shared/model/userText.ts';
import { shownName } from '../../shared/names/longNames.tsx';
import { KeyText } from '../../shared/parts/keyLink.tsx';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { useAddressedKey } from '../keyQueries.ts';
import { inWords } from '../model/inWords.ts';
import { recordTexts } from './texts.ts';

const FOLDED_ROWS = 5;

interface Props {
  readonly group: RelatedGroup;
  readonly related: RelatedRecords;
  /** Loads more rows. */
  readonly onMore: () => void;
}

/** The records of one kind that are connected in one way. */
export function RelatedTable({ group, related, onMore }: Props) {
  const text = recordTexts.useText();
  const { block } = useAddressedKey();
  const [isOpen, setOpen] = useState(false);
  const { channel, chaincode, kind, count, columns, question } = group;
  const rows = isOpen ? group.rows : group.rows.slice(0, FOLDED_ROWS);
  const place = { chaincode: userText(chaincode), channel: userText(channel) };
  const pathOf = (key: string) =>
    keyPath({ channel, namespace: chaincode, key }) + (block === null ? '' : `&block=${block}`);
  const open = () => {
    setOpen(true);
    onMore();
  };
  return (
    <div className="related-group">
      <p>
        <b>
          {text(related.isComplete ? 'counted' : 'countedSoFar', {
            number: formatCount(count),
            kind: shownName(shortParts([kind])[0]!),
          })}
        </b>{' '}
        {channel === related.channel
          ? chaincode !== related.chaincode && text('inChaincode', place)
          : text('onChannel', place)}{' '}
        <span className="muted">· {userText(inWords(connectionText(group)))}</span>
      </p>
      <table className="stacking-table">
        <thead>
          <tr>
            <th scope="col">{text('key')}</th>
            {columns.map((column) => (
              <th key={column} scope="col">
                {shownName(column)}
              </th>
            ))}
            {rows[0]?.connections && <th scope="col">{text('connection')}</th>}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, isDeleted, cells, connections }) => (
            <tr key={key}>
              <td>
                <Link to={pathOf(key)} className="node-link">
                  <KeyText name={key} isPassive isShort />
                </Link>
                {isDeleted && <span className="muted"> {text('deleted')}</span>}
              </td>
              {cells.map((cell, n) => (
                <td key={columns[n]} data-label={shownName(columns[n]!)}>
                  {cell.isUnknown ? (
                    <i className="muted">{text('unknown')}</i>
                  ) : (
                    cell.text !== '' && <LongText text={cell.text} compact />
                  )}
                </td>
              ))}
              {connections && (
                <td className="muted">
                  {connections.map((one) => userText(inWords(rowConnectionText(one)))).join('; ')}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {count > 1 && (
        <p className="related-links">
          {count > rows.length && isOpen && <span className="muted">{text('first', { count: rows.length })}</span>}
          {count > rows.length && !isOpen && <LinkButton onClick={open}>{text('moreRows')}</LinkButton>}
          {question && <Link to={questionPath(question)}>{text('inTables')}</Link>}
        </p>
      )}
    </div>
  );
}
