import { Button } from 'antd';
import { Fragment, type ReactNode, useState } from 'react';
import {
  type FieldChange,
  fieldChanges,
  isChange,
  isUnchanged,
  leadingChanges,
  type Side,
} from '../../../../trace/contents/difference.ts';
import { isNumbered } from '#trace/contents/protobuf/numberedFields.ts';
import { userText } from '../model/userText.ts';
import { ContentValue, LongText, MaskedTag, ProtobufTag } from './contentValue.tsx';
import { contentsTexts } from './texts.ts';

/** Fields that are shown in one line, and in a table before "Show more". */
const COMPACT_FIELDS = 3;
const FOLDED_FIELDS = 8;

interface Props {
  /** Null if the key did not exist, undefined if that is unknown. */
  readonly before: Side;
  /** Null if the key is deleted, undefined if the value is unknown. */
  readonly after: Side;
  /** One line with only what differs, for rows of tables. */
  readonly compact?: boolean;
}

/** What a write changed: JSON field by field, other values whole. */
export function ValueChange({ before, after, compact = false }: Props) {
  const text = contentsTexts.useText();
  if (after === undefined) {
    return <span className="muted">{text('unknown')}</span>;
  }
  const leading = leadingChanges(before, after);
  const fields = after === null ? null : (leading ?? fieldChanges(before, after));
  const isKnown = before !== null && before !== undefined;
  const reading = { isNumbered: after !== null && isNumbered(after), tag: after && <ProtobufTag value={after} /> };
  if (fields !== null && !compact) {
    return (
      <FieldTable
        fields={fields}
        hasBefore={isKnown}
        reading={reading}
        note={leading ? text('maybeMore') : isKnown && !fields.some(isChange) && text(sameness(before, after, fields))}
      />
    );
  }
  if (!isKnown) {
    return after === null ? <b>{text('deleted')}</b> : <ContentValue value={after} compact={compact} />;
  }
  if (fields !== null) {
    const changed = fields.filter(isChange);
    if (leading !== null) {
      return (
        <span>
          <FieldLine changed={changed} reading={reading} /> <span className="muted">{text('maybeMore')}</span>
        </span>
      );
    }
    return changed.length === 0 ? (
      <span className="muted">{text(sameness(before, after, fields))}</span>
    ) : (
      <FieldLine changed={changed} reading={reading} />
    );
  }
  const old = <ContentValue value={before} compact={compact} />;
  if (isUnchanged(before, after)) {
    return (
      <span>
        {old} <span className="muted">{text('unchanged')}</span>
      </span>
    );
  }
  return (
    <span className="value-change">
      <del>{old}</del> →{' '}
      {after === null ? (
        <b>{text('deleted')}</b>
      ) : (
        <ins>
          <ContentValue value={after} compact={compact} />
        </ins>
      )}
    </span>
  );
}

/** Explains why two values have no field that differs. */
function sameness(before: Side, after: Side, fields: readonly FieldChange[]) {
  if (isUnchanged(before, after)) {
    return 'unchanged';
  }
  return fields.some(({ kind }) => kind === 'masked') ? 'sameUnmasked' : 'sameFields';
}

/** How the fields were read, if the value is protobuf. */
interface Reading {
  readonly isNumbered: boolean;
  readonly tag: ReactNode;
}

function FieldLine({ changed, reading }: { readonly changed: readonly FieldChange[]; readonly reading: Reading }) {
  const text = contentsTexts.useText();
  const more = changed.length - COMPACT_FIELDS;
  return (
    <span className="value-change">
      {changed.slice(0, COMPACT_FIELDS).map((field, at) => (
        <Fragment key={field.place}>
          {at > 0 && ', '}
          <bdi>{userText(field.place)}</bdi>: <FieldSide field={field} side="before" reading={reading} compact /> →{' '}
          <FieldSide field={field} side="after" reading={reading} compact />
        </Fragment>
      ))}
      {more > 0 && <span className="muted"> {text('moreChanges', { count: more })}</span>}
      {reading.tag}
    </span>
  );
}

interface TableProps {
  readonly fields: readonly FieldChange[];
  readonly hasBefore: boolean;
  readonly reading: Reading;
  readonly note: ReactNode;
}

/** The changed fields come first. */
function FieldTable({ fields, hasBefore, reading, note }: TableProps) {
  const text = contentsTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const sorted = [...fields.filter(isChange), ...fields.filter((field) => !isChange(field))];
  const more = isOpen ? 0 : sorted.length - FOLDED_FIELDS;
  return (
    <div className="value-change">
      {note && <p className="muted">{note}</p>}
      <table className="field-changes">
        <thead>
          <tr>
            <th scope="col">{text('field')}</th>
            {hasBefore && <th scope="col">{text('before')}</th>}
            <th scope="col">{text('after')}</th>
          </tr>
        </thead>
        <tbody>
          {(more > 0 ? sorted.slice(0, FOLDED_FIELDS) : sorted).map((field) => (
            <tr key={field.place} className={isChange(field) ? 'changed' : 'muted'}>
              <th scope="row">
                <bdi>{userText(field.place)}</bdi>
              </th>
              {hasBefore && (
                <td>
                  <FieldSide field={field} side="before" reading={reading} />
                </td>
              )}
              <td>
                <FieldSide field={field} side="after" reading={reading} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more > 0 && (
        <Button type="link" size="small" onClick={() => setOpen(true)}>
          {text('showFields', { count: more })}
        </Button>
      )}
      {reading.tag}
    </div>
  );
}

interface SideProps {
  readonly field: FieldChange;
  readonly side: 'before' | 'after';
  readonly reading: Reading;
  readonly compact?: boolean;
}

function FieldSide({ field, side, reading, compact = false }: SideProps) {
  const text = contentsTexts.useText();
  const value = field[side];
  if (value === undefined) {
    return <i className="muted">{text(reading.isNumbered ? 'absentOrZero' : 'absent')}</i>;
  }
  if (field.masked?.includes(side) === true) {
    return <MaskedTag />;
  }
  const Mark = isChange(field) ? (side === 'before' ? 'del' : 'ins') : 'span';
  return (
    <Mark>
      {field.filled?.side === side ? (
        <i>{text('entries', { count: field.filled.entries })}</i>
      ) : (
        <LongText text={value} compact={compact} />
      )}
    </Mark>
  );
}
