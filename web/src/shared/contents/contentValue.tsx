import { Button, Tag } from 'antd';
import { useMemo, useState } from 'react';
import { splitAtClientIds } from '#trace/clientIds/splitAtClientIds.ts';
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
}

/** A value from a block: JSON and text as they are, other bytes in hex with their size. It says what is cut or masked. */
export function ContentValue({ value: { form, text: stored, size, cut, masked }, compact = false }: Props) {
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
        <LongText text={cut ? `${stored}…` : stored} compact={compact} />
      )}
      {form === 'bytes' && <Tag>{text('hex', { bytes })}</Tag>}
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

/** Shows text that a user supplied, with names for client IDs. A long text is collapsed. */
export function LongText({ text: whole, compact }: { readonly text: string; readonly compact: boolean }) {
  const text = contentsTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const length = compact ? COMPACT_LENGTH : FOLDED_LENGTH;
  const pieces = useMemo(() => splitAtClientIds(whole), [whole]);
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
