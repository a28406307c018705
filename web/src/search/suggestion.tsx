import { Link } from 'react-router';
import { suggestion } from '../../../trace/search/suggestion.ts';
import { searchPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { searchTexts } from './texts.ts';

/** Suggests the search in FTL's syntax, if the user typed the filters of another tool. */
export function Suggestion({ text }: { readonly text: string }) {
  const words = searchTexts.useText();
  const meant = suggestion(text);
  return meant === null ? null : (
    <p>
      <Link to={searchPath(meant)}>{words('didYouMean', { search: userText(meant) })}</Link>
    </p>
  );
}
