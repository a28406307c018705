import { type RefObject, useEffect, useRef } from 'react';

/** Returns a ref for the button that opens a dialog. The button gets the focus back when the dialog closes. */
export function useReturnedFocus(isOpen: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isOpen) {
      return undefined;
    }
    const opener = button.current;
    return () => opener?.focus();
  }, [isOpen]);
  return button;
}
