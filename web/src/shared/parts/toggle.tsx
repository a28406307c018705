interface Props {
  readonly label: string;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

/** Opens and closes the details of a row. */
export const Toggle = ({ label, isOpen, onToggle }: Props) => (
  <button type="button" className="toggle" aria-expanded={isOpen} aria-label={label} onClick={onToggle}>
    <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span>
  </button>
);
