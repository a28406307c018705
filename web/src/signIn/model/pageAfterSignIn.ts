import { BASE_PATH } from '../../shared/model/basePath.ts';

/**
 * The page that opens after signing in: the one in the address bar. The sign-in page itself can name another one in `returnTo`, which must be
 * a page of this server.
 */
export function pageAfterSignIn(address: string, basePath = BASE_PATH): string {
  const [first, signIn] = [`${basePath}/`, `${basePath}/sign-in`];
  const current = new URL(address);
  const asked = current.pathname === signIn ? (current.searchParams.get('returnTo') ?? first) : address;
  if (!URL.canParse(asked, current.origin)) {
    return first;
  }
  const { origin, pathname, search, hash } = new URL(asked, current.origin);
  // Refuse a path that begins with two slashes, because browsers read it as the name of another host.
  const isOwn = origin === current.origin && `${pathname}/`.startsWith(first) && !pathname.startsWith('//');
  return isOwn && pathname !== signIn ? pathname + search + hash : first;
}

/** Returns the URL that starts another sign-in method. That method returns to the requested page. */
export function signInAddress(path: string, address: string): string {
  return `${path}${path.includes('?') ? '&' : '?'}returnTo=${encodeURIComponent(pageAfterSignIn(address))}`;
}
