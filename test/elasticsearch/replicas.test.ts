import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { expect, onTestFailed, test } from 'vitest';
import { freePorts } from '#localnet/ports.ts';
import { openChromium } from '../browser/chromium.ts';
import { openPage } from '../browser/watchedPage.ts';
import { AlertWebhook } from '../kit/monitoring/alertWebhook.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { LiveNetwork } from '../kit/processes/liveNetwork.ts';
import { startLoadBalancer } from '../kit/processes/loadBalancer.ts';
import { following } from '../kit/processes/servingFtl.ts';
import { SteadyClient } from '../kit/processes/steadyClient.ts';
import { BrowserSession } from '../kit/server/browserSession.ts';
import { IS_LONG } from '../kit/setup/testRuns.ts';
import { Dice } from '../kit/simulation/dice.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { newPlace } from './freshStore.ts';
import { addAnn, ANN, Replica, signInAsAnn } from './replica.ts';

const KILLS_OF_EACH = IS_LONG ? 10 : 2;
const [SEED = 1] = simulationSeeds(1);
const REFUSED_WITHIN_MS = 5000;
/** A sender saves a delivery at once, and gives up on the store after 5 s. A later kill cannot explain a repetition. */
const SENDING_MS = 6000;
const PATIENT = { timeout: 300_000, interval: 1000 };
const READER = { role: 'reader', organizations: null, channels: null, networks: null };

/** Repeats a step until the signal is aborted. Returns the number of steps. */
async function repeat(signal: AbortSignal, pauseMs: number, step: (count: number) => Promise<void>): Promise<number> {
  let count = 0;
  while (!signal.aborted) {
    await step(count++);
    await delay(pauseMs);
  }
  return count;
}

/** Null if the request reached no server, or its server died. Such a change may or may not have been made. */
async function answered(request: Promise<Response>): Promise<{ status: number; text: string } | null> {
  const answer = await request.then(async (one) => ({ status: one.status, text: await one.text() })).catch(() => null);
  return answer === null || [502, 503, 504].includes(answer.status) ? null : answer;
}

/** Makes a change and reads raw logs. Returns a text that the audit trail must contain for each request that succeeded. */
async function useAuditedFeatures(ann: BrowserSession, count: number): Promise<string[]> {
  const at = new Date(Date.UTC(2020, 0, 1, 0, 0, count)).toISOString();
  const change = await answered(ann.send('POST', 'silences', { match: { kind: ['disk_full'] }, duration: '1m' }));
  const read = await answered(ann.get(`logs?limit=1&at=${at}`));
  expect([change, read].filter((one) => one !== null && one.status >= 300)).toEqual([]);
  const hasRead = read !== null && (JSON.parse(read.text) as { nodes: string[] }).nodes.length > 0;
  return [...(change === null ? [] : [(JSON.parse(change.text) as { id: string }).id]), ...(hasRead ? [at] : [])];
}

/** Disables a new account that is signed in, and returns what the running servers answer to its session 5 s later. */
async function disableAccount(ann: BrowserSession, url: string, replicas: readonly Replica[], name: string) {
  const user = new BrowserSession(url);
  const statuses = async () => {
    const headers = { cookie: user.cookie };
    const answers = await Promise.all(replicas.map((one) => answered(fetch(`${one.url}/api/v1/traces`, { headers }))));
    return answers.flatMap((one) => one?.status ?? []);
  };
  const isSignedIn =
    (await answered(ann.send('POST', 'accounts', { ...ANN, name, ...READER }))) !== null &&
    (await answered(user.send('POST', 'session', { ...ANN, name }))) !== null;
  if (!isSignedIn) {
    return [];
  }
  expect((await statuses()).filter((status) => status !== 200)).toEqual([]);
  const disabled = await answered(ann.send('PUT', `accounts/${name}`, { ...READER, isDisabled: true }));
  await delay(REFUSED_WITHIN_MS);
  return disabled === null ? [] : statuses();
}

/** Reloads the page, which may fail while a server dies, but must never ask to sign in. Returns whether it showed transactions. */
async function reload(page: Page): Promise<boolean> {
  const form = page.getByLabel('Password', { exact: true });
  const row = page.locator('main a[href*="/trace/"]');
  const isLoaded = await page
    .reload()
    .then(() => row.or(form).first().waitFor({ timeout: 20_000 }))
    .then(
      () => true,
      () => false,
    );
  expect(await form.count()).toBe(0);
  return isLoaded;
}

