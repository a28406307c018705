import { Link, useParams, useSearchParams } from 'react-router';
import { IncidentsOf } from '../shared/incidents/incidentsOf.tsx';
import { ActivityPanels } from '../shared/behaviour/activityPanels.tsx';
import { activityTexts } from '../shared/behaviour/texts.ts';
import { UnusualPanel } from '../shared/behaviour/unusualPanel.tsx';
import { ExpiryTag } from '../shared/certificates/expiryTag.tsx';
import { useCertificates } from '../shared/certificates/useCertificates.ts';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { certificatesPath, organizationPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { StatementLinks } from './statementLinks.tsx';
import './identities.css';

/** `/identities/:msp/:name?range=24h`: a client's activity, and any unusual behaviour. */
export function IdentityPage() {
  const text = activityTexts.useText();
  const { msp = '', name = '' } = useParams();
  const [params] = useSearchParams();
  const now = useNow(60_000);
  const identity = `${msp}/${name}`;
  const certificates = useCertificates({ identity }).data?.items ?? [];
  const shown = { actor: { identity }, period: readChoice(params) };
  usePageTitle(`FTL: ${name}`);
  return (
    <div className="stack" key={identity}>
      <section className="panel pad page-head">
        <h1>{userText(name)}</h1>
        <p className="identity-facts">
          <Link to={organizationPath(msp)}>{userText(msp)}</Link>
          {certificates.map((certificate) => (
            <span key={`${certificate.fingerprint} ${certificate.use}`}>
              <Link to={certificatesPath(msp)}>{text('certificate')}</Link>{' '}
              <ExpiryTag certificate={certificate} now={now} />
            </span>
          ))}
          <StatementLinks identity={identity} />
          <FollowUpButton subject={{ type: 'identity', id: identity }} />
        </p>
        <PartialNote />
      </section>
      <IncidentsOf node={identity} />
      <UnusualPanel {...shown} />
      <ActivityPanels {...shown} />
    </div>
  );
}
