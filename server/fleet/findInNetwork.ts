import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { UserStore } from '#store/traceStore.ts';

/** The items of one network that match a search text. */
export interface NetworkMatches {
  readonly transactions: readonly TraceKey[];
  /** MSP IDs. */
  readonly organizations: readonly string[];
  /** Nodes and clients, such as `Org1MSP/User1@org1.example.com`. */
  readonly identities: readonly string[];
}

const MAX_MATCHES = 5;
/** A shorter text would match too many transaction IDs. */
const TX_ID = /^[0-9a-f]{6,64}$/;

export async function findInNetwork(store: UserStore, text: string): Promise<NetworkMatches> {
  const wanted = text.toLowerCase();
  const [transactions, nodes, certificates] = await Promise.all([
    TX_ID.test(wanted) ? store.find(wanted, { limit: MAX_MATCHES }) : [],
    store.nodes(),
    store.certificates(),
  ]);
  const identities = new Set([...nodes.map(({ id }) => id), ...certificates.flatMap(({ identity }) => identity ?? [])]);
  const organizations = new Set([
    ...[...identities].flatMap((id) => (id.includes('/') ? (id.split('/')[0] ?? []) : [])),
    ...certificates.map(({ msp }) => msp),
  ]);
  const matching = (names: Iterable<string>, part: (name: string) => string) =>
    [...names]
      .filter((name) => part(name).toLowerCase().includes(wanted))
      .toSorted()
      .slice(0, MAX_MATCHES);
  return {
    transactions,
    organizations: matching(organizations, (msp) => msp),
    // The MSP ID is searched only if the text has a slash. Otherwise it would match all identities of the organisation.
    identities: matching(identities, (id) => (wanted.includes('/') ? id : id.slice(id.indexOf('/') + 1))),
  };
}
