import { type ReactNode, useEffect, useRef, useState } from 'react';

interface Props {
  readonly className: string;
  /** Content of the button. */
  readonly button: ReactNode;
  readonly title?: string;
  readonly isDisabled?: boolean;
  readonly children: (close: () => void) => ReactNode;
}

/** A button that opens a form below itself. The form follows the button in the tab order, which Ant Design's popover does not. */
export function Popup({ className, button, title, isDisabled = false, children }: Props) {
  const [isOpen, setOpen] = useState(false);
  const [opener, setOpener] = useState<HTMLButtonElement | null>(null);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isOpen) {
      return undefined;
    }
    // A dialog that the form has opened is elsewhere in the document, and would disappear with the form.
    const isOwn = (part: EventTarget) =>
      part === box.current || (part instanceof Element && part.matches('.ant-modal-root'));
    const leave = (event: Event) => setOpen(event.composedPath().some(isOwn));
    const escape = ({ key }: KeyboardEvent) => {
      if (key === 'Escape') {
        setOpen(false);
        opener?.focus();
      }
    };
    const closed = new AbortController();
    const { signal } = closed;
    document.addEventListener('pointerdown', leave, { signal });
    document.addEventListener('focusin', leave, { signal });
    document.addEventListener('keydown', escape, { signal });
    return () => closed.abort();
  }, [isOpen, opener]);
  const close = () => {
    opener?.focus();
    setOpen(false);
  };
  return (
    <div className={`popup ${className}`} ref={box}>
      <button
        type="button"
        ref={setOpener}
        title={title}
        disabled={isDisabled}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {button}
      </button>
      {isOpen && !isDisabled && <div className="panel popup-body">{children(close)}</div>}
    </div>
  );
}
