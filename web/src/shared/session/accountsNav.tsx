import { NavLink, useLocation } from 'react-router';
import { sectionOf } from '../frame/sections.ts';
import { accountsPath, ownAccountPath } from '../model/paths.ts';
import { sessionTexts } from './texts.ts';
import { useSession } from './useSession.ts';

/** The pages about who may use FTL. Only administrators have more than one. */
export function AccountsNav() {
  const text = sessionTexts.useText();
  const { data } = useSession();
  const { pathname } = useLocation();
  // The audit trail belongs to the navigation entry Audit, which has its own links.
  if (sectionOf(pathname) !== undefined || data?.role !== 'administrator') {
    return null;
  }
  return (
    <nav className="sub-nav" aria-label={text('accountPages')}>
      <NavLink to={ownAccountPath()}>{text('ownAccount')}</NavLink>
      <NavLink to={accountsPath()}>{text('accounts')}</NavLink>
    </nav>
  );
}
