import { Button, Tag } from 'antd';
import { useMemo, useState } from 'react';
import { shownPieces } from '#trace/clientIds/shownPieces.ts';
import type { ContentValue as Value } from '../../../../trace/record/contents.ts';
import { userText } from '../model/userText.ts';
import './contents.css';
import { contentsTexts } from './texts.ts';
import { NamedPieces } from '../names/namedText.tsx';
import { firstPieces } from '../names/firstPieces.ts';

/** Characters that are shown in one line of a table, and before "Show all". */
const COMPACT_LENGTH = 80;
const FOLDED_LENGTH = 400;

interface Props {
  readonly value: Value;
  /** At most one short line, for rows of tables. */
  readonly compact?: boolean;
  /** Shows client IDs and composite keys as they are stored. */
  readonly isRaw?: boolean;
}

/** A value from a block: JSON and text as they are, protobuf as JSON, other bytes in hex. It says what is cut or masked. */
export function ContentValue({ value, compact = false, isRaw = false }: Props) {
  const { form, text: stored, size, cut, masked, protobuf } = value;
  const text = contentsTexts.useText();
  const bytes = text('bytes', { count: size, size: size.toLocaleString('en') });
  if (form === 'masked') {
    return <MaskedTag label={text('maskedValue', { bytes })} />;
  }
  return (
    <span className="content-value">
      {size === 0 ? (
        <i className="muted">{text('empty')}</i>
      ) : (
        <LongText text={cut ? `${stored}…` : (protobuf ?? stored)} compact={compact} isRaw={isRaw} />
      )}
      {form === 'bytes' && protobuf === undefined && <Tag>{text('hex', { bytes })}</Tag>}
      <ProtobufTag value={value} />
      {cut && <Tag title={text('cutHint')}>{text('cut', { bytes })}</Tag>}
      {masked !== undefined && masked.length > 0 && (
        <MaskedTag label={`${text('masked')}: ${userText(masked.join(', '))}`} />
      )}
    </span>
  );
}

export function MaskedTag({ label }: { readonly label?: string }) {
  const text = contentsTexts.useText();
  return (
    <Tag className="content-masked" title={text('maskedHint')}>
      {label ?? text('masked')}
    </Tag>
  );
}

interface TextProps extends Pick<Props, 'isRaw'> {
  readonly text: string;
  readonly compact: boolean;
}

/** Shows text that a user supplied, with names for client IDs and parts for composite keys. A long text is collapsed. */
export function LongText({ text: whole, compact, isRaw = false }: TextProps) {
  const text = contentsTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const length = compact ? COMPACT_LENGTH : FOLDED_LENGTH;
  const pieces = useMemo(() => (isRaw ? [{ text: whole, client: null }] : shownPieces(whole)), [whole, isRaw]);
  const first = firstPieces(pieces, length);
  const isLong = first !== pieces;
  return (
    <>
      <bdi className={compact && !isOpen ? 'content-text compact' : 'content-text'}>
        <NamedPieces pieces={isOpen ? pieces : first} />
      </bdi>
      {isLong && (
        <Button type="link" size="small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {text(isOpen ? 'showLess' : 'showAll')}
        </Button>
      )}
    </>
  );
}

/** Says how a protobuf value was read, and shows its stored bytes on demand. Shows nothing for any other value. */
export function ProtobufTag({ value }: { readonly value: Value }) {
  const text = contentsTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const { protobuf, messageType, ...stored } = value;
  if ((protobuf ?? messageType) === undefined) {
    return null;
  }
  return (
    <span className="protobuf-note">
      {messageType === undefined ? (
        <Tag title={text('numberedHint')}>{text('numbered')}</Tag>
      ) : (
        <Tag>{text('message', { type: userText(messageType) })}</Tag>
      )}
      {protobuf !== undefined && (
        <Button type="link" size="small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {text(isOpen ? 'hideBytes' : 'showBytes')}
        </Button>
      )}
      {isOpen && (
        <span className="protobuf-bytes">
          <ContentValue value={stored} />
        </span>
      )}
    </span>
  );
}
