import { Children } from 'react';
import { Link, type LinkProps } from 'react-router';
import { formatCount } from '../model/countWords.ts';
import { searchPath } from '../model/paths.ts';

type Props = Omit<LinkProps, 'to'> & { readonly count: number; readonly search: string | null };

/**
 * A number of transactions, as a link to their list: `<Figure {...figureOf('failed', states, scope)} />`. Children replace the bare number.
 * Without a search it is no link. test/browser/figures.test.ts compares each `data-figure` with its list.
 */
export function Figure({ count, search, children, ...link }: Props) {
  // Count the children, because an element within a translated sentence gets an empty list of children.
  const shown = Children.count(children) === 0 ? formatCount(count) : children;
  return search === null ? (
    shown
  ) : (
    <Link {...link} to={searchPath(search)} data-figure={count}>
      {shown}
    </Link>
  );
}
