import { existsSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { makeFolder } from '#base/makeFolder.ts';
import { type Attributes, attributesOf } from '#fabric/crypto/certificateAttributes.ts';
import { serialText } from '#fabric/crypto/serialText.ts';
import { createFolderAtomically } from '../createFolderAtomically.ts';
import { readIssued } from '../material/addMaterial.ts';
import { writeEntries } from '../material/createMaterial.ts';
import { issueIdentity, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { memberPaths } from '../material/materialPaths.ts';
import { memberFiles } from '../material/organizationMaterial.ts';
import { NetworkError } from '../networkError.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { certificateOf, fullName, isRevoked, type NetworkUser, possibleUsers } from './networkUser.ts';

export interface NewUser {
  /** `alice` or `alice@org1.example.com`. */
  readonly name: string;
  /** Null for the first one with peers. */
  readonly organization: string | null;
  readonly role: 'client' | 'admin';
  readonly attributes: Attributes;
  /** Defaults to the name with the organisation's domain. */
  readonly commonName?: string;
}

/** Limits the attributes, so that the certificate stays below the largest size that nodes accept. */
const MAX_ATTRIBUTE_CHARACTERS = 8000;

/**
 * Issues the identity and the TLS certificate of a user. The network need not run, because the channels trust the CA. A user that exists as
 * described is kept, and a revoked one gets a new certificate.
 * @throws NetworkError `exists`, `not_found`, `bad_layout`, `io`
 */
export async function addUser(
  folder: NetworkFolder,
  wanted: NewUser,
  now = new Date(),
): Promise<{ readonly user: NetworkUser; readonly isNew: boolean }> {
  const user = possibleUsers(folder.read(), wanted.name, wanted.organization)[0] as NetworkUser;
  const paths = folder.organization(user.organization);
  const own = paths.user(user.name).folder;
  const name = fullName(user);
  if (JSON.stringify(wanted.attributes).length > MAX_ATTRIBUTE_CHARACTERS) {
    throw new NetworkError('bad_layout', `the attributes have more than ${MAX_ATTRIBUTE_CHARACTERS} characters`);
  }
  // Fabric CA adds these to every certificate, and chaincode relies on them.
  const attributes = { 'hf.Affiliation': '', 'hf.EnrollmentID': name, 'hf.Type': wanted.role, ...wanted.attributes };
  const current = existsSync(own) ? certificateOf(folder, user) : null;
  if (current !== null && !isRevoked(folder, user)) {
    const hasRole = current.subject.organizationalUnits.includes(wanted.role);
    if (hasRole && isDeepStrictEqual(attributesOf(current), attributes)) {
      return { user, isNew: false };
    }
    throw new NetworkError(
      'exists',
      `${name} already exists with another role or other attributes. Choose another name, or run \`ftl network revoke-user ${name}\` first`,
    );
  }
  const { domain } = user.organization;
  const authorities = { ca: readIssued(paths, 'ca', domain), tlsCa: readIssued(paths, 'tlsCa', domain) };
  const identity = issueIdentity(authorities.ca, wanted.commonName ?? name, wanted.role, now, attributes);
  const tls = issueTls(authorities.tlsCa, name, [], now);
  if (current !== null) {
    const kept = join(paths.folder, 'revoked', `${name}-${serialText(current.serialNumber)}`);
    makeFolder(dirname(kept));
    renameSync(own, kept);
  }
  await createFolderAtomically(own, (partial) => {
    writeEntries(memberFiles(memberPaths(partial, 'client'), authorities, identity, tls));
  });
  return { user, isNew: true };
}
