import { createPublicKey, generateKeyPairSync, type KeyObject, verify } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { keyFingerprint } from '#evidence/exporter.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import type { OrdererLayout, PeerLayout } from '#localnet/layout.ts';
import { issueAuthority, issueIdentity } from '#fabric/crypto/issueCertificates.ts';
import { nodeHealth } from '#localnet/nodeHealth.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { type CurveName, type EcdsaSignature, isLowS, readEcdsaSignature } from '#fabric/crypto/ecdsaSignature.ts';
import { skiOf } from '#fabric/crypto/keys.ts';
import { HsmKey, type HsmKeyOptions } from '#fabric/hsm/hsmKey.ts';
import { ANSWER_MS } from '#fabric/hsm/tokenClient.ts';
import { settle, VirtualClock } from '../kit/gossip/virtualClock.ts';
import { LABEL, PIN, SoftHsm } from '../kit/hsm/softHsm.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { importInto, storeIn } from '../kit/processes/importedStore.ts';
import { LiveNetwork } from '../kit/processes/liveNetwork.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const folder = temporaryFolder();
const MESSAGE = Buffer.from('message');
const PATIENCE = { timeout: 60_000 };
let hsm: SoftHsm;

beforeAll(() => {
  hsm = new SoftHsm(join(folder.path, 'hsm'));
  vi.stubEnv('SOFTHSM2_CONF', hsm.environment.SOFTHSM2_CONF);
});
afterAll(() => {
  vi.unstubAllEnvs();
  folder.remove();
});

function newKey(namedCurve: CurveName = 'P-256', id?: string): KeyObject {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve });
  hsm.importKey(privateKey, id);
  return createPublicKey(privateKey);
}

async function open(publicKey: KeyObject, more: Partial<HsmKeyOptions> = {}) {
  const [lines, clock] = [[] as string[], new VirtualClock()];
  const write = (_: object, message: string): void => void lines.push(message);
  const token = { library: hsm.library, label: LABEL, pin: PIN, keyIds: new Map(), altId: null, folder: folder.path };
  const key = await HsmKey.open({ ...token, publicKey, ...more }, { log: { info: write, warn: write }, clock });
  onTestFinished(() => key.close());
  const signs = async (): Promise<boolean> => verify('sha256', MESSAGE, publicKey, await key.sign('sha256', MESSAGE));
  return { key, lines, clock, signs };
}

describe('a key in SoftHSM', () => {
  it.each(['P-256', 'P-384'] as const)('makes valid signatures with a low S on %s, many at once', async (curve) => {
    const publicKey = newKey(curve);
    const { key } = await open(publicKey);
    const messages = Array.from({ length: 64 }, (_, n) => Buffer.from(`message ${n}`));
    const signatures = await Promise.all(messages.map((message) => key.sign('sha256', message)));
    expect(signatures.filter((one, n) => !verify('sha256', messages[n] as Buffer, publicKey, one))).toEqual([]);
    expect(signatures.filter((one) => !isLowS(curve, readEcdsaSignature(one) as EcdsaSignature))).toEqual([]);
  });

  it('finds a key by KeyIds before AltID, and refuses a key that belongs to another certificate', async () => {
    const [mapped, alternative] = [newKey('P-256', 'mapped'), newKey('P-256', 'alternative')];
    const ids = { keyIds: new Map([[skiOf(mapped), 'mapped']]), altId: 'alternative' };
    expect(await (await open(mapped, ids)).signs()).toBe(true);
    expect(await (await open(alternative, ids)).signs()).toBe(true);
    await expect(open(mapped, { altId: 'alternative' })).rejects.toThrow('does not belong to the certificate');
    await expect(open(mapped)).rejects.toThrow(`has no private key with the ID ${skiOf(mapped)}`);
  });

  it('names a library or a token that does not exist', async () => {
    const publicKey = newKey();
    await expect(open(publicKey, { library: join(folder.path, 'none.so') })).rejects.toThrow(
      /^cannot use the PKCS#11 library .*none\.so/,
    );
    await expect(open(publicKey, { label: 'Other' })).rejects.toThrow(`the label Other. Its tokens: ${LABEL}`);
  });

  it('retries the signing requests that were in progress when the library crashed', async () => {
    const { key, lines, signs } = await open(newKey());
    process.kill(key.pid as number, 'SIGKILL');
    expect(await Promise.all(Array.from({ length: 20 }, signs))).not.toContain(false);
    expect(lines).toEqual(['lost the HSM session, reopening it', 'HSM session recovered']);
  });

  it('replaces a library that hangs, without blocking the event loop', async () => {
    const { key, clock, signs } = await open(newKey());
    process.kill(key.pid as number, 'SIGSTOP');
    const signed = signs();
    await settle();
    await clock.run(ANSWER_MS);
    expect(await signed).toBe(true);
  });

  it('fails while the token is missing, logs the reason once, and signs again when it is back', async () => {
    const { key, lines, clock, signs } = await open(newKey());
    const putBack = hsm.remove();
    try {
      await expect(signs()).rejects.toThrow('cannot sign, because the HSM is unavailable');
      await expect(signs()).rejects.toThrow('cannot sign, because the HSM is unavailable');
      expect(key.problem).toContain(hsm.library);
    } finally {
      putBack();
    }
    await clock.run(500);
    await expect.poll(() => key.problem, PATIENCE).toBeNull();
    expect(await signs()).toBe(true);
    expect(lines).toEqual([
      'lost the HSM session, reopening it',
      'failed to reopen the HSM session',
      'HSM session recovered',
    ]);
  });

  it("does not try to log in again after the token's PIN was changed", async () => {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const place = { label: 'Changing', folder: join(folder.path, 'changing') };
    const changing = new SoftHsm(place.folder, place.label);
    changing.importKey(privateKey);
    vi.stubEnv('SOFTHSM2_CONF', changing.environment.SOFTHSM2_CONF);
    onTestFinished(() => void vi.stubEnv('SOFTHSM2_CONF', hsm.environment.SOFTHSM2_CONF));
    const { key, clock, signs } = await open(publicKey, place);
    changing.resetPin('another-pin');
    process.kill(key.pid as number, 'SIGKILL');
    await expect(signs()).rejects.toThrow('the HSM is unavailable');
    expect(key.problem).toContain('has refused the PIN (CKR_PIN_INCORRECT)');
    expect(clock.pending).toBe(0);
    // A login would succeed now.
    changing.resetPin(PIN);
    changing.importKey(privateKey);
    await expect(open(publicKey, place)).rejects.toMatchObject({ code: 'wrong_pin' });
  });
});

