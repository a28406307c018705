/** The entries of the navigation, and the pages of each. */
import type { frameTexts } from './texts.ts';

export interface SubPage {
  /** Key of its text. */
  readonly name: Parameters<typeof frameTexts.text>[0];
  readonly path: string;
  /** Prefixes of other addresses that belong to this page. */
  readonly also?: readonly string[];
  readonly isForAdministrators?: true;
}

export interface Section extends Pick<SubPage, 'path' | 'also'> {
  readonly name: 'overview' | 'incidents' | 'transactions' | 'ledger' | 'network' | 'audit';
  readonly pages: readonly SubPage[];
}

export const SECTIONS: readonly Section[] = [
  { name: 'overview', path: '/', pages: [] },
  {
    name: 'incidents',
    path: '/incidents',
    also: ['/alerts', '/findings', '/checks', '/follow-up', '/runbooks'],
    pages: [],
  },
  {
    name: 'transactions',
    path: '/transactions',
    pages: [
      {
        name: 'transactionSearch',
        path: '/transactions',
        also: ['/trace', '/trace-file', '/report', '/compare', '/provenance', '/case'],
      },
      { name: 'performance', path: '/latency', also: ['/conflicts', '/advice'] },
    ],
  },
  {
    name: 'ledger',
    path: '/blocks',
    pages: [
      { name: 'channels', path: '/blocks', also: ['/channels'] },
      { name: 'tables', path: '/tables', also: ['/state', '/events'] },
      { name: 'keys', path: '/keys' },
      { name: 'assets', path: '/assets' },
    ],
  },
  {
    name: 'network',
    path: '/network',
    pages: [
      { name: 'graph', path: '/network' },
      { name: 'members', path: '/organizations', also: ['/identities', '/nodes', '/certificates', '/audit'] },
      { name: 'nodeSettings', path: '/settings' },
      { name: 'sources', path: '/sources' },
    ],
  },
  {
    name: 'audit',
    path: '/dashboard',
    pages: [
      { name: 'dashboard', path: '/dashboard', also: ['/unusual'] },
      { name: 'reports', path: '/reports/period', also: ['/reports'] },
      { name: 'changes', path: '/changes' },
      { name: 'rules', path: '/rules' },
      { name: 'auditTrail', path: '/audit-trail', isForAdministrators: true },
    ],
  },
];

/** Whether an address is that of the page, or of one below it. */
export const belongsTo = (pathname: string, { path, also = [] }: Pick<SubPage, 'path' | 'also'>): boolean =>
  [path, ...also].some((start) => pathname === start || pathname.startsWith(`${start}/`));

/** Undefined for the pages of accounts. */
export const sectionOf = (pathname: string): Section | undefined =>
  SECTIONS.find((section) => [section, ...section.pages].some((page) => belongsTo(pathname, page)));
