import type { ReactNode } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { searchOf } from '#trace/figures.ts';
import { ActivityPanels } from '../shared/behaviour/activityPanels.tsx';
import { UnusualPanel } from '../shared/behaviour/unusualPanel.tsx';
import type { Certificate } from '../shared/api/types.ts';
import { ExpiryTag } from '../shared/certificates/expiryTag.tsx';
import { OpenIncidents } from '../shared/incidents/incidentsOf.tsx';
import { certificatesPath, identityPath, organizationReportPath } from '../shared/model/paths.ts';
import { formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { NetworkFindings } from '../shared/networkFindings/networkFindings.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { Notice } from '../shared/parts/states.tsx';
import { useNoneVisible } from '../shared/parts/useNoneVisible.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { readChoice, searchWith } from '../shared/range/rangeAddress.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import type { Organization } from './model/organizations.ts';
import { ConfigurationChanges } from './configurationChanges.tsx';
import { OlderData, WithOrganizations } from './organizationParts.tsx';
import { CertificateState } from './organizationsPage.tsx';
import './organizations.css';
import { SearchCount } from '../shared/behaviour/searchCount.tsx';
import { organizationsTexts } from './texts.ts';

/** Longer lists continue on the page of the certificates. */
const MAX_LISTED = 12;

/** `/organizations/:msp?range=24h`: what an organisation did, and its nodes, clients and CAs. */
export function OrganizationPage() {
  const text = organizationsTexts.useText();
  const noneVisible = useNoneVisible();
  const { msp = '' } = useParams();
  usePageTitle(`FTL: ${msp}`);
  return (
    <div className="stack organizations-page">
      <WithOrganizations>
        {(organizations, now) => {
          const organization = organizations.find((one) => one.msp === msp);
          return organization === undefined ? (
            <Notice symbol="∅" title={text('notFound')}>
              <p>{noneVisible ?? text('notFoundPlain', { msp: userText(msp) })}</p>
              <Link to="/organizations">{text('allOrganizations')}</Link>
            </Notice>
          ) : (
            <Details organization={organization} now={now} />
          );
        }}
      </WithOrganizations>
    </div>
  );
}

function Details({ organization, now }: { readonly organization: Organization; readonly now: number }) {
  const text = organizationsTexts.useText();
  const noneVisible = useNoneVisible();
  const [params] = useSearchParams();
  const { msp, nodes, certificates } = organization;
  const period = readChoice(params);
  const figures = [
    ['started', 'startedPlain', searchWith(searchOf('total', { org: msp }), period)],
    ['failed', 'failedPlain', searchWith(searchOf('failed', { org: msp }), period)],
    ['endorsed', 'endorsedPlain', searchWith(searchOf('total', { endorsedby: msp }), period)],
    ['endorsedFailed', 'endorsedFailedPlain', searchWith(searchOf('failed', { endorsedby: msp }), period)],
  ] as const;
  return (
    <>
      <section className="panel pad page-head">
        <h1>{userText(msp)}</h1>
        <p>
          {`${text('certificates')}: `}
          <CertificateState organization={organization} />
        </p>
        <p>
          <Link to={organizationReportPath(msp)}>{text('report')}</Link>
        </p>
        <OlderData period={period} />
        <PartialNote />
        <dl className="organization-figures">
          {figures.map(([name, plain, search]) => (
            <div key={name} title={text(plain)}>
              <dt>{text(name)}</dt>
              <dd>
                <SearchCount search={search} label={text(plain)} />
              </dd>
            </div>
          ))}
        </dl>
      </section>
      <OpenIncidents msp={msp} />
      <NetworkFindings of={({ organizations }) => organizations.includes(msp)} />
      <UnusualPanel actor={{ organization: msp }} period={period} />
      <ActivityPanels actor={{ organization: msp }} period={period} />
      <div className="organization-members">
        <ListPanel title={text('nodes')} nothing={text('noNodes')}>
          {nodes.map(({ id, lastSeenAt }) => (
            <li key={id}>
              <NodeLink id={id} />{' '}
              {certificates
                .filter(({ identity }) => identity === id)
                .map((certificate) => (
                  <ExpiryTag key={certificate.fingerprint} certificate={certificate} now={now} />
                ))}{' '}
              {lastSeenAt !== null && (
                <span className="muted">{text('lastSeen', { at: formatMinute(lastSeenAt) })}</span>
              )}
            </li>
          ))}
        </ListPanel>
        <Certified
          title={text('clients')}
          nothing={noneVisible ?? text('noClients')}
          certificates={certificates.filter(({ role }) => role === 'client' || role === 'admin')}
          now={now}
        />
        <Certified
          title={text('authorities')}
          nothing={noneVisible ?? text('noAuthorities')}
          certificates={certificates.filter(({ role }) => role === 'ca')}
          now={now}
        />
        <ConfigurationChanges msp={msp} />
      </div>
    </>
  );
}

interface ListPanelProps {
  readonly title: string;
  readonly nothing: string;
  readonly children: readonly ReactNode[];
  readonly foot?: ReactNode;
}

function ListPanel({ title, nothing, children, foot }: ListPanelProps) {
  return (
    <Panel title={title} className="pad">
      {children.length === 0 ? <p className="muted">{nothing}</p> : <ul>{children}</ul>}
      {foot}
    </Panel>
  );
}

interface CertifiedProps {
  readonly title: string;
  readonly nothing: string;
  readonly certificates: readonly Certificate[];
  readonly now: number;
}

/** Holders of certificates, sorted by the expiry of their certificates. */
function Certified({ title, nothing, certificates, now }: CertifiedProps) {
  const text = organizationsTexts.useText();
  const rest = certificates.length - MAX_LISTED;
  const msp = certificates[0]?.msp;
  return (
    <ListPanel
      title={title}
      nothing={nothing}
      foot={rest > 0 && <Link to={certificatesPath(msp)}>{text('more', { count: rest })}</Link>}
    >
      {certificates.slice(0, MAX_LISTED).map((certificate) => {
        const name = userText(certificate.name ?? certificate.subject);
        const { identity, fingerprint, use } = certificate;
        return (
          <li key={`${fingerprint} ${use}`}>
            {identity === null ? name : <Link to={identityPath(identity)}>{name}</Link>}{' '}
            <ExpiryTag certificate={certificate} now={now} />
          </li>
        );
      })}
    </ListPanel>
  );
}
