import { Link, useSearchParams } from 'react-router';
import { searchOf } from '#trace/figures.ts';
import { certificatesPath, organizationPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { Notice } from '../shared/parts/states.tsx';
import { PlainTable } from '../shared/parts/tables.tsx';
import type { Organization } from './model/organizations.ts';
import type { RangeChoice } from '../shared/range/pageRange.ts';
import { readChoice, searchWith } from '../shared/range/rangeAddress.ts';
import { OlderData, WithOrganizations } from './organizationParts.tsx';
import './organizations.css';
import { SearchCount, UnattributedFailures } from '../shared/behaviour/searchCount.tsx';
import { organizationsTexts } from './texts.ts';

/** `/organizations?range=24h`: what each organisation started and endorsed, and what failed. */
export function OrganizationsPage() {
  const text = organizationsTexts.useText();
  const [params] = useSearchParams();
  const period = readChoice(params);
  return (
    <div className="stack organizations-page">
      <WithOrganizations>
        {(organizations) =>
          organizations.length === 0 ? (
            <Notice symbol="∅" title={text('nothing')}>
              <p>{text('nothingPlain')}</p>
            </Notice>
          ) : (
            <>
              <div>
                <p className="muted">{text('plain')}</p>
                <OlderData period={period} />
                <UnattributedFailures actor={{}} period={period} />
              </div>
              <section className="panel" aria-label={text('title')}>
                <PlainTable
                  columns={['organization', 'nodes', 'started', 'failed', 'endorsed', 'certificates']}
                  text={text}
                >
                  {organizations.map((organization) => (
                    <Row key={organization.msp} organization={organization} period={period} />
                  ))}
                </PlainTable>
              </section>
            </>
          )
        }
      </WithOrganizations>
    </div>
  );
}

function Row({ organization, period }: { readonly organization: Organization; readonly period: RangeChoice }) {
  const text = organizationsTexts.useText();
  const { msp, nodes } = organization;
  return (
    <tr data-organization={msp}>
      <th scope="row">
        <Link to={organizationPath(msp)}>{userText(msp)}</Link>
      </th>
      <td>{nodes.length}</td>
      <td>
        <SearchCount search={searchWith(searchOf('total', { org: msp }), period)} label={text('startedPlain')} />
      </td>
      <td>
        <SearchCount search={searchWith(searchOf('failed', { org: msp }), period)} label={text('failedPlain')} />
      </td>
      <td>
        <SearchCount
          search={searchWith(searchOf('total', { endorsedby: msp }), period)}
          label={text('endorsedPlain')}
        />
      </td>
      <td>
        <CertificateState organization={organization} />
      </td>
    </tr>
  );
}

/** Whether certificates of the organisation have expired or soon will. */
export function CertificateState({ organization }: { readonly organization: Organization }) {
  const text = organizationsTexts.useText();
  const { msp, certificates, expired, soon } = organization;
  if (certificates.length === 0) {
    return <span className="muted">{text('unknown')}</span>;
  }
  return (
    <Link to={certificatesPath(msp)} className="certificate-state">
      {expired > 0 && <b className="bad-text">{`✘ ${text('expired', { count: expired })} `}</b>}
      {soon > 0 && <b className="warn-text">{`⚠ ${text('soon', { count: soon })}`}</b>}
      {expired + soon === 0 && text('valid')}
    </Link>
  );
}