describe('evidence with a key in SoftHSM', () => {
  it("signs evidence as the certificate's holder, and does not retry a wrong PIN in the next command", async () => {
    const now = new Date();
    const auditor = issueIdentity(issueAuthority('ca', 'audit', now), 'auditor', 'client', now);
    hsm.importKey(auditor.privateKey);
    const [store, out, certificate] = ['store', 'evidence.zip', 'auditor.pem'].map((name) =>
      join(folder.path, name),
    ) as [string, string, string];
    const blocks = vectorPath('fabric-v2.5.9', 'blocks');
    writeFileSync(certificate, auditor.certificatePem);
    await importInto(store, [blocks]);
    const run = (pin: string) =>
      runFtl(
        ['evidence', 'export', '--from', '2000-01-01', '--store', storeIn(store), '--out', out, '--blocks', blocks],
        {
          environment: {
            FTL_EVIDENCE_HSM_LIBRARY: hsm.library,
            FTL_EVIDENCE_HSM_LABEL: LABEL,
            FTL_EVIDENCE_HSM_CERTIFICATE: certificate,
            FTL_EVIDENCE_HSM_PIN: pin,
          },
        },
      );
    const [first, second] = [await run('wrong-1234'), await run('wrong-1234')];
    expect(first).toMatchObject({ status: 1, stderr: expect.stringContaining('(CKR_PIN_INCORRECT)') as string });
    expect(second).toMatchObject({ status: 1, stderr: expect.stringContaining('at an earlier start') as string });
    expect(JSON.stringify([first, second])).not.toContain('wrong-1234');
    expect(await run(PIN)).toMatchObject({ status: 0 });
    const { statements } = await verifyEvidence(out);
    expect(statements.filter(({ verdict }) => verdict === 'failed')).toEqual([]);
    expect(statements.map(({ text }) => text).join('\n')).toContain(keyFingerprint(auditor.certificate.publicKey));
    expect(readdirSync(store).filter((name) => /key|pin/.test(name))).toEqual([]);
  });
});

describe('nodes with their keys in SoftHSM', () => {
  it('nodes with keys in an HSM endorse, order, gossip and seal their records, report a missing token, and stop gracefully', async () => {
    const token = { Library: hsm.library, Label: LABEL, Pin: PIN };
    await using network = await LiveNetwork.start({
      peers: { 'peer.BCCSP': { Default: 'PKCS11', PKCS11: token } },
      orderer: { 'General.BCCSP': { Default: 'PKCS11', PKCS11: { ...token, AltID: 'orderer' } } },
      beforeStart: ({ folder: paths, layout }) => {
        for (const organization of layout.organizations) {
          const msp = ({ host }: PeerLayout | OrdererLayout) => paths.organization(organization).node(host).msp;
          organization.peers.forEach((peer) => hsm.takeKey(msp(peer)));
          organization.orderers.forEach((orderer) => hsm.takeKey(msp(orderer), 'orderer'));
        }
      },
    });
    expect(await network.submit(['put', 'a', '1'])).toMatchObject({ code: Code.VALID });

    const peer = network.org1.peers[0] as PeerLayout;
    const health = () => nodeHealth(`127.0.0.1:${peer.operationsPort}`, PATIENCE.timeout);
    const putBack = hsm.remove();
    try {
      await expect(network.endorse(['put', 'b', '2'])).rejects.toThrow('the HSM is unavailable');
      expect(await health()).toEqual([expect.stringMatching(/^hsm: /)]);
    } finally {
      putBack();
    }
    const submit = () => network.submit(['put', 'c', '3']).then(({ code }) => code);
    await expect.poll(submit, { ...PATIENCE, interval: 250 }).toBe(Code.VALID);
    expect(await health()).toEqual([]);

    await network.down();
    for (const host of [peer.host, network.ordererHost]) {
      const { log, records } = network.folder.node(host);
      expect(readFileSync(log, 'utf8')).toContain('"stopped"');
      expect(readFileSync(log, 'utf8') + readFileSync(records, 'utf8')).not.toContain(PIN);
      expect(readFileSync(records, 'utf8').trimEnd().split('\n').at(-1)).toContain('"seal"');
    }
  });
});
