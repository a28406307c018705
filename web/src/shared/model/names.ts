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
  const labels = name.split('.');
  // An orderer's domain is often that of the network (`orderer1.example.com`), but a peer's starts with its organisation.
  return labels.length <= 3 ? (labels[0] ?? name) : labels.slice(0, 2).join('.');
}

/**
 * The shortest names that are unique among the participants: `peer0.org1`, `orderer1`, `User1@org1`. If these clash, the whole common names
 * or the whole IDs are used.
 */
export function displayNames(ids: Iterable<string>): Map<string, string> {
  const names = new Map<string, string>();
  let open = [...new Set(ids)];
  for (const form of [(id: string) => brief(commonName(id)), commonName, (id: string) => id]) {
    const byName = Map.groupBy(open, form);
    for (const id of open) {
      if (byName.get(form(id))?.length === 1) {
        names.set(id, userText(form(id)));
      }
    }
    open = open.filter((id) => !names.has(id));
  }
  return names;
}

/** Replaces the IDs and host names in a sentence with their `displayNames`. An address with a port stays whole, because people copy it. */
export function withShortNames(sentence: string, names: ReadonlyMap<string, string>): string {
  const byHost = Map.groupBy(names, ([id]) => commonName(id));
  return sentence.replace(/[\w-]+(?:[./@:][\w-]+)+/g, (word) => {
    const [only, another] = byHost.get(word) ?? [];
    return names.get(word) ?? (only === undefined || another !== undefined ? word : only[1]);
  });
}
