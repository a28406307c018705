import { Button } from 'antd';
import { type ReactNode, useRef, useState } from 'react';
import { partsTexts } from './texts.ts';

interface Props {
  readonly label: string;
  readonly value: string;
  /** The value with markup. */
  readonly children?: ReactNode;
}

/** A text to copy. Browsers have a clipboard for pages only over HTTPS and on this machine; elsewhere, the text is selected. */
export function CopyBlock({ label, value, children }: Props) {
  const text = partsTexts.useText();
  const block = useRef<HTMLPreElement>(null);
  const [state, setState] = useState<'copy' | 'copied' | 'selected'>('copy');
  const select = () => {
    if (block.current !== null) {
      window.getSelection()?.selectAllChildren(block.current);
      setState('selected');
    }
  };
  const copy = () => {
    // The clipboard API is missing in pages that were loaded over plain HTTP.
    const clipboard = navigator.clipboard as Clipboard | undefined;
    if (clipboard === undefined) {
      select();
    } else {
      clipboard.writeText(value).then(() => setState('copied'), select);
    }
  };
  return (
    <div className="copy-block">
      <div>
        <span className="muted">{label}</span>
        <Button size="small" aria-label={`${text('copy')}: ${label}`} onClick={copy}>
          {text('copy')}
        </Button>
        <output>{state === 'copy' ? '' : text(state)}</output>
      </div>
      <pre ref={block}>{children ?? value}</pre>
    </div>
  );
}
