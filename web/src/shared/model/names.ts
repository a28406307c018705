import { userText } from './userText.ts';

/** `be8ab01d…4ff7`; short IDs are unchanged. */
export function shortTxId(txId: string): string {
  return txId.length > 20 ? `${txId.slice(0, 8)}…${txId.slice(-4)}` : txId;
}

/** The part of an identity ID after the MSP: `Org1MSP/peer0.org1.example.com` → `peer0.org1.example.com`. */
export function commonName(id: string): string {
  const slash = id.indexOf('/');
  return slash < 0 ? id : id.slice(slash + 1);
}

/** MSP ID of an identity ID; null for an address or a bare name. */
export const mspOf = (id: string): string | null => (id.indexOf('/') > 0 ? id.slice(0, id.indexOf('/')) : null);

/** `Org1MSP` → `Org1`; null without an MSP. */
export function organisation(msp: string | null): string | null {
  return msp === null ? null : msp.replace(/MSP$/, '') || msp;
}

const isAddress = (name: string) => /^[\d.:[\]]+$/.test(name);

function brief(name: string): string {
  if (isAddress(name)) {
    return name;
  }
  const at = name.indexOf('@');
  if (at >= 0) {
    return `${name.slice(0, at)}@${name.slice(at + 1).split('.')[0] ?? ''}`;
  }
  const [host = name, domain] = name.split('.');
  // The first label of the domain names the organisation, except in the `example.com` of Fabric's samples.
  return domain === undefined || domain === 'example' ? host : `${host}.${domain}`;
}

const FORMS = [(id: string) => brief(commonName(id)), commonName, (id: string) => id];

/** Such as `peer` or `User`. IDs without an MSP are a kind of their own, because they may be another name of a listed node. */
const kindOf = (id: string): string => `${mspOf(id) === null} ${/^\p{L}*/u.exec(commonName(id))?.[0]}`;

/**
 * The shortest names that are unique among the participants: `peer0.org1`, `orderer1`, `User1@org1`. If two of a kind clash, all of that
 * kind get their whole common names or their whole IDs, so that a list of peers looks even.
 */
export function displayNames(ids: Iterable<string>): Map<string, string> {
  const names = new Map<string, string>();
  for (const own of Map.groupBy(new Set(ids), kindOf).values()) {
    const form = FORMS.find((one) => new Set(own.map(one)).size === own.length)!;
    own.forEach((id) => names.set(id, form(id)));
  }
  const byName = Map.groupBy(names.values(), (name) => name);
  return new Map(Array.from(names, ([id, name]) => [id, userText(byName.get(name)!.length > 1 ? id : name)]));
}

/** Replaces the IDs and host names in a sentence with their `displayNames`. An address with a port stays whole, because people copy it. */
export function withShortNames(sentence: string, names: ReadonlyMap<string, string>): string {
  const byHost = Map.groupBy(names, ([id]) => commonName(id));
  return sentence.replace(/[\w-]+(?:[./@:][\w-]+)+/g, (word) => {
    const [only, another] = byHost.get(word) ?? [];
    return names.get(word) ?? (only === undefined || another !== undefined ? word : only[1]);
  });
}
