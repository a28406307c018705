import { type ClientId, plainId, taggedName } from './clientId.ts';

/** The holder of a certificate that the searching user may see. */
export interface KnownClient {
  readonly name: string;
  readonly identity: string;
  /** Its client IDs, before Base64. */
  readonly ids: readonly string[];
}

/** Selects the client IDs with exactly this common name. The other fields narrow the selection. */
export interface SoughtClient {
  readonly name: string;
  /** The end of `taggedName`, such as `#3fa9c1`. */
  readonly tag?: string;
  readonly ids?: readonly string[];
}

/** Splits `@bob` or `bob#3fa9c1`. The `@` only keeps the word from matching the plain text `bob` too. */
export function readClientName(written: string): SoughtClient {
  const [, name = '', tag] = /^@?(.+?)(#[\da-f]{6})?$/s.exec(written) ?? [];
  return { name, ...(tag !== undefined && { tag }) };
}

/**
 * The clients that `bob`, `@bob`, `bob#3fa9c1` or `Org1MSP/bob` means. Only the last form needs a certificate, so a search also finds a
 * payee who never signed anything. Base64 differs with the case of each letter, so only likely and known spellings are tried.
 */
export function soughtClients(written: string, known: readonly KnownClient[] = []): SoughtClient[] {
  const sought = readClientName(written);
  const lower = sought.name.toLowerCase();
  const spellings = new Set([
    sought.name,
    lower,
    lower.replace(/^./u, (first) => first.toUpperCase()),
    ...known.map(({ name }) => name).filter((name) => name.toLowerCase() === lower),
  ]);
  const holders = known.filter(({ identity }) => identity.toLowerCase() === lower);
  return holders.length > 0
    ? Array.from(holders, ({ name, ids }) => ({ ...sought, name, ids }))
    : Array.from(spellings, (name) => ({ ...sought, name }));
}

export const isSought = (client: ClientId, sought: readonly SoughtClient[]): boolean =>
  sought.some(
    ({ name, tag, ids }) =>
      client.name === name &&
      (tag === undefined || taggedName(client) === name + tag) &&
      ids?.includes(plainId(client)) !== false,
  );
