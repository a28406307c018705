import { Link, type LinkProps } from 'react-router';
import { formatCount } from '../model/countWords.ts';
import { searchPath } from '../model/paths.ts';

type Props = Omit<LinkProps, 'to'> & { readonly count: number; readonly search: string };

/**
 * A number of transactions, as a link to their list: `<Figure {...figureOf('failed', states, scope)} />`. Children replace the bare number.
 * test/browser/figures.test.ts compares each `data-figure` with its list.
 */
export const Figure = ({ count, search, children = formatCount(count), ...link }: Props) => (
  <Link {...link} to={searchPath(search)} data-figure={count}>
    {children}
  </Link>
);
