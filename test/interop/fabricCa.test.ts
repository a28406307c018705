import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { certificateSignIn } from '#app/serving/certificateSignIn.ts';
import type { OrganizationPaths } from '#localnet/material/materialPaths.ts';
import { IdentityFolder } from '#fabric/ca/identityFolder.ts';
import type { Trace } from '#trace/trace.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { needs } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { type Ca, enrollOrganization, ftlIdentity } from './caMaterial.ts';
import { CaServer, REGISTRAR } from './caServer.ts';
import { chainInfo, deploy, joinOrderer, joinPeers, reaches } from './channel.ts';
import { group, makeUpdate } from './configUpdate.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const CONTRACT = fileURLToPath(new URL('../chaincode/contract', import.meta.url));
const [OURS, GO, ORDERER] = ['peer0.org1.example.com', 'peer1.org1.example.com', 'orderer.example.com'] as const;

const call = (...args: readonly string[]) => ['-C', CHANNEL, '-n', 'every', '-c', JSON.stringify({ Args: args })];

describe('a network whose identities all come from Fabric CA', needs('fabricCa'), () => {
  const stack = new AsyncDisposableStack();
  let network: InteropNetwork;
  let org1: OrganizationPaths;
  /** Org1 has an intermediate CA. The orderers have the second CA of the root's server. */
  let [intermediate, ordering] = [] as unknown as [Ca, Ca];

  /** Each attempt to start the network needs new CAs without registered identities. */
  async function startCas(): Promise<void> {
    const { path } = stack.use(temporaryFolder());
    const root = stack.use(await CaServer.start(join(path, 'root'), ['--ca.name', 'root', '--cacount', '1']));
    const parent = ['-u', root.urlOf(REGISTRAR), '--intermediate.tls.certfiles', root.certificate];
    const server = stack.use(await CaServer.start(join(path, 'org1'), ['--ca.name', 'org1', ...parent]));
    intermediate = { server, name: 'org1', registrar: join(path, 'org1-registrar') };
    ordering = { server: root, name: 'ca1', registrar: join(path, 'ordering-registrar') };
  }

  beforeAll(async () => {
    const [tools] = (await GoTools.all()) as [GoTools];
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        nodes: { [GO]: 'go' },
        organizations: { Org1: 2 },
        identities: async (folder, { organizations: [orderers, peers] }) => {
          await startCas();
          await enrollOrganization(folder, orderers!, ordering, [
            { name: ORDERER, type: 'orderer', by: 'go', tls: true },
            { name: 'Admin', type: 'admin', by: 'go', tls: true },
          ]);
          await enrollOrganization(folder, peers!, intermediate, [
            { name: GO, type: 'peer', by: 'ftl', tls: true },
            { name: OURS, type: 'peer', by: 'go', tls: true },
            { name: 'Admin', type: 'admin', by: 'ftl' },
            { name: 'alice', type: 'client', by: 'ftl', attribute: 'role=审计 auditor' },
            { name: 'User1', type: 'client', by: 'go', attribute: 'role=reader' },
          ]);
        },
      }),
    );
    org1 = network.folder.organization(network.organization('Org1'));
    await joinOrderer(network);
    await joinPeers(network, OURS, GO);
    const chaincode = await serveChaincode(network, stack, { name: 'every', folder: CONTRACT });
    await deploy(network, { ...chaincode, hosts: [OURS] });
  }, 300_000);
  afterAll(() => stack.disposeAsync());

  const invoke = (user: string, value: string): Promise<string> =>
    network
      .peerOf(OURS, user)
      .run('chaincode', 'invoke', ...call('put', 'colour', value), '--waitForEvent', ...network.ordererFlags);

  async function expectEqualLedgers(): Promise<void> {
    const info = await chainInfo(network.peerOf(OURS));
    await reaches(network.peerOf(GO), info.height);
    expect(await chainInfo(network.peerOf(GO))).toEqual(info);
  }

  it("runs with MSP folders from both CA clients, and lets chaincode read each user's attribute", async () => {
    expect(readdirSync(join(org1.node(OURS).msp, 'keystore'))).toHaveLength(2);
    const roleOf = (user: string) => network.peerOf(OURS, user).run('chaincode', 'query', ...call('attribute', 'role'));
    expect([await roleOf('alice'), await roleOf('User1'), await roleOf('Admin')]).toEqual([
      '审计 auditor',
      'reader',
      'none',
    ]);
    await invoke('alice', 'blue');
    await expectEqualLedgers();
  });

  it("renews a consenter's TLS certificate with the same key, and a user's certificate with a new key", async () => {
    const tls = new IdentityFolder(dirname(network.folder.organization(network.ordering).node(ORDERER).tls.key));
    const before = tls.serverPair;
    const renewed = await ftlIdentity(ordering, ['reenroll', '--msp', tls.path, '--json']);
    expect(JSON.parse(renewed)).toMatchObject({ hosts: [ORDERER, '127.0.0.1'] });
    expect(tls.serverPair?.certificate.fingerprint).not.toBe(before?.certificate.fingerprint);
    expect(tls.serverPair?.certificate.rawPublicKey).toEqual(before?.certificate.rawPublicKey);
    expect(tls.serverPair?.certificate.rawSubject).toEqual(before?.certificate.rawSubject);
    await network.stopNode(ORDERER);
    await network.startNode(ORDERER);
    await ftlIdentity(intermediate, ['reenroll', '--msp', org1.user('alice').msp]);
    await invoke('alice', 'green');
    await expectEqualLedgers();
  });

  it("says what to do about the CA's refusals", async () => {
    const { server, registrar } = intermediate;
    const failures = [
      await server.ftl(['enroll', 'alice', '--msp', network.file('wrong')], 'not the secret'),
      await server.ftl(['register', 'alice', '--msp', registrar]),
      await server.ftl(['revoke', 'User1', '--msp', org1.user('alice').msp]),
    ];
    expect(failures.map(({ status, stderr }) => `${status} ${stderr}`)).toEqual([
      expect.stringMatching(/^1 .*the secret is wrong or used up/),
      expect.stringMatching(/^1 .*already registered.*Enrol the identity with its secret/),
      expect.stringMatching(/^1 .*needs hf\.Revoker=true/),
    ]);
  });

  it('refuses a revoked user on both peers and at sign-in, and FTL reports the change and the cause', async () => {
    const certificate = new IdentityFolder(org1.user('alice').msp).certificate?.pem ?? '';
    const entries = network.file('sign-in.yaml');
    writeFileSync(entries, JSON.stringify([{ mspId: 'Org1MSP', msp: org1.msp }]));
    const signIn = certificateSignIn({ certificateSignIn: entries, tlsCertificate: 'unused' });
    expect(signIn?.identify(certificate).identity).toMatchObject({ name: 'Org1MSP/alice', organizations: ['Org1MSP'] });

    const crl = join(org1.msp, 'crls', 'crl.pem');
    const revoke = [
      'revoke',
      'alice',
      '--reason',
      'keycompromise',
      '--crl',
      crl,
      '--msp',
      intermediate.registrar,
      '--json',
    ];
    const { serials } = JSON.parse(await ftlIdentity(intermediate, revoke)) as { serials: string[] };
    expect(serials).toHaveLength(2);
    expect(JSON.parse(await ftlIdentity(intermediate, revoke))).toEqual({ serials: [], crl });
    expect(() => signIn?.identify(certificate)).toThrow(/revoked/);

    const admin = network.peerOf(OURS);
    const { height } = await chainInfo(admin);
    const update = await makeUpdate(network, admin, (config) => {
      const msp = group(config.channel_group, 'Application', 'Org1MSP').values['MSP']?.value['config'] as object;
      Object.assign(msp, { revocation_list: [readFileSync(crl, 'base64')] });
    });
    await admin.run('channel', 'update', '-f', update, '-c', CHANNEL, ...network.ordererFlags);
    for (const host of [OURS, GO]) {
      await reaches(network.peerOf(host), height + 1);
      expect(await network.peerOf(host, 'alice').fails('chaincode', 'query', ...call('get', 'colour'))).toContain(
        'access denied: channel [mychannel] creator org [Org1MSP]',
      );
    }
    await invoke('User1', 'red');

    // The Deliver client uses an MSP folder from Go's client, and trusts only the intermediate CA, as Go's tools allow.
    cpSync(intermediate.server.certificate, org1.tlsCaCertificate);
    const store = ['--store', `sqlite:${network.file('ftl.db')}`];
    const deliver = ['--deliver', network.folder.deliver];
    const service = spawnServing(
      ['start', ...store, ...deliver, '--logs', network.folder.records, '--from', 'beginning'],
      { cwd: network.folder.path },
    );
    stack.defer(async () => void (await service.end()));
    const url = await service.url;
    const get = async <T>(path: string): Promise<T> =>
      (await (await fetch(new URL(`/api/v1/${path}`, url))).json()) as T;
    const found = async (query: string) => (await get<{ items: Trace[] }>(`traces?${query}`)).items;
    let updates = '';
    await until('FTL has the update', async () => {
      updates = JSON.stringify(await get(`channels/${CHANNEL}/config-updates`));
      return serials.every((serial) => updates.includes(serial));
    });
    expect(JSON.parse(updates)).toMatchObject({
      items: [{ signers: ['Org1MSP/Admin'], revoked: [{ name: 'alice' }, { name: 'alice' }] }, { block: 0 }],
    });
    // Poll, because the trace stays in progress for the few seconds in which the client could still succeed at another peer.
    const refusals = () => found('finding=endorsement_failed&state=rejected');
    await until('FTL has the refusal', async () => (await refusals()).length > 0);
    const [refused] = await refusals();
    const traced = await runFtl(['trace', refused?.txId ?? '', ...store]);
    expect(traced.stdout).toContain('The certificate of the creator has been revoked');
    await until('FTL has the incident', async () =>
      JSON.stringify(await get('incidents')).includes('The revoked certificate of Org1MSP/alice was used'),
    );

    const user = new IdentityFolder(org1.user('User1').msp);
    const [valid] = await found('state=valid&text=alice');
    const file = network.file('evidence.zip');
    const signing = ['--key', user.keyFile(user.requireIdentity().privateKey), '--certificate', user.certificateFile];
    const exported = await runFtl([
      'evidence',
      'export',
      valid?.txId ?? '',
      '--out',
      file,
      ...store,
      ...deliver,
      ...signing,
    ]);
    expect(exported).toMatchObject({ status: 0 });
    const trust = [org1.user('User1').msp, network.folder.organization(network.ordering).node(ORDERER).msp];
    const verified = await runFtl(['evidence', 'verify', file, ...trust.flatMap((one) => ['--trust', one])]);
    expect(verified).toMatchObject({ status: 0, stdout: expect.stringContaining('User1') });
  });
});
