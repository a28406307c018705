import { isOfContents } from '#ledger/tables/transactionFields.ts';
import { ToTables } from '../shared/parts/toTables.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { CasePreview } from './cases/casePreview.tsx';
import { caseTexts } from './cases/texts.ts';
import { ErrorExplanation } from './explanation.tsx';
import { HashUses } from './hashUses.tsx';
import { LiveButtons } from './liveControls.tsx';
import { NothingFound } from './nothingFound.tsx';
import { ResultsList } from './resultsList.tsx';
import { SearchCounts } from './searchCounts.tsx';
import { SearchPanel } from './searchPanel.tsx';
import { SearchStatus } from './searchStatus.tsx';
import { searchTexts } from './texts.ts';
import { useFieldChoice } from './useFieldChoice.ts';
import { type SearchProps, useSearch } from './useSearch.ts';
import './search.css';

/** The search counts transactions, also those that failed. Groups and sums of their contents are questions about tables. */
export function SearchPage() {
  const { groupBy, sum } = useFieldChoice();
  return sum.length > 0 || groupBy.some(isOfContents) ? <ToTables path="/transactions" /> : <Search />;
}

function Search() {
  const words = searchTexts.useText();
  const search = useSearch();
  const { address, input, results, live, caseFile } = search;
  const { text, isList } = address;
  const hasRows = live.rows.length > 0;
  usePageTitle(text === '' ? words('pageTitle') : `FTL: ${text}`);
  return (
    <div className="stack">
      <h1 className="visually-hidden">{words('title')}</h1>
      <SearchPanel search={search} />
      {input.explanation !== null && <ErrorExplanation text={text} explanation={input.explanation} />}
      {caseFile !== null && <CasePreview file={caseFile} />}
      {caseFile !== null && hasRows && <h2 className="case-matches">{caseTexts.text('allMatches')}</h2>}
      <LiveButtons live={live} />
      <SearchStatus search={search} />
      {search.hash !== null && <HashUses lookup={search.hashLookup} />}
      {isNothingFound(search) && (
        <NothingFound text={text} isUnknownError={input.mayBeError} onShowAll={() => address.setText('')} />
      )}
      {!isList && results.conditions !== null && (
        <SearchCounts conditions={results.conditions} groupBy={address.choice.groupBy} />
      )}
      {isList && hasRows && <ResultsList search={search} />}
    </div>
  );
}

/** A text that matches no transaction may still find a case file, or the uses of a hash. */
function isNothingFound({ address, hasNoMatch, caseFile, hashLookup: { query } }: SearchProps['search']): boolean {
  const mayHaveHashUses = query.isLoading || (query.data?.items.length ?? 0) > 0;
  return hasNoMatch && address.text !== '' && !mayHaveHashUses && caseFile === null;
}
