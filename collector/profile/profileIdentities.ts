import { join, win32 } from 'node:path';
import { SourceProblem } from '../sourceProblem.ts';
import { at, attempt, entriesOf, pemBlocks, textAt } from './documents.ts';
import { expandPath, type Locate } from './profilePaths.ts';
import { mspIdentities, namesIn, pemsAt, type WalletIdentity } from './wallet.ts';

export type ProfileIdentity = WalletIdentity | SourceProblem;

const USER_NAME = /\{username\}/gi;

/** @param entry `{pem}` or `{path}` @throws SourceProblem */
export function pemsOf(entry: unknown, locate: Locate): string[] {
  const embedded = pemBlocks(at(entry, 'pem'));
  const path = textAt(entry, 'path');
  return embedded.length > 0 || path === undefined ? embedded : pemsAt(locate(path));
}

/** The identities of an organisation that a profile embeds or refers to. */
export function usersOf(document: unknown, organization: unknown, mspId: string, locate: Locate): ProfileIdentity[] {
  const admin = { cert: at(organization, 'signedCert'), key: at(organization, 'adminPrivateKey') };
  return [
    ...entriesOf(at(organization, 'users')).flatMap(([label, user]) => identityOf(label, mspId, user, locate)),
    ...identityOf('admin', mspId, admin, locate),
    attempt(() => cryptoPathUsers(document, organization, mspId, locate)),
  ].flat();
}

/** For mutual TLS: the identity, or its label in the wallet. The SDK for Java has it in the `tlsCACerts` of a peer. */
export function tlsIdentityOf(
  document: unknown,
  tlsCACerts: unknown,
  locate: Locate,
): ProfileIdentity | string | undefined {
  const ofPeer = (part: string) => ({
    pem: at(tlsCACerts, 'client', `${part}Pem`),
    path: at(tlsCACerts, 'client', `${part}file`),
  });
  const pairs = [{ cert: ofPeer('cert'), key: ofPeer('key') }, at(document, 'client', 'tlsCerts', 'client')];
  return (
    textAt(document, 'client', 'clientTlsIdentity') ??
    pairs.flatMap((pair) => identityOf('tlsCerts', null, pair, locate))[0]
  );
}

/** @param pair `{cert, key}` */
function identityOf(label: string, mspId: string | null, pair: unknown, locate: Locate): ProfileIdentity[] {
  const pems = attempt(() => pemsOf(at(pair, 'cert'), locate));
  const keys = () => pemsOf(at(pair, 'key'), locate);
  return pems instanceof SourceProblem
    ? [pems]
    : pems.slice(0, 1).map((certificate) => ({ label, mspId, certificate, keys }));
}

/** The MSP folders of the SDK for Go, such as `users/{username}@org1.example.com/msp`. @throws SourceProblem */
function cryptoPathUsers(document: unknown, organization: unknown, mspId: string, locate: Locate): ProfileIdentity[] {
  const cryptoPath = textAt(organization, 'cryptoPath');
  if (cryptoPath === undefined) {
    return [];
  }
  const root = textAt(document, 'client', 'cryptoconfig', 'path');
  const path = root === undefined || win32.isAbsolute(expandPath(cryptoPath)) ? cryptoPath : `${root}/${cryptoPath}`;
  const parts = path.split(/[/\\]/);
  const userAt = parts.findIndex((part) => part.search(USER_NAME) >= 0);
  if (userAt < 0) {
    // Ignore a missing folder. The SDK requires `cryptoPath`, so bevel-operator-fabric names a folder that does not exist.
    const found = attempt(() => mspIdentities(locate(path), mspId));
    return found instanceof SourceProblem ? [] : found;
  }
  const users = locate(parts.slice(0, userAt).join('/'));
  const [prefix = '', suffix = ''] = parts[userAt]!.split(USER_NAME);
  return namesIn(users)
    .filter((name) => name.startsWith(prefix) && name.endsWith(suffix))
    .flatMap((name): ProfileIdentity | ProfileIdentity[] => {
      const label = name.slice(prefix.length, name.length - suffix.length);
      const folder = join(users, ...parts.slice(userAt)).replaceAll(USER_NAME, () => label);
      return attempt(() => mspIdentities(folder, mspId, label));
    });
}
