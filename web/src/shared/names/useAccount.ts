import { useQuery } from '@tanstack/react-query';
import { useContext } from 'react';
import type { Account } from '#ledger/names/account.ts';
import { AccountNames } from '#ledger/names/accountNames.ts';
import type { ClientId } from '#trace/clientIds/clientId.ts';
import { ask } from '../api/client.ts';
import { AreLinked } from '../parts/nodeLink.tsx';

/** These limits keep the address of a request short. */
const NAMES_AT_ONCE = 20;
const MAX_NAME = 64;
const FRESH_MS = 60_000;

let batch: { readonly name: string[]; readonly answer: Promise<AccountNames> } | null = null;

/** Asks for the names of one rendering together, because a table may have hundreds. */
function lookUp(wanted: string): Promise<AccountNames> {
  if (batch === null || batch.name.length >= NAMES_AT_ONCE) {
    const name: string[] = [];
    const answer = new Promise((resolve) => setTimeout(resolve)).then(async () => {
      batch = null;
      return new AccountNames((await ask('listCertificates', { name })).items);
    });
    batch = { name, answer };
  }
  batch.name.push(wanted);
  return batch.answer;
}

/** The account of a client ID. It has no identity until the certificates with its name have arrived. */
export function useAccount({ id, name }: ClientId): Account {
  // A trace from a file may belong to another network.
  const enabled = useContext(AreLinked) && name.length <= MAX_NAME;
  const { data } = useQuery({
    queryKey: ['accountNames', name],
    queryFn: () => lookUp(name),
    staleTime: FRESH_MS,
    enabled,
  });
  return (enabled ? data?.account(id) : undefined) ?? { id, name, identity: null };
}
