/** The entries of the navigation, and the pages of each. */
import type { frameTexts } from './texts.ts';

export interface SubPage {
  /** Key of its text. */
  readonly name: Parameters<typeof frameTexts.text>[0];
  readonly path: string;
  /** Beginnings of other addresses that belong to it. */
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
        also: ['/trace', '/trace-file', '/report', '/compare', '/provenance'],
      },
      { name: 'conflicts', path: '/conflicts' },
      { name: 'advice', path: '/advice' },
      { name: 'latency', path: '/latency' },
    ],
  },
  {
    name: 'ledger',
    path: '/blocks',
    pages: [
      { name: 'blocks', path: '/blocks' },
      { name: 'channels', path: '/channels' },
      { name: 'keys', path: '/keys' },
    ],
  },
  {
    name: 'network',
    path: '/network',
    pages: [
      { name: 'graph', path: '/network' },
      { name: 'organizations', path: '/organizations', also: ['/identities'] },
      { name: 'nodes', path: '/nodes' },
      { name: 'certificates', path: '/certificates' },
      { name: 'sources', path: '/sources' },
    ],
  },
  {
    name: 'audit',
    path: '/audit',
    pages: [
      { name: 'register', path: '/audit' },
      { name: 'changes', path: '/changes' },
      { name: 'reports', path: '/reports/period', also: ['/reports'] },
      { name: 'unusual', path: '/unusual' },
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
