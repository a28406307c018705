import type { NetworkNode } from '../shared/api/types.ts';
import { CertificateFacts } from '../shared/certificates/certificateFacts.tsx';
import { ExpiryTag } from '../shared/certificates/expiryTag.tsx';
import { certificateTexts } from '../shared/certificates/texts.ts';
import { useCertificates } from '../shared/certificates/useCertificates.ts';
import { formatMinute } from '../shared/model/time.ts';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { speedTexts } from './speedTexts.ts';

/** The node's certificates and the addresses at which it listened, the newest first. Renders nothing if none are known. */
export function NodeIdentity({ id, addresses }: Pick<NetworkNode, 'id' | 'addresses'>) {
  const text = speedTexts.useText();
  const kindText = certificateTexts.useText();
  const certificates = useCertificates({ identity: id });
  const now = useNow(60_000);
  if (certificates.data === undefined) {
    return <PendingPart query={certificates} paragraph={{ rows: 2 }} />;
  }
  if (certificates.data.items.length + addresses.length === 0) {
    return null;
  }
  return (
    <Panel title={text('identity')} className="pad">
      <ul className="node-certificates">
        {certificates.data.items.toReversed().map((certificate) => (
          <li key={`${certificate.fingerprint} ${certificate.use}`}>
            <details>
              <summary>
                {kindText(certificate.use === 'tls' ? 'tls' : certificate.role)}{' '}
                <ExpiryTag certificate={certificate} now={now} />
              </summary>
              <CertificateFacts certificate={certificate} />
            </details>
          </li>
        ))}
      </ul>
      <ul className="node-addresses">
        {addresses.toReversed().map(({ address, firstSeenAt, lastSeenAt }) => {
          const [from, to] = [firstSeenAt, lastSeenAt].map((time) => formatMinute(time)) as [string, string];
          return (
            <li key={address}>
              <code>{address}</code>{' '}
              <span className="muted">{from === to ? text('at', { at: from }) : text('fromTo', { from, to })}</span>
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}
