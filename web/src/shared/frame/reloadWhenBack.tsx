import { useEffect } from 'react';
import { addressOf } from '../api/client.ts';

const PAUSE_MS = 3000;
/** If a script is missing although the server responds, repeated reloads would not help. */
const MIN_RELOAD_INTERVAL_MS = 60_000;
const RELOADED_AT = 'ftl.reloadedAt';

/** Reloads the page as soon as the server responds, because browsers do not retry a module that failed to load. */
export function ReloadWhenBack() {
  useEffect(() => {
    const timer = setInterval(() => void reloadOnce(), PAUSE_MS);
    return () => clearInterval(timer);
  }, []);
  return null;
}

async function reloadOnce(): Promise<void> {
  const isTooEarly = () => Date.now() - Number(sessionStorage.getItem(RELOADED_AT)) < MIN_RELOAD_INTERVAL_MS;
  if (isTooEarly() || !(await responds()) || isTooEarly()) {
    return;
  }
  sessionStorage.setItem(RELOADED_AT, String(Date.now()));
  window.location.reload();
}

const responds = (): Promise<boolean> =>
  fetch(addressOf('healthz', {}), { signal: AbortSignal.timeout(PAUSE_MS) }).then(
    () => true,
    () => false,
  );
