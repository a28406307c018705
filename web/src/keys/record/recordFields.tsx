// oxlint-disable react/no-array-index-key -- Names can repeat in JSON, and fields never move.
import { Tag } from 'antd';
import { type ReactNode, useMemo, useState } from 'react';
import { decodedValue } from '#ledger/tables/stateRow.ts';
import type { ContentValue as Value } from '#trace/record/contents.ts';
import { ContentValue, LongText, MaskedTag, ProtobufTag } from '../../shared/contents/contentValue.tsx';
import { formatCount } from '../../shared/model/countWords.ts';
import { NamedText } from '../../shared/names/namedText.tsx';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { type Branch, type FieldNode, fieldTree, isBranch, isList, type Leaf, tableColumns } from './fieldTree.ts';
import { recordTexts } from './texts.ts';
import './record.css';

/** The fields of an object, and the elements of a list, that are shown before "Show more". */
const [FOLDED_FIELDS, FOLDED_ELEMENTS] = [30, 8];

/** A record's value, field by field. A value without fields is shown whole. */
export function RecordFields({ value }: { readonly value: Value }) {
  const text = recordTexts.useText();
  const tree = useMemo(() => fieldTree(decodedValue(value)), [value]);
  const [isRaw, setRaw] = useState(false);
  if (tree === null) {
    return <ContentValue value={value} />;
  }
  return (
    <div className="record-fields">
      {isRaw ? <ContentValue value={value} isRaw /> : <Field node={tree} />}
      <div className="record-reading">
        {!isRaw && value.cut && <Tag>{text('cut', { size: formatCount(value.size) })}</Tag>}
        {!isRaw && <ProtobufTag value={value} />}
        <LinkButton onClick={() => setRaw(!isRaw)}>{text(isRaw ? 'showFields' : 'showStored')}</LinkButton>
      </div>
    </div>
  );
}

const Field = ({ node }: { readonly node: FieldNode }): ReactNode =>
  isBranch(node) ? <Members of={node} /> : <Scalar of={node} />;

function Scalar({ of }: { readonly of: Leaf }) {
  const text = recordTexts.useText();
  if (of.isMasked) {
    return <MaskedTag />;
  }
  if (of.isString ? of.text === '' : /^[[{]\s*[\]}]$/.test(of.text)) {
    return <i className="muted">{text('empty')}</i>;
  }
  return !of.isString && of.text === 'null' ? (
    <i className="muted">{of.text}</i>
  ) : (
    <LongText text={of.text} compact={false} />
  );
}

function Members({ of }: { readonly of: Branch }) {
  const text = recordTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const shown = isOpen ? of.members : of.members.slice(0, isList(of) ? FOLDED_ELEMENTS : FOLDED_FIELDS);
  const more = of.members.length - shown.length;
  return (
    <>
      {isList(of) ? <Elements members={shown} columns={tableColumns(of)} /> : <Fields members={shown} />}
      {more > 0 && <LinkButton onClick={() => setOpen(true)}>{text('more', { number: formatCount(more) })}</LinkButton>}
      {of.isCut && <Tag>{text('cutList')}</Tag>}
    </>
  );
}

function Fields({ members }: Pick<Branch, 'members'>) {
  return (
    <dl>
      {members.map(({ name, node }, n) => (
        <div key={n}>
          <dt>
            <bdi>
              <NamedText text={String(name)} />
            </bdi>
          </dt>
          <dd>
            <Field node={node} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Elements({ members, columns }: Pick<Branch, 'members'> & { readonly columns: readonly string[] | null }) {
  if (columns === null) {
    return (
      <ol>
        {members.map(({ node }, n) => (
          <li key={n}>
            <Field node={node} />
          </li>
        ))}
      </ol>
    );
  }
  return (
    <table>
      <thead>
        <tr>
          {columns.map((column, n) => (
            <th key={n} scope="col">
              <NamedText text={column} />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map(({ node }, row) => (
          <tr key={row}>
            {(node as Branch).members.map((cell, n) => (
              <td key={n}>
                <Field node={cell.node} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
