import type { Certificate } from '../../shared/api/types.ts';
import { type ExpiryState, expiryOf } from '../../shared/certificates/expiry.ts';
import { readKind } from '../../shared/model/kindParameter.ts';

export const KINDS = ['client', 'admin', 'peer', 'orderer', 'ca'] as const;
export const PERIODS = ['all', 'expired', '30', '90'] as const;
export type Period = (typeof PERIODS)[number];

const STATES: Readonly<Record<Exclude<Period, 'all'>, readonly ExpiryState[]>> = {
  expired: ['expired'],
  '30': ['urgent'],
  '90': ['urgent', 'soon'],
};

export interface CertificateFilter {
  readonly period: Period;
  readonly organization: string | null;
  readonly kind: (typeof KINDS)[number] | null;
  /** Whether to also show certificates that have been renewed. */
  readonly renewed: boolean;
}

/** Reads the filter from the page's URL. Unknown values are ignored. */
export function readFilter(params: URLSearchParams): CertificateFilter {
  const period = PERIODS.find((one) => one === params.get('expires'));
  return {
    period: period ?? 'all',
    organization: params.get('organization'),
    kind: readKind(params, KINDS),
    renewed: params.has('renewed'),
  };
}

export interface FilteredCertificates {
  readonly shown: readonly Certificate[];
  /** Number of certificates in each period, for this organisation and kind. */
  readonly counts: Readonly<Record<Period, number>>;
  readonly renewed: number;
}

export function filterCertificates(
  all: readonly Certificate[],
  { period, organization, kind, renewed }: CertificateFilter,
  now: number,
): FilteredCertificates {
  const own = all
    .filter((one) => (organization === null || one.msp === organization) && (kind === null || one.role === kind))
    .map((certificate) => ({ certificate, state: expiryOf(certificate, now).state }));
  const current = own.filter(({ state }) => state !== 'renewed');
  const within = (of: Period) => (of === 'all' ? current : current.filter(({ state }) => STATES[of].includes(state)));
  const shown = period === 'all' && renewed ? own : within(period);
  return {
    shown: shown.map(({ certificate }) => certificate),
    counts: {
      all: current.length,
      expired: within('expired').length,
      '30': within('30').length,
      '90': within('90').length,
    },
    renewed: own.length - current.length,
  };
}
