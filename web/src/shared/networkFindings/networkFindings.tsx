import { Link } from 'react-router';
import type { NetworkFinding } from '../api/types.ts';
import { serverText } from '../model/serverText.ts';
import { searchPath } from '../model/paths.ts';
import { QueryError } from '../parts/inlineError.tsx';
import { Panel } from '../parts/panel.tsx';
import { networkFindingWords } from './networkFindingWords.ts';
import { ItemRow } from '../parts/itemRow.tsx';
import { networkFindingTexts } from './texts.ts';
import { transactionSearch } from './transactionSearch.ts';
import { useNetworkFindings } from './useNetworkFindings.ts';

/** Further findings are shown on request. */
const SHOWN = 5;

/** A panel with the findings about a participant or an organisation. Renders nothing if there are none. */
export function NetworkFindings({ of }: { readonly of: (finding: NetworkFinding) => boolean }) {
  const text = networkFindingTexts.useText();
  const findings = useNetworkFindings();
  const own = findings.data?.items.filter(of) ?? [];
  if (own.length === 0 && !findings.isError) {
    return null;
  }
  return (
    <Panel title={text('title')}>
      <QueryError query={findings} />
      <List findings={own.slice(0, SHOWN)} />
      {own.length > SHOWN && (
        <details>
          <summary className="pad">{text('more', { count: own.length - SHOWN })}</summary>
          <List findings={own.slice(SHOWN)} />
        </details>
      )}
    </Panel>
  );
}

function List({ findings }: { readonly findings: readonly NetworkFinding[] }) {
  return findings.map((finding) => (
    <ItemRow key={finding.id} severity={finding.severity}>
      <b>{networkFindingWords(finding).title}</b>
      <NetworkFindingText finding={finding} />
    </ItemRow>
  ));
}

export function NetworkFindingText({ finding }: { readonly finding: NetworkFinding }) {
  const text = networkFindingTexts.useText();
  const { explanation } = networkFindingWords(finding);
  const message = serverText(finding.message, finding.translations);
  return (
    <>
      <p lang={message.lang}>{message.text}</p>
      {finding.search !== null && (
        <p>
          <Link to={searchPath(transactionSearch(finding.search))}>{text('transactions')}</Link>
        </p>
      )}
      <details>
        <summary>{text('meaning')}</summary>
        <p>{explanation}</p>
      </details>
    </>
  );
}
