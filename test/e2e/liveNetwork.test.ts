import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { PatternList } from '#ledger/assets/answers.ts';
import { Status as Verdict } from '#server/incidents/schemas.ts';
import { RecallPage } from '#server/lineage/schemas.ts';
import { TraceList } from '#server/traces/schemas.ts';
import { openChromium } from '../browser/chromium.ts';
import { openPage } from '../browser/watchedPage.ts';
import { createDemonstration } from '../kit/processes/demonstration.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { type ServingFtl, spawnServing } from '../kit/processes/servingFtl.ts';

const folder = mkdtempSync(join(tmpdir(), 'ftl-live-'));
const running: ServingFtl[] = [];
afterAll(async () => {
  for (const ftl of running) {
    await ftl.end('SIGINT');
  }
  await runFtl(['network', 'down'], { cwd: folder });
  rmSync(folder, { recursive: true, force: true });
});

/** Runs `ftl start` without options. */
async function start(cwd = folder) {
  const ftl = spawnServing(['start'], { cwd });
  running.push(ftl);
  const url = await ftl.url;
  return {
    url,
    printed: () => ftl.printed(),
    async traces() {
      const answer = await fetch(`${url}/api/v1/traces?sort=startedAt&order=desc&limit=1000`);
      return TraceList.parse(await answer.json()).items;
    },
    /** Each pattern of the token with its payees. The list is empty until FTL has read a transfer. */
    async patterns() {
      const answer = await fetch(`${url}/api/v1/assets/patterns?chaincode=token`);
      const items = PatternList.safeParse(await answer.json()).data?.items ?? [];
      return items.map(({ kind, transfers }) => `${kind}: ${transfers.map(({ to }) => to?.identity).join(' ')}`);
    },
    /** The holders of the goods that the tutorial recalls, one for each lot. */
    async recalled() {
      const answer = await fetch(`${url}/api/v1/lineage/recall?chaincode=goods&key=cherries-3`);
      return (RecallPage.safeParse(await answer.json()).data?.items ?? []).map(({ holder }) => holder?.account.id);
    },
    async verdict() {
      return Verdict.parse(await (await fetch(`${url}/api/v1/status`)).json());
    },
    stop: () => ftl.end('SIGINT'),
  };
}

interface Status {
  readonly nodes: readonly {
    readonly state: string;
    readonly channels: readonly { readonly height: number | null }[];
  }[];
}

async function status(cwd = folder): Promise<Status> {
  const { stdout } = await runFtl(['network', 'status', '--json'], { cwd });
  return JSON.parse(stdout) as Status;
}

/** Heights of the channel at the peers. */
const heights = ({ nodes }: Status): number[] =>
  nodes.flatMap(({ channels }) => channels.flatMap(({ height }) => (height === null ? [] : [height])));

/** Returns the lowest height, or 0 while a peer does not respond. */
async function lowest(): Promise<number> {
  const there = heights(await status());
  return there.length < 4 ? 0 : Math.min(...there);
}

/** Pastes an ID into the search box, and returns the text of the page once the transaction's graph is drawn. */
async function shownAfterSearch(url: string, txId: string): Promise<string> {
  await using browser = await openChromium();
  await using opened = await openPage(browser, url);
  const { page } = opened;
  await page.goto(url);
  const box = page.getByLabel('Transaction ID or search');
  await box.fill(txId);
  await box.press('Enter');
  await page.waitForURL(({ searchParams }) => searchParams.has('q'));
  await page.locator(`a[title="${txId}"]`).click();
  await page.locator('.graph[data-fitted="true"]').waitFor();
  return await page.locator('main').innerText();
}

