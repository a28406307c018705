import { useLocation } from 'react-router';
import { Redirect } from './redirect.tsx';

/** Hands an address of the state, of changes, of sums or of events to the page Tables, which opens the equivalent question. */
export function ToTables({ path }: { readonly path: '/state' | '/events' | '/transactions' }) {
  const params = new URLSearchParams(useLocation().search);
  const tz = params.get('tz');
  params.delete('tz');
  const isBare = path === '/state' && params.size === 0;
  return (
    <Redirect
      to={`/tables?${new URLSearchParams({ ...(!isBare && { former: `${path}?${params}` }), ...(tz && { tz }) })}`}
    />
  );
}
