import type { ReactNode } from 'react';
import { Link, useLocation } from 'react-router';
import markUrl from '../mark.svg';
import { withBasePath } from '../model/basePath.ts';
import { NetworkSwitch } from '../fleet/networkSwitch.tsx';
import { useKeptChoice } from '../range/keptChoice.tsx';
import { addressWith, isSearch } from '../range/pageChoice.ts';
import { TimePicker } from '../range/timePicker.tsx';
import { AccountMenu } from '../session/accountMenu.tsx';
import { useSession } from '../session/useSession.ts';
import { FindBox } from './findBox.tsx';
import { IncidentBadge } from './incidentBadge.tsx';
import { LanguageSwitch } from './languageSwitch.tsx';
import { belongsTo, SECTIONS, type Section, sectionOf } from './sections.ts';
import { Settings } from './settings.tsx';
import { frameTexts } from './texts.ts';
import { useDashboardAsHome } from './useHome.ts';

const marked = (isActive: boolean) => (isActive ? ({ className: 'active', 'aria-current': 'page' } as const) : {});

/** The navigation at the top of each page, and below it the pages of the active entry. */
export function TopBar() {
  const text = frameTexts.useText();
  const { pathname } = useLocation();
  const kept = useKeptChoice();
  const [isDashboardHome] = useDashboardAsHome();
  const active = sectionOf(pathname);
  return (
    <header className="frame-head">
      <div className="top">
        <Link to={isDashboardHome ? '/dashboard' : '/'} className="brand" aria-label={text('home')}>
          <Brand />
        </Link>
        <NetworkSwitch />
        <nav aria-label={text('pages')}>
          {SECTIONS.map((section) => (
            <Link key={section.name} to={addressWith(section.path, kept)} {...marked(section === active)}>
              {text(section.name)} {section.name === 'incidents' && <IncidentBadge />}
            </Link>
          ))}
        </nav>
        <div className="preferences">
          {/* The transactions page has its own, larger search box. */}
          {pathname !== '/transactions' && <FindBox />}
          <TimePicker />
          <LanguageSwitch />
          <Settings />
          <AccountMenu isComparison={false} />
        </div>
      </div>
      {active !== undefined && active.pages.length > 0 && <SubPages section={active} />}
    </header>
  );
}

function SubPages({ section }: { readonly section: Section }) {
  const text = frameTexts.useText();
  const { pathname } = useLocation();
  const isAdministrator = useSession().data?.role === 'administrator';
  const kept = useKeptChoice();
  // Only links to a search need the kept time range. Other pages add it themselves when they are opened.
  const addressOf = (path: string) => (isSearch(path) ? addressWith(path, kept) : path);
  return (
    <nav className="sub-nav section-pages" aria-label={text('pagesOf', { section: text(section.name) })}>
      {section.pages
        .filter(({ isForAdministrators }) => isAdministrator || isForAdministrators === undefined)
        .map((page) => (
          <Link key={page.name} to={addressOf(page.path)} {...marked(belongsTo(pathname, page))}>
            {text(page.name)}
          </Link>
        ))}
    </nav>
  );
}

/** The top bar of the page that compares all networks, which belongs to no single network. */
export function ComparisonBar({ timePicker }: { readonly timePicker: ReactNode }) {
  const text = frameTexts.useText();
  return (
    <header className="top">
      <a href={withBasePath('/networks')} className="brand" aria-label={text('home')}>
        <Brand />
      </a>
      <NetworkSwitch isComparison />
      <div className="preferences">
        {timePicker}
        <LanguageSwitch />
        <Settings />
        <AccountMenu isComparison />
      </div>
    </header>
  );
}

function Brand() {
  return (
    <>
      <img src={markUrl} alt="" width="26" height="26" />
      <strong>FTL</strong>
    </>
  );
}
