import { networkAddress } from '../fleet/networkAddress.ts';
import { withBasePath } from '../model/basePath.ts';
import { useSession } from './useSession.ts';

/** A key of the browser's storage that belongs to this account and this network, because people may share a browser. */
export function useOwnKey(name: string): string {
  const account = useSession().data?.name ?? null;
  return `ftl.${name} ${JSON.stringify([account, withBasePath(networkAddress())])}`;
}