test(`two servers behind a load balancer lose nothing while each is killed ${KILLS_OF_EACH} times (seed ${SEED})`, {
  timeout: IS_LONG ? 2_400_000 : 900_000,
}, async () => {
  await using stack = new AsyncDisposableStack();
  const folder = stack.use(temporaryFolder()).path;
  const place = newPlace();
  const network = stack.use(await LiveNetwork.start({ steady: true }));
  const webhook = stack.use(await AlertWebhook.start());
  onTestFailed(() => console.log(webhook.told.map(({ status, labels }) => `${status} ${JSON.stringify(labels)}`)));
  const key = join(folder, 'key.pem');
  writeFileSync(key, generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }));
  const args = [
    ['start', '--store', place.url, '--evidence-key-file', key, '--raw-logs', 'on', ...following(network.folder)],
    ['--operations', network.folder.prometheusTargets, '--alert-push', webhook.url, '--alert-push-format', 'webhook'],
  ].flat();
  await addAnn(place.url);
  const [port, ...ports] = await freePorts(3);
  const replicas = ports.map((own) => stack.use(new Replica(join(folder, String(own)), own)));
  await Promise.all(replicas.map((replica) => replica.start(args)));
  const { url } = stack.use(await startLoadBalancer(folder, port!, ports));
  const client = stack.adopt(new SteadyClient(network, { prefix: 'key', pauseMs: 1000 }), (one) => one.stop());
  const { page } = stack.use(await openPage(stack.use(await openChromium()), url));
  const ann = new BrowserSession(url);
  expect((await ann.send('POST', 'session', ANN)).status).toBe(200);

  await expect.poll(async () => (await ann.get('traces?limit=1')).text(), PATIENT).toContain('txId');
  await signInAsAnn(page, url);

  const dice = new Dice(SEED);
  const killed = new AbortController();
  const { signal } = killed;
  stack.defer(() => killed.abort());
  const killInTurn = async () => {
    const victims = dice.shuffled(replicas.flatMap((one) => Array<Replica>(KILLS_OF_EACH).fill(one)));
    for (const [index, victim] of victims.entries()) {
      await delay(dice.below(15_000), undefined, { signal });
      await victim.kill();
      await delay(dice.below(5000), undefined, { signal });
      const started = victim.start(args);
      // A server may be killed again while it starts, but the other one only when this one serves.
      if (victims[index + 1] !== victim) {
        await started;
      }
    }
    killed.abort();
  };
  const peers = [network.org2, network.org1].map((organization) => organization.peers[0]!.host);
  const incidentsTold = (wanted: string, from = 0, node?: string) =>
    webhook.told
      .slice(from)
      .filter(({ status, labels }) => status === wanted && (node ?? labels['node']) === labels['node'])
      .map(({ labels }) => labels['incident']);
  const unresolved = (node?: string) =>
    incidentsTold('firing', 0, node).filter((id) => !incidentsTold('resolved').includes(id));
  const notifiedAfterS: number[] = [];
  const failPeer = async (count: number) => {
    const peer = peers[count % peers.length]!;
    // A fault that returns continues its alert. An alert is resolved only after a minute in which FTL could always read its incidents.
    if (unresolved(peer).length > 0) {
      return;
    }
    const [from, began] = [webhook.told.length, Date.now()];
    await network.kill(peer);
    await expect.poll(() => incidentsTold('firing', from, peer), PATIENT).not.toEqual([]);
    notifiedAfterS.push(Math.round((Date.now() - began) / 1000));
    await network.up();
  };
  const audited: string[] = [];
  const ofDisabled: number[] = [];
  let shown = 0;
  const [, reloads] = await Promise.all([
    killInTurn(),
    repeat(signal, 10_000, async () => void ((await reload(page)) && shown++)),
    repeat(signal, 5000, failPeer),
    repeat(signal, 1000, async (count) => void audited.push(...(await useAuditedFeatures(ann, count)))),
    repeat(
      signal,
      8000,
      async (count) => void ofDisabled.push(...(await disableAccount(ann, url, replicas, `user${count}`))),
    ),
  ]);
  await client.stop();

  expect(await reload(page)).toBe(true);
  expect(new Set(ofDisabled)).toEqual(new Set([401]));

  const onLedger = client.acknowledged.toSorted();
  expect(onLedger.length).toBeGreaterThan(20);
  const traced = async () => {
    const text = await (await ann.get('traces.ndjson?chaincode=steady&function=put&state=valid')).text();
    return text.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as { txId: string }).txId));
  };
  await expect.poll(async () => (await traced()).toSorted(), PATIENT).toEqual(onLedger);

  const trail = await (await ann.get('audit-trail.ndjson')).text();
  expect(audited.length).toBeGreaterThan(10);
  expect(audited.filter((text) => !trail.includes(text))).toEqual([]);
  expect((await runFtl(['audit-trail', 'verify', '--store', place.url])).stdout).toContain('Consistent');

  await expect.poll(() => peers.flatMap((peer) => unresolved(peer)), PATIENT).toEqual([]);
  const messages = Map.groupBy(webhook.told, ({ status, labels }) => JSON.stringify([status, labels]));
  const repeated = [...messages.values()].flatMap((same) => same.slice(0, -1));
  const killedAt = new Map(replicas.flatMap((replica) => Array.from(replica.killedAt)));
  const unexplained = repeated.filter((alert) => {
    const { at, authorization } = webhook.requestOf(alert);
    return (killedAt.get(authorization.replace('Bearer ', '')) ?? Infinity) - at > SENDING_MS;
  });
  expect(unexplained).toEqual([]);
  expect(await (await ann.get('/healthz')).text()).not.toContain('evidence-key');

  console.log(
    [
      `${killedAt.size} kills`,
      `${onLedger.length} transactions`,
      `${audited.length} audited requests`,
      `${shown} of ${reloads} reloads showed transactions`,
      `${ofDisabled.length} refusals of disabled accounts`,
      `faults notified after ${notifiedAfterS.join(', ')} s`,
      `${webhook.told.length} notifications, ${repeated.length} of them repeated`,
    ].join('; '),
  );
});
