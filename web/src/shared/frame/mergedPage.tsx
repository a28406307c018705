import type { ReactNode } from 'react';
import { Link, useLocation } from 'react-router';
import { useAnchor } from '../parts/useAnchor.ts';
import { usePageTitle } from '../parts/usePageTitle.ts';
import { PartialNote } from '../session/partialNote.tsx';
import type { SubPage } from './sections.ts';
import { frameTexts } from './texts.ts';

type Name = SubPage['name'];

interface Props {
  readonly name: Name;
  readonly parts: Readonly<Partial<Record<Name, ReactNode>>>;
  /** The part of the page that the URL points to. */
  readonly at?: string | undefined;
  /** Choices that apply to all parts. */
  readonly children?: ReactNode;
}

/** A page of several parts, which are all shown and share its time range. */
export function MergedPage({ name, parts, at = '', children }: Props) {
  const text = frameTexts.useText();
  const { search } = useLocation();
  const names = Object.keys(parts) as Name[];
  useAnchor(at);
  usePageTitle(`FTL: ${text(name)}`);
  return (
    <div className="merged-page">
      <div className="header-line">
        <h1>{text(name)}</h1>
        {names.slice(1).map((hash) => (
          <Link key={hash} to={{ search, hash }}>
            {text(hash)} <span aria-hidden="true">{'↓'}</span>
          </Link>
        ))}
        {children}
      </div>
      <PartialNote />
      {names.map((part) => (
        <section key={part} id={part}>
          <h2>{text(part)}</h2>
          {parts[part]}
        </section>
      ))}
    </div>
  );
}
