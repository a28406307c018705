import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import type { z } from 'zod';
import { endorsementsOf, processProposal } from '#fabric/client/endorse.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { AlertList } from '#server/monitoring/schemas.ts';
import { TraceList } from '#server/traces/schemas.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { CHANNEL, LiveNetwork, STEADY } from '#test/kit/processes/liveNetwork.ts';
import { following } from '#test/kit/processes/servingFtl.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { LEISURELY_MS, SteadyClient } from '#test/kit/processes/steadyClient.ts';
import { openChromium } from './chromium.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

type Summary = z.infer<typeof TraceList>['items'][number];

/** How long the healthy network is watched; HEALTHY_SECONDS=60 for a thorough look. */
const WATCHED_MS = Number(process.env['HEALTHY_SECONDS'] ?? 12) * 1000;
const LOOK_MS = 500;
/** This finding can occur on a busy machine, and does not indicate a fault of the network. */
const OF_TIME = 'slow_stage';

const [PEER1, PEER2] = ['peer0.org1.example.com', 'peer0.org2.example.com'];
const ORDERER = 'orderer.example.com';

const stack = new AsyncDisposableStack();
let network: LiveNetwork;
let ftl: StartedFtl;
let browser: Browser;
let opened: WatchedPage;
let page: Page;

beforeAll(async () => {
  network = stack.use(await LiveNetwork.start({ steady: true, service: true }));
  const { folder } = network;
  ftl = await startFtl({ imports: [], arguments: [...following(folder), '--operations', folder.prometheusTargets] });
  stack.defer(() => ftl.stop());
  browser = await openChromium();
  stack.defer(() => browser.close());
});
afterAll(() => stack.disposeAsync());

beforeEach(async () => {
  opened = await openPage(browser, ftl.url);
  ({ page } = opened);
});
afterEach(() => opened[Symbol.asyncDispose]());

/** Opens the transaction's page as soon as it exists, and waits until one finding matches all `parts`. Prints how long that took. */
async function findingSays(txId: string, ...parts: readonly RegExp[]): Promise<string> {
  const since = performance.now();
  const path = `traces/${txId}?channel=${CHANNEL}`;
  await expect.poll(async () => (await fetch(`${ftl.url}/api/v1/${path}`)).status).toBe(200);
  await page.goto(`${ftl.url}/trace/${CHANNEL}/${txId}`);
  const finding = parts.reduce((found, hasText) => found.filter({ hasText }), page.locator('.findings li'));
  const text = await finding.first().textContent();
  process.stdout.write(`named after ${((performance.now() - since) / 1000).toFixed(1)} s\n`);
  return text ?? '';
}

test('a healthy network under steady load shows no alarm', async () => {
  const client = new SteadyClient(network, { prefix: 'healthy', pauseMs: LEISURELY_MS });
  const alarms = new Set<string>();
  let seen: readonly Summary[] = [];
  const hasSeenLoad = () => seen.filter(({ state }) => state === 'valid').length > 3;
  try {
    await client.more(1);
    await page.goto(`${ftl.url}/?live=1`);
    await page.locator('.results .row').first().waitFor();
    const end = performance.now() + WATCHED_MS;
    // Keep watching for up to a minute longer if a slow machine has not produced enough transactions yet.
    // oxlint-disable-next-line no-restricted-properties -- The test watches the page for a time.
    for (; performance.now() < end + (hasSeenLoad() ? 0 : 60_000); await page.waitForTimeout(LOOK_MS)) {
      const answer = await fetch(`${ftl.url}/api/v1/traces?sort=startedAt&order=desc&limit=200`);
      seen = TraceList.parse(await answer.json()).items;
      for (const { txId, state, findings } of seen) {
        const codes = findings.map(({ code }) => code).filter((code) => code !== OF_TIME);
        if (codes.length > 0 || !['in_progress', 'valid', 'query'].includes(state)) {
          alarms.add(`${txId}: ${state} ${codes.join()}`);
        }
      }
      const red = page.locator('.results').locator('.outcome.bad, .outcome.unknown, .bad-text, .finding-short');
      for (const text of await red.allTextContents()) {
        if (!text.includes('slow stage')) {
          alarms.add(`page: ${text}`);
        }
      }
    }
  } finally {
    await client.stop();
  }
  expect([...alarms]).toEqual([]);
  expect(await (await fetch(`${ftl.url}/api/v1/incidents`)).json()).toMatchObject({ items: [] });
  expect(client.failures).toEqual([]);
  expect(hasSeenLoad()).toBe(true);
  expect(opened.complaints).toEqual([]);
});

