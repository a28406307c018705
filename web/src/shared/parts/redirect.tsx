import { useEffect } from 'react';
import { type To, useLocation, useNavigate } from 'react-router';

/**
 * Replaces the address of the page that renders it. The router changes the address before it renders the next page, so its own `Navigate`
 * would also replace a page that the user has just opened.
 */
export function Redirect({ to }: { readonly to: To }) {
  const navigate = useNavigate();
  const { key } = useLocation();
  useEffect(() => {
    // The router keeps its key in the history's entry, except for the first entry.
    const { key: current = 'default' } = (window.history.state ?? {}) as { readonly key?: string };
    if (current === key) {
      void navigate(to, { replace: true });
    }
  }, [navigate, key, to]);
  return null;
}
