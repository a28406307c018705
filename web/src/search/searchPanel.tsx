import { problemText } from '#trace/search/problems.ts';
import { fitForAddress, GAP } from '#trace/texts/errorExcerpt.ts';
import { useChannels } from '../shared/api/channels.ts';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { shortTxId } from '../shared/model/names.ts';
import { userText } from '../shared/model/userText.ts';
import { withCode } from '../shared/parts/withCode.tsx';
import { Choices } from './choices.tsx';
import { FieldChoices } from './fieldChoices.tsx';
import { LiveSwitch } from './liveControls.tsx';
import { missingIds } from './model/missingIds.ts';
import { NameNotices } from './nameNotices.tsx';
import { SearchBox } from './searchBox.tsx';
import { SearchFilters } from './searchFilters.tsx';
import { searchTexts } from './texts.ts';
import type { SearchProps } from './useSearch.ts';
import { useSubmitSearch } from './useSubmitSearch.ts';

/** The search box, the filters, and the notices about the search text. */
export function SearchPanel({ search }: SearchProps) {
  const { address, input, results, live, hasNoMatch } = search;
  const { text } = address;
  const words = searchTexts.useText();
  const channels = useChannels();
  const submit = useSubmitSearch(address.setText);
  const isExplained = input.explanation !== null;
  return (
    <section className="panel search-panel" aria-label={words('search')}>
      <SearchBox key={text} text={text} onSearch={(typed) => void submit(typed)} />
      <div className="filter-row">
        <SearchFilters
          text={text}
          onChange={address.setText}
          organizations={input.organizations ?? []}
          channels={channels.data?.items.map((item) => item.channel) ?? []}
        />
        <LiveSwitch address={address} live={live} />
      </div>
      {!isExplained && <FieldChoices choice={address.choice} conditions={results.conditions} />}
      {input.isInvalidSearch && <InvalidFilters search={search} />}
      {/* Hide the notices about unknown names once live rows arrive, because such a row may be the first use of a name. */}
      {address.isList && live.state.admitted.length === 0 && <NameNotices notices={results.list.data?.[0]?.notices} />}
      {!isExplained && <Choices key={`choices ${text}`} text={text} isEmpty={hasNoMatch} rows={results.listed} />}
      {fitForAddress(text).includes(GAP) && <p className="muted">{withCode(words('shortened', { gap: GAP }))}</p>}
      <MissingIds search={search} />
    </section>
  );
}

function InvalidFilters({ search: { input } }: SearchProps) {
  return (
    <div role="alert">
      <ul className="problems">
        {input.parsed.problems.map(({ kind, token }) => (
          <li key={token}>{problemText({ kind, token: userText(token) }, currentLanguage())}</li>
        ))}
      </ul>
    </div>
  );
}

/** The transaction IDs of the search text that the results lack. */
function MissingIds({ search: { input, results, live } }: SearchProps) {
  const words = searchTexts.useText();
  // Missing IDs are reported only once all pages are loaded, because a later page may contain them.
  const isComplete = results.list.isSuccess && !results.list.hasNextPage;
  const missing = isComplete && !live.isEmpty ? missingIds(input.parsed.filter.txId, live.rows) : [];
  return missing.length === 0 ? null : (
    <p className="missing-ids">{words('missingIds', { ids: missing.map(shortTxId).join(', ') })}</p>
  );
}
