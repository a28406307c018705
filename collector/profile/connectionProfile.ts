import { tryOr } from '#base/tryOr.ts';
import type { Endpoint, Route } from '../deliver/targets.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { at, attempt, entriesOf, textAt } from './documents.ts';
import { type PeerEntry, peerEntries, sectionOf } from './peerEntries.ts';
import { pemsOf, type ProfileIdentity, tlsIdentityOf, usersOf } from './profileIdentities.ts';
import type { Locate } from './profilePaths.ts';
import { PROFILE_TEXTS } from './texts.ts';

export interface ProfilePeer {
  readonly name: string;
  readonly msp: string | null;
  readonly endpoint: (Endpoint & { readonly tlsRoots?: Uint8Array }) | SourceProblem;
  /** The channels in which the profile lists this peer. */
  readonly channels: readonly string[];
  /** For mutual TLS: the identity, or its label in the wallet. */
  readonly tlsIdentity: ProfileIdentity | string | undefined;
}

export interface ConnectionProfile {
  /** The organisations' MSP IDs. The client's own organisation comes first, and organisations without peers last. */
  readonly mspIds: readonly string[];
  /** Whether the profile says which organisation is the client's. */
  readonly hasClient: boolean;
  readonly peers: readonly ProfilePeer[];
  readonly identities: () => readonly ProfileIdentity[];
}

const PEER_URL = /^(?:(grpcs?):\/\/)?(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?\/?$/i;
const TLS_NAMES = ['ssl-target-name-override', 'grpc.ssl_target_name_override', 'hostnameOverride'];
const AUTHORITY = 'grpc.default_authority';

/** Parses a connection profile. Each SDK has its own dialect, so fields that FTL does not need are ignored. @throws SourceProblem */
export function parseProfile(document: unknown, locate: Locate): ConnectionProfile {
  const own = textAt(document, 'client', 'organization')?.toLowerCase();
  const organizations = entriesOf(at(document, 'organizations'))
    .flatMap(([name, entry]) => {
      const mspId = textAt(entry, 'mspid');
      return mspId === undefined
        ? []
        : [
            {
              entry,
              mspId,
              peers: ownPeers(document, entry),
              isOwn: [name, mspId].some((one) => one.toLowerCase() === own),
            },
          ];
    })
    .toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn) || Math.sign(b.peers.length) - Math.sign(a.peers.length));
  return {
    mspIds: organizations.map(({ mspId }) => mspId),
    hasClient: organizations.some(({ isOwn }) => isOwn),
    peers: peerEntries(
      document,
      organizations.flatMap(({ peers }) => peers),
    ).map((peer) => ({
      name: peer.name,
      msp: organizations.find(({ peers }) => isAmong(peers, peer))?.mspId ?? null,
      endpoint: attempt(() => endpointOf(peer, locate)),
      channels: sectionOf(document, 'channels').flatMap(([channel, members]) =>
        isAmong(namesAt(members, 'peers'), peer) ? [channel] : [],
      ),
      tlsIdentity: tlsIdentityOf(document, settingOf(peer, 'tlsCACerts'), locate),
    })),
    identities: () => organizations.flatMap(({ entry, mspId }) => usersOf(document, entry, mspId, locate)),
  };
}

/** The usable addresses of all peers and orderers in a profile. */
export const profileRoutes = (document: unknown, locate: Locate): Route[] =>
  (['peer', 'orderer'] as const).flatMap((service) =>
    tryOr(() => peerEntries(document, [], service), []).flatMap((entry) =>
      tryOr(() => [{ ...endpointOf(entry, locate), service, node: { name: entry.name, msp: null } }], []),
    ),
  );

/**
 * Fablo lists the peers of all organisations under the client's organisation. That organisation's own peers are in the domain of its CA.
 */
function ownPeers(document: unknown, organization: unknown): string[] {
  const [ca] =
    textAt(document, 'name')?.startsWith('fablo-') === true ? namesAt(organization, 'certificateAuthorities') : [];
  return namesAt(organization, 'peers').filter((peer) => ca === undefined || domainOf(peer) === domainOf(ca));
}

const domainOf = (host: string): string => host.slice(host.indexOf('.') + 1);

/** The items of a list, or the keys of a map. */
function namesAt(entry: unknown, key: string): string[] {
  const names = at(entry, key);
  return Array.isArray(names)
    ? names.filter((name) => typeof name === 'string')
    : entriesOf(names).map(([name]) => name);
}

const isAmong = (names: readonly string[], { name }: PeerEntry): boolean =>
  names.some((one) => one.toLowerCase() === name.toLowerCase());

const settingOf = ({ layers }: PeerEntry, ...keys: readonly string[]): unknown =>
  layers.map((layer) => at(layer, ...keys) ?? '').find((value) => value !== '');

function endpointOf(entry: PeerEntry, locate: Locate): Exclude<ProfilePeer['endpoint'], SourceProblem> {
  const peer = entry.name;
  const [, scheme, host, port = '443'] = PEER_URL.exec(textAt(settingOf(entry, 'url')) ?? '') ?? [];
  if (host === undefined || Number(port) > 65_535) {
    throw new SourceProblem(PROFILE_TEXTS.badUrl({ peer }));
  }
  const address = `${host}:${port}`;
  const option = (key: string) => settingOf(entry, 'grpcOptions', key);
  if (scheme === undefined ? option('allow-insecure') === true : scheme.toLowerCase() === 'grpc') {
    return { address, serverName: textAt(option(AUTHORITY)) };
  }
  const roots = pemsOf(settingOf(entry, 'tlsCACerts'), locate);
  if (roots.length === 0) {
    throw new SourceProblem(PROFILE_TEXTS.noTlsRoots({ peer }));
  }
  const [name] = [...TLS_NAMES, AUTHORITY].flatMap((key) => textAt(option(key)) ?? []);
  // Remove the port that Microfab's server names have, because the names in certificates have no port.
  return { address, serverName: name?.replace(/:\d+$/, ''), tlsRoots: Buffer.from(roots.join('')) };
}
