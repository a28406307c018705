import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { issueAuthority, type Issued, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { readIssued } from '#localnet/material/addMaterial.ts';
import { HOST } from '#localnet/ports.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { Clients } from '../perf/faults/clients.ts';
import { FaultNetwork } from '../perf/faults/network.ts';
import { GoTools } from './goTools.ts';
import { type ClientFtl, clientOptions, isWarning, NODES, startAsClient, watchLogs } from './probedNetwork.ts';

const [OWN, OTHER, PROXIED] = ['peer0.org1.example.com', 'peer0.org2.example.com', 'peer0.org3.example.com'] as const;
const PATIENTLY = { timeout: 90_000, interval: 1000 };
/** Each node is asked each question within this time. */
const WATCH_MS = 40_000;

/** Issued certificates are valid for 3,650 days. */
const expiringIn = (days: number, ca: Issued): Issued =>
  issueTls(ca, OTHER, [OTHER, HOST], new Date(Date.now() - (3650 - days) * DAY_MS));
const blamingOnly = (host: string) => [{ nodes: [expect.stringContaining(host)] }];
const secondsSince = (start: number): number => Math.round((performance.now() - start) / 1000);

describe.each(await GoTools.all())('probing an idle Go network with one identity and no logs ($release)', (go) => {
  const stack = new AsyncDisposableStack();
  let network: FaultNetwork;
  let ftl: ClientFtl;
  let logged: () => string[];

  beforeAll(async () => {
    network = await FaultNetwork.start({ go, proxiedPeers: [PROXIED], couchDbPeer: null, production: null }, stack);
    // The nodes warn of the streams that the deployment closes.
    await delay(3000);
    logged = watchLogs(network);
    ftl = await startAsClient(network, ['--probe', 'all'], stack);
  }, 300_000);
  afterAll(() => stack.disposeAsync());

  const open = async () => (await ftl.status()).open.map(({ kind, nodes, title }) => ({ kind, nodes, title }));
  const warnings = async () =>
    (await ftl.status()).checks.map((one) => JSON.stringify(one)).filter((one) => one.includes('certificate_expires'));

  /** Waits for an incident of this kind, and for its end after the repair. Returns all incidents that were open with it. */
  async function incidentsWith(kind: string, repair: () => unknown): Promise<unknown> {
    const start = performance.now();
    try {
      await expect.poll(open, PATIENTLY).toContainEqual(expect.objectContaining({ kind }));
      const incidents = await open();
      console.log(`Named after ${secondsSince(start)} s: ${JSON.stringify(incidents)}`);
      return incidents;
    } finally {
      await repair();
      await expect.poll(open, PATIENTLY).toEqual([]);
    }
  }

  /** Restarts Org2's peer with another TLS certificate, and returns the function that restores the old one. */
  async function present(issue: (ca: Issued) => Issued): Promise<() => Promise<void>> {
    const organization = network.context.connections.organization('Org2');
    const paths = network.context.folder.organization(organization);
    const { certificate, key } = paths.node(OTHER).tls;
    const previous = { certificatePem: readFileSync(certificate, 'utf8'), keyPem: readFileSync(key, 'utf8') };
    const restartWith = async ({ certificatePem, keyPem }: typeof previous): Promise<void> => {
      await network.processes.stop(OTHER);
      writeFileSync(certificate, certificatePem);
      writeFileSync(key, keyPem);
      await network.processes.start(OTHER);
    };
    await restartWith(issue(readIssued(paths, 'tlsCa', organization.domain)));
    return () => restartWith(previous);
  }

  it('asks each healthy node without causing a warning in its log or an incident', async () => {
    await delay(WATCH_MS);

    const calls = logged().filter((line) => line.includes('grpc.method=Deliver'));
    expect(NODES.filter((host) => !calls.some((line) => line.startsWith(host)))).toEqual([]);
    expect(logged().filter(isWarning)).toEqual([]);
    expect(await ftl.status()).toMatchObject({ open: [], ended: [] });
  });

  it('lists each node in one round of ftl doctor', async () => {
    const args = ['doctor', ...clientOptions(network), '--probe', 'all'];
    const { stdout } = await runFtl(args, { cwd: network.context.folder.path });

    expect(NODES.filter((host) => !stdout.includes(host.replace('.example.com', '')))).toEqual([]);
  });

  it('names a killed orderer that was the leader', async () => {
    const leader = await network.leader();
    await network.processes.kill(leader);
    expect(await incidentsWith('node_down', () => network.processes.start(leader))).toMatchObject(blamingOnly(leader));
  });

  it.each([
    ["another organisation's peer", OTHER],
    ['the peer from which FTL reads blocks', OWN],
  ])('names %s when it freezes', async (_, host) => {
    await network.processes.signal(host, 'SIGSTOP');
    expect(await incidentsWith('node_frozen', () => network.processes.signal(host, 'SIGCONT'))).toMatchObject(
      blamingOnly(host),
    );
  });

  it('names a peer that has missed the last two blocks', async () => {
    const link = network.ordererLinks.get(PROXIED)!;
    await using clients = new Clients(network.context.connections);
    link.cut();
    await clients.call(OWN, 'CreateAsset', 'first');
    await clients.call(OWN, 'CreateAsset', 'second');
    expect.soft(clients.calls.map(({ client }) => client.saw)).toEqual(['VALID', 'VALID']);
    expect(await incidentsWith('peer_behind', () => link.heal())).toMatchObject(blamingOnly(PROXIED));
  });

  it.each<[string, string, (ca: Issued) => Issued]>([
    ['is for another name', 'certificate_wrong_name', (ca) => issueTls(ca, OTHER, ['other.example.com'], new Date())],
    ['has expired', 'certificate_expired', (ca) => expiringIn(-1, ca)],
    ['is from an unknown CA', 'misconfiguration', () => expiringIn(365, issueAuthority('ca', 'other', new Date()))],
  ])('names a peer whose TLS certificate %s', async (_, kind, issue) => {
    expect(await incidentsWith(kind, await present(issue))).toMatchObject(blamingOnly(OTHER));
  });

  it('warns of a TLS certificate that expires in three days, until it is replaced', async () => {
    await expect.poll(warnings, PATIENTLY).toEqual([]);

    const restore = await present((ca) => expiringIn(3, ca));
    const start = performance.now();
    await expect.poll(warnings, PATIENTLY).toEqual([expect.stringContaining('peer0.org2')]);
    console.log(`Named after ${secondsSince(start)} s: ${(await warnings()).join()}`);

    await restore();
    await expect.poll(warnings, PATIENTLY).toEqual([]);
  });
});
