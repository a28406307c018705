import type { ReactNode } from 'react';
import { useNodes } from '../shared/api/monitoring.ts';
import { useNewest } from '../shared/api/recorded.ts';
import { useCertificates } from '../shared/certificates/useCertificates.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { PendingPage } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { chosenWindow, type RangeChoice } from '../shared/range/pageRange.ts';
import { type Organization, organizationsOf } from './model/organizations.ts';
import { organizationsTexts } from './texts.ts';

/** If the chosen range has no transactions, says when the newest one was. Otherwise all figures would be 0 without explanation. */
export function OlderData({ period }: { readonly period: RangeChoice }) {
  const text = organizationsTexts.useText();
  const now = useNow(60_000);
  const { data: newest = null } = useNewest({});
  return newest !== null && newest < (chosenWindow(period, now)?.from ?? 0) ? (
    <p className="hint">{text('older', { time: formatMinute(isoOf(newest)) })}</p>
  ) : null;
}

interface LoaderProps {
  readonly children: (organizations: readonly Organization[], now: number) => ReactNode;
}

/** Loads the organisations. Without certificates, the nodes are still shown. */
export function WithOrganizations({ children }: LoaderProps) {
  const nodes = useNodes();
  const certificates = useCertificates({});
  const now = useNow(60_000);
  // Wait for the certificates too, because an organisation may be known only from certificates.
  if (nodes.data === undefined || certificates.isPending) {
    return <PendingPage query={nodes} paragraph={{ rows: 8 }} />;
  }
  return (
    <>
      <QueryError query={certificates} />
      {children(organizationsOf(nodes.data.items, certificates.data?.items ?? [], now), now)}
    </>
  );
}
