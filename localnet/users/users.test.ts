import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { attributesOf } from '#fabric/crypto/certificateAttributes.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { readMspFolder, readSigner } from '#fabric/msp/mspFolder.ts';
import { X509Msp } from '#fabric/msp/x509Msp.ts';
import { errorOf } from '#test/kit/organization/authority.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { createNetwork } from '../createNetwork.ts';
import { addMaterial, readIssued } from '../material/addMaterial.ts';
import { writeRevocation } from '../material/revocations.ts';
import { NetworkFolder } from '../networkFolder.ts';
import { addUser, type NewUser } from './addUser.ts';
import { certificateOf, findUser, isRevoked } from './networkUser.ts';
import { revokeUser } from './revokeUser.ts';

const temporary = temporaryFolder();
const folder = new NetworkFolder(join(temporary.path, 'network'));
const LAYOUT = `organizations:
  - { name: Orderer, domain: example.com, orderers: 1 }
  - { name: Org1, peers: 1 }
  - { name: Org2, peers: 1 }
  - { name: Org3, peers: 1 }
`;

beforeAll(() => createNetwork(folder.path, LAYOUT));
afterAll(() => temporary.remove());

const add = (name: string, more: Partial<NewUser> = {}) =>
  addUser(folder, { name, organization: null, role: 'client', attributes: {}, ...more });
const revoke = (name: string) =>
  revokeUser(
    { folder, commands: { program: 'unused', args: [] }, name, organization: null },
    { connect, onProgress: () => {} },
    new AbortController().signal,
  );
const mspIn = (path: string) => new X509Msp(readMspFolder(path, 'OrgMSP'), '3.0');

describe('users of a local network', () => {
  it('adds a member with attributes once, and refuses the same name with other attributes', async () => {
    const attributes = { role: '审计 "a"' };
    const { user } = await add('ann', { attributes });
    const paths = folder.organization(user.organization);
    const { certificate } = readSigner(paths.user('ann').msp, 'OrgMSP');
    expect(errorOf(mspIn(paths.msp), certificate)).toBeNull();
    expect(attributesOf(certificate)).toMatchObject({ ...attributes, 'hf.EnrollmentID': 'ann@org1.example.com' });
    expect(await add('ann@org1.example.com', { attributes })).toMatchObject({ isNew: false });
    await expect(add('ann')).rejects.toMatchObject({ code: 'exists' });
  });

  it('gives a revoked user a new certificate, and a peer that is added later refuses the old certificate', async () => {
    const { user } = await add('bob', { organization: 'Org2MSP' });
    const [paths, { domain }] = [folder.organization(user.organization), user.organization];
    const old = certificateOf(folder, user);
    writeRevocation(paths, readIssued(paths, 'ca', domain), old, new Date());
    expect(isRevoked(folder, user)).toBe(true);
    await add('bob', { organization: 'Org2' });
    addMaterial(folder.cryptoConfig, { kind: 'peer', domain, nodes: [{ hostname: 'peer1' }] }, new Date());
    const local = mspIn(paths.node(`peer1.${domain}`).msp);
    expect([errorOf(local, old), errorOf(local, certificateOf(folder, user))]).toEqual(['revoked', null]);
    expect(readdirSync(join(paths.folder, 'revoked'))).toHaveLength(1);
  });

  it('refuses names that are paths, unknown or ambiguous', async () => {
    await expect(add('../ann')).rejects.toThrow(/not a valid user name/);
    await expect(add('ann', { organization: 'Orderer' })).rejects.toThrow(/This network has Org1 \(org1/);
    expect(() => findUser(folder, folder.read(), 'nobody', null)).toThrow(
      /user nobody does not exist. The users are Admin@/,
    );
    expect(() => findUser(folder, folder.read(), 'User1', null)).toThrow(/matches several users/);
  });

  it('revokes nothing while the network is down, and never revokes a user that FTL itself needs', async () => {
    const { user } = await add('eve');
    await expect(revoke('eve')).rejects.toThrow(/is not running/);
    expect(isRevoked(folder, user)).toBe(false);
    await expect(revoke('Admin@org1.example.com')).rejects.toThrow(/cannot be revoked, because/);
  });

  it("names the missing file if the folder lacks the CA's key", async () => {
    const { user } = await add('first', { organization: 'Org3' });
    rmSync(join(folder.organization(user.organization).ca, 'priv_sk'));
    await expect(add('second', { organization: 'Org3' })).rejects.toThrow(/priv_sk.*Restore the file/);
    await expect(revoke('first')).rejects.toThrow(/priv_sk.*Restore the file/);
  });
});
