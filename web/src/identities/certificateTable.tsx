import { Fragment, type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { nodePath } from '../shared/api/client.ts';
import type { Certificate } from '../shared/api/types.ts';
import { CertificateFacts } from '../shared/certificates/certificateFacts.tsx';
import { ExpiryTag } from '../shared/certificates/expiryTag.tsx';
import { certificateTexts } from '../shared/certificates/texts.ts';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { organizationPath, identityPath, searchPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { Toggle } from '../shared/parts/toggle.tsx';
import { identitiesTexts } from './texts.ts';

interface Props {
  readonly certificates: readonly Certificate[];
  readonly now: number;
}

/** One row for each certificate, with its contents below on request. */
export function CertificateTable({ certificates, now }: Props) {
  const text = identitiesTexts.useText();
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set());
  const toggle = (key: string) => setOpen((before) => before.symmetricDifference(new Set([key])));
  return (
    <table className="stacking-table certificates">
      <TableHead columns={['expires', 'owner', 'organization', 'issuer', 'key', 'lastUsed']} text={text} />
      <tbody>
        {certificates.map((certificate) => {
          const key = `${certificate.fingerprint} ${certificate.msp} ${certificate.use}`;
          return (
            <Fragment key={key}>
              <Row certificate={certificate} now={now} isOpen={open.has(key)} onToggle={() => toggle(key)} />
              {open.has(key) && (
                <tr className="opened">
                  <td colSpan={6}>
                    <CertificateFacts certificate={certificate} />
                    {certificate.identity !== null && (
                      <FollowUpButton subject={{ type: 'identity', id: certificate.identity }} />
                    )}
                  </td>
                </tr>
              )}
            </Fragment>
          );
        })}
      </tbody>
    </table>
  );
}

interface RowProps {
  readonly certificate: Certificate;
  readonly now: number;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

function Row({ certificate, now, isOpen, onToggle }: RowProps) {
  const text = identitiesTexts.useText();
  const kindText = certificateTexts.useText();
  const { msp, role, use, issuer, key } = certificate;
  const name = userText(certificate.name ?? certificate.subject);
  return (
    <tr data-certificate={certificate.fingerprint}>
      <td>
        <Toggle label={text('details', { name })} isOpen={isOpen} onToggle={onToggle} />
        <ExpiryTag certificate={certificate} now={now} />
      </td>
      <td>
        <Owner certificate={certificate}>{name}</Owner>{' '}
        <span className="muted">
          {kindText(role)}
          {use === 'tls' && ` ${kindText('tls')}`}
        </span>
      </td>
      <td>{msp !== '' && <Link to={organizationPath(msp)}>{userText(msp)}</Link>}</td>
      <td className="muted wide">{issuer === certificate.subject ? '' : userText(commonNameOf(issuer))}</td>
      <td className="muted wide">{key ?? kindText('unknown')}</td>
      <td data-label={text('lastUsed')}>
        <LastUsed certificate={certificate} />
      </td>
    </tr>
  );
}

function Owner({
  certificate: { identity, role },
  children,
}: {
  readonly certificate: Certificate;
  readonly children: ReactNode;
}) {
  if (identity === null) {
    return <b>{children}</b>;
  }
  const isNode = role === 'peer' || role === 'orderer';
  return <Link to={isNode ? nodePath(identity) : identityPath(identity)}>{children}</Link>;
}

function LastUsed({ certificate: { identity, role, issued, lastUsedAt } }: { readonly certificate: Certificate }) {
  const text = identitiesTexts.useText();
  if (identity === null) {
    return role === 'ca' && issued > 0 ? <span className="muted">{text('issued', { count: issued })}</span> : null;
  }
  if (lastUsedAt === null) {
    return <span className="muted">{text('neverUsed')}</span>;
  }
  return (
    <Link to={searchPath(withToken('', 'client', identity))}>
      <time dateTime={lastUsedAt}>{formatMinute(lastUsedAt)}</time>
    </Link>
  );
}

/** The common name in a name such as `CN=ca.org1.example.com,O=org1.example.com`, or the whole name if it has none. */
const commonNameOf = (name: string): string => /(?:^|,)CN=((?:\\.|[^,\\])*)/.exec(name)?.[1] ?? name;
