import { BoundedMap } from '#base/boundedMap.ts';
import { memoised } from '#base/memoised.ts';
import { plainId, readClientId } from '#trace/clientIds/clientId.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';
import type { TraceReader } from '#trace/reader.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import { type KnownClient, readClientName } from '#trace/clientIds/soughtClients.ts';
import type { Account } from './account.ts';
import { certificateIds } from './certificateIds.ts';
import { isSignerName } from './isSignerName.ts';

const CACHED_ACCOUNTS = 20_000;
/** A reading that takes longer is also used after the store has changed, for a multiple of the excess time. */
const QUICK_MS = 50;
const PAUSE_FACTOR = 50;
/** A certificate can arrive without a new revision, so no reading is used for longer. */
const MAX_AGE_MS = 30_000;

const idsOf = memoised<Certificate, string[]>(certificateIds);

/** Finds the participants that client IDs stand for. It examines only the certificates with the names that are asked for. */
export class AccountNames {
  readonly #byName: ReadonlyMap<string, readonly Certificate[]>;
  readonly #accounts = new BoundedMap<string, Account>(CACHED_ACCOUNTS);

  constructor(certificates: readonly Certificate[]) {
    const signing = certificates.filter(({ identity }) => identity !== null);
    this.#byName = Map.groupBy(signing, ({ name }) => unescapedKey(name ?? '').toLowerCase());
  }

  /** The clients that a search may mean by `bob`, `@bob`, `bob#3fa9c1` or `Org1MSP/bob`, in any case. */
  clientsNamed(written: string): KnownClient[] {
    const name = readClientName(written).name.toLowerCase();
    return [...new Set([name, name.slice(name.indexOf('/') + 1)])]
      .flatMap((one) => this.#byName.get(one) ?? [])
      .map((one) => ({ name: unescapedKey(one.name ?? ''), identity: one.identity!, ids: idsOf(one) }));
  }

  /** The clients that pages show under exactly this name, which may be a short one. */
  signersNamed(text: string): Pick<KnownClient, 'identity' | 'ids'>[] {
    return [...this.#byName.values()]
      .flat()
      .filter(({ identity }) => isSignerName(text, identity!))
      .map((one) => ({ identity: one.identity!, ids: idsOf(one) }));
  }

  /** @param id the text that the chaincode uses. Pass a key, or a part of one, through `unescapedKey` first */
  account(id: string): Account {
    const known = this.#accounts.get(id);
    if (known !== undefined) {
      return known;
    }
    const client = readClientId(id);
    if (client === null) {
      return { id, name: null, identity: null };
    }
    const plain = plainId(client);
    const { own = [], others = [] } = Object.groupBy(this.#byName.get(client.name.toLowerCase()) ?? [], (one) =>
      idsOf(one).includes(plain) ? 'own' : 'others',
    );
    // An ID names no organisation. If two of them have issued the same names, both clients can use the account.
    const identity = new Set(own.map((one) => one.identity)).size === 1 ? own[0]!.identity : null;
    const hasNamesake = others.some((one) => one.identity === identity);
    const account = { id, name: client.name, identity, ...(hasNamesake && { hasNamesake }) };
    this.#accounts.set(id, account);
    return account;
  }
}

interface Reading {
  readonly revision: number;
  readonly names: Promise<AccountNames>;
  readonly startedAt: number;
  pauseMs: number;
}

const readings = new WeakMap<object, Reading>();

/** The names from the certificates that this reader shows, so that a limited account learns of no others. */
export async function accountNamesOf(reader: Pick<TraceReader, 'certificates' | 'revision'>): Promise<AccountNames> {
  const revision = await reader.revision();
  const startedAt = performance.now();
  const last = readings.get(reader);
  if (last && startedAt - last.startedAt < (last.revision === revision ? MAX_AGE_MS : last.pauseMs)) {
    return last.names;
  }
  const names = reader.certificates().then((certificates) => {
    reading.pauseMs = Math.min(MAX_AGE_MS, Math.max(0, performance.now() - startedAt - QUICK_MS) * PAUSE_FACTOR);
    return new AccountNames(certificates);
  });
  const reading: Reading = { revision, names, startedAt, pauseMs: 0 };
  readings.set(reader, reading);
  names.catch(() => readings.delete(reader));
  return names;
}