async function chaos(action: string): Promise<void> {
  const { status, stderr } = await runFtl(['network', 'chaos', ...action.split(' '), '--dir', network.folder.path]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
}

/** Waits for the verdict of the open overview. Returns the seconds that it took. */
async function verdictSays(state: 'ok' | 'incident', words: RegExp): Promise<string> {
  const since = performance.now();
  const headline = page.locator(`.network-verdict[data-state="${state}"] h2`);
  try {
    await headline.filter({ hasText: words }).waitFor();
  } catch (cause) {
    // Both are shown, because the page may only have missed what the server says.
    const shown = await page.locator('main').innerText();
    const status = await (await fetch(`${ftl.url}/api/v1/status`)).text();
    throw new Error(`The verdict does not match ${words}. The page shows:\n${shown}\nThe status is:\n${status}`, {
      cause,
    });
  }
  return ((performance.now() - since) / 1000).toFixed(1);
}

async function alertsOfIncidents() {
  const { items } = AlertList.parse(await (await fetch(`${ftl.url}/api/v1/alerts`)).json());
  return items.filter(({ incident }) => incident !== undefined);
}

test.each([
  [`kill leader ${CHANNEL} Org2`, /peer0\.org2\S* is down/],
  ['kill orderer', /orderer\S* is down/],
  ['kill assets', /chaincode assets is unavailable/],
  ['pause peer0.org1', /peer0\.org1\S* is frozen/],
  ['cut peer0.org1 peer0.org2', /peer0\S+ is cut off from peer0/],
  ['cut peer0.org1 orderer', /peer0\.org1\S* with orderer\S*\. Most likely: The network path is cut off/],
])(
  'the verdict names the cause after `chaos %s`, and is green after `heal`',
  async (action, cause) => {
    await page.goto(ftl.url);
    await verdictSays('ok', /in order/);
    await chaos(action);
    let named: string;
    try {
      named = await verdictSays('incident', cause);
      await expect.poll(alertsOfIncidents).not.toEqual([]);
    } finally {
      await chaos('heal');
    }
    const green = await verdictSays('ok', /in order/);
    process.stdout.write(`${action}: named after ${named} s, green ${green} s after heal\n`);
  },
  240_000,
);

test('lists ended incidents on the alerts page', async () => {
  // Wait for the test's own connections, which reconnect with a delay.
  await network.up();
  await page.goto(`${ftl.url}/alerts`);
  const ended = page.locator('[data-group="over"]');
  await ended
    .getByRole('link', { name: /chaincode assets was unavailable/ })
    .first()
    .waitFor();
  await expect
    .poll(() =>
      page.locator('.item-row:not([data-group="over"], .warning) .inbox-title a[href*="/incidents/"]').count(),
    )
    .toBe(0);
});

test('names a frozen orderer, and shows the transaction as valid once it resumes', async () => {
  const pid = await network.pidOf(network.ordererHost);
  process.kill(pid, 'SIGSTOP');
  let txId: string;
  let ordered: Promise<unknown>;
  try {
    const endorsed = await network.endorse(['put', 'hung', '1']);
    ({ txId } = endorsed.proposal);
    ordered = network.commit(txId, await network.envelope(endorsed));
    ordered.catch(() => {});
    const told = await findingSays(txId, /orderer\.example\.com did not respond/);
    expect(told).not.toMatch(/client/i);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  await ordered;
  await page.locator('.trace-header .outcome.good').getByText('valid').waitFor();
});

test('names a paused peer as the cause of a slow endorsement', async () => {
  const pid = await network.pidOf(PEER2);
  process.kill(pid, 'SIGSTOP');
  const endorsing = network.endorse(['put', 'slow', '1']);
  endorsing.catch(() => {});
  try {
    // oxlint-disable-next-line no-restricted-properties -- This is how long the peer is paused.
    await page.waitForTimeout(3000);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  const endorsed = await endorsing;
  const { txId } = endorsed.proposal;
  await network.commit(txId, await network.envelope(endorsed));
  expect(await findingSays(txId, /Endorsement took/, /did not receive the proposal until/)).toContain(
    `${PEER2} did not receive the proposal until`,
  );
});

test('names chaincode that hangs, and the peer that waits for it', async () => {
  const { client, peers } = network;
  const proposal = createProposal(network.request(['hang']), client);
  // The call ends when the peer times out or the network stops.
  processProposal(peers[0], await signProposal(proposal, client), { timeoutMs: 60_000 }).catch(() => {});
  const told = await findingSays(proposal.txId, /received no response from/);
  expect(told).toContain(`${PEER1} received no response from faulty`);
});

test('names a killed peer as the peer that lacks the block', async () => {
  await network.kill(PEER2);
  const { proposal, answers } = await network.propose(network.request(['put', 'killed', '1'], { chaincode: STEADY }), {
    endorsers: [network.peers[0]],
  });
  await network.order(await network.envelope({ proposal, ...endorsementsOf(answers) }));
  const told = await findingSays(proposal.txId, /did not respond/, /is missing on/);
  expect(told).toMatch(/Block \d+ is missing on peer0\.org2\.example\.com/);
  expect(told).not.toContain(ORDERER);
});
