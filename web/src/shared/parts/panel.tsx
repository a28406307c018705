import type { ReactNode } from 'react';

interface Props {
  readonly title: string;
  readonly className?: string;
  readonly children: ReactNode;
}

/** A card with a heading. Without the class `pad`, its content reaches its edges, as tables do. */
export function Panel({ title, className = '', children }: Props) {
  return (
    <section className={`panel titled ${className}`} aria-label={title}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}
