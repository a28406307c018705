import { type ReactNode, useState } from 'react';
import './names.css';

/** A small button that shows the text for which a name stands. */
export function RawToggle({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className="client-id-toggle"
        aria-label={label}
        aria-expanded={isOpen}
        onClick={(event) => {
          // A click on a table's row may open another page.
          event.stopPropagation();
          setOpen(!isOpen);
        }}
      />
      {isOpen && <span className="client-id">{children}</span>}
    </>
  );
}
