import { useSearchParams } from 'react-router';
import { worthALookPath } from '../model/paths.ts';
import { Redirect } from '../parts/redirect.tsx';

/** `/unusual?range=7d` opens the dashboard's list with this source, and keeps the time range. */
export function FormerUnusual() {
  const [params] = useSearchParams();
  return <Redirect to={worthALookPath({ ...Object.fromEntries(params), source: 'behaviour' })} />;
}
