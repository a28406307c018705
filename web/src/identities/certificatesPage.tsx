import { Select, Segmented } from 'antd';
import { useMemo } from 'react';
import { useSearchParams } from 'react-router';
import type { CertificateList } from '../shared/api/types.ts';
import { certificateTexts } from '../shared/certificates/texts.ts';
import { useCertificates } from '../shared/certificates/useCertificates.ts';
import { withKind } from '../shared/model/kindParameter.ts';
import { NetworkFindings } from '../shared/networkFindings/networkFindings.tsx';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { Notice, PendingPage } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useLimits } from '../shared/session/useSession.ts';
import { CertificateTable } from './certificateTable.tsx';
import './identities.css';
import {
  type CertificateFilter,
  filterCertificates,
  KINDS,
  type Period,
  PERIODS,
  readFilter,
} from './model/certificateFilter.ts';
import { identitiesTexts } from './texts.ts';

const PERIOD_TEXTS = { all: 'periodAll', expired: 'periodExpired', '30': 'period30', '90': 'period90' } as const;

/** `/certificates`: certificates of clients, nodes and CAs, the first to expire first. */
export function CertificatesPage() {
  const [params] = useSearchParams();
  const filter = readFilter(params);
  const all = useCertificates({});
  return (
    <div className="stack identities-page">
      {all.data === undefined ? (
        <PendingPage query={all} paragraph={{ rows: 8 }} />
      ) : (
        <>
          <QueryError query={all} />
          <NetworkFindings of={({ code }) => code === 'certificate_reported'} />
          {all.data.items.length === 0 ? <Nothing /> : <Certificates list={all.data} filter={filter} />}
        </>
      )}
    </div>
  );
}

function Certificates({ list, filter }: { readonly list: CertificateList; readonly filter: CertificateFilter }) {
  const text = identitiesTexts.useText();
  const now = useNow(60_000);
  const isLimited = useLimits() !== null;
  const put = usePutAddress();
  const { organization, kind } = filter;
  // A filter needs a new request only if the loaded list is incomplete.
  const isPart = list.total > list.items.length && (organization !== null || kind !== null);
  const part = useCertificates(
    { ...(organization === null ? {} : { organization }), ...(kind === null ? {} : { kind }) },
    isPart,
  );
  const { items, total } = isPart ? (part.data ?? list) : list;
  const { shown, counts, renewed } = useMemo(() => filterCertificates(items, filter, now), [items, filter, now]);
  return (
    <>
      <section className="panel pad page-head">
        <p className="conclusion">
          {counts.expired > 0 && <b className="bad-text">{text('expired', { count: counts.expired })} </b>}
          {counts['90'] > 0 && <b className="warn-text">{text('soon', { count: counts['90'] })} </b>}
          {counts.expired + counts['90'] > 0 && <span className="muted">{text('consequence')}</span>}
          {counts.all > 0 && counts.expired + counts['90'] === 0 && text(isLimited ? 'fineVisible' : 'fine')}
        </p>
        <p className="muted">{text('onlyBlocks')}</p>
        <Choices list={list} filter={filter} counts={counts} />
      </section>
      <QueryError query={part} />
      <section className="panel" aria-label={text('title')}>
        {shown.length === 0 ? (
          <p className="pad">
            {text('noMatch')}{' '}
            <LinkButton
              onClick={() =>
                put({ expires: null, organization: null, kind: withKind(window.location.search, KINDS, '') })
              }
            >
              {text('showAll')}
            </LinkButton>
          </p>
        ) : (
          <CertificateTable certificates={shown} now={now} />
        )}
        {total > items.length && <p className="pad muted">{text('truncated', { shown: items.length, total })}</p>}
        {renewed > 0 && filter.period === 'all' && (
          <p className="pad">
            <LinkButton onClick={() => put({ renewed: filter.renewed ? null : '1' })}>
              {filter.renewed ? text('hideRenewed') : text('showRenewed', { count: renewed })}
            </LinkButton>
          </p>
        )}
      </section>
    </>
  );
}

interface ChoicesProps {
  readonly list: CertificateList;
  readonly filter: CertificateFilter;
  readonly counts: Readonly<Record<Period, number>>;
}

function Choices({ list, filter: { period, organization, kind }, counts }: ChoicesProps) {
  const text = identitiesTexts.useText();
  const kindText = certificateTexts.useText();
  const put = usePutAddress();
  const organizations = [...new Set(list.items.map(({ msp }) => msp))].filter((msp) => msp !== '').toSorted();
  return (
    <div className="certificate-choices">
      <Segmented<Period>
        aria-label={text('period')}
        value={period}
        onChange={(value) => put({ expires: value === 'all' ? null : value })}
        options={PERIODS.map((value) => ({
          value,
          label: (
            <>
              {text(PERIOD_TEXTS[value])} <span className="count">{counts[value]}</span>
            </>
          ),
        }))}
      />
      <Select
        aria-label={text('organization')}
        value={organization ?? ''}
        onChange={(value) => put({ organization: value === '' ? null : value })}
        options={[
          { value: '', label: text('anyOrganization') },
          ...organizations.map((value) => ({ value, label: value })),
        ]}
        popupMatchSelectWidth={false}
      />
      <Select
        aria-label={text('kind')}
        value={kind ?? ''}
        onChange={(value) => put({ kind: withKind(window.location.search, KINDS, value) })}
        options={[{ value: '', label: text('anyKind') }, ...KINDS.map((value) => ({ value, label: kindText(value) }))]}
        popupMatchSelectWidth={false}
      />
    </div>
  );
}

function Nothing() {
  const text = identitiesTexts.useText();
  return (
    <Notice symbol="∅" title={text('nothing')}>
      <p>{text('nothingPlain')}</p>
      <pre>
        <code>{'ftl import BLOCKS…'}</code>
      </pre>
      <p className="muted">{text('importAgain')}</p>
    </Notice>
  );
}
