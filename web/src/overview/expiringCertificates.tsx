import { Link } from 'react-router';
import { DAY_MS } from '../../../base/timeUnits.ts';
import { expiryOf, WARNED_DAYS } from '../shared/certificates/expiry.ts';
import { ExpiryTag } from '../shared/certificates/expiryTag.tsx';
import { useCertificates } from '../shared/certificates/useCertificates.ts';
import { certificatesPath } from '../shared/model/paths.ts';
import { isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { overviewTexts } from './texts.ts';

const MAX_LISTED = 3;

/** Certificates that have expired or expire soon, unless they were renewed. */
export function ExpiringCertificates({ now }: { readonly now: number }) {
  const text = overviewTexts.useText();
  // Changes once a day, so that the list is not requested again and again.
  const expiresBefore = isoOf((Math.floor(now / DAY_MS) + WARNED_DAYS + 1) * DAY_MS);
  const { data, error } = useCertificates({ expiresBefore });
  if (data === undefined) {
    return error === null ? null : <InlineError error={error} />;
  }
  const expiring = data.items.filter((one) => !['later', 'renewed', 'revoked'].includes(expiryOf(one, now).state));
  if (expiring.length === 0) {
    return null;
  }
  return (
    <>
      <h3>{text('certificates')}</h3>
      <ul className="attention-list">
        {expiring.slice(0, MAX_LISTED).map((certificate) => (
          <li key={certificate.fingerprint} className="certificate">
            <Link to={certificatesPath(certificate.msp)}>{userText(certificate.name ?? certificate.subject)}</Link>
            <ExpiryTag certificate={certificate} now={now} />
          </li>
        ))}
        <li>
          <span aria-hidden="true">→</span>
          <Link to={`${certificatesPath()}?expires=${WARNED_DAYS}`}>
            {text('allCertificates', { days: WARNED_DAYS })}
          </Link>
          <b>{expiring.length}</b>
        </li>
      </ul>
    </>
  );
}