describe('ftl start with no argument', () => {
  let before = 0;

  beforeAll(() => createDemonstration(folder));

  it('runs a network and shows transactions that all four peers committed, also in the browser and the terminal', async () => {
    const ftl = await start();
    const whole = async () =>
      (await ftl.traces()).filter(
        ({ code, committed, missing, chaincode }) =>
          code === 'VALID' && chaincode === 'assets' && committed === 4 && missing === 0,
      );
    await expect.poll(async () => (await whole()).length, { interval: 500 }).toBeGreaterThan(3);
    const [{ txId } = { txId: '' }] = await whole();
    expect(await shownAfterSearch(ftl.url, txId)).toMatch(/assets\..*All 4 known peers committed/s);
    const traced = await runFtl(['trace', txId, '--json'], { cwd: folder });
    expect([JSON.parse(traced.stdout), traced.stderr]).toMatchObject([{ txId, code: 'VALID' }, '']);
    await expect
      .poll(() => ftl.patterns(), { interval: 500 })
      .toEqual(
        expect.arrayContaining([
          'chain: Org2MSP/ana Org1MSP/ben Org2MSP/chen Org1MSP/dara',
          'ring: Org2MSP/emil Org2MSP/ana Org1MSP/ben',
        ]),
      );
    await expect
      .poll(() => ftl.recalled(), { interval: 500 })
      .toEqual(expect.arrayContaining(['roastery', 'Corner Cafe', 'Harbour Hotel', 'Station Kiosk']));
    expect(await ftl.recalled()).toHaveLength(13);
    // A busy machine may cause delays, but no failure of the demonstration's own may open an incident.
    const { open, ended } = await ftl.verdict();
    expect([...open, ...ended].filter(({ area }) => area === 'chaincode')).toEqual([]);
    const { nodes } = await status();
    expect(nodes.map(({ state }) => state)).toEqual(Array.from({ length: 8 }, () => 'answers'));
    before = Math.max(...heights({ nodes }));
    expect(before).toBeGreaterThan(4);
    expect(await ftl.stop()).toMatchObject({ status: 0, stderr: '' });
  });

  it('offers three ways in, finds and repairs each fault of the buttons, and stops while a peer is down', async () => {
    const ftl = await start();
    const incidents = async () => (await ftl.verdict()).open.map(({ kind }) => kind);
    await using browser = await openChromium();
    await using opened = await openPage(browser, ftl.url);
    const { page } = opened;
    const click = (name: string) => page.getByRole('button', { name }).click();
    await page.goto(ftl.url);
    await page.getByRole('link', { name: 'Open a transaction' }).click();
    await page.locator('.graph[data-fitted="true"]').waitFor();
    await page.goBack();
    expect(await page.getByRole('link', { name: 'Open the dashboard' }).getAttribute('href')).toBe('/dashboard');

    await click('Stop a peer');
    expect(ftl.printed()).toContain(`${ftl.url}/dashboard`);
    await page.getByText('The peer peer1.org2.example.com is stopped.').waitFor();
    await expect.poll(incidents, { interval: 1000 }).toContain('node_down');
    await click('Repair it');
    await click('Make a chaincode disagree');
    await expect.poll(incidents, { interval: 1000 }).toContain('endorsements_differ');
    await expect.poll(incidents, { interval: 1000 }).not.toContain('node_down');
    await click('Repair it');

    await click('Stop a peer');
    await page.getByRole('button', { name: 'Repair it' }).waitFor();
    expect(await ftl.stop()).toMatchObject({ status: 0 });
  });

  it('leaves no node running after it stops', async () => {
    const { nodes } = await status();
    expect(nodes.map(({ state }) => state)).toEqual(Array.from({ length: 8 }, () => 'stopped'));
    const log = readFileSync(join(folder, 'ftl-data/network/nodes/orderer.example.com/log/node.log'), 'utf8');
    expect(log).toMatch(/stopping/);
  });

  it('continues the ledger at the next start', async () => {
    const ftl = await start();
    await expect.poll(lowest, { interval: 1000 }).toBeGreaterThan(before + 2);
    expect(await ftl.stop()).toMatchObject({ status: 0, stderr: '' });
  });
});

it('creates a missing network, and leaves no node running if it is interrupted at once', async () => {
  const empty = join(folder, 'empty');
  mkdirSync(empty);
  const ftl = await start(empty);
  expect(await ftl.stop()).toMatchObject({ status: 0, stderr: '' });
  expect(ftl.printed()).toMatch(
    /Created a network in .*: 3 organisations, 4 peers, 1 orderer, 1 channel, 3 chaincodes/,
  );
  const { nodes } = await status(empty);
  expect(nodes.map(({ state }) => state)).toEqual(Array.from({ length: 8 }, () => 'stopped'));
});
