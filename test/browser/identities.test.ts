import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { openEntry } from './navigation.ts';
import { openPage, type WatchedPage } from './watchedPage.ts';

const RECORDING = join(import.meta.dirname, '../../localnet/recording');

const timeIn = (days: number) => new Date(Date.now() + days * DAY_MS).toISOString();

/** A record of a certificate that expires in some days. */
function expiring(name: string, days: number): string {
  const certificate = {
    fingerprint: Buffer.from(name).toString('hex').padEnd(64, '0').slice(0, 64),
    msp: 'Org1MSP',
    name,
    role: 'client',
    use: 'identity',
    subject: `CN=${name}`,
    issuer: 'CN=ca.org1.example.com',
    serial: '01',
    not_before: timeIn(-300),
    not_after: timeIn(days),
  };
  const ftl = { version: 1, point: 'certificate.seen', certificate, source: 'block' };
  return `${JSON.stringify({ '@timestamp': timeIn(-1), 'ecs.version': '9.2.0', ftl })}\n`;
}

/** Records of a channel whose third peer commits each block much later than the others. */
function commitsWithSlowPeer(): string {
  const start = Date.now() - 3_600_000;
  const commits = Array.from({ length: 8 }, (_, number) =>
    ['org1', 'org2', 'org3'].map((organization, n) => {
      const name = `peer0.${organization}.example.com`;
      const msp = `${organization.replace('o', 'O')}MSP`;
      const receiver = { id: `${msp}/${name}`, kind: 'peer', msp, name };
      return {
        '@timestamp': new Date(start + number * 5000 + [0, 6, 430][n]!).toISOString(),
        'service.type': 'fabric-peer',
        'service.node.name': name,
        ftl: { version: 1, point: 'gossip.commit', channel: 'settlement', block: { number }, receiver, tx_count: 1 },
      };
    }),
  );
  return commits
    .flat()
    .map((record) => `${JSON.stringify(record)}\n`)
    .join('');
}

let ftl: StartedFtl;
let browser: Browser;
let opened: WatchedPage;
let page: Page;
const folder = mkdtempSync(join(tmpdir(), 'ftl-identities-'));

beforeAll(async () => {
  const records = join(folder, 'certificates.ndjson');
  writeFileSync(
    records,
    expiring('expired', -2) + expiring('urgent', 10) + expiring('soon', 80) + expiring('later', 95),
  );
  const commits = join(folder, 'commits.ndjson');
  writeFileSync(commits, commitsWithSlowPeer());
  [ftl, browser] = await Promise.all([startFtl({ imports: [RECORDING, records, commits] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
  rmSync(folder, { recursive: true, force: true });
});
beforeEach(async () => {
  opened = await openPage(browser, ftl.url);
  ({ page } = opened);
  await page.goto(ftl.url);
});
afterEach(async () => {
  await opened[Symbol.asyncDispose]();
});

test('lists the certificates that expire within 90 days', async () => {
  await openEntry(page, 'Network', 'Members');
  await page.getByText('Within 90 days 2').click();
  await page.waitForURL((url) => url.searchParams.get('expires') === '90');
  const owners = page.locator('[data-certificate] td:nth-child(2) a');
  await expect.poll(() => owners.allTextContents()).toEqual(['urgent', 'soon']);
  // Open the contents of a certificate with the keyboard.
  await page
    .locator('#certificates')
    .getByRole('button', { name: /of urgent/ })
    .press('Enter');
  await page.getByText('CN=ca.org1.example.com').waitFor();
  expect(opened.complaints).toEqual([]);
});

test('shows no conclusion about expiry when no certificate matches', async () => {
  await page.goto(new URL('/certificates?organization=Org9MSP', ftl.url).href);
  await page.getByText('No certificate matches.').waitFor();
  // The URL scrolls the members page to this section.
  await expect.poll(async () => Math.abs((await page.locator('#certificates').boundingBox())!.y)).toBeLessThan(2);
  expect(await page.locator('.conclusion').textContent()).toBe('');
});

test('filters certificates and the register by kind, each without clearing the other', async () => {
  await page.goto(new URL('/certificates?organization=Org9MSP&kind=peer', ftl.url).href);
  const showAll = page.getByText('No certificate matches.').getByRole('button');
  await showAll.waitFor();
  const kind = page.locator('.audit-choices').getByRole('combobox');
  await kind.click();
  await page.locator('.ant-select-item-option', { hasText: /^chaincode$/i }).click();
  await expect.poll(() => new URL(page.url()).searchParams.get('kind')).toBe('peer,chaincode');
  await showAll.click();
  await expect.poll(() => new URL(page.url()).searchParams.get('kind')).toBe('chaincode');
});

test('marks the slow peer and shows its commit delay', async () => {
  await openEntry(page, 'Network', 'Members');
  const slow = page.locator('.node-row', { has: page.locator('[data-slow]') });
  await slow.first().waitFor();
  expect(await slow.allTextContents()).toEqual([
    expect.stringMatching(/peer0\.org3.*slow to commit: 430 ms after the first/),
  ]);
  await slow.locator('.node-link').click();
  await page.locator('.speeds .own .slow', { hasText: '430 ms' }).waitFor();
});

test('links from an organisation to its transactions that failed', async () => {
  await page.goto(new URL('/organizations', ftl.url).href);
  const started = page.locator('[data-organization="Org1MSP"] td:nth-child(4) a');
  const count = Number(await started.textContent());
  expect(count).toBeGreaterThan(0);
  await started.click();
  await page.waitForURL((url) => url.searchParams.get('q') === 'state:failed org:Org1MSP');
  expect(opened.complaints).toEqual([]);
});
